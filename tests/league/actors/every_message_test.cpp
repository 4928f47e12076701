// Every message of the catalogue, on one real node: taken, answered again under the same id without
// a second effect, before a restart and after it, and refused with another content.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/records/message_fields.hpp"
#include "storage/write_batch.hpp"
#include "tests/support/actors/small_pyramid.hpp"
#include "tests/support/actors/test_node.hpp"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <map>
#include <set>

using namespace touchline;
using namespace touchline::testing;

namespace {

/// A command or a read, written down as Protobuf's text.
struct example {
  std::string message;
  std::string text;
  /// Returns further fields, whose values depend on what the node has stored.
  std::string (*stored_fields)(test_node&) = nullptr;
};

std::shared_ptr<google::protobuf::Message> make(const example& x) {
  const auto* info = catalogue_data::find(x.message);
  BOOST_TEST_REQUIRE(info != nullptr, x.message);
  std::shared_ptr<google::protobuf::Message> result{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(info->descriptor)->New()};
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(x.text, result.get()), x.text);
  return result;
}

const std::string proof(32, 'p');
const std::string other_proof(32, 'q');
const std::string parameters
  = "parameters { salt: '0123456789abcdef' operations: 1 memory_bytes: 8192 }";
const std::string account_text = "account: 'en/keeper' ";
const std::string season_text = "league: 'de.1' season: '2022-23' ";
/// Of a league that is decided by committee.
const std::string decided_text = "league: 'nl' season: '2022-23' ";

/// The header of a PNG of one pixel, as Protobuf's text has bytes.
const std::string small_picture = "\\211PNG\\r\\n\\032\\n\\000\\000\\000\\rIHDR"
                                  "\\000\\000\\000\\001\\000\\000\\000\\001";

const std::string cup_text = "league: 'it.101' season: '2022-23' ";
const std::string below_text = "league: 'nl.2' season: '2022-23' ";

const std::string sunday_text = "pyramid: 'sun' season: '2026-27' ";
const std::string premier_text = "league: 'sun.1' season: '2026-27' ";
const std::string feed_text = "feed: 'tenant/sun' ";

/// A season in which the teams meet once.
example short_season(const std::string& league, const std::vector<std::string>& teams) {
  auto text = "league: '" + league
              + "' season: '2026-27' league_name: 'Sunday' start: '2026-09-06' end: '2027-04-25' "
                "rules { meetings: 1 tie_breaks: FAIR_PLAY } ";
  for (const auto& team : teams)
    text.append("teams { team: '").append(team).append("' name: '").append(team).append("' } ");
  return {"fixturelist.generate", text};
}

std::string removal_of_last_match(test_node& node) {
  FixtureListGet get;
  get.set_league("sun.1");
  get.set_season("2026-27");
  const auto list = node.read<FixtureList>(get);
  BOOST_TEST_REQUIRE(!list.fixtures().empty());
  auto match = *std::ranges::max_element(list.fixtures(), {}, &Fixture::number);
  match.set_state(REMOVED);
  return "matches { fixture { " + match.ShortDebugString() + " } }";
}

