// Every pair of role and message, about one's own and about somebody else's.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/permissions.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <array>
#include <map>
#include <memory>
#include <vector>

using namespace touchline;

namespace {

/// About whom each role may send a message: "any", "league", "team", "sponsor", "self", or nothing.
struct expected_row {
  std::string message;
  std::array<std::vector<std::string>, 4> by_role;

  /// An operator may do in every league what its administrators may.
  const std::vector<std::string>& of(size_t role) const;
};

using about = std::vector<std::string>;

const about nobody;
const about any{"any"};
const about league{"league"};
const about self{"self"};
const about league_or_self{"league", "self"};

const std::vector<std::string>& expected_row::of(size_t role) const {
  if (role < by_role.size())
    return by_role[role];
  if (message == "signup.list" || message == "treasury.get")
    return any;
  if ((message.starts_with("hosting.") && message != "hosting.enrol") || message == "usage.list"
      || message == "mail.hold" || message == "mail.count" || message == "account.forgetmail")
    return any;
  // Administrators use the route that checks their rights in both leagues.
  if (message == "pyramid.join" || message == "team.retire")
    return any;
  if (message == "feed.demand" || message == "webhook.paused" || message == "tenant.replaced"
      || message == "entity.reply" || message == "entity.invite" || message == "entity.withdraw"
      || message == "entity.await" || message == "entity.cancel-child"
      || message == "entity.abandon" || message.starts_with("cluster.effects.rate.")
      || message == "cluster.effects.paused" || message == "cluster.schedules.update"
      || message == "token.service.check")
    return nobody;
  // The runtime's own messages are for operators only.
  if (message.starts_with("entity.") || message.starts_with("tenant.")
      || message.starts_with("erasure.") || message.starts_with("feed.")
      || message.starts_with("webhook.") || message.starts_with("cluster.")
      || message.starts_with("token.service."))
    return any;
  const auto& administrator = by_role[0];
  return administrator.empty() || administrator == self ? administrator : any;
}

/// Administrator, owner, sponsor, viewer. What contexts send to one another is nobody's.
const std::vector<expected_row> table{
  {"fixturelist.generate", {league, nobody, nobody, nobody}},
  {"calendar.propose", {league, nobody, nobody, nobody}},
  {"changes.get", {league, nobody, nobody, nobody}},
  {"fixturelist.draft", {league, nobody, nobody, nobody}},
  {"history.get", {league, nobody, nobody, nobody}},
  {"league.history", {league, nobody, nobody, nobody}},
  {"leagueseason.get", {league, nobody, nobody, nobody}},
  {"matchday.get", {league, nobody, nobody, nobody}},
  {"rollover.choices", {league, nobody, nobody, nobody}},
  {"rollover.preview", {league, nobody, nobody, nobody}},
  {"schedule.draft", {league, nobody, nobody, nobody}},
  {"schedule.rearrange", {league, nobody, nobody, nobody}},
  {"account.matches", {self, self, self, self}},
  {"account.rights", {self, self, self, self}},
  {"link.list", {league, league, league, league}},
  {"league.search", {any, any, any, any}},
  {"minutes.get", {any, any, any, any}},
  {"info.fixturecompleted", {}},
  {"info.playertransferredin", {}},
  {"info.playertransferredout", {}},
  {"info.seasoncompleted", {}},
  {"info.teamcreated", {}},
  {"info.teamupdated", {}},
  {"info.fixturelistgenerated", {}},
  {"leaguetable.updatedata", {}},
  {"leaguetable.updateresults", {}},
  {"leaguetable.updatestats", {}},
  {"player.add", {league, about{"team"}, nobody, nobody}},
  {"player.delete", {league, about{"team"}, nobody, nobody}},
  {"player.update", {league, about{"team"}, nobody, nobody}},
  {"result.create", {league, nobody, nobody, nobody}},
  {"sponsor.create", {league, nobody, nobody, nobody}},
  {"sponsor.distribute", {}},
  {"sponsor.update", {league, nobody, about{"sponsor"}, nobody}},
  {"team.create", {league, nobody, nobody, nobody}},
  {"team.relegate", {}},
  {"team.update", {league, about{"team"}, nobody, nobody}},
  {"transfer.in", {league, about{"team"}, nobody, nobody}},
  {"transfer.out", {league, about{"team"}, nobody, nobody}},
  {"transfer.propose", {league, about{"team"}, nobody, nobody}},
  {"transfer.accept", {league, about{"team"}, nobody, nobody}},
  {"transfer.decline", {league, about{"team"}, nobody, nobody}},
  {"sponsor.propose", {league, nobody, about{"sponsor"}, nobody}},
  {"sponsor.remove", {league, nobody, nobody, nobody}},
  {"sponsor.accept", {league, about{"team"}, nobody, nobody}},
  {"info.teamrelegated", {}},
  {"team.promote", {}},
  {"info.teampromoted", {}},
  {"result.correct", {league, nobody, nobody, nobody}},
  {"fixture.update", {league, nobody, nobody, nobody}},
  {"fixture.add", {league, nobody, nobody, nobody}},
  {"fixture.remove", {league, nobody, nobody, nobody}},
  {"info.fixturechanged", {}},
  {"result.withdraw", {league, nobody, nobody, nobody}},
  {"team.withdraw", {league, nobody, nobody, nobody}},
  {"table.adjust", {league, nobody, nobody, nobody}},
  {"season.close", {league, nobody, nobody, nobody}},
  {"info.seasonchanged", {}},
  {"season.next", {league, nobody, nobody, nobody}},
  {"season.follow", {}},
  {"season.followed", {}},
  {"season.settle", {}},
  {"season.settled", {}},
  {"season.update", {league, nobody, nobody, nobody}},
  {"season.remove", {league, nobody, nobody, nobody}},
  {"season.reopen", {league, nobody, nobody, nobody}},
  {"team.merge", {league, nobody, nobody, nobody}},
  {"decision.undo", {league, nobody, nobody, nobody}},
  {"fixture.request", {league, about{"team"}, nobody, nobody}},
  {"fixture.answer", {league, nobody, nobody, nobody}},
  {"info.seasonsucceeded", {}},
  {"result.report", {league, about{"team"}, nobody, nobody}},
  {"report.drop", {league, nobody, nobody, nobody}},
  {"fixture.consent", {league, about{"team"}, nobody, nobody}},
  {"ground.close", {league, about{"team"}, nobody, nobody}},
  {"desk.update", {league, nobody, nobody, nobody}},
  {"lineup.report", {league, about{"team"}, nobody, nobody}},
  {"match.report", {league, self, self, self}},
  {"referee.appoint", {league, nobody, nobody, nobody}},
  {"referee.answer", {league, self, self, self}},
  {"referee.get", {league, self, self, self}},
  {"note.acknowledge", {league, nobody, nobody, nobody}},
  {"player.suspend", {league, nobody, nobody, nobody}},
  {"player.register", {league, about{"team"}, nobody, nobody}},
  {"player.approve", {league, nobody, nobody, nobody}},
  {"team.fine", {league, nobody, nobody, nobody}},
  {"live.record", {league, about{"team", "self"}, self, self}},
  {"live.remove", {league, about{"team", "self"}, self, self}},
  {"live.publish", {}},
  {"live.list", {any, any, any, any}},
  {"phone.share", {self, self, self, self}},
  {"phone.get", {self, self, self, self}},
  {"match.contacts", {league, league, league, league}},
  {"lineup.publish", {}},
  {"lineup.get", {any, any, any, any}},
  {"desk.get", {league, about{"team"}, nobody, nobody}},
  {"desk.follow", {}},
  {"desk.news", {}},
  {"result.settle", {}},
  {"leaguetable.get", {any, any, any, any}},
  {"team.alias", {league, nobody, nobody, nobody}},
  {"alias.list", {any, any, any, any}},
  {"import.record", {league, nobody, nobody, nobody}},
  {"import.list", {league, nobody, nobody, nobody}},
  {"interpretation.save", {league, nobody, nobody, nobody}},
  {"interpretation.get", {league, nobody, nobody, nobody}},
  {"entity.reply", {}},
  {"entity.cancel", {}},
  {"entity.resume", {}},
  {"entity.rerun", {}},
  {"entity.await", {}},
  {"entity.cancel-child", {}},
  {"entity.abandon", {}},
  {"entity.invite", {}},
  {"entity.withdraw", {}},
  {"mail.send", {}},
  {"deletion.run", {}},
  {"retention.run", {}},
  {"entry.approve", {league, nobody, nobody, nobody}},
  {"entry.list", {league, nobody, nobody, nobody}},
  {"entry.reject", {league, nobody, nobody, nobody}},
  {"entryform.remove", {league, nobody, nobody, nobody}},
  {"entryform.save", {league, nobody, nobody, nobody}},
  {"entry.apply", {}},
  {"entry.cancel", {}},
  {"entry.claim", {}},
  {"entry.get", {}},
  {"entry.mail", {}},
  {"entry.promote", {}},
  {"entry.reinstate", {}},
  {"entry.respond", {}},
  {"entry.settle", {}},
  {"entryform.get", {}},
  {"renewal.answer", {league, about{"team"}, nobody, nobody}},
  {"renewal.list", {league, league, nobody, nobody}},
  {"signup.start", {}},
  {"signup.mail", {}},
  {"signup.get", {}},
  {"signup.confirm", {}},
  {"signup.claim", {}},
  {"signup.release", {}},
  {"signup.count", {}},
  {"signup.list", {}},
  {"league.hold", {}},
  {"league.abandon", {}},
  {"account.signup", {}},
  {"expiry.run", {}},
  {"expiry.review", {}},
  {"cluster.effects.list", {}},
  {"cluster.effects.pause", {}},
  {"cluster.effects.resume", {}},
  {"cluster.effects.retry", {}},
  {"cluster.effects.fail", {}},
  {"cluster.effects.paused", {}},
  {"cluster.effects.rate.permits", {}},
  {"cluster.effects.rate.claim", {}},
  {"cluster.effects.rate.update", {}},
  {"cluster.schedules.list", {}},
  {"cluster.schedules.update", {}},
  {"token.service.create", {}},
  {"token.service.revoke", {}},
  {"token.service.list", {}},
  {"token.service.check", {}},
  {"entity.delete", {}},
  {"tenant.mark", {}},
  {"tenant.lock", {}},
  {"tenant.locks", {}},
  {"tenant.replaced", {}},
  {"tenant.load", {}},
  {"erasure.order", {}},
  {"erasure.advance", {}},
  {"erasure.list", {}},
  {"entity.redact", {}},
  {"feed.extend", {}},
  {"feed.subscribe", {}},
  {"feed.unsubscribe", {}},
  {"feed.seek", {}},
  {"feed.subscription", {}},
  {"feed.subscriptions", {}},
  {"pyramid.delete", {league, nobody, nobody, nobody}},
  {"deletion.schedule", {}},
  {"deletion.cancel", {league, nobody, nobody, nobody}},
  {"deletion.get", {league, nobody, nobody, nobody}},
  {"deletion.advance", {}},
  {"hosting.get", {}},
  {"hosting.enrol", {}},
  {"hosting.setquotas", {}},
  {"hosting.suspend", {}},
  {"hosting.resume", {}},
  {"mail.hold", {}},
  {"mail.count", {}},
  {"usage.list", {}},
  {"usage.get", {league, nobody, nobody, nobody}},
  {"retention.set", {league, nobody, nobody, nobody}},
  {"retention.get", {league, nobody, nobody, nobody}},
  {"retention.extend", {league, nobody, nobody, nobody}},
  {"retention.review", {}},
  {"retention.release", {}},
  {"info.accountdeleted", {}},
  {"stats.get", {any, any, any, any}},
  {"forecast.get", {any, any, any, any}},
  {"forecast.quality", {any, any, any, any}},
  {"goal.list", {any, any, any, any}},
  {"site.update", {league, nobody, nobody, nobody}},
  {"site.get", {any, any, any, any}},
  {"crest.get", {any, any, any, any}},
  {"person.hide", {league, about{"team"}, nobody, nobody}},
  {"person.show", {league, nobody, nobody, nobody}},
  {"text.strike", {league, nobody, nobody, nobody}},
  {"notice.post", {league, nobody, nobody, nobody}},
  {"notice.update", {league, nobody, nobody, nobody}},
  {"notice.remove", {league, nobody, nobody, nobody}},
  {"notice.list", {any, any, any, any}},
  {"notice.listall", {league, league, nobody, nobody}},
  {"legal.update", {league, nobody, nobody, nobody}},
  {"legal.get", {any, any, any, any}},
  {"edition.get", {any, any, any, any}},
  {"person.rules", {league, nobody, nobody, nobody}},
  {"fixturelist.get", {any, any, any, any}},
  {"team.get", {any, any, any, any}},
  {"team.list", {any, any, any, any}},
  {"sponsor.list", {any, any, any, any}},
  {"league.configure", {league, nobody, nobody, nobody}},
  {"league.reserve", {league, nobody, nobody, nobody}},
  {"league.update", {league, nobody, nobody, nobody}},
  {"league.get", {any, any, any, any}},
  {"info.leagueconfigured", {}},
  {"squad.add", {}},
  {"squad.update", {}},
  {"squad.remove", {}},
  {"squad.changed", {}},
  {"transfer.start", {}},
  {"transfer.abort", {}},
  {"transfer.reserve", {}},
  {"transfer.release", {}},
  {"transfer.sign", {}},
  {"transfer.pay", {}},
  {"transfer.cancel", {}},
  {"transfer.confirm", {}},
  {"transfer.get", {any, any, any, any}},
  {"transfer.list", {any, any, any, any}},
  {"deadline.passed", {}},
  {"sponsor.pay", {}},
  {"pyramid.create", {league, nobody, nobody, nobody}},
  {"pyramid.get", {any, any, any, any}},
  {"account.create", {league, nobody, nobody, nobody}},
  {"account.update", {league, nobody, nobody, nobody}},
  {"account.invite", {league, nobody, nobody, nobody}},
  {"account.unlock", {league, nobody, nobody, nobody}},
  {"account.activate", {}},
  {"account.setpassword", {self, self, self, self}},
  {"account.addfactor", {self, self, self, self}},
  {"account.removefactor", {self, self, self, self}},
  {"account.resetfactor", {league, nobody, nobody, nobody}},
  {"account.challenge", {}},
  {"account.get", {league_or_self, self, self, self}},
  {"account.delete", {league_or_self, self, self, self}},
  {"token.issue", {}},
  {"token.revoke", {league_or_self, self, self, self}},
  {"token.check", {}},
  {"feed.demand", {}},
  {"webhook.change", {}},
  {"webhook.claim", {}},
  {"webhook.report", {}},
  {"webhook.paused", {}},
  {"account.setmail", {league_or_self, self, self, self}},
  {"account.losepassword", {}},
  {"account.forgetmail", {}},
  {"account.confirm", {}},
  {"emailindex.link", {}},
  {"emailindex.complete", {}},
  {"emailindex.get", {}},
  {"mail.subscribe", {}},
  {"mail.write", {}},
  {"mail.take", {}},
  {"mail.report", {}},
  {"mail.get", {league, nobody, nobody, nobody}},
  {"mail.repeat", {league, nobody, nobody, nobody}},
  {"mail.alert", {}},
  {"mail.notice", {}},
  {"mail.remind", {league, nobody, nobody, nobody}},
  {"mail.join", {}},
  {"push.switch", {}},
  {"push.watch", {}},
  {"push.note", {}},
  {"push.carry", {}},
  {"push.subscribe", {}},
  {"push.unsubscribe", {}},
  {"push.adopt", {}},
  {"push.send", {}},
  {"push.batch", {}},
  {"push.compose", {}},
  {"audit.record", {}},
  {"operator.appointed", {}},
  {"audit.get", {}},
  {"pyramid.update", {league, nobody, nobody, nobody}},
  {"pyramid.describe", {any, any, any, any}},
  {"rollover.confirm", {league, nobody, nobody, nobody}},
  {"rollover.undo", {league, nobody, nobody, nobody}},
  {"teamdecision.preview", {league, nobody, nobody, nobody}},
  {"teamdecision.make", {league, nobody, nobody, nobody}},
  {"teamdecision.undo", {league, nobody, nobody, nobody}},
  {"teamdecision.run", {}},
  {"withdrawal.get", {}},
  {"team.reinstate", {}},
  {"season.agree", {}},
  {"official.reassign", {}},
  {"season.undostep", {}},
  {"desk.undostep", {}},
  {"team.move", {league, nobody, nobody, nobody}},
  {"pyramid.join", {}},
  {"team.retire", {}},
  {"pyramid.survey", {}},
  {"pyramid.report", {}},
  {"team.survey", {}},
  {"club.survey", {}},
  {"promotion.review", {}},
  {"division.recheck", {}},
  {"season.survey", {}},
  {"season.places", {}},
  {"division.configure", {}},
  {"desk.link", {}},
  {"desk.share", {}},
  {"desk.carry", {}},
  {"team.linkmove", {}},
  {"info.timezoneset", {}},
  {"team.cups", {}},
  {"league.size", {}},
  {"league.neighbours", {}},
  {"season.configure", {}},
  {"season.hold", {}},
  {"sponsor.settle", {}},
  {"season.release", {}},
  {"season.check", {}},
  {"leaguetable.check", {}},
  {"rollover.start", {}},
  {"season.moveteam", {}},
  {"club.create", {league, nobody, nobody, nobody}},
  {"bank.preview", {league, nobody, nobody, nobody}},
  {"charge.create", {league, nobody, nobody, nobody}},
  {"charge.reduce", {league, nobody, nobody, nobody}},
  {"money.close", {league, nobody, nobody, nobody}},
  {"money.renumber", {league, nobody, nobody, nobody}},
  {"money.status", {league, nobody, nobody, nobody}},
  {"money.undo", {league, nobody, nobody, nobody}},
  {"fine.decide", {league, nobody, nobody, nobody}},
  {"money.balances", {league, nobody, nobody, nobody}},
  {"money.configure", {league, nobody, nobody, nobody}},
  {"money.open", {league, nobody, nobody, nobody}},
  {"money.remind", {league, nobody, nobody, nobody}},
  {"money.reverse", {league, nobody, nobody, nobody}},
  {"money.summary", {league, nobody, nobody, nobody}},
  {"payment.record", {league, nobody, nobody, nobody}},
  {"tariff.get", {league, nobody, nobody, nobody}},
  {"treasury.get", {}},
  {"team.directory", {league, nobody, nobody, nobody}},
  {"club.directory", {league, nobody, nobody, nobody}},
  {"money.statement", {league, about{"team"}, nobody, nobody}},
  {"ledger.post", {}},
  {"ledger.report", {}},
  {"money.carry", {}},
  {"money.merge", {}},
  {"mail.demand", {}},
  {"club.update", {league, nobody, nobody, nobody}},
  {"club.remove", {league, nobody, nobody, nobody}},
  {"club.list", {any, any, any, any}},
  {"ground.create", {league, nobody, nobody, nobody}},
  {"ground.update", {league, nobody, nobody, nobody}},
  {"ground.remove", {league, nobody, nobody, nobody}},
  {"ground.list", {any, any, any, any}},
  {"availability.set", {league, self, self, self}},
  {"availability.get", {league, self, self, self}},
  {"availability.list", {league, nobody, nobody, nobody}},
  {"age.watch", {}},
  {"age.checked", {}},
  {"squad.check", {}},
  {"squad.checked", {}},
  {"hide.check", {}},
  {"hide.checked", {}},
  {"person.merge", {league, nobody, nobody, nobody}},
  {"person.split", {league, nobody, nobody, nobody}},
  {"person.distinguish", {league, nobody, nobody, nobody}},
  {"person.identities", {league, nobody, nobody, nobody}},
  {"person.list", {league, nobody, nobody, nobody}},
  {"person.search", {league, nobody, nobody, nobody}},
  {"person.get", {league, nobody, nobody, nobody}},
  {"person.erasure", {league, nobody, nobody, nobody}},
  {"person.erasure.preview", {league, nobody, nobody, nobody}},
  {"person.duplicates", {league, nobody, nobody, nobody}},
  {"team.duplicates", {league, about{"team"}, nobody, nobody}},
  {"people.follow", {}},
  {"desk.people", {}},
  {"transfer.follow", {}},
  {"people.moved", {}},
  {"youth.mark", {}},
  {"youth.get", {league, nobody, nobody, nobody}},
  {"calendar.set", {league, nobody, nobody, nobody}},
  {"calendar.get", {any, any, any, any}},
  {"fixtures.change", {league, nobody, nobody, nobody}},
  {"schedule.change", {league, nobody, nobody, nobody}},
  {"schedule.undo", {league, nobody, nobody, nobody}},
  {"schedule.step", {}},
  {"schedule.stepdone", {}},
  {"schedule.divisions", {}},
  {"schedule.divisionslisted", {}},
  {"team.carry", {}},
  {"team.handover", {}},
  {"privacy.handover", {}},
  {"privacy.adopt", {}},
  {"team.adopt", {}},
  {"info.teamcarried", {}},
  {"balance.carry", {}},
  {"sponsor.adopt", {}},
  {"team.carried", {league, nobody, nobody, nobody}},
  {"info.clubteams", {}},
  {"cup.create", {league, nobody, nobody, nobody}},
  {"cup.get", {any, any, any, any}},
  {"cup.forecast", {any, any, any, any}},
  {"cup.draw", {league, nobody, nobody, nobody}},
  {"cup.canceldraw", {league, nobody, nobody, nobody}},
  {"cup.update", {league, nobody, nobody, nobody}},
  {"cup.updateround", {league, nobody, nobody, nobody}},
  {"cup.updatetables", {}},
  {"season.restore", {league, nobody, nobody, nobody}},
  {"fairplay.update", {}},
  {"scorers.settle", {}},
  {"scorers.update", {}},
};

/// Whom a message is about, seen from the account "en/me", which has the team "mine" and the
/// sponsor "mine".
struct subject {
  bool own_pyramid;
  bool own_team;
  bool own_sponsor;
  bool own_account;
};

std::vector<subject> all_subjects() {
  std::vector<subject> result;
  for (unsigned i = 0; i < 16; ++i)
    result.push_back({(i & 1) != 0, (i & 2) != 0, (i & 4) != 0, (i & 8) != 0});
  return result;
}

void set(google::protobuf::Message& message, const char* name, const std::string& value) {
  if (const auto* field = message.GetDescriptor()->FindFieldByName(name);
      field != nullptr && field->message_type() == nullptr)
    message.GetReflection()->SetString(&message, field, value);
}

std::unique_ptr<google::protobuf::Message> make(const message_info& info, const subject& whom) {
  std::unique_ptr<google::protobuf::Message> result{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(info.descriptor)->New()};
  std::string pyramid = whom.own_pyramid ? "en" : "es";
  set(*result, "league", pyramid + ".2");
  set(*result, "pyramid", pyramid);
  set(*result, "team", whom.own_team ? "mine" : "theirs");
  set(*result, "sponsor", whom.own_sponsor ? "mine" : "theirs");
  set(*result, "account", pyramid + (whom.own_account ? "/me" : "/somebody"));
  return result;
}

bool is_about(const std::string& what, const subject& whom) {
  return what == "any" || (what == "league" && whom.own_pyramid)
         || (what == "team" && whom.own_pyramid && whom.own_team)
         || (what == "sponsor" && whom.own_pyramid && whom.own_sponsor)
         || (what == "self" && whom.own_pyramid && whom.own_account);
}

Grant holder(Role role, const std::string& account = "en/me") {
  Grant result;
  result.set_account(account);
  result.set_role(role);
  if (role == TEAM_OWNER)
    result.add_teams("mine");
  if (role == SPONSOR)
    result.add_sponsors("mine");
  return result;
}

constexpr std::array roles{LEAGUE_ADMINISTRATOR, TEAM_OWNER, SPONSOR, VIEWER, OPERATOR};

bool may(const Grant& who, const google::protobuf::Message& body) {
  const auto* info
    = catalogue_data::find(body.GetDescriptor()->options().GetExtension(catalogue).number());
  auto wrong = check_permission(who, *info, body);
  BOOST_TEST((!wrong || wrong->code == FORBIDDEN));
  return !wrong;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_table_names_every_message_of_the_catalogue) {
  std::map<std::string, int> rows;
  for (auto& row : table)
    ++rows[row.message];
  for (auto& message : catalogue_data::messages())
    BOOST_TEST(rows[message.name] == 1, message.name);
  BOOST_TEST(table.size() == catalogue_data::messages().size());
}

BOOST_AUTO_TEST_CASE(every_role_may_send_every_message_about_whom_the_table_says_and_nobody_else) {
  int allowed = 0;
  for (auto& row : table)
    for (size_t i = 0; i < roles.size(); ++i)
      for (auto& whom : all_subjects()) {
        const auto& info = *catalogue_data::find(row.message);
        auto expected = false;
        for (auto& what : row.of(i))
          expected = expected || is_about(what, whom);
        // Nobody could give the last one another password.
        if ((roles[i] == OPERATOR || roles[i] == LEAGUE_ADMINISTRATOR)
            && row.message == "account.invite")
          expected = expected && !is_about("self", whom);
        auto wrong = check_permission(holder(roles[i]), info, *make(info, whom));
        BOOST_TEST(!wrong == expected,
                   row.message << " by " << Role_Name(roles[i]) << ": own pyramid "
                               << whom.own_pyramid << ", team " << whom.own_team << ", sponsor "
                               << whom.own_sponsor << ", account " << whom.own_account);
        allowed += wrong ? 0 : 1;
      }
  BOOST_TEST(allowed > 500);
}

BOOST_AUTO_TEST_CASE(an_administrator_of_no_pyramid_may_do_everywhere_what_others_do_in_theirs) {
  for (auto& row : table)
    for (auto& whom : all_subjects()) {
      const auto& info = *catalogue_data::find(row.message);
      auto body = make(info, whom);
      auto expected = std::ranges::find(row.by_role[0], "league") != row.by_role[0].end()
                      || row.by_role[0] == any;
      BOOST_TEST(!check_permission(holder(LEAGUE_ADMINISTRATOR, "boss"), info, *body) == expected,
                 row.message);
      // No name is all that it takes to be nobody.
      BOOST_TEST(!check_permission(holder(LEAGUE_ADMINISTRATOR, ""), info, *body)
                   == (row.by_role[0] == any),
                 row.message);
    }
}

BOOST_AUTO_TEST_CASE(operators_are_made_and_changed_by_operators_alone_and_none_ends_himself) {
  auto boss = holder(LEAGUE_ADMINISTRATOR, "boss");
  auto chief = holder(OPERATOR, "chief");
  AccountCreate create;
  create.set_account("en/jane");
  create.set_role(OPERATOR);
  BOOST_TEST(!may(boss, create));
  BOOST_TEST(may(chief, create));
  create.set_role(VIEWER);
  BOOST_TEST(may(boss, create));
  AccountUpdate update;
  update.set_account("chief");
  BOOST_TEST(!may(boss, update));
  BOOST_TEST(may(chief, update));
  update.set_role(VIEWER);
  BOOST_TEST(!may(chief, update));
  update.clear_role();
  update.set_suspended(true);
  BOOST_TEST(!may(chief, update));
  update.set_account("other-chief");
  BOOST_TEST(may(chief, update));
  AccountInvite invite;
  invite.set_account("chief");
  BOOST_TEST(!may(boss, invite));
  BOOST_TEST(!may(chief, invite));
  invite.set_account("other-chief");
  BOOST_TEST(may(chief, invite));
  TokenRevoke revoke;
  revoke.set_account("chief");
  BOOST_TEST(!may(boss, revoke));
  AccountGet get;
  get.set_account("chief");
  BOOST_TEST(may(boss, get));
}

BOOST_AUTO_TEST_CASE(an_administrator_does_not_end_his_own_office_and_another_one_may) {
  for (auto* name : {"en/me", "boss"}) {
    auto administrator = holder(LEAGUE_ADMINISTRATOR, name);
    AccountUpdate update;
    update.set_account(name);
    update.set_name("Another Name");
    // Accounts of no pyramid are changed by operators, but for their own names.
    BOOST_TEST(may(administrator, update));
    update.set_role(LEAGUE_ADMINISTRATOR);
    BOOST_TEST(may(administrator, update));
    update.set_role(VIEWER);
    BOOST_TEST(!may(administrator, update));
    update.clear_role();
    update.set_suspended(true);
    BOOST_TEST(!may(administrator, update));
    AccountInvite invite;
    invite.set_account(name);
    BOOST_TEST(!may(administrator, invite));
  }
  auto administrator = holder(LEAGUE_ADMINISTRATOR);
  AccountInvite invite;
  invite.set_account("en/other");
  BOOST_TEST(may(administrator, invite));
}

BOOST_AUTO_TEST_CASE(what_takes_the_word_of_another_side_is_not_done_by_one_alone) {
  auto refused = [](const Grant& who, const google::protobuf::Message& body) {
    const auto* info
      = catalogue_data::find(body.GetDescriptor()->options().GetExtension(catalogue).number());
    auto wrong = check_permission(who, *info, body);
    return wrong ? wrong->text.text() : std::string{};
  };
  auto has = [](const std::string& text, const char* part) {
    return text.find(part) != std::string::npos;
  };
  auto owner = holder(TEAM_OWNER);
  TransferOut sale;
  sale.set_league("en.1");
  sale.set_team("mine");
  BOOST_TEST(refused(owner, sale) == "");
  sale.mutable_fee()->set_minor_units(1);
  BOOST_TEST(has(refused(owner, sale), "needs an administrator's approval"));
  BOOST_TEST(refused(holder(LEAGUE_ADMINISTRATOR), sale) == "");
  sale.set_to_team("theirs");
  BOOST_TEST(has(refused(owner, sale), "Both clubs must agree"));
  TransferIn purchase;
  purchase.set_league("en.1");
  purchase.set_team("mine");
  purchase.mutable_fee()->set_minor_units(1);
  BOOST_TEST(refused(owner, purchase) == "");
  purchase.set_from_team("theirs");
  BOOST_TEST(has(refused(owner, purchase), "Both clubs must agree"));
  // Of another's team nothing is his to offer.
  purchase.set_team("theirs");
  BOOST_TEST(refused(owner, purchase) != "");
  auto sponsor = holder(SPONSOR);
  SponsorUpdate deal;
  deal.set_league("en.1");
  deal.set_sponsor("mine");
  deal.set_name("Another Name");
  BOOST_TEST(refused(sponsor, deal) == "");
  deal.set_end("");
  BOOST_TEST(has(refused(sponsor, deal), "sponsor.propose"));
  deal.clear_end();
  deal.mutable_amount_per_season()->set_minor_units(1);
  BOOST_TEST(has(refused(sponsor, deal), "sponsor.propose"));
  BOOST_TEST(refused(holder(LEAGUE_ADMINISTRATOR), deal) == "");
}

BOOST_AUTO_TEST_CASE(an_account_without_a_role_may_nothing) {
  for (auto& message : catalogue_data::messages())
    for (auto& whom : all_subjects())
      for (auto role : {ROLE_UNSPECIFIED, static_cast<Role>(6)})
        BOOST_TEST(check_permission(holder(role), message, *make(message, whom)).has_value());
}

BOOST_AUTO_TEST_CASE(an_administrator_of_a_pyramid_makes_accounts_of_that_pyramid_only) {
  auto administrator = holder(LEAGUE_ADMINISTRATOR);
  AccountCreate create;
  for (auto* theirs : {"es/jane", "boss", "eng/jane", "e/jane", "", "/jane", "en"}) {
    create.set_account(theirs);
    BOOST_TEST(!may(administrator, create), theirs);
  }
  create.set_account("en/jane");
  BOOST_TEST(may(administrator, create));
}

BOOST_AUTO_TEST_CASE(leagues_named_in_parts_of_a_message_are_an_administrators_as_well) {
  auto administrator = holder(LEAGUE_ADMINISTRATOR);
  PyramidCreate pyramid;
  pyramid.set_pyramid("en");
  pyramid.add_tiers()->set_league("en.1");
  BOOST_TEST(may(administrator, pyramid));
  pyramid.add_tiers()->set_league("es.1");
  BOOST_TEST(!may(administrator, pyramid));
  FixtureListGenerate list;
  list.set_league("en.1");
  BOOST_TEST(may(administrator, list));
  list.mutable_rules()->set_pyramid("es");
  BOOST_TEST(!may(administrator, list));
  list.mutable_rules()->set_pyramid("en");
  BOOST_TEST(may(administrator, list));
}

BOOST_AUTO_TEST_CASE(a_message_that_names_nobody_is_about_nobodys_own) {
  for (auto role : {LEAGUE_ADMINISTRATOR, TEAM_OWNER, SPONSOR, VIEWER})
    for (auto& message : catalogue_data::messages()) {
      std::unique_ptr<google::protobuf::Message> body{
        google::protobuf::MessageFactory::generated_factory()
          ->GetPrototype(message.descriptor)
          ->New()};
      auto anyone = message.mode == message_mode::read && message.name != "account.get";
      if (!anyone)
        BOOST_TEST(check_permission(holder(role), message, *body).has_value(), message.name);
    }
}

BOOST_AUTO_TEST_CASE(an_owner_of_a_team_is_not_that_of_its_namesake_elsewhere) {
  TeamUpdate update;
  update.set_team("mine");
  for (auto* theirs : {"es.1", "en", "en.1.2", "en/mine", "", "en.x"}) {
    update.set_league(theirs);
    BOOST_TEST(may(holder(TEAM_OWNER), update) == (std::string{theirs} == "en"), theirs);
  }
  update.set_league("en.5");
  BOOST_TEST(may(holder(TEAM_OWNER), update));
  BOOST_TEST(!may(holder(TEAM_OWNER, "me"), update));
}

BOOST_AUTO_TEST_CASE(an_owner_moves_players_and_money_of_his_own_teams_only) {
  TransferIn buy;
  buy.set_league("en.1");
  buy.set_team("mine");
  BOOST_TEST(may(holder(TEAM_OWNER), buy));
  buy.set_from_team("theirs");
  BOOST_TEST(!may(holder(TEAM_OWNER), buy));
  buy.set_from_team("mine");
  BOOST_TEST(may(holder(TEAM_OWNER), buy));
  TransferOut sell;
  sell.set_league("en.1");
  sell.set_team("mine");
  BOOST_TEST(may(holder(TEAM_OWNER), sell));
  sell.set_to_team("theirs");
  BOOST_TEST(!may(holder(TEAM_OWNER), sell));
  BOOST_TEST(may(holder(LEAGUE_ADMINISTRATOR), sell));
}

BOOST_AUTO_TEST_CASE(the_refusal_says_what_the_account_may_do) {
  TeamUpdate update;
  update.set_league("en.1");
  update.set_team("theirs");
  auto text = [](Role role, const google::protobuf::Message& body, const char* name) {
    return check_permission(holder(role), *catalogue_data::find(name), body)->text;
  };
  BOOST_TEST(text(TEAM_OWNER, update, "team.update")
             == "You do not have permission to do this. The account en/me can use team.update only "
                "for its own teams.");
  BOOST_TEST(text(VIEWER, update, "team.update")
             == "You do not have permission to do this. The account en/me has the role \"viewer\", "
                "which cannot use team.update.");
  AccountGet get;
  get.set_account("es/me");
  BOOST_TEST(text(LEAGUE_ADMINISTRATOR, get, "account.get")
             == "You do not have permission to do this. The account en/me can use account.get only "
                "for its own league and itself.");
}
