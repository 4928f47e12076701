#include "server/imports/import_check.hpp"

#include "league/files/checks/continued_season.hpp"
#include "league/files/checks/plan_check.hpp"
#include "league/names/listed_words.hpp"
#include "server/imports/divisions/season_update.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

bool is_season_stated(const imported_season& season) {
  return !season.choice.season.empty() || season.file.season_basis == league::basis::stated;
}

/// The most keys that are searched for the parts of a division.
constexpr size_t max_part_keys = 256;

/// The keys that begin with `key`, as those of its groups and age groups do.
tl::expected<std::set<std::string>, refusal> keys_of_parts(entity_access& access,
                                                           const std::string& key) {
  const std::string kind = "fixture-manager/";
  if (const auto written = access.wait_for_kind(kind + key + "-*"); !written)
    return tl::unexpected{written.error()};
  std::set<std::string> out;
  const auto prefix = kind + key + '-';
  for (std::string after; out.size() < max_part_keys;) {
    const auto found = access.stored().addresses(prefix, after, 1);
    if (!found || found->empty())
      break;
    const auto competition = found->front().substr(0, found->front().find('/', kind.size()));
    out.insert(competition.substr(kind.size()));
    // No address contains 0xff, so this skips the competition's other seasons.
    after = competition + "/\xff";
  }
  return out;
}

bool continues(const imported_season& season, stored_seasons& stored) {
  const auto& file = season.file;
  if (stored.is_empty())
    return false;
  stored.read_around(file.start_year);
  return league::continued_season(stored.matches_of(file, season.choice), file.season, false,
                                  stored.nearest())
         != nullptr;
}

/// Warns if a stated name makes a new division, although the file's own name leads to its matches.
tl::expected<void, refusal> check_former_division(entity_access& access, imported_season& season) {
  const auto& key = season.file.former_key;
  stored_seasons stored{access, key};
  const auto is_continued = continues(season, stored);
  if (const auto& failure = stored.failure())
    return tl::unexpected{*failure};
  if (is_continued)
    season.add_note(league::warning_phrase(
      phrase("check.other-division",
             "{name} is a new division, but the file seems to continue {division, division}. To "
             "update that division instead, import the file into it{hint, api}.",
             {{"name", season.file.league}, {"division", key}, {"hint", " with --into " + key}})));
  return {};
}

/// Asks which part of a division is meant, because a week's file may have only one of the groups
/// that an earlier file had.
tl::expected<void, refusal> check_division_parts(entity_access& access,
                                                 const imported_season& season,
                                                 const std::set<std::string>& keys,
                                                 league::interpretation& how) {
  league::open_question question{league::topic::into, season.into_subject};
  size_t parts = 0;
  for (const auto& key : keys) {
    stored_seasons stored{access, key};
    parts += stored.is_empty() ? 0U : 1U;
    if (continues(season, stored))
      question.alternatives.push_back(key);
    if (const auto& failure = stored.failure())
      return tl::unexpected{*failure};
  }
  if (parts < 2 || question.alternatives.empty())
    return {};
  question.alternatives.push_back(season.plan.league);
  question.text = phrase("check.part-of-division",
                         "{name} would be a new division, but the file seems to continue one "
                         "of its groups or age groups. Choose the division to import into.",
                         {{"name", season.file.league}});
  how.ask(std::move(question));
  return {};
}

/// Offers to leave out a finding's rows, or to empty one of their cells.
void add_row_remedy(league::finding& found, const league::file_grid& grid) {
  const std::string field = found.code == "goalless-results"    ? "score"
                            : found.code == "kick-off-at-night" ? "time"
                                                                : "";
  if (field.empty()
      && !league::has_entry(" cup-ties-in-division rare-team few-matches single-match-divisions ",
                            found.code))
    return;
  const std::set rows(found.rows.begin(), found.rows.end());
  league::remedy out{phrase("check.correct-rows",
                            "{field, select, score {Remove these scores} time {Remove these times} "
                            "other {Leave out these rows}}",
                            {{"field", field}})};
  size_t count = 0;
  for (auto first = grid.rows.begin(); first != grid.rows.end();) {
    const auto end = std::find_if(first, grid.rows.end(), [&](auto& x) {
      return !rows.contains(x.place) || x.place.sheet != first->place.sheet;
    });
    if (auto range = first->id; end != first) {
      if (const auto& last = end[-1].id; last != range)
        range += '-' + last.substr(last.rfind('!') + 1);
      out.statements.push_back(
        field.empty() ? league::statement{league::topic::row, range, "skip"}
                      : league::statement{league::topic::cell, range.append(":").append(field)});
    }
    count += static_cast<size_t>(end - first);
    first = std::max(end, first + 1);
  }
  // A row of the file can have further matches, which must stay.
  if (count == rows.size() && out.statements.size() <= league::max_remedy_statements
      && (!field.empty() || count < grid.rows.size()))
    found.remedies.push_back(std::move(out));
}

} // namespace