/// One season of a league that a second league joins, from its set-up to the rollover.
std::vector<example> league_commands() {
  const std::string divisions = "divisions { league: 'sun.1' name: 'Premier' tier: 1 } "
                                "divisions { league: 'sun.2' name: 'One' tier: 2 "
                                "promotion { league: 'sun.1' up: 1 down: 1 } } ";
  const std::string one_text = "league: 'sun.2' season: '2026-27' ";
  const std::string two_text = "league: 'mon' season: '2026-27' ";
  return {
    {"pyramid.update", "pyramid: 'sun' settings { name: 'Sunday League' separate_club_teams: true "
                       "time_zone: 'Europe/London' } "
                         + divisions},
    {"team.create", "league: 'mon' team: 'ivy' name: 'ivy'"},
    {"team.create", "league: 'sun.1' team: 'ash' name: 'ash' "
                    "squad { name: 'A' position: 'GK' shirt_number: 1 }"},
    {"sponsor.create", "league: 'mon' sponsor: 'ink' name: 'Ink' "
                       "amount_per_season { minor_units: 10 currency: 'GBP' }"},
    short_season("sun.1", {"ash", "bay", "cob", "dun"}),
    short_season("sun.2", {"elm", "fig"}),
    short_season("mon", {"ivy", "oak"}),
    {"calendar.set", sunday_text + "calendar { start: '2026-09-06' end: '2027-04-25' }"},
    {"pyramid.update", "pyramid: 'sun' " + divisions
                         + "divisions { league: 'mon' name: 'Two' tier: 3 "
                           "promotion { league: 'sun.2' up: 1 down: 1 } }"},
    {"pyramid.join", "pyramid: 'mon' joined_to: 'sun'"},
    {"team.create", "league: 'mon' team: 'yew' name: 'Yew'"},
    {"team.retire", "league: 'mon' team: 'yew' season: '2025-26'"},
    {"account.create", "account: 'sun/secretary' name: 'Secretary' role: TEAM_OWNER "
                       "teams: 'ash'"},
    {"club.create", "pyramid: 'sun' club: 'ash' name: 'Ash' teams: 'ash'"},
    {"club.update", "pyramid: 'sun' club: 'ash' name: 'Ash FC' add_officials: 'sun/secretary'"},
    {"club.create", "pyramid: 'sun' club: 'bay' name: 'Bay' teams: 'bay' teams: 'elm'"},
    {"club.remove", "pyramid: 'sun' club: 'bay'"},
    {"money.open", "pyramid: 'sun'"},
    {"money.configure", "pyramid: 'sun' settings { payment_days: 30 }"},
    {"charge.create",
     "pyramid: 'mon' all_teams: true title: 'Fee' amount { minor_units: 9 currency: 'GBP' }"},
    {"payment.record",
     "pyramid: 'mon' payments { team: 'ivy' amount { minor_units: 4 currency: 'GBP' } }"},
    {"charge.reduce", "pyramid: 'mon' entry: 1 team: 'ivy'"},
    {"money.reverse", "pyramid: 'mon' entry: 1"},
    {"money.undo", "pyramid: 'mon' batch: 1"},
    {"money.renumber", "pyramid: 'mon' next_numbers { invoice: 20 }"},
    {"money.close", "pyramid: 'mon' date: '1969-12-31'"},
    {"money.remind", "pyramid: 'mon'"},
    {"fine.decide", "pyramid: 'mon'"},
    {"ground.create", "pyramid: 'sun' ground_id: 'park' name: 'Park' teams: 'ash'"},
    {"ground.update", "pyramid: 'sun' ground_id: 'park' ground { name: 'Old Park' } mask: 'name'"},
    {"ground.create", "pyramid: 'sun' ground_id: 'marsh' name: 'Marsh'"},
    {"ground.remove", "pyramid: 'sun' ground_id: 'marsh'"},
    {"availability.set", "pyramid: 'sun' account: 'sun/ref' unavailable { start: '2026-12-24' }"},
    {"fixtures.change", premier_text + "matches { number: 1 date: '2027-03-03' }"},
    {"schedule.change", sunday_text
                          + "divisions { league: 'sun.1' matches { number: 2 postpone: true } } "
                            "divisions { league: 'mon' matches { number: 1 postpone: true } }"},
    {"schedule.undo", sunday_text + "change: 1"},
    {"team.move", sunday_text + "team: 'dun' to_league: 'sun.2'"},
    {"cup.create", "league: 'sun.101' season: '2026-27' league_name: 'Cup' start: '2026-09-05' "
                   "teams { team: 'ash' name: 'ash' } teams { team: 'bay' name: 'bay' } "
                   "teams { team: 'cob' name: 'cob' } teams { team: 'elm' name: 'elm' } "
                   "format { rounds { groups { count: 1 advance: 2 } } }"},
    {"cup.draw", "league: 'sun.101' season: '2026-27' seed: 1"},
    {"desk.update", premier_text + "rules { cards: true line_ups: true age_limits { under: 12 } }"},
    {"fixture.add", premier_text + "home: 'ash' away: 'bay' date: '2027-03-10'"},
    {"season.restore", premier_text, removal_of_last_match},
    {"season.close", premier_text + "how: WITHOUT_RESULT"},
    {"result.create", one_text + "number: 1 score { home: 1 }"},
    {"result.create", one_text + "number: 2 score { home: 1 } date: '2027-03-02'"},
    {"result.create", one_text + "number: 3 score { home: 1 } date: '2027-03-03'"},
    {"desk.update", two_text + "rules { cards: true }"},
    {"result.create", two_text + "number: 1 score { home: 2 away: 1 }"},
    {"result.report", two_text
                        + "team: 'ivy' number: 1 score { home: 2 away: 1 } "
                          "goals { team: 'ivy' player: 'Ivo' } "
                          "cards { team: 'ivy' name: 'Ivo' kind: YELLOW }"},
    {"player.suspend", two_text + "team: 'ivy' name: 'Ivo' matches: 2"},
    {"rollover.confirm", sunday_text},
    short_season("redo", {"fir", "yew"}),
    {"season.close", "league: 'redo' season: '2026-27' how: WITHOUT_RESULT"},
    {"rollover.confirm", "pyramid: 'redo' season: '2026-27'"},
    {"rollover.undo", "pyramid: 'redo' season: '2026-27'"},
    {"teamdecision.make",
     "pyramid: 'redo' plan { name: 'Fir' "
     "steps { agreement { league: 'redo' season: '2026-27' change { team: 'yew' name: 'Oak' } } } "
     "steps { official { kind: END_ACCESS account: 'redo/fir' } } }"},
    {"teamdecision.undo", "pyramid: 'redo' decision: 1"},
    short_season("back", {"fir", "yew", "oak"}),
    {"teamdecision.make",
     "pyramid: 'back' plan { name: 'Fir' "
     "steps { withdrawal { league: 'back' season: '2026-27' team: 'fir' } } }"},
    {"teamdecision.undo", "pyramid: 'back' decision: 1"},
    {"hosting.setquotas", "pyramid: 'sun' quotas { teams: 40 }"},
    {"hosting.suspend", "pyramid: 'sun' reason: 'spam'"},
    {"hosting.resume", "pyramid: 'sun'"},
    {"mail.hold", "pyramid: 'sun'"},
    {"retention.set", "pyramid: 'sun' months: 12"},
    {"retention.review", "pyramid: 'sun' months: 12 people { ids: 'ash.1' left_ms: 1000 }"},
    {"retention.extend", "pyramid: 'sun' person: 'ash.1' months: 6"},
    {"retention.release", "pyramid: 'sun' accounts: 'sun/leaver'"}};
}

