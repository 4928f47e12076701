#include "server/imports/import_check.hpp"

#include "league/files/continued_season.hpp"
#include "league/files/plan_check.hpp"
#include "server/imports/season_update.hpp"

#include <algorithm>
#include <map>

namespace touchline::nodes {

namespace {

bool is_season_stated(const imported_season& season) {
  return !season.choice.season.empty() || season.file.season_basis == league::basis::stated;
}

/// A stated name makes a new division, although the file's own name leads to one with its matches.
void warn_of_copy(imported_season& season, stored_seasons& stored, const std::string& key) {
  const auto& file = season.file;
  stored.read_around(file.start_year);
  if (league::continued_season(stored.matches_of(file, season.choice), file.season, false,
                               stored.nearest())
      != nullptr)
    season.add_note(league::warning_phrase(
      phrase("check.other-division",
             "{name} is a new division, but the file seems to continue {division, division}. To "
             "update that division instead, import the file into it{hint, api}.",
             {{"name", file.league}, {"division", key}, {"hint", " with --into " + key}})));
}

} // namespace

tl::expected<void, refusal> keep_former_keys(league_access& access,
                                             std::span<imported_season> seasons,
                                             const import_permission& check_permission,
                                             league::interpretation& how) {
  // The former key for each key, or empty if it is not in use.
  std::map<std::string, std::string> replaced;
  for (auto& x : seasons) {
    const auto own = target_of(x.file, x.choice);
    if (!own || !x.choice.league.empty())
      continue;
    if (!x.file.former_key.empty() && !replaced.contains(own->league)) {
      auto& key = replaced[own->league];
      auto earlier = x.file;
      earlier.league_key = x.file.former_key;
      const auto former = target_of(earlier, x.choice);
      if (!former || (check_permission && check_permission(former->league, former->season)))
        continue;
      stored_seasons stored{access, former->league};
      if (!stored.is_empty() && stored_seasons{access, own->league}.is_empty()) {
        if (stored.is_called(x.file.league))
          key = former->league;
        else
          warn_of_copy(x, stored, former->league);
      }
      if (const auto& failure = stored.failure())
        return tl::unexpected{*failure};
    }
    if (const auto at = replaced.find(own->league); at != replaced.end() && !at->second.empty())
      x.choice.league = how.decide(
        {league::topic::into, x.into_subject, at->second, league::basis::certain}, x.file.league);
  }
  return {};
}

bool continue_season(imported_season& season, std::span<const imported_season> all,
                     stored_seasons& stored, league::interpretation& how) {
  auto& file = season.file;
  if (is_season_stated(season) || stored.nearest().empty())
    return false;
  const auto* found
    = league::continued_season(stored.matches_of(file, season.choice), file.season,
                               file.season_basis == league::basis::certain, stored.nearest());
  if (found == nullptr || std::ranges::any_of(all, [&](const imported_season& x) {
        return x.file.league_key == file.league_key && x.file.season == found->key;
      }))
    return false;
  const auto reason = phrase("import.continued-season",
                             "The file continues season {season}, so it is imported into that "
                             "season instead of {label}.",
                             {{"season", found->key}, {"label", file.season}});
  file.season = how.decide({.about = league::topic::season,
                            .subject = file.season_subject,
                            .value = found->key,
                            .reason = reason});
  if (const auto first = league::span_of(found->matches).first)
    file.start_year = std::min(file.start_year, first.year);
  season.add_note(reason);
  return true;
}

void check_season(imported_season& season, const stored_seasons& stored,
                  league::interpretation& how) {
  const auto* meetings = how.find(league::topic::meetings, season.file.league);
  const league::check_context context{.other_seasons = stored.nearest(),
                                      .is_season_stated = is_season_stated(season),
                                      .are_meetings_stated
                                      = season.choice.reading.meetings > 0
                                        || (meetings != nullptr && !meetings->is_remembered)};
  for (const auto& x :
       league::ask_or_warn(league::check_plan(season.file, season.plan.planned, context), how))
    season.add_note(x);
}

void warn_of_clashes(imported_season& season) {
  for (const auto& x : league::check_clashes(season.file, season.plan.planned))
    season.add_note(league::warning_phrase(x.text));
}

void check_file(std::span<imported_season> seasons, league::interpretation& how) {
  size_t rows = 0;
  size_t left_out = 0;
  for (const auto& x : seasons) {
    rows += x.file.matches.size() + x.file.play_offs.size() + x.file.left_out.size();
    left_out += x.plan.report.left_out.size() + x.plan.report.skipped.size();
  }
  for (const auto& x : league::ask_or_warn(
         league::check_row_counts(rows - std::min(rows, left_out), left_out), how))
    seasons.front().add_note(x);
}

} // namespace touchline::nodes