tl::expected<void, refusal> check_new_divisions(entity_access& access,
                                                std::span<imported_season> seasons,
                                                const import_permission& check_permission,
                                                league::interpretation& how) {
  std::set<std::string> targets;
  for (const auto& x : seasons)
    targets.insert(x.plan.league);
  const auto is_other = [&](const std::string& key, const imported_season& x) {
    return !targets.contains(key) && !(check_permission && check_permission(key, x.plan.season));
  };
  std::set<std::string> checked;
  for (auto& x : seasons) {
    const auto& own = x.plan.league;
    if (!x.choice.league.empty() || how.find(league::topic::into, x.into_subject) != nullptr
        || !checked.insert(own).second)
      continue;
    const auto is_new = is_new_division(access, own);
    if (!is_new)
      return tl::unexpected{is_new.error()};
    if (!*is_new)
      continue;
    if (const auto& key = x.file.former_key; !key.empty() && is_other(key, x))
      if (auto done = check_former_division(access, x); !done)
        return done;
    auto parts = keys_of_parts(access, own);
    if (!parts)
      return tl::unexpected{parts.error()};
    std::erase_if(*parts, [&](const std::string& key) { return !is_other(key, x); });
    if (auto done = check_division_parts(access, x, *parts, how); !done)
      return done;
  }
  return {};
}

bool continue_season(imported_season& season, std::span<const imported_season> all,
                     stored_seasons& stored, league::interpretation& how) {
  auto& file = season.file;
  if (is_season_stated(season) || stored.nearest().empty())
    return false;
  const auto matches = stored.matches_of(file, season.choice);
  const auto is_certain = file.season_basis == league::basis::certain;
  const auto* found = league::continued_season(matches, file.season, is_certain, stored.nearest());
  if (found == nullptr || found->key == file.season)
    return false;
  if (std::ranges::any_of(all, [&](const imported_season& x) {
        return x.file.league_key == file.league_key && x.file.season == found->key;
      })) {
    // A wrong year has split the file.
    if (!is_certain && league::has_open_fixtures(matches, *found))
      how.ask({league::topic::season,
               "",
               phrase("import.fixtures-of-one-season",
                      "The dates are of different seasons, but the matches are fixtures of "
                      "{season}. Choose that season, then check the years.",
                      {{"season", found->key}}),
               {found->key}});
    return false;
  }
  const auto is_undated = file.start_year == 0;
  const auto reason
    = is_undated ? phrase("import.open-season",
                          "The file has no dates, but its matches are fixtures of season {season}.",
                          {{"season", found->key}})
                 : phrase("import.continued-season",
                          "The file continues season {season}, so it is imported into that "
                          "season instead of {label}.",
                          {{"season", found->key}, {"label", file.season}});
  file.season = how.decide({.about = league::topic::season,
                            .subject = file.season_subject,
                            .value = found->key,
                            .reason = reason});
  if (const auto first = league::span_of(found->matches).first)
    file.start_year = is_undated ? first.year : std::min(file.start_year, first.year);
  season.add_note(reason);
  return true;
}

void check_season(imported_season& season, const stored_seasons& stored,
                  league::interpretation& how) {
  const auto* meetings = how.find(league::topic::meetings, season.file.league);
  league::check_context context{.other_seasons = stored.nearest(),
                                .is_season_stated = is_season_stated(season),
                                .are_meetings_stated
                                = season.choice.reading.meetings > 0
                                  || (meetings != nullptr && !meetings->is_remembered)};
  for (const auto& x : season.file.teams)
    if (const auto* said = how.find(league::topic::rename, x.name);
        season.choice.teams.contains(x.name) || (said != nullptr && said->value == x.name))
      context.settled_names.insert(x.name);
  report_findings(league::check_plan(season.file, season.plan.planned, context), season, how);
}

void warn_of_clashes(imported_season& season, bool only_played, league::interpretation& how) {
  report_findings(league::check_clashes(season.file, season.plan.planned, only_played), season,
                  how);
}

bool needs_no_action(const league::finding& found) {
  return league::has_entry(" season-ends half-time-not-imported end-times remembered-correction "
                           "text-ignored one-day dividing-titles ",
                           found.code)
         || league::has_entry(" file.one-club file.afternoon-times ", found.text.code());
}

void report_findings(std::vector<league::finding> findings, imported_season& season,
                     league::interpretation& how) {
  for (auto& x : findings) {
    add_row_remedy(x, how.grid());
    if (!how.report(std::move(x)))
      continue;
    const auto& found = how.findings().back();
    if (league::has_entry(" more-meetings league-value-kept merged-names tie-winner-not-stated "
                          "assumption few-matches overlapping-sets ",
                          found.code))
      continue;
    if (!needs_no_action(found))
      season.add_note(league::warning_phrase(found.text));
    else if (!season.choice.own_league || found.code == "text-ignored")
      season.add_note(found.text);
  }
}

} // namespace touchline::server
