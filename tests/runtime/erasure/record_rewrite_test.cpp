// Rewriting records: on a running node, in a closed store, and in simulated clusters with faults.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/team_manager/team.hpp"
#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/referees.hpp"
#include "messages/runtime/operations.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/erasure/erasure_search.hpp"
#include "nodes/erasure/person_survey.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/league_application.hpp"
#include "storage/streams/memory_store.hpp"
#include "tests/support/actors/test_node.hpp"
#include "touchline/signing.hpp"
#include "touchline/testing.hpp"

#include <google/protobuf/text_format.h>

#include <thread>

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;

namespace {

const person_query wren{"u12", {"oak.1"}};

/// How many stored values contain the text, found without knowing their types.
size_t traces_of(const storage::store& store, std::string_view text) {
  size_t found = 0;
  const auto search = [&](std::string_view bytes) {
    found += bytes.find(text) == std::string_view::npos ? 0U : 1U;
    return true;
  };
  const auto addresses = addresses_with(store, "").value();
  const auto letters = store.dead_letters("", 100).value();
  const auto tombstones = store.tombstones("", 100).value();
  for (const auto& address : addresses) {
    BOOST_TEST(read_whole_stream(store, address, [&](auto, auto bytes) {
                 return search(bytes);
               }).has_value());
    search(store.read_snapshot(address).value().value_or(storage::snapshot{}).bytes);
  }
  for (const auto& letter : letters)
    search(letter.bytes);
  for (const auto& tombstone : tombstones)
    search(tombstone.address + tombstone.bytes);
  return found;
}

class youth_league {
public:
  youth_league() {
    restart();
    ask<TeamCreate>("league: 'u12' team: 'oak' name: 'Oak'");
    ask<TeamCreate>("league: 'u12' team: 'elm' name: 'Elm'");
    ask<TeamCreate>("league: 'pub' team: 'oak' name: 'Oak' squad { name: 'Wren Other' }");
    ask<PlayerAdd>("league: 'u12' team: 'oak' player { name: 'Wren Tpyo' shirt_number: 1 }");
    ask<PlayerAdd>(
      "league: 'u12' team: 'oak' player { name: 'Bo Stays' date_of_birth: '2015-01-01' }");
    ask<PlayerUpdate>("league: 'u12' team: 'oak' shirt_number: 1 player { name: 'Wren Larkspur' }");
    ask<PlayerUpdate>(
      "league: 'u12' team: 'oak' shirt_number: 1 player { date_of_birth: '2015-03-04' }");
    fine("Wren Larkspur's father shouted");
  }

  void restart() {
    access_.reset();
    configuration config;
    config.data_directory = folder_.path() / "data";
    config.runtime = test_node::quick_options();
    config.runtime.snapshot_every = 2;
    access_ = embedded_access::start(config).value();
  }

  template <class Message>
  answer send(Message message, const std::string& id = random_hex(8)) {
    return actors::client{access_->system(), access_->routes(), actors::system_clock()}.ask(
      id, std::move(message));
  }

  template <class Message>
  answer ask(const std::string& text, const std::string& id = random_hex(8)) {
    Message message;
    google::protobuf::TextFormat::ParseFromString(text, &message);
    auto reply = send(std::move(message), id);
    if (!reply.ok())
      throw std::runtime_error{reply.text.text()};
    return reply;
  }

  void fine(const std::string& reason) {
    ask<TeamFine>("league: 'u12' team: 'oak' amount { minor_units: 5 currency: 'GBP' } reason: \""
                  + reason + '"');
  }

