#include "server/imports/divisions/season_split.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/season_rules.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

using meeting_counts = std::map<std::pair<std::string, std::string>, size_t>;

std::vector<league::standing> table_at_split(const league::season_file& file,
                                             const FixtureList& season) {
  league::table counts{static_cast<size_t>(season.teams_size())};
  for (auto& x : file.matches) {
    const auto home = actors::index_of_team(season.teams(), file.teams[x.home].key);
    const auto away = actors::index_of_team(season.teams(), file.teams[x.away].key);
    if (x.split_part > 0 || !x.counts() || !home || !away)
      continue;
    auto result = x.as_result();
    result.home = *home;
    result.away = *away;
    counts.add(result);
  }
  const auto rules = actors::to_league_rules(season.rules(), season.teams());
  return rules ? counts.standings(*rules) : std::vector<league::standing>{};
}

/// Parts may differ in this; the matches that one has more are added to it.
uint32_t meetings_after_split(const league::season_file& file) {
  meeting_counts met;
  std::map<size_t, bool> meets_twice;
  for (auto& x : file.matches)
    if (x.split_part > 0)
      meets_twice[x.split_part]
        |= ++met[std::minmax(file.teams[x.home].key, file.teams[x.away].key)] > 1;
  return std::ranges::all_of(meets_twice, [](auto& x) { return x.second; }) ? 2 : 1;
}

} // namespace

std::map<std::string, size_t> split_parts(const league::season_file& file) {
  std::map<std::string, size_t> parts;
  for (auto& x : file.matches)
    if (x.split_part > 0)
      parts[file.teams[x.home].key] = parts[file.teams[x.away].key] = x.split_part;
  return parts;
}

tl::expected<Split, phrase> split_rule(const league::season_file& file, const FixtureList& season) {
  using why = tl::unexpected<phrase>;
  if (season.teams_size() > static_cast<int>(league::max_teams) || !season.rules().groups().empty()
      || season.rules().points_per_game())
    return why{phrase("import.split-not-allowed", "The season's rules do not allow a split.")};
  int before = 0;
  for (auto& x : file.matches) {
    before += x.split_part == 0 ? 1 : 0;
    if (x.split_part == 0 && !x.counts() && x.status != league::match_status::annulled)
      return why{phrase("import.split-before-result", "{home} v {away} has no result.",
                        {{"home", file.team_name(x.home)}, {"away", file.team_name(x.away)}})};
  }
  if (season.fixtures_size() > before)
    return why{phrase("import.split-too-late", "The season already has later matches.")};
  auto parts = split_parts(file);
  const auto table = table_at_split(file, season);
  Split split;
  std::set<size_t> seen;
  std::optional<size_t> above;
  for (auto& row : table) {
    const auto& team = season.teams(row.team);
    const auto part = parts[team.team()];
    if (part != above && part > 0 && !seen.insert(part).second)
      return why{phrase("import.split-differs",
                        "The table puts {team} in a different section, so a points deduction or a "
                        "tie-break may be missing.",
                        {{"team", team.name()}})};
    if (part != above)
      split.add_sizes(0);
    above = part;
    ++*split.mutable_sizes()->rbegin();
  }
  if (split.sizes_size() < 2 || std::ranges::count(split.sizes(), 1u) > 0)
    return why{phrase("import.split-lone-team", "One team would have no section to play in.")};
  // Teams that have left count for the last part.
  *split.mutable_sizes()->rbegin()
    += static_cast<uint32_t>(season.teams_size()) - static_cast<uint32_t>(table.size());
  split.set_meetings(meetings_after_split(file));
  return split;
}

std::vector<Adjustment> halved_points(const league::season_file& file, const FixtureList& season) {
  std::vector<Adjustment> out;
  for (auto& row : table_at_split(file, season)) {
    const auto& team = season.teams(row.team).team();
    const auto is_halving
      = [&team](auto& x) { return x.team() == team && x.cause() == SPLIT_HALVING; };
    if (row.points <= 0 || std::ranges::any_of(season.rules().adjustments(), is_halving))
      continue;
    auto& x = out.emplace_back();
    x.set_team(team);
    x.set_points(row.points / 2 - row.points);
    x.set_cause(SPLIT_HALVING);
    x.set_reason(std::string{actors::old_halving_reason});
  }
  return out;
}

std::vector<const Fixture*> drawn_in_vain(const league::season_file& file,
                                          std::span<const Fixture> fixtures) {
  auto parts = split_parts(file);
  if (parts.empty() || !file.exported.empty())
    return {};
  std::vector<const Fixture*> out;
  meeting_counts met;
  for (auto& x : fixtures)
    if (is_league_match(x) && x.state() != REMOVED
        && ++met[std::minmax(x.home(), x.away())] > file.meetings && x.revision() == 0
        && (parts[x.home()] == 0 || parts[x.home()] != parts[x.away()]))
      out.push_back(&x);
  return out;
}

} // namespace touchline::server