std::string webhook_version(test_node& node) {
  SubscriptionGet get;
  get.set_feed("tenant/sun");
  get.set_name("hook");
  return " version: " + std::to_string(node.read<Subscription>(get).webhook().status().version());
}

/// The field `loader` for the partition of an entity.
std::string loader_text(const std::string& address) {
  const auto partitions = test_node::quick_options().partitions;
  return "loader: '" + actors::loader_key(actors::partition_of(address, partitions), partitions)
         + "' ";
}

const std::string loaded_entity = "team-manager/loaded";

/// Creates the entities that `runtime_commands` deletes. A deleted entity forgets its earlier
/// commands, so these are sent only once.
std::vector<example> commands_before_deletion() {
  return {{"account.create", "account: 'sun/leaver' name: 'Leaver' role: VIEWER"},
          {"club.create", "pyramid: 'gone' name: 'Gone'"}};
}

/// Subscriptions, deletion, erasure and loading.
std::vector<example> runtime_commands() {
  return {
    {"cluster.effects.pause", "effect: 'mail.send'"},
    {"cluster.effects.resume", "effect: 'mail.send'"},
    {"token.service.create", "service: 'scores' messages: 'result.create' hash: '" + proof + "'"},
    {"token.service.create", "service: 'old' messages: 'team.get' hash: '" + other_proof + "'"},
    {"token.service.revoke", "service: 'old'"},
    {"feed.subscribe", feed_text + "subscription { name: 'pull' owner: 'chief' }"},
    {"feed.extend", feed_text + "ends { address: 'team-manager/sun' position: 2 }"},
    {"feed.seek", feed_text + "name: 'pull' position: 1"},
    {"feed.unsubscribe", feed_text + "name: 'pull'"},
    {"feed.subscribe", feed_text + "subscription { name: 'hook' owner: 'chief' webhook {} }"},
    {"webhook.change", feed_text + "name: 'hook' url: 'https://example.org/hook'"},
    {"webhook.claim", feed_text + "name: 'hook' lease: 'first' lease_ms: 60000", webhook_version},
    {"webhook.report",
     feed_text + "name: 'hook' lease: 'first' deliveries { status: 410 error: STATUS }"},
    {"account.delete", "account: 'sun/leaver'"},
    {"entity.delete", "kind: 'club-manager' key: 'gone'"},
    {"tenant.mark", "tenant: 'gone' marker: '0' deleted: true"},
    {"erasure.order", "erasure { tenant: 'sun' "
                      "subject { id: 'first' person_ids: 'ash.1' replacement: 'Erased' } }"},
    {"erasure.advance", "id: 'first' stage: ERASURE_REWRITTEN"},
    {"tenant.lock", loader_text(loaded_entity) + "tenants: 'loaded' job: 'a' stage: LOAD_CLEARING"},
    {"tenant.lock", loader_text(loaded_entity) + "tenants: 'loaded' job: 'a' stage: LOAD_WRITING"},
    {"tenant.lock", "loader: '0' tenants: 'other' job: 'b' stage: LOAD_CLEARING"},
    {"tenant.lock", "loader: '0' tenants: 'other' job: 'b' stage: LOAD_WRITING"},
    {"tenant.lock", "loader: '0' tenants: 'other' job: 'b' stage: LOAD_UNLOCKED"},
    {"pyramid.delete", "pyramid: 'fr' confirm: 'fr' grace_days: 0"},
    {"deletion.advance", "pyramid: 'fr' completed: GRACE_PERIOD"}};
}

/// A command that a partition carries out on an entity's stored records. Its id is not recorded, so
/// the partition recognises a retry by the records.
struct storage_command {
  example command;
  std::string address;
};

std::vector<storage_command> storage_commands() {
  Record record;
  record.set_position(1);
  record.mutable_cause()->set_message(number_of<TenantLoad>);
  storage::write_batch batch;
  batch.append(loaded_entity, 1, record.SerializeAsString());
  TenantLoad load;
  load.set_job("a");
  load.set_batch(batch.encode());
  const std::string club = "club-manager/sun";
  return {{{"tenant.load", loader_text(loaded_entity) + load.ShortDebugString()}, loaded_entity},
          {{"entity.redact", loader_text(club) + "address: '" + club
                               + "' renames { account: 'sun/secretary' pseudonym: 'sun/former' }"},
           club}};
}

