#include "server/imports/title_check.hpp"

#include "league/files/checks/plan_check.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/tables/section_heading.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace touchline::server {

namespace {

using league::title_sort;

/// The matches from one title to the next.
struct titled_set {
  const league::grid_row* title = nullptr;
  title_sort sort = title_sort::general;
  /// The same for two titles of one competition.
  std::string name{};
  std::set<std::string> teams{};
  std::map<std::pair<std::string, std::string>, size_t> met{};

  void add(const league::grid_row& row) {
    const auto home = league::joined_name(row[league::column::home]);
    const auto away = league::joined_name(row[league::column::away]);
    teams.insert({home, away});
    ++met[std::minmax(home, away)];
  }

  void add(const titled_set& other) {
    teams.insert(other.teams.begin(), other.teams.end());
    for (const auto& [pair, count] : other.met)
      met[pair] += count;
  }

  /// The number of complete round robins, or 0 if there are other matches too.
  size_t round_robins() const {
    const auto is_even
      = teams.size() > 2 && 2 * met.size() == teams.size() * (teams.size() - 1)
        && std::ranges::all_of(met, [this](auto& x) { return x.second == met.begin()->second; });
    return is_even ? met.begin()->second : 0;
  }
};

bool has_teams(const imported_season& season, const league::grid_row& row) {
  return std::ranges::all_of(std::array{league::column::home, league::column::away}, [&](auto x) {
    return std::ranges::count(season.file.teams, row[x], &league::season_team::name) > 0;
  });
}

bool counts_in_table(const grid_outcome& x) {
  return std::ranges::none_of(x.season->file.play_offs, [&x](auto& y) { return &y == x.match; });
}

std::map<const imported_season*, std::vector<titled_set>> titled_sets(
  std::span<const grid_outcome> grid) {
  std::map<const imported_season*, std::vector<titled_set>> out;
  titled_set next;
  const imported_season* season = nullptr;
  for (const auto& x : grid) {
    const auto& row = *x.row;
    // Of several titles in a row, the likeliest counts.
    if (row.is_title) {
      if (const auto sort = league::sort_of_title(row.text);
          sort >= std::max(next.sort, title_sort::round))
        next = {&row, sort, league::joined_name(league::competition_in(row.text))};
      continue;
    }
    // A row that is left out as a repetition belongs to the season of those above it.
    season = x.season != nullptr ? x.season : season;
    if (x.season == nullptr
        && (season == nullptr || row.is_skipped || !row.text.empty() || !has_teams(*season, row)))
      continue;
    auto above = std::exchange(next, {});
    if (x.season != nullptr && !counts_in_table(x))
      continue;
    auto& sets = out[season];
    if (sets.empty() || above.title != nullptr)
      sets.push_back(std::move(above));
    sets.back().add(row);
  }
  return out;
}

/// Whether each title has teams of its own, which play more than one match.
bool have_own_teams(const std::vector<titled_set>& sets) {
  std::map<std::string_view, titled_set> by_name;
  titled_set all;
  for (const auto& x : sets) {
    by_name[x.name].add(x);
    all.add(x);
  }
  size_t teams = 0;
  for (const auto& [name, set] : by_name)
    teams += set.teams.size();
  return by_name.size() > 1 && teams == all.teams.size() && 2 * all.met.size() > teams
         && std::ranges::all_of(sets, [](auto& x) { return x.sort >= title_sort::unknown; });
}

/// The sets that begin another competition, and the first if there are any.
std::vector<const titled_set*> dividing_sets(const std::vector<titled_set>& sets) {
  const auto are_apart = have_own_teams(sets);
  std::vector<const titled_set*> out{&sets.front()};
  auto so_far = sets.front();
  for (const auto& x : std::span{sets}.subspan(1)) {
    const auto is_named = x.sort == title_sort::competition;
    const auto follows_last = &x == out.back() + 1;
    // "First half" and "Second half" have a round robin each, but share a table.
    const auto round_robins = so_far.round_robins();
    if (x.name != so_far.name
        && (are_apart || (is_named && so_far.sort == title_sort::competition)
            || (round_robins > 1 && (is_named || follows_last))
            || (round_robins > 0 && x.sort >= title_sort::unknown
                && (is_named || (so_far.sort >= title_sort::unknown && follows_last))))) {
      out.push_back(&x);
      so_far = x;
    } else {
      so_far.add(x);
    }
  }
  return out.size() > 1 ? out : std::vector<const titled_set*>{};
}

/// Adds no remedy if there are too many titles for one request.
void offer_titles_as(const char* role, const std::vector<const league::grid_row*>& titles,
                     league::finding& found) {
  league::remedy out{phrase("check.use-titles",
                            "{role, select, round {Use as round names} other {Make a competition "
                            "of each title}}",
                            {{"role", role}})};
  for (const auto* x : titles)
    out.statements.push_back({league::topic::row, x->id, role});
  if (!titles.empty() && titles.size() <= 2 * league::max_remedy_statements)
    found.remedies.push_back(std::move(out));
}

std::vector<phrase> quoted_titles(const std::vector<const league::grid_row*>& titles) {
  constexpr size_t most = 20;
  return league::first_few(titles, most, [](const league::grid_row* x) {
    return phrase(
      "check.title", "{text} in {place}",
      {{"text", league::in_quotes(x->text)}, {"place", league::place_phrase(x->place)}});
  });
}

bool may_be_divided(const imported_season& x, const league::interpretation& how) {
  return x.plan.planned.is_new && !x.file.cup && x.file.exported.empty()
         && x.choice.reading.meetings == 0
         && how.find(league::topic::meetings, x.file.league) == nullptr
         && std::ranges::none_of(x.file.matches, [](auto& y) { return y.split_part > 0; });
}

} // namespace

