#include "league/files/season_file.hpp"

#include "league/files/season_label.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

namespace touchline::league {

namespace {

template <class Test>
std::optional<team_index> first_of(const std::vector<season_team>& teams, const Test& test) {
  const auto found = std::find_if(teams.begin(), teams.end(), test);
  if (found == teams.end())
    return std::nullopt;
  return static_cast<team_index>(found - teams.begin());
}

// The one team that passes the test; none if several do.
template <class Test>
std::optional<team_index> only_of(const std::vector<season_team>& teams, const Test& test) {
  return std::count_if(teams.begin(), teams.end(), test) == 1 ? first_of(teams, test)
                                                              : std::nullopt;
}

} // namespace

std::string_view to_string(import_code code) noexcept {
  constexpr auto names = std::to_array<std::string_view>(
    {"too_large", "not_json", "missing_field", "wrong_type", "bad_name", "bad_date", "bad_score",
     "bad_goal", "team_against_itself", "duplicate_fixture", "too_many", "too_few",
     "unknown_rule_set", "unknown_team", "bad_deduction", "not_a_league", "in_doubt"});
  static_assert(names.size() == static_cast<std::size_t>(import_code::in_doubt) + 1);
  return names[static_cast<std::size_t>(code)];
}

std::string calendar_date::to_string() const {
  if (year == 0)
    return {};
  std::array<char, 40> text{};
  std::snprintf(text.data(), text.size(), "%04d-%02d-%02d", year, month, day);
  return text.data();
}

std::optional<team_index> season_file::find_team(std::string_view name) const {
  name = trimmed(name);
  const auto words = telling_words(name);
  const auto is_called = [&](const season_team& team) {
    return team.name == name
           || std::find(team.aliases.begin(), team.aliases.end(), name) != team.aliases.end();
  };
  const auto is_told_by
    = [&](const season_team& team) { return telling_words(team.name) == words; };
  const auto is_short_for
    = [&](const season_team& team) { return may_abbreviate(name, team.name); };
  if (const auto found = first_of(teams, is_called))
    return found;
  if (first_of(teams, is_told_by))
    return only_of(teams, is_told_by);
  return only_of(teams, is_short_for);
}

const std::string& season_file::team_name(team_index team) const {
  return team < teams.size() ? teams[team].name : guests.at(team - teams.size());
}

std::vector<result> season_file::results() const {
  std::vector<result> played;
  played.reserve(matches.size());
  for (const auto& match : matches)
    if (match.counts())
      played.push_back(match.as_result());
  return played;
}

std::size_t season_file::unplayed() const {
  const auto is_out = [&](team_index team) {
    return std::find(expelled.begin(), expelled.end(), team) != expelled.end();
  };
  return static_cast<std::size_t>(
    std::count_if(matches.begin(), matches.end(), [&](const season_match& match) {
      return !match.counts() && !is_out(match.home) && !is_out(match.away);
    }));
}

std::optional<import_error> refuse_size(std::uintmax_t bytes, std::string_view file_name) {
  if (bytes <= max_season_file_bytes)
    return std::nullopt;
  return import_error{import_code::too_large,
                      phrase("file.too-large",
                             "{file} is too large: it has {bytes} bytes, and the limit is {most}.",
                             {{"file", split_file_name(file_name).base},
                              {"bytes", bytes},
                              {"most", max_season_file_bytes}}),
                      0, 0};
}

} // namespace touchline::league