/// The commands, each after what it needs.
std::vector<example> commands() {
  std::vector<example> all{{"league.configure",
                            "league: 'de.1' rules { squad_min: 1 squad_max: 30 "
                            "windows { name: 'always' from: '01-01' to: '12-31' } }"}};
  for (auto* team : {"ash", "birch", "cedar", "elm"})
    all.push_back({"team.create", std::string{"league: 'de.1' team: '"} + team + "' name: '" + team
                                    + "' balance { minor_units: 1000 currency: 'EUR' } "
                                      "squad { name: 'A' position: 'GK' shirt_number: 1 } "
                                      "squad { name: 'B' position: 'DF' shirt_number: 2 }"});
  for (example x : std::vector<example>{
         {"team.update", "league: 'de.1' team: 'ash' name: 'Ash Athletic'"},
         {"team.alias", "league: 'de.1' team: 'ash' add: 'FC Ash' add: 'Ash 04'"},
         {"player.add",
          "league: 'de.1' team: 'ash' player { name: 'C' position: 'FW' shirt_number: 9 "
          "date_of_birth: '2001-02-03' wage_minor_units: 5 }"},
         {"player.update", "league: 'de.1' team: 'ash' shirt_number: 9 player { position: 'MF' }"},
         {"player.delete", "league: 'de.1' team: 'birch' shirt_number: 2"},
         {"transfer.in", "league: 'de.1' team: 'cedar' from_team: 'ash' player { name: 'C' } "
                         "fee { minor_units: 300 currency: 'EUR' } date: '2022-07-01'"},
         {"transfer.out", "league: 'de.1' team: 'cedar' shirt_number: 2 date: '2022-07-02'"},
         {"league.update", "league: 'de.1' squad_max: 40"},
         {"transfer.propose", "league: 'de.1' team: 'elm' with: 'birch' player: 'elm.1' "
                              "date: '2022-07-03'"},
         {"transfer.accept", "league: 'de.1' team: 'birch' proposal: 'every/transfer.propose/13'"},
         {"transfer.propose", "league: 'de.1' team: 'elm' player: 'elm.2' date: '2022-07-03'"},
         {"transfer.decline", "league: 'de.1' team: 'elm' proposal: 'every/transfer.propose/15'"},
         {"sponsor.create", "league: 'de.1' sponsor: 'paper' name: 'Paper' "
                            "amount_per_season { minor_units: 1003 currency: 'EUR' }"},
         {"sponsor.create", "league: 'de.1' sponsor: 'ink' name: 'Ink' "
                            "amount_per_season { minor_units: 5 currency: 'EUR' }"},
         {"sponsor.remove", "league: 'de.1' sponsor: 'ink'"},
         {"sponsor.update", "league: 'de.1' sponsor: 'paper' name: 'Paper & Pulp'"},
         {"sponsor.propose", "league: 'de.1' sponsor: 'paper' "
                             "terms { amount_per_season { minor_units: 1003 currency: 'EUR' } }"},
         {"sponsor.accept", "league: 'de.1' sponsor: 'paper' "
                            "terms { amount_per_season { minor_units: 1003 currency: 'EUR' } }"},
         {"fixturelist.generate",
          season_text
            + "league_name: 'Test' start: '2022-08-01' end: '2023-05-31' "
              "teams { team: 'ash' name: 'ash' } teams { team: 'birch' name: 'birch' } "
              "teams { team: 'cedar' name: 'cedar' } teams { team: 'elm' name: 'elm' } "
              "rules { rule_set: 'england' tier: 1 start_year: 2022 relegated: 1 }"},
         {"result.create", season_text + "home: 'ash' away: 'elm' score { home: 2 away: 1 }"},
         {"result.correct", season_text + "home: 'ash' away: 'elm' score { home: 2 away: 2 }"},
         {"fixturelist.generate",
          decided_text
            + "league_name: 'Decided' start: '2022-08-01' end: '2023-05-31' "
              "teams { team: 'fig' name: 'Fig' } teams { team: 'oak' name: 'Oak' } "
              "teams { team: 'yew' name: 'Yew' } "},
         {"fixture.update", decided_text + "home: 'fig' away: 'oak' date: '2023-01-07'"},
         {"fixture.add", decided_text + "home: 'fig' away: 'yew' date: '2023-01-08'"},
         {"fixture.remove", decided_text + "number: 7"},
         {"result.create", decided_text + "home: 'fig' away: 'oak' score { home: 2 away: 1 }"},
         {"result.withdraw", decided_text + "home: 'fig' away: 'oak'"},
         {"fixture.request", decided_text + "team: 'fig' number: 1 postponed: true"},
         {"fixture.answer", decided_text + "request: 1 granted: true"},
         {"season.update", decided_text + "league_name: 'Decided by committee'"},
         {"table.adjust", decided_text + "team: 'fig' points: -3 reason: 'accounts'"},
         {"decision.undo", decided_text + "team: 'fig'"},
         {"import.record", decided_text
                             + "import: 'first' file: 'nl.csv' before { number: 1 } added: 2 "
                               "said { number: 1 score { home: 2 away: 1 } }"},
         {"interpretation.save", "league: 'nl' statements { parameter: 'dates' value: 'day' }"},
         {"pyramid.delete", "pyramid: 'nl' confirm: 'nl'"},
         {"deletion.cancel", "pyramid: 'nl'"},
         {"team.withdraw", decided_text + "team: 'yew' reason: 'no players'"},
         {"season.close", decided_text + "how: WITHOUT_RESULT reason: 'flood'"},
         {"season.reopen", decided_text + "reason: 'it has dried'"},
         {"result.create", decided_text
                             + "home: 'fig' away: 'oak' score { home: 2 away: 1 } "
                               "date: '2023-02-01'"},
         {"season.close", decided_text + "how: AS_IT_STANDS"},
         // A league below it, which has a club twice and is over when that is made one.
         {"fixturelist.generate",
          below_text
            + "league_name: 'Below' teams { team: 'gum' name: 'Gum' } "
              "teams { team: 'ivy' name: 'Ivy' } teams { team: 'gumfc' name: 'Gum FC' } "
              "fixtures { number: 1 home: 'gum' away: 'ivy' date: '2022-08-01' } "
              "fixtures { number: 2 home: 'ivy' away: 'gumfc' date: '2022-09-01' }"},
         {"team.merge", below_text + "team: 'gum' duplicate: 'gumfc'"},
         {"desk.update", below_text + "rules { one_report_hours: 24 }"},
         {"fixture.request", below_text + "team: 'gum' number: 1 time: '18:00'"},
         {"fixture.consent", below_text + "request: 1 team: 'ivy' agrees: true"},
         {"ground.close", below_text + "team: 'gum' days { from: '2022-12-24' }"},
         {"result.report", below_text + "team: 'gum' number: 1 score { home: 3 away: 1 }"},
         {"report.drop", below_text + "number: 1"},
         {"desk.update", below_text
                           + "rules { line_ups: true cards: true registration: true referees: true "
                             "red_card_fine { minor_units: 500 currency: 'GBP' } }"},
         {"player.register", below_text + "team: 'gum' players { player: 'gum.1' name: 'Anna' }"},
         {"player.approve", below_text + "team: 'gum' approved: true"},
         {"lineup.report", below_text
                             + "team: 'gum' number: 1 "
                               "players { player: 'gum.1' name: 'Anna' shirt_number: 9 }"},
         {"live.record",
          below_text + "number: 1 team: 'gum' entry { id: 1 kind: GOAL team: 'gum' }"},
         {"live.remove", below_text + "number: 1 team: 'gum' entry: 1"},
         {"referee.appoint", below_text + "number: 1 account: 'nl/ref' name: 'The Referee'"},
         {"referee.answer", below_text + "number: 1 account: 'nl/ref' accepts: true"},
         {"match.report", below_text
                            + "number: 1 account: 'nl/ref' text: 'All was well.' "
                              "cards { team: 'gum' name: 'Anna' kind: RED }"},
         {"note.acknowledge", below_text + "number: 1 text: 'All was well.'"},
         {"league.reserve", "league: 'fr.1' attempt: 'first'"},
         {"player.suspend", below_text + "team: 'ivy' name: 'Berta' matches: 2"},
         {"team.fine", "league: 'de.1' team: 'ash' amount { minor_units: 5 currency: 'EUR' }"},
         // Both say the same.
         {"result.report", below_text + "team: 'gum' number: 1 score { home: 2 away: 1 }"},
         {"result.report", below_text + "team: 'ivy' number: 1 score { home: 2 away: 1 }"},
         {"result.create", below_text + "home: 'ivy' away: 'gum' score { home: 2 away: 1 }"},
         {"season.next", decided_text + "lower: 'nl.2'"},
         {"season.remove", "league: 'nl.2' season: '2023-24'"},
         {"cup.create",
          cup_text
            + "league_name: 'Cup' start: '2022-09-04' teams { team: 'box' name: 'Box' } "
              "teams { team: 'lime' name: 'Lime' } teams { team: 'pine' name: 'Pine' }"},
         {"cup.update", cup_text + "format { draw: DRAWN_BRACKET }"},
         {"cup.updateround", cup_text + "stage: 1 round { name: 'Opener' } mask: 'name'"},
         {"cup.draw", cup_text + "seed: 1"},
         {"cup.canceldraw", cup_text + "stage: 1"},
         {"cup.draw", cup_text + "ties { home: 'box' away: 'lime' }"},
         {"result.create",
          cup_text + "home: 'box' away: 'lime' score { home: 1 } date: '2022-09-04'"},
         {"site.update", "league: 'de.1' colour: '#0b3d27' crest: '" + small_picture + "'"},
         {"person.hide", "league: 'de.1' name: 'C'"},
         {"person.hide", "league: 'de.1' name: 'B' team: 'birch'"},
         {"person.show", "league: 'de.1' person: 1"},
         {"text.strike", "league: 'de.1' text: 'is ill'"},
         {"notice.post", "pyramid: 'de' title: 'Frost' on_home_page: true email: true"},
         {"notice.update", "pyramid: 'de' notice: 1 text: 'No matches on Sunday.'"},
         {"notice.remove", "pyramid: 'de' notice: 1"},
         {"person.merge", "pyramid: 'de' person: 'ash.1' other: 'elm.1'"},
         {"person.split", "pyramid: 'de' ids: 'elm.1'"},
         {"person.distinguish", "pyramid: 'de' person: 'ash.1' other: 'elm.1'"},
         {"legal.update", "pyramid: 'de' legal_notice: 'Run by Ann Archer.'"},
         {"account.create", account_text + "name: 'Keeper' role: VIEWER"},
         {"account.create", "account: 'chief' name: 'Chief' role: OPERATOR"},
         {"account.update", account_text + "name: 'The Keeper'"},
         {"account.invite", account_text},
         {"account.unlock", account_text},
         {"account.setmail", account_text + "mail: 'keeper@example.org' off: WEEKLY_SHEET"},
         {"account.losepassword", account_text},
         {"emailindex.link", account_text + "digest: '0123'"},
         {"emailindex.complete", ""},
         // The invitation waits a moment for another one, the second letter does not.
         {"mail.take", "pyramid: 'en' lease_ms: 60000"},
         {"mail.report",
          "pyramid: 'en' letter: 2 attempts: 1 outcome: BOUNCED reason: '550 nobody'"},
         {"mail.repeat", "pyramid: 'en' letter: 2"},
         {"mail.remind", "league: 'de.1' season: '2022-23' number: 1 teams: 'ash'"},
         {"account.activate",
          account_text + "invitation: 2 " + parameters + " proof: '" + proof + "'"},
         {"account.activate",
          "account: 'chief' invitation: 1 " + parameters + " proof: '" + proof + "'"},
         {"phone.share", account_text + "phone: '07700 900123'"},
         {"account.setpassword", account_text + "proof: '" + proof + "' " + parameters
                                   + " new_proof: '" + other_proof + "'"},
         {"token.issue", account_text + "proof: '" + other_proof
                           + "' token: '00112233445566778899aabbccddeeff' lifetime_ms: 60000"},
         {"token.issue", account_text + "proof: '" + other_proof
                           + "' token: 'ffeeddccbbaa99887766554433221100' lifetime_ms: 60000"},
         {"token.revoke", account_text + "token: 'ffeeddccbbaa99887766554433221100'"}})
    all.push_back(std::move(x));
  auto pyramid = small_pyramid();
  for (auto& tier : pyramid.tiers())
    for (auto& team : tier.teams())
      all.push_back({"team.create", "league: '" + tier.league() + "' " + team.ShortDebugString()});
  all.push_back({"pyramid.create", pyramid.ShortDebugString()});
  for (const auto& more : {league_commands(), runtime_commands()})
    all.insert(all.end(), more.begin(), more.end());
  return all;
}

