#include "server/people/person_summary.hpp"

#include "actors/league/match_desk/suspensions.hpp"
#include "actors/league/referee_manager/referee_manager.pb.h"
#include "actors/league/site/site.pb.h"
#include "actors/league/stats_manager/stats_manager.pb.h"
#include "messages/runtime/person_matcher.hpp"
#include "server/people/applications.hpp"
#include "server/people/people_view.hpp"
#include "server/people/person_query.hpp"

#include <algorithm>

namespace touchline::people {

namespace {

using nlohmann::json;

/// Reads one tenant's part of a summary.
class summary_reader {
public:
  summary_reader(const storage::store& from, place_reader& places, const person& who,
                 const std::string& tenant, json& out)
    : from_{from},
      places_{places},
      who_{who},
      tenant_{tenant},
      out_{out},
      traces_{traces_of(places.directory(), tenant, who)} {}

  tl::expected<void, refusal> read() {
    add_accounts();
    return each("match-desk/", &summary_reader::add_desk)
      .and_then([this] { return each("stats-manager/", &summary_reader::add_goals); })
      .and_then([this] { return each("site/", &summary_reader::add_privacy); })
      .and_then([this] { return each("referee-manager/", &summary_reader::add_unavailable); })
      .and_then([this] { return add_transfers(); });
  }

private:
  template <class State>
  tl::expected<void, refusal> each(std::string_view prefix,
                                   void (summary_reader::*add)(const State&)) {
    for (const auto& [address, remains] : entities_) {
      // A deleted entity can still have the person in its tombstone.
      if (!address.starts_with(prefix) || from_.last_position(address) == 0U)
        continue;
      State state;
      if (auto done = server::read_outline(from_, places_.directory().views.get(), address, state);
          !done)
        return done;
      season_key_ = address.substr(prefix.size());
      (this->*add)(state);
    }
    return {};
  }

  bool is_meant(const std::string& id, const std::string& name, const std::string& team) const {
    return identifies(traces_.subject, {id, name, team});
  }

  std::string team_name(const std::string& team) const {
    return places_.directory().team_name(tenant_, team);
  }

  /// Adds a row about the season that is being read, and about one of its matches unless `number`
  /// is 0.
  void add_row(const char* list, uint32_t number, const json& fields) {
    const nodes::text_place place{"fixture-manager/" + season_key_, {}, number};
    const auto& name = places_.season_of(place)->league_name();
    const auto slash = season_key_.find('/');
    json row{{"competition", name.empty() ? season_key_.substr(0, slash) : name},
             {"season", season_key_.substr(slash + 1)}};
    if (const auto* match = places_.match_of(place))
      row.update({{"date", match->date()},
                  {"home", team_name(match->home())},
                  {"away", team_name(match->away())}});
    row.update(fields);
    out_[list].push_back(std::move(row));
  }

  void add_match(const actors::DeskMatch& match) {
    const auto& fixture = match.fixture();
    for (const auto is_away : {false, true}) {
      const auto& team = is_away ? fixture.away() : fixture.home();
      for (const auto& x : is_away ? match.away_players() : match.home_players())
        if (is_meant(x.player(), x.name(), team))
          add_row(
            "line_ups", fixture.number(),
            {{"team", team_name(team)}, {"status", x.substitute() ? "SUBSTITUTE" : "STARTED"}});
    }
    for (const auto& x : match.sheet().cards())
      if (is_meant(x.player(), x.name(), x.team()))
        add_row("cards", fixture.number(),
                {{"team", team_name(x.team())},
                 {"status", CardKind_Name(x.kind())},
                 {"minute", x.minute()}});
    if (const auto& x = match.appointment(); is_meant(x.account(), x.name(), {}))
      add_row("appointments", fixture.number(),
              {{"status", AppointmentState_Name(x.state())}, {"reason", x.reason()}});
  }

  void add_desk(const actors::MatchDeskState& desk) {
    for (const auto& match : desk.matches())
      add_match(match);
    for (const auto& x : desk.registrations())
      if (is_meant(x.player(), x.name(), x.team()))
        add_row("registrations", 0,
                {{"team", team_name(x.team())},
                 {"status", x.state() == WANTED ? "PENDING" : RegistrationState_Name(x.state())},
                 {"reason", x.reason()}});
    const actors::discipline suspensions{desk};
    // A suspension from another competition is listed with that competition.
    for (const auto& ban : suspensions.bans())
      if (const auto& x = ban.suspension;
          x.league().empty() && is_meant(x.player(), x.name(), x.team()))
        add_row("suspensions", x.number(),
                {{"date", x.date()},
                 {"team", team_name(x.team())},
                 {"matches", x.matches()},
                 {"matches_left", x.left()},
                 {"reason", x.reason()},
                 {"reason_phrase", x.phrase()}});
  }

