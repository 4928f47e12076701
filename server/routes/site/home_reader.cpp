#include "server/routes/site/home_reader.hpp"

#include "actors/league/calendar.hpp"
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
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "server/history/known_seasons.hpp"
#include "server/seasons/planned_league.hpp"
#include "server/seasons/undescribed_divisions.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace touchline::front {

namespace {

std::string fixture_manager_address(const std::string& league, const std::string& season) {
  return std::string{"fixture-manager/"}.append(league).append("/").append(season);
}

/// A competition's key and its newest season.
struct newest_competition {
  std::string league;
  std::string season;
  bool is_described = false;
};

/// Seasons of one competition among which the newest is looked for.
constexpr std::size_t max_home_seasons = 512;

/// Empty if the competition has none.
storage::result<std::string> newest_season_of(const storage::store& from,
                                              const std::string& league) {
  const auto prefix = fixture_manager_address(league, {});
  const auto addresses = from.addresses(prefix, {}, max_home_seasons);
  if (!addresses)
    return tl::unexpected{addresses.error()};
  for (auto address = addresses->rbegin(); address != addresses->rend(); ++address) {
    const auto exists = nodes::has_season(from, *address);
    if (!exists)
      return tl::unexpected{exists.error()};
    if (*exists)
      return address->substr(prefix.size());
  }
  return std::string{};
}

/// The league's competitions that have a season, those that matter most first.
tl::expected<std::vector<newest_competition>, refusal> find_newest_competitions(
  nodes::league_access& access, nodes::optional_reads& reads, const League& league) {
  std::vector<newest_competition> out;
  for (const auto& tenant : nodes::agreed_tenants(reads, league)) {
    wait_for_records_of_kind(access, "fixture-manager/" + tenant + '*');
    const auto keys = nodes::stored_competitions(access, tenant);
    if (!keys)
      return tl::unexpected{keys.error()};
    for (const auto& key : *keys) {
      const bool is_described = actors::find_division(league, key) != nullptr;
      // A former key has only earlier seasons.
      if (!is_described && actors::lists_key(league, key))
        continue;
      auto season = newest_season_of(access.store(), key);
      if (!season)
        return tl::unexpected{refusal{UNAVAILABLE, records_unavailable()}};
      if (!season->empty())
        out.push_back({key, std::move(*season), is_described});
    }
  }
  std::ranges::stable_sort(out, [](const auto& x, const auto& y) {
    return std::tuple{x.is_described, x.season, actors::tier_in_key(y.league)}
           > std::tuple{y.is_described, y.season, actors::tier_in_key(x.league)};
  });
  return out;
}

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
  for (const auto& team : list.teams())
    if (!is_expelled(list.rules(), team.team()))
      by_name.emplace(league::name_words(team.name()), &team);
  for (const auto& [words, team] : by_name) {
    auto& added = *competition.add_teams();
    added.set_team(team->team());
    added.set_name(team->name());
  }
}

void add_home_table(nodes::optional_reads& reads, HomeCompetition& division) {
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

void add_cup_progress(nodes::optional_reads& reads, HomeCompetition& competition) {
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
  home_reading(nodes::league_access& access, nodes::optional_reads::source from)
    : access_{access},
      reads_{access, std::move(from)} {}

  tl::expected<home_material, refusal> read(const std::string& pyramid) {
    describe(pyramid);
    const auto found = find_newest_competitions(access_, reads_, league_);
    if (!found)
      return tl::unexpected{found.error()};
    read_lists(*found);
    out_.exists = !league_.settings().name().empty() || !lists_.empty();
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
  /// Two leagues are joined only if both say so.
  void describe(const std::string& pyramid) {
    league_ = reads_.of_league<League, PyramidDescribe>(pyramid);
    league_.set_pyramid(pyramid);
    if (!league_.joined_to().empty()) {
      auto joined = reads_.of_league<League, PyramidDescribe>(league_.joined_to());
      if (std::ranges::count(actors::member_pyramids(joined), pyramid) > 0)
        league_ = std::move(joined);
    }
    described_ = league_;
  }

  /// Reads each competition's newest season, and adds those that the league does not describe.
  void read_lists(const std::vector<newest_competition>& found) {
    std::vector<actors::undescribed_division> undescribed;
    std::string cup_season;
    for (const auto& x : found) {
      if (lists_.size() == max_home_competitions) {
        if (x.season >= season_)
          out_.league.set_more_competitions(out_.league.more_competitions() + 1);
        continue;
      }
      auto list = reads_.of_season<FixtureList, FixtureListGet>(x.league, x.season);
      const bool is_cup = list.rules().cup();
      const bool is_own = pyramid_of(x.league) == league_.pyramid();
      if (list.league().empty() || !(x.is_described || is_own || is_cup))
        continue;
      if (!x.is_described)
        undescribed.push_back({x.league, list.league_name(), list.rules()});
      auto& newest = is_cup ? cup_season : season_;
      newest = std::max(newest, x.season);
      lists_.emplace(x.league, std::move(list));
    }
    if (season_.empty())
      season_ = cup_season;
    actors::add_undescribed(league_, std::move(undescribed));
  }

  void add_league() {
    auto& home = out_.league;
    home.set_pyramid(league_.pyramid());
    home.set_name(league_.settings().name());
    home.set_season(season_);
    home.set_time_zone(league_.settings().time_zone());
    if (home.time_zone().empty() && !lists_.empty())
      home.set_time_zone(std::string{actors::time_zone_of(lists_.begin()->second.rules())});
    today_ = actors::to_text(std::chrono::year_month_day{nodes::today_in(home.time_zone())});
    SiteGet site;
    site.set_league(league_.pyramid());
    *home.mutable_site() = reads_.read<Site>(site);
    *home.mutable_notices() = reads_.of_league<Notices, NoticeList>(league_.pyramid()).notices();
  }

  /// A cup may already have next season's edition while this one is being played.
  void prefer_current_edition(FixtureList& cup) {
    if (cup.season() <= season_
        || !nodes::has_season(access_.store(), fixture_manager_address(cup.league(), season_))
              .value_or(false))
      return;
    cup = reads_.of_season<FixtureList, FixtureListGet>(cup.league(), season_);
  }

  void add_part(const Division& division) {
    const auto found = lists_.find(division.league());
    if (found == lists_.end())
      return;
    auto& list = found->second;
    if (division.cup())
      prefer_current_edition(list);
    LeagueHome part;
    add_home_matches(list, today_, part);
    // The divisions of a league without a description start their seasons one by one.
    const bool is_standing_division
      = !division.cup()
        && (described_.divisions().empty() || actors::lists_key(described_, division.league()));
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

  nodes::league_access& access_;
  nodes::optional_reads reads_;
  /// As pyramid.update left it, and with all competitions that were found.
  League described_;
  League league_;
  /// By the competition's key.
  std::map<std::string, FixtureList> lists_;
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

tl::expected<home_material, refusal> read_home_material(nodes::league_access& access,
                                                        read_client& reader, consistency level,
                                                        const std::string& pyramid) {
  int64_t changed_ms = 0;
  const auto ask = [&](uint32_t number, read_client::shared_message question) {
    auto result = reader.wait_for(*catalogue_data::find(number), std::move(question), level);
    changed_ms = std::max(changed_ms, result.changed_ms);
    return std::move(result.reply);
  };
  auto out = home_reading{access, ask}.read(pyramid);
  if (out)
    out->changed_ms = changed_ms;
  return out;
}

} // namespace touchline::front