std::vector<example> reads() {
  return {{"leaguetable.get", season_text},
          {"stats.get", season_text},
          {"hosting.get", "pyramid: 'sun'"},
          {"treasury.get", "pyramid: 'sun'"},
          {"money.status", "pyramid: 'sun'"},
          {"team.directory", "pyramid: 'sun'"},
          {"club.directory", "pyramid: 'sun' directory { teams { team: 'ash' } }"},
          {"mail.count", "pyramid: 'sun'"},
          {"forecast.get", season_text},
          {"forecast.quality", season_text},
          {"fixturelist.get", season_text},
          {"team.get", "league: 'de.1' team: 'cedar'"},
          {"team.list", "league: 'de.1'"},
          {"league.get", "league: 'de.1'"},
          {"cup.get", cup_text},
          {"cup.forecast", cup_text},
          {"goal.list", season_text},
          {"site.get", "league: 'de.1'"},
          {"crest.get", "league: 'de.1'"},
          {"person.rules", "league: 'de.1'"},
          {"notice.list", "pyramid: 'de'"},
          {"notice.listall", "pyramid: 'de'"},
          {"person.identities", "pyramid: 'de'"},
          {"legal.get", "pyramid: 'de'"},
          {"alias.list", "league: 'de.1'"},
          {"import.list", decided_text},
          {"interpretation.get", "league: 'nl'"},
          {"deletion.get", "pyramid: 'nl'"},
          {"desk.get", below_text},
          {"referee.get", below_text + "account: 'nl/ref'"},
          {"live.list", below_text},
          {"phone.get", account_text},
          {"lineup.get", below_text},
          {"sponsor.list", "league: 'de.1'"},
          {"transfer.get", "league: 'de.1' transfer: 'every/transfer.in/10'"},
          {"transfer.list", "league: 'de.1'"},
          {"pyramid.get", "pyramid: 'en'"},
          {"account.get", account_text},
          {"account.challenge", account_text},
          {"emailindex.get", "digest: '0123'"},
          {"mail.get", "pyramid: 'en'"},
          {"pyramid.describe", "pyramid: 'sun'"},
          {"team.carried", "league: 'mon'"},
          {"youth.get", "league: 'sun.1'"},
          {"club.list", "pyramid: 'sun'"},
          {"ground.list", "pyramid: 'sun'"},
          {"calendar.get", sunday_text},
          {"availability.get", "pyramid: 'sun' account: 'sun/ref'"},
          {"availability.list", "pyramid: 'sun'"},
          {"retention.get", "pyramid: 'sun'"},
          {"erasure.list", ""},
          {"cluster.effects.list", ""},
          {"cluster.schedules.list", ""},
          {"token.service.list", ""},
          {"token.service.check", "hash: '" + proof + "'"},
          {"tenant.locks", loader_text(loaded_entity)},
          {"feed.subscription", feed_text + "name: 'hook'"},
          {"feed.subscriptions", feed_text},
          {"token.check", account_text + "token: '00112233445566778899aabbccddeeff'"}};
}