std::vector<league::finding> check_titles(std::span<const grid_outcome> grid,
                                          const league::interpretation& how) {
  std::vector<league::finding> found;
  std::set<const league::grid_row*> dividing;
  for (const auto& [season, sets] : titled_sets(grid)) {
    std::vector<const league::grid_row*> titles;
    for (const auto* x :
         may_be_divided(*season, how) ? dividing_sets(sets) : std::vector<const titled_set*>{})
      if (x->title != nullptr)
        titles.push_back(x->title);
    if (titles.empty())
      continue;
    dividing.insert(titles.begin(), titles.end());
    auto& added = found.emplace_back(league::finding{
      league::finding_group::outcome, "dividing-titles",
      phrase("check.dividing-titles",
             "{titles, list} {count, plural, one {seems to begin another competition} other {seem "
             "to be separate competitions}}, but all matches would count in one table.",
             {{"titles", quoted_titles(titles)}, {"count", titles.size()}})});
    std::ranges::transform(titles, std::back_inserter(added.rows), &league::grid_row::place);
    offer_titles_as("competition", titles, added);
    added.question = league::accepting(added.code);
  }
  std::vector<const league::grid_row*> ignored;
  league::finding note{league::finding_group::outcome, "text-ignored"};
  for (const auto& x : grid)
    if (x.row->is_ignored && !dividing.contains(x.row)) {
      ignored.push_back(x.row);
      note.rows.push_back(x.row->place);
    }
  if (ignored.empty())
    return found;
  note.text = phrase("check.text-ignored",
                     "{count, plural, one {This text is} other {These texts are}} ignored, and not "
                     "published: {texts, list}.",
                     {{"count", ignored.size()}, {"texts", quoted_titles(ignored)}});
  // A button must not publish a remark along with the titles.
  const auto is_remark
    = [](auto* x) { return league::sort_of_title(x->text) == title_sort::remark; };
  if (std::ranges::none_of(ignored, is_remark)) {
    offer_titles_as("round", ignored, note);
    offer_titles_as("competition", ignored, note);
  }
  found.push_back(std::move(note));
  return found;
}

} // namespace touchline::server