  const storage::store& store() {
    BOOST_TEST(access_->settle(30'000));
    return access_->store();
  }

  person_survey survey(const person_query& query = wren) {
    return survey_person(store(), query, read_sightings(store(), "u12").value()).value();
  }

  void erase(const Erasure& erasure) {
    const auto done
      = order_erasure(*access_, erasure).and_then([&] { return finish_erasures(*access_); });
    BOOST_TEST_REQUIRE(done.has_value(), (done ? "" : done.error().text.text()));
  }

  void check_erased() {
    for (const auto* text : {"Larkspur", "Tpyo", "2015-03-04", "shouted"})
      BOOST_TEST(traces_of(store(), text) == 0U, text);
    for (const auto* text : {"Bo Stays", "2015-01-01", "Wren Other"})
      BOOST_TEST(traces_of(store(), text) > 0U, text);
  }

  void copy_to(storage::store& copy) {
    for (storage::content_piece piece; !piece.at_end;) {
      piece = store().copy_content([](auto) { return true; }, piece.next_cursor, {}).value();
      BOOST_TEST_REQUIRE(copy.commit({&piece.batch, 1}).has_value());
    }
  }

  TeamDetails oak() {
    TeamDetails details;
    details.ParseFromString(ask<TeamGet>("league: 'u12' team: 'oak'").body);
    return details;
  }

  league_access& access() { return *access_; }

private:
  temporary_folder folder_;
  std::unique_ptr<embedded_access> access_;
};

EntityRedact redaction_of(const std::string& address, const ErasureSubject& subject,
                          uint32_t partitions) {
  EntityRedact request;
  request.set_address(address);
  request.set_loader(actors::loader_key(actors::partition_of(address, partitions), partitions));
  *request.add_subjects() = subject;
  return request;
}

} // namespace

BOOST_FIXTURE_TEST_CASE(a_survey_lists_spellings_details_and_texts, youth_league) {
  fine("Wren was late");
  const auto found = survey();
  BOOST_TEST(found.names == (std::set<std::string>{"Wren Larkspur", "Wren Tpyo"}));
  BOOST_TEST(found.details == (std::set<std::string>{"2015-03-04"}));
  std::map<finding_kind, std::string> values;
  for (const auto& finding : found.findings)
    values[finding.kind] += finding.value;
  BOOST_TEST(values[finding_kind::text] == "Wren Larkspur's father shouted");
  BOOST_TEST(values[finding_kind::possible_text] == "Wren was late");
  BOOST_TEST(values[finding_kind::record].find("Stays") == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(an_erasure_skips_only_entities_that_it_would_not_change, youth_league) {
  const auto fine_elm = [this](const std::string& reason) {
    ask<TeamFine>("league: 'u12' team: 'elm' amount { minor_units: 5 currency: 'GBP' } reason: '"
                  + reason + "'");
  };
  const auto skips = [this](const Erasure& x, const std::string& team) {
    return search_tenant(store(), {&x, 1}, {}).value().clean_positions.contains("team/u12/" + team);
  };
  fine_elm("Wren was late");
  ask<PlayerAdd>("league: 'u12' team: 'elm' player { name: 'Al Larkspur' }");
  const auto erasure = survey().erasure;
  BOOST_TEST(skips(erasure, "elm"));
  BOOST_TEST(!skips(erasure, "oak"));
  for (const auto& text : {held_text{FREE_TEXT, {}, "Wren was late"},
                           held_text{PERSON_NAME, "elm.1", "Al Larkspur"}}) {
    auto with_choice = erasure;
    auto& edit = *with_choice.mutable_subject()->add_edits();
    edit.set_hash(edit_hash(erasure.subject(), text));
    edit.add_cuts(0);
    edit.add_cuts(2);
    BOOST_TEST(!skips(with_choice, "elm"));
  }
  // The erasure does not store the date, which only the other team's records connect with her.
  fine_elm("Fouled a player born on 2015-03-04");
  erase(erasure);
  BOOST_TEST(traces_of(store(), "2015-03-04") == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_league_cannot_search_or_strike_the_operators_audit_log, youth_league) {
  ask<AuditRecord>("what: 'restart team/pub/oak'");
  const auto found = survey({.tenant = "u12", .ids = {"oak.1"}, .mentions = {"restart"}});
  for (const auto& finding : found.findings)
    BOOST_TEST(finding.address != "audit/cluster");
  erase(found.erasure);
  BOOST_TEST(traces_of(store(), "restart team") > 0U);
}

BOOST_FIXTURE_TEST_CASE(the_person_goes_and_everything_else_stays, youth_league) {
  const std::string command = "league: 'u12' team: 'oak' shirt_number: 1 player { position: 'GK' }";
  ask<PlayerUpdate>(command, "repeated");
  const auto balance = oak().balances(0).minor_units();
  erase(survey().erasure);
  check_erased();
  BOOST_TEST(oak().squad(0).name() == "Removed person");
  BOOST_TEST(oak().balances(0).minor_units() == balance);
  const auto again = ask<PlayerUpdate>(command, "repeated");
  BOOST_TEST(again.repeated);
  BOOST_TEST(again.body.find("Removed person") != std::string::npos);
  const auto listed = read_erasures(store()).value();
  BOOST_TEST_REQUIRE(listed.size() == 1U);
  BOOST_TEST(listed[0].stage() == ERASURE_COMPLETE);
  BOOST_TEST(listed[0].subject().details().empty());
  restart();
  fine("late");
  check_erased();
}

BOOST_FIXTURE_TEST_CASE(an_interrupted_erasure_is_completed_from_fingerprints, youth_league) {
  const auto erasure = survey().erasure;
  BOOST_TEST_REQUIRE(order_erasure(access(), erasure).has_value());
  // Stops at each point in turn, until an attempt gets through.
  int attempts = 0;
  for (auto is_done = false; !is_done; ++attempts) {
    restart();
    is_done = finish_erasures(access(), [left = attempts * 3]() mutable {
                return left-- <= 0;
              }).has_value();
    BOOST_TEST_REQUIRE(attempts < 40);
  }
  BOOST_TEST(attempts > 2);
  check_erased();
}

BOOST_FIXTURE_TEST_CASE(commands_during_an_erasure_all_take_effect, youth_league) {
  const auto before = oak().balances(0).minor_units();
  const auto erasure = survey().erasure;
  int64_t fines = 0;
  std::jthread load{[&](const std::stop_token& stop) {
    // Each answer to this command repeats the player's present name.
    for (; !stop.stop_requested(); ++fines) {
      fine("late");
      ask<PlayerUpdate>(
        std::string{"league: 'u12' team: 'oak' shirt_number: 1 player { position: '"}
        + (fines % 2 == 0 ? "GK" : "FW") + "' }");
    }
  }};
  erase(erasure);
  load.request_stop();
  load.join();
  check_erased();
  BOOST_TEST(oak().balances(0).minor_units() == before - (5 * fines));
}

BOOST_FIXTURE_TEST_CASE(an_account_goes_with_its_holder_and_so_does_its_user_name, youth_league) {
  const std::string account = "u12/rae-whistle";
  const auto create
    = "account: '" + account + "' role: VIEWER name: 'Rae Whistle' mail: 'rae@example.org'";
  ask<AccountCreate>(create);
  fine("write to RAE@example.org");
  actors::client holder{access().system(), access().routes(), actors::system_clock()};
  holder.speak_for({account, VIEWER, "http 192.0.2.7"});
  AvailabilitySet dates;
  dates.set_pyramid("u12");
  dates.set_account(account);
  dates.add_unavailable()->set_start("2099-01-01");
  BOOST_TEST_REQUIRE(holder.ask("dates", dates).ok());
  storage::memory_store older;
  copy_to(older);
  auto erasure = survey({"u12", {account}}).erasure;
  erasure.add_entities(account_address(account));
  erase(erasure);
  for (const auto* text : {"histle", "example.org", "192.0.2.7"})
    BOOST_TEST(traces_of(store(), text) == 0U, text);
  const auto pseudonym = pseudonym_of(account, erasure.subject().id());
  BOOST_TEST(store().read_tombstone(account_address(pseudonym)).value().has_value());
  // The stored erasure has only the pseudonym, and still finds the account in older data.
  BOOST_TEST(erase_in_store(older, read_erasures(store()).value()).has_value());
  BOOST_TEST(traces_of(older, "example.org") == 0U);
  // Somebody else can have the user name, and the email index accepts their messages.
  ask<AccountCreate>(create);
  BOOST_TEST(traces_of(store(), account_address(account)) > 0U);
  BOOST_TEST(store().dead_letters("", 1).value().empty());
}

BOOST_FIXTURE_TEST_CASE(a_closed_store_is_erased_with_its_dead_letters, youth_league) {
  const auto erasure = survey().erasure;
  storage::memory_store copy;
  copy_to(copy);
  SquadAdd refused;
  refused.mutable_player()->set_name("Wren Larkspur");
  DeadLetter letter;
  letter.mutable_cause()->set_message(number_of<SquadAdd>);
  letter.set_body(refused.SerializeAsString());
  letter.set_error("Wren Larkspur is too old.");
  storage::write_batch batch;
  batch.put_dead_letter("team/u12/elm@1", letter.SerializeAsString());
  // More changes than one step takes.
  Record record;
  record.mutable_answer()->set_code(CONFLICT);
  record.mutable_answer()->set_text("Wren Larkspur");
  record.set_node(std::string(100'000, 'x'));
  for (uint64_t position = 1; position <= 50; ++position)
    batch.append("team/u12/long", position, record.SerializeAsString());
  BOOST_TEST_REQUIRE(copy.commit({&batch, 1}).has_value());
  BOOST_TEST(erase_in_store(copy, {&erasure, 1}).value() == 5U);
  for (const auto* text : {"Larkspur", "Tpyo", "2015-03-04"})
    BOOST_TEST(traces_of(copy, text) == 0U, text);
  BOOST_TEST(copy.last_position("team/u12/long").value() == 50U);
  BOOST_TEST(erase_in_store(copy, {&erasure, 1}).value() == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_later_erasure_shortens_a_text_that_an_earlier_one_kept, youth_league) {
  const std::string text = "Bo Stays thanked Wren Larkspur";
  fine(text);
  std::vector erasures{survey({.tenant = "u12", .ids = {"oak.2"}}).erasure, survey().erasure};
  for (auto& x : erasures)
    x.mutable_subject()->add_edits()->set_hash(edit_hash(x.subject(), {FREE_TEXT, {}, text}));
  erasures.front().set_ordered_ms(1);
  for (const uint32_t offset : {0U, 8U})
    erasures.front().mutable_subject()->mutable_edits(0)->add_cuts(offset);
  storage::memory_store copy;
  copy_to(copy);
  BOOST_TEST_REQUIRE(erase_in_store(copy, erasures).has_value());
  BOOST_TEST(traces_of(copy, "[…] thanked Wren Larkspur") > 0U);
  BOOST_TEST(traces_of(copy, "Bo Stays") == 0U);
}

BOOST_AUTO_TEST_CASE(replicas_agree_on_rewritten_records_despite_faults) {
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    simulation cluster{league_application(), seed};
    cluster.ask<TeamCreate>("league: 'u12' team: 'oak' name: 'Oak'").value();
    for (int round = 1; round <= 6; ++round) {
      const auto key = "oak." + std::to_string(round);
      cluster.ask<PlayerAdd>("league: 'u12' team: 'oak' player { name: 'Player " + key + "' }")
        .value();
      const auto subject = make_subject("salt", {"u12", {key}, {"Player " + key}}, {});
      for (const auto* address : {"team/u12/oak", "team-manager/u12"})
        cluster.ask(redaction_of(address, subject, 3)).value();
      cluster.run_for(std::chrono::seconds{3});
    }
    const auto squad = cluster.state<actors::team>("u12/oak").details().squad();
    BOOST_TEST(std::ranges::count(squad, "Removed person", &Player::name) == 6);
    for (const auto& problem : cluster.finish())
      BOOST_ERROR("seed " << seed << ": " << problem);
  }
}