/// The same message for the same receiver, but for one field: a text, a number or a part.
std::shared_ptr<google::protobuf::Message> with_another_content(const example& x) {
  using google::protobuf::FieldDescriptor;
  auto of_the_address = nodes::receiver_fields(*catalogue_data::find(x.message));
  of_the_address.emplace_back("kind");
  auto result = make(x);
  const auto& type = *result->GetDescriptor();
  const auto& reflection = *result->GetReflection();
  for (int i = 0; i < type.field_count(); ++i) {
    const auto* field = type.field(i);
    if (field->is_repeated() || std::ranges::count(of_the_address, field->name()) > 0)
      continue;
    if (field->cpp_type() == FieldDescriptor::CPPTYPE_STRING)
      reflection.SetString(result.get(), field, "another");
    else if (field->cpp_type() == FieldDescriptor::CPPTYPE_UINT64)
      reflection.SetUInt64(result.get(), field, 77);
    else if (field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE
             && reflection.HasField(*result, field))
      reflection.ClearField(result.get(), field);
    else
      continue;
    return result;
  }
  // A message of nothing but its address: what this version does not know makes it another one.
  reflection.MutableUnknownFields(result.get())->AddVarint(1000, 1);
  return result;
}

answer send(test_node& node, const std::string& id, const example& x) {
  answer result;
  node.client().post(id, catalogue_data::find(x.message)->number, make(x),
                     [&result](const answer& reply) { result = reply; });
  node.client().finish();
  return result;
}