  void add_goals(const actors::StatsManagerState& stats) {
    std::map<uint32_t, const actors::StatsManagerState::Scorers*> in_order;
    for (const auto& entry : stats.scorers())
      in_order[entry.first] = &entry.second;
    for (const auto& [number, scorers] : in_order)
      for (const auto& x : scorers->goals())
        if (is_meant({}, x.player(), x.team()))
          add_row("goals", number,
                  {{"team", team_name(x.team())},
                   {"status", x.own_goal() ? "OWN_GOAL" : (x.penalty() ? "PENALTY" : "")},
                   {"minute", x.minute()}});
  }

  void add_privacy(const actors::SiteState& site) {
    for (const auto& x : site.hidden())
      if (is_meant(x.player(), x.name(), x.team()))
        out_["privacy"].push_back({{"status", "HIDDEN"}, {"team", team_name(x.team())}});
  }

  void add_unavailable(const actors::RefereeManagerState& state) {
    for (const auto& referee : state.referees())
      for (const auto& x : referee.unavailable())
        if (is_meant(referee.account(), {}, {}))
          out_["unavailable"].push_back({{"date", x.start()}, {"last_date", x.end()}});
  }

  /// An account that has been handed on has its new holder's details.
  void add_accounts() {
    for (const auto& key : who_.keys) {
      if (key.kind == key_kind::player || key.tenant != tenant_)
        continue;
      const auto& rights = places_.rights_of(key.id);
      json row{{"account", key.id}, {"status", "FORMER"}};
      if (!rights.name().empty() && is_meant(key.id, rights.name(), {})) {
        row.update({{"status", rights.suspended() ? "SUSPENDED" : "ACTIVE"},
                    {"email", rights.mail()},
                    {"contact", rights.contact()}});
        for (const auto kind : rights.without_mail())
          out_["privacy"].push_back({{"status", "UNSUBSCRIBED"}, {"topic", MailKind_Name(kind)}});
      }
      out_["accounts"].push_back(std::move(row));
    }
  }

  tl::expected<void, refusal> add_transfers() {
    for (const auto& [address, remains] : entities_)
      for (const auto& x :
           places_.directory().records.at(tenant_).entities.at(address).transfers()) {
        if (!x.has_player())
          return refuse(DAMAGED,
                        "The records of " + address
                          + " cannot be replayed. Ask the server's operator to check its log.");
        const auto has_ended = x.state() == COMPLETED || x.state() == CANCELLED;
        if (is_meant(x.player().player(), x.player().name(), {}))
          out_["transfers"].push_back(
            {{"date", x.date()},
             {"from_team", team_name(x.from_team())},
             {"to_team", team_name(x.to_team())},
             {"status", has_ended ? TransferState_Name(x.state()) : "PENDING"}});
      }
    return {};
  }

  const storage::store& from_;
  place_reader& places_;
  const person& who_;
  const std::string& tenant_;
  json& out_;
  const nodes::person_traces traces_;
  const nodes::tenant_entities entities_ = traces_.entities();
  /// "DIVISION/SEASON" of the entity that is being read.
  std::string season_key_;
};

json application_row(const stored_application& stored, const std::string& time_zone) {
  const auto& x = stored.details;
  return {{"date", day_text(stored.sent_ms, time_zone)},
          {"form", x.title()},
          {"team", x.team_name()},
          {"club", x.club_name()},
          {"ground", x.stadium()},
          {"status", EntryApplication::Stage_Name(x.stage())},
          {"email", x.applicant().mail()},
          {"contact", x.applicant().contact()},
          {"message", x.applicant().text()},
          {"reason", x.reason()}};
}

} // namespace

tl::expected<json, refusal> summary_of(const storage::store& from, place_reader& places,
                                       const person& who) {
  json out;
  for (const auto* list :
       {"transfers", "registrations", "line_ups", "goals", "cards", "suspensions", "appointments",
        "unavailable", "applications", "accounts", "privacy"})
    out[list] = json::array();
  const auto applications = applications_of(from, places.directory(), who);
  if (!applications)
    return tl::unexpected{applications.error()};
  for (const auto& x : *applications)
    if (x.is_certain && x.details.has_applicant())
      out["applications"].push_back(application_row(x, places.directory().time_zone));
  for (const auto& tenant : places.directory().tenants)
    if (auto done = summary_reader{from, places, who, tenant, out}.read(); !done)
      return tl::unexpected{std::move(done.error())};
  return out;
}

} // namespace touchline::people
