#include "server/site/home_reader.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_view.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/season_rules.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/notices.hpp"
#include "messages/league/site/site.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/structure/entry_views.hpp"
#include "server/shared/structure/league_structure.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace touchline::server {

namespace {

void add_home_matches(const FixtureList& list, const std::string& today, LeagueHome& part) {
  for (const auto& match : list.fixtures()) {
    const bool is_result = match.has_score() && !is_void(match);
    const bool is_next = is_scheduled(match) && match.date() >= today;
    if ((!is_result && !is_next) || is_struck(list.rules(), match))
      continue;
    auto& added = is_result ? *part.add_results() : *part.add_fixtures();
    added.set_league(list.league());
    added.set_season(list.season());
    *added.mutable_fixture() = match;
    added.mutable_fixture()->clear_reason();
  }
  keep_nearest_matches(part);
  for (auto* matches : {part.mutable_results(), part.mutable_fixtures()})
    for (auto& x : *matches) {
      x.set_home_name(team_name_in(list.teams(), x.fixture().home()));
      x.set_away_name(team_name_in(list.teams(), x.fixture().away()));
    }
}

void add_home_teams(const FixtureList& list, HomeCompetition& competition) {
  std::multimap<std::vector<std::string>, const TeamRef*> by_name;
  const auto teams
    = list.rules().cup() ? actors::entered_teams(actors::parts_of_cup(list)) : list.teams();
  for (const auto& team : teams)
    if (!is_expelled(list.rules(), team.team()))
      by_name.emplace(league::name_words(team.name()), &team);
  for (const auto& [words, team] : by_name) {
    auto& added = *competition.add_teams();
    added.set_team(team->team());
    added.set_name(team->name());
  }
}

void add_home_table(optional_reads& reads, HomeCompetition& division) {
  auto& table = *division.mutable_table()
    = reads.of_season<LeagueTable, LeagueTableGet>(division.league(), division.season());
  table.clear_note();
  table.clear_phrase();
  for (auto& row : *table.mutable_rows()) {
    row.clear_note();
    row.clear_adjustments();
    row.clear_decided_by();
  }
}

void add_cup_progress(optional_reads& reads, HomeCompetition& competition) {
  const auto cup = reads.of_season<Cup, CupGet>(competition.league(), competition.season());
  if (!cup.winner().empty()) {
    competition.mutable_winner()->set_team(cup.winner());
    competition.mutable_winner()->set_name(team_name_in(cup.teams(), cup.winner()));
  }
  auto round = std::ranges::find_if(
    cup.stages(), [](const CupStage& x) { return !x.complete() && x.section() == MAIN_DRAW; });
  if (round == cup.stages().end())
    round = std::ranges::find(cup.stages(), false, &CupStage::complete);
  if (round != cup.stages().end() && !cup.complete()) {
    competition.set_round(round->name());
    competition.set_round_phrase(round->phrase());
  }
}

/// Reads the home page of one league.
class home_reading {
public:
  home_reading(const league_structure& structure, optional_reads& reads)
    : structure_{structure},
      league_{structure.league},
      reads_{reads} {}

  tl::expected<home_material, refusal> read() {
    choose_competitions();
    out_.exists = !league_.settings().name().empty() || !chosen_.empty();
    if (out_.exists) {
      add_league();
      for (const auto* competitions : {&league_.divisions(), &league_.cups()})
        for (const auto& x : *competitions)
          add_part(x);
    }
    if (const auto& failure = reads_.failure())
      return tl::unexpected{*failure};
    return std::move(out_);
  }

private:
  /// Described divisions matter most, then newer seasons, and then higher tiers.
  void choose_competitions() {
    std::vector<const SeasonRow*> newest;
    for (const auto* competitions : {&league_.divisions(), &league_.cups()})
      for (const auto& x : *competitions)
        if (const auto* stored = structure_.find(x.league()))
          newest.push_back(&stored->newest);
    std::ranges::stable_sort(newest, std::greater{}, [this](const SeasonRow* x) {
      return std::tuple{described_.contains(x->league()), x->season(),
                        -int64_t{actors::tier_in_key(x->league())}};
    });
    std::string cup_season;
    for (const auto* x : newest) {
      if (chosen_.size() < max_home_competitions) {
        auto& season = x->rules().cup() ? cup_season : season_;
        season = std::max(season, x->season());
        chosen_.emplace(x->league(), x);
      } else if (x->season() >= season_) {
        out_.league.set_more_competitions(out_.league.more_competitions() + 1);
      }
    }
    if (season_.empty())
      season_ = cup_season;
  }