std::string id_of(const example& x, size_t place) {
  return "every/" + x.message + '/' + std::to_string(place);
}

/// These need a pending call, a workflow or a schedule, so the runtime's own tests and
/// tests/league/people, sign_up, entries and push cover them.
const std::set<std::string> tested_elsewhere{
  // The first four need a code for the current time: see second_factor_test.mjs.
  "account.confirm",
  "account.addfactor",
  "account.removefactor",
  "account.resetfactor",
  "account.forgetmail",
  "entry.apply",
  "entry.approve",
  "entry.cancel",
  "entry.claim",
  "entry.promote",
  "entry.reinstate",
  "entry.reject",
  "entry.respond",
  "entry.settle",
  "entryform.remove",
  "entryform.save",
  "signup.start",
  "signup.get",
  "signup.confirm",
  "signup.claim",
  "signup.release",
  "signup.count",
  "signup.list",
  "hosting.enrol",
  "league.hold",
  "league.abandon",
  "account.signup",
  "expiry.review",
  "push.switch",
  "push.watch",
  "push.note",
  "push.carry",
  "push.subscribe",
  "push.unsubscribe",
  "push.adopt",
  "push.batch",
  "push.compose",
  "entity.reply",
  "entity.cancel",
  "entity.resume",
  "entity.rerun",
  "entity.await",
  "entity.cancel-child",
  "entity.abandon",
  "entity.invite",
  "entity.withdraw",
  "cluster.effects.rate.claim",
  "cluster.effects.rate.update",
  "cluster.effects.retry",
  "cluster.effects.fail",
  "cluster.schedules.update",
  "renewal.answer"};

/// A node that has taken all commands, with their first answers.
struct played_node {
  test_node node;
  std::vector<example> sent = commands();
  std::vector<answer> first;

  played_node() {
    for (const auto& x : commands_before_deletion())
      BOOST_TEST(send(node, "once/" + x.message, x).ok(), x.message);
    for (size_t i = 0; i < sent.size(); ++i) {
      if (sent[i].stored_fields != nullptr)
        sent[i].text += sent[i].stored_fields(node);
      first.push_back(send(node, id_of(sent[i], i), sent[i]));
      BOOST_TEST(first.back().ok(), sent[i].message << ": " << first.back().text);
      BOOST_TEST(node.settle());
    }
  }

  uint64_t position_at_receiver(const example& x) {
    auto to = catalogue_data::addresses_of(*catalogue_data::find(x.message), *make(x)).front();
    return node.runtime().store().last_position(to).value();
  }

  void send_all_again() {
    for (size_t i = 0; i < sent.size(); ++i) {
      auto before = position_at_receiver(sent[i]);
      auto again = send(node, id_of(sent[i], i), sent[i]);
      BOOST_TEST(again.ok(), sent[i].message << ": " << again.text);
      BOOST_TEST(again.repeated, sent[i].message);
      BOOST_TEST((again.body == first[i].body), sent[i].message);
      BOOST_TEST(again.position == first[i].position, sent[i].message);
      BOOST_TEST(node.settle());
      BOOST_TEST(position_at_receiver(sent[i]) == before, sent[i].message);
    }
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(there_is_an_example_of_every_message_that_comes_from_outside) {
  auto with_example = tested_elsewhere;
  for (auto& x : commands())
    with_example.insert(x.message);
  for (auto& x : reads())
    with_example.insert(x.message);
  for (const auto& x : storage_commands())
    with_example.insert(x.command.message);
  for (auto& message : catalogue_data::messages())
    if (message.is_sent_by("outside") && !is_query(message))
      BOOST_TEST(with_example.contains(message.name), message.name << " has no example");
}

BOOST_AUTO_TEST_CASE(no_handler_fails_on_a_message_with_nothing_but_its_address) {
  test_node node;
  for (const auto& message : catalogue_data::messages()) {
    if (!message.is_sent_by("outside") || is_query(message))
      continue;
    example bare{message.name, {}};
    for (const auto& field : nodes::receiver_fields(message))
      bare.text += field + ": 'bare' ";
    const auto reply = send(node, "bare/" + message.name, bare);
    BOOST_TEST(reply.code != HANDLER_FAILED, message.name << ": " << reply.text);
    BOOST_TEST(node.settle());
  }
}

BOOST_AUTO_TEST_CASE(every_command_has_one_effect_however_often_it_comes_and_also_after_a_restart) {
  played_node played;
  played.send_all_again();
  played.node.restart();
  played.send_all_again();
}

BOOST_AUTO_TEST_CASE(a_command_on_stored_records_has_one_effect_and_also_after_a_restart) {
  played_node played;
  for (const auto& x : storage_commands()) {
    const auto stored = [&] {
      std::string text;
      for (const auto& record : played.node.records(x.address))
        text += record.DebugString();
      return text;
    };
    const auto stored_after_sending = [&] {
      const auto reply = send(played.node, id_of(x.command, 0), x.command);
      BOOST_TEST(reply.ok(), x.command.message << ": " << reply.text);
      BOOST_TEST(played.node.settle());
      return stored();
    };
    const auto before = stored();
    const auto after = stored_after_sending();
    BOOST_TEST(after != before, x.command.message << " had no effect");
    BOOST_TEST(stored_after_sending() == after);
    played.node.restart();
    BOOST_TEST(stored_after_sending() == after);
  }
}

BOOST_AUTO_TEST_CASE(every_command_is_refused_when_its_id_was_used_for_another_one) {
  played_node played;
  played.node.restart();
  for (size_t i = 0; i < played.sent.size(); ++i) {
    answer reply;
    played.node.client().post(
      id_of(played.sent[i], i), catalogue_data::find(played.sent[i].message)->number,
      with_another_content(played.sent[i]), [&reply](const answer& x) { reply = x; });
    played.node.client().finish();
    BOOST_TEST(reply.code == CONFLICT, played.sent[i].message << ": " << reply.text);
  }
}

BOOST_AUTO_TEST_CASE(every_read_gives_the_same_answer_after_a_restart) {
  played_node played;
  std::vector<std::string> before;
  for (auto& x : reads()) {
    auto reply = send(played.node, "read", x);
    BOOST_TEST(reply.ok(), x.message << ": " << reply.text);
    before.push_back(reply.body);
  }
  played.node.restart();
  for (size_t i = 0; i < before.size(); ++i) {
    auto reply = send(played.node, "read", reads()[i]);
    const auto* type = catalogue_data::find(reads()[i].message)->reply_descriptor;
    std::unique_ptr<google::protobuf::Message> a{
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New()};
    std::unique_ptr<google::protobuf::Message> b{a->New()};
    BOOST_TEST(a->ParseFromString(before[i]));
    BOOST_TEST(b->ParseFromString(reply.body));
    BOOST_TEST(a->ShortDebugString() == b->ShortDebugString(), reads()[i].message);
  }
}

BOOST_AUTO_TEST_CASE(every_message_between_entities_is_handled_once_by_each_of_its_receivers) {
  played_node played;
  auto& node = played.node;
  BOOST_TEST(
    send(node, "another name", {"team.update", "league: 'de.1' team: 'elm' name: 'Elm Albion'"})
      .ok());
  BOOST_TEST(send(node, "another sponsor",
                  {"sponsor.create", "league: 'en.1' sponsor: 'ink' name: 'Ink' "
                                     "amount_per_season { minor_units: 7 currency: 'EUR' }"})
               .ok());
  // One season of the pyramid brings the messages of its end; a transfer to a squad that is full
  // brings the ones that undo it.
  for (int round = 0; round < 4; ++round)
    for (auto* league : {"en.1", "en.2", "en.3"}) {
      FixtureListGet get;
      get.set_league(league);
      get.set_season("2022-23");
      auto list = node.read<FixtureList>(get);
      for (auto& fixture : list.fixtures())
        if (!fixture.has_score())
          node.client().post(std::string{league} + '/' + std::to_string(fixture.number()),
                             pyramid_result(list, fixture), [](const answer&) {});
      node.client().finish();
      BOOST_TEST(node.settle());
    }
  auto refused = send(node, "no such player",
                      {"transfer.in", "league: 'de.1' team: 'elm' from_team: 'birch' "
                                      "player { name: 'Nobody' } date: '2022-07-01'"});
  BOOST_TEST(!refused.ok());
  BOOST_TEST(node.settle());
  BOOST_TEST(send(node, "cards", {"desk.update", season_text + "rules { cards: true }"}).ok());
  // A club's commands wait for its team to confirm the players.
  node.client().speak_for({"de/ash", TEAM_OWNER, "program"});
  BOOST_TEST(send(node, "a club hides",
                  {"person.hide", "league: 'de.1' team: 'ash' player: 'ash.1' name: 'A'"})
               .ok());
  BOOST_TEST(send(node, "a rival's player",
                  {"lineup.report", below_text
                                      + "team: 'gum' number: 1 "
                                        "players { player: 'ivy.1' name: 'Berta' }"})
               .code
             == FORBIDDEN);
  node.client().speak_for({});
  for (const auto& x : storage_commands())
    BOOST_TEST(send(node, id_of(x.command, 0), x.command).ok());
  BOOST_TEST(send(node, "an action", {"audit.record", "who: 'chief' what: 'drain node 2'"}).ok());
  BOOST_TEST(node.settle());
  std::set<std::string> handled;
  std::map<std::tuple<std::string, std::string, uint64_t>, int> times;
  auto addresses = node.runtime().store().addresses({}, {}, 10'000);
  BOOST_TEST_REQUIRE(addresses.has_value());
  for (auto& address : *addresses)
    for (auto& record : node.records(address)) {
      handled.insert(catalogue_data::find(record.cause().message())->name);
      BOOST_TEST(record.dead_letter() == "", address);
      if (!record.cause().from().empty())
        ++times[{address, record.cause().from(), record.cause().sequence()}];
    }
  for (auto& [what, count] : times)
    BOOST_TEST(count == 1, std::get<0>(what) << " handled a message of " << std::get<1>(what) << " "
                                             << count << " times");
  // season.follow and pyramid.report are sent during an upgrade; tests/league/seasons covers them.
  // A deletion leaves a tombstone instead of a record.
  const std::set<std::string> without_record{"deadline.passed", "season.follow", "pyramid.report",
                                             "account.delete", "entity.delete"};
  for (auto& message : catalogue_data::messages())
    if (message.mode != message_mode::read && !message.is_effect
        && !without_record.contains(message.name) && !tested_elsewhere.contains(message.name))
      BOOST_TEST(handled.contains(message.name), message.name << " was not handled");
}