  void add_league() {
    auto& home = out_.league;
    home.set_pyramid(league_.pyramid());
    home.set_name(league_.settings().name());
    home.set_season(season_);
    home.set_time_zone(league_.settings().time_zone());
    if (home.time_zone().empty() && !chosen_.empty())
      home.set_time_zone(std::string{actors::time_zone_of(chosen_.begin()->second->rules())});
    today_ = actors::to_text(std::chrono::year_month_day{today_in(home.time_zone())});
    SiteGet site;
    site.set_league(league_.pyramid());
    *home.mutable_site() = reads_.read<Site>(site);
    *home.mutable_notices() = reads_.of_league<Notices, NoticeList>(league_.pyramid()).notices();
  }

  void add_part(const Division& division) {
    if (!chosen_.contains(division.league()))
      return;
    // A cup may already have next season's edition while this one is being played.
    const auto& seasons = structure_.find(division.league())->seasons;
    const bool is_current_cup = division.cup() && std::ranges::binary_search(seasons, season_);
    const auto list = reads_.of_season<FixtureList, FixtureListGet>(
      division.league(), is_current_cup ? season_ : seasons.back());
    if (list.league().empty())
      return;
    LeagueHome part;
    add_home_matches(list, today_, part);
    // The divisions of a league without a description start their seasons one by one.
    const bool is_standing_division
      = !division.cup() && (described_.empty() || described_.contains(division.league()));
    if (list.season() < season_ && part.fixtures().empty() && !is_standing_division)
      return;
    auto& competition = *part.add_competitions();
    competition.set_league(division.league());
    competition.set_season(list.season());
    competition.set_name(division.cup() ? list.league_name() : division.name());
    competition.set_age_group(division.age_group());
    competition.set_cup(division.cup());
    competition.set_complete(list.complete());
    add_home_teams(list, competition);
    if (division.cup())
      add_cup_progress(reads_, competition);
    else
      add_home_table(reads_, competition);
    out_.parts.push_back(std::move(part));
  }

  const league_structure& structure_;
  const League& league_;
  optional_reads& reads_;
  const std::set<std::string> described_ = actors::listed_keys(structure_.own().described);
  /// The newest season of each competition on the page, by the competition's key.
  std::map<std::string, const SeasonRow*> chosen_;
  /// The newest season of any division.
  std::string season_;
  std::string today_;
  home_material out_;
};

} // namespace

void keep_nearest_matches(LeagueHome& home) {
  const auto keep = [](auto& matches, auto is_before) {
    std::stable_sort(matches.pointer_begin(), matches.pointer_end(), is_before);
    if (matches.size() > max_home_matches)
      matches.DeleteSubrange(max_home_matches, matches.size() - max_home_matches);
  };
  keep(*home.mutable_results(), [](const HomeMatch* x, const HomeMatch* y) {
    return x->fixture().date() > y->fixture().date();
  });
  keep(*home.mutable_fixtures(), [](const HomeMatch* x, const HomeMatch* y) {
    return std::tie(x->fixture().date(), x->fixture().time())
           < std::tie(y->fixture().date(), y->fixture().time());
  });
}

tl::expected<home_material, refusal> read_home_material(league_services& services,
                                                        view_reader& views,
                                                        front::consistency level,
                                                        const std::string& pyramid) {
  int64_t changed_ms = 0;
  const auto ask = [&](uint32_t number, front::read_client::shared_message question) {
    auto result
      = services.base.reader.wait_for(*catalogue_data::find(number), std::move(question), level);
    changed_ms = std::max(changed_ms, result.changed_ms);
    return std::move(result.reply);
  };
  optional_reads reads{services.base.access, ask};
  auto out = read_joined_structure(views, pyramid).and_then([&](const auto& structure) {
    // Rows do not say when they changed, which decides whether stale rules cover them.
    if (level == front::consistency::replica)
      reads.of_league<League, PyramidDescribe>(structure.league.pyramid());
    return home_reading{structure, reads}.read();
  });
  if (!out)
    return out;
  out->changed_ms = changed_ms;
  // The page is still useful without the link to the forms.
  if (const auto forms
      = read_entry_forms(views, out->league.pyramid(), services.base.time.now_ms()))
    for (const auto& form : *forms)
      if (is_public_form(form))
        out->league.add_entry_forms(form.terms().title());
  return out;
}

} // namespace touchline::server
