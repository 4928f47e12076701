#include "actors/league/league_values.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/season_phrases.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

std::optional<phrase> check_team_ids(const text_list& ids) {
  if (ids.size() > max_listed_team_ids)
    return phrase("season.too-many-listed-teams", "A club or ground can have at most {most} teams.",
                  {{"most", max_listed_team_ids}});
  std::set<std::string_view> seen;
  for (const std::string_view id : ids) {
    const auto slash = id.find('/');
    const auto key = slash == std::string_view::npos ? id : id.substr(slash + 1);
    if (check_key("", key) || check_key("", id.substr(0, slash)))
      return phrase("season.invalid-team-key",
                    "\"{text}\" is not a valid team key. Use a key such as \"park-rangers\".",
                    {{"text", excerpt(id)}});
    if (!seen.insert(id).second)
      return phrase("season.team-key-twice", "The team \"{team, team}\" is listed twice.",
                    {{"team", excerpt(id)}});
  }
  return std::nullopt;
}

std::optional<phrase> check_whole_dates(const DateRange& range) {
  if (!range.has_times())
    return std::nullopt;
  return "Only a closure of a ground or pitch can have `times`. Remove that field.";
}

std::optional<phrase> check_date_range(const DateRange& range) {
  const auto& last = range.end().empty() ? range.start() : range.end();
  for (const auto* date : {&range.start(), &last})
    if (!parse_date(*date))
      return not_a_date(*date);
  if (last < range.start())
    return dates_reversed(range.start(), last);
  if (auto wrong = check_whole_dates(range))
    return wrong;
  return range.reason().empty() ? std::nullopt : check_name(field_names::reason, range.reason());
}

bool is_in_range(const DateRange& range, const std::string& date) {
  return range.start() <= date && date <= (range.end().empty() ? range.start() : range.end());
}

std::string comparable_name(std::string_view name) {
  std::string out;
  for (const auto& word : league::name_words(name))
    out.append(word).push_back(' ');
  return out.empty() ? std::string{name} : out;
}

bool is_same_name(std::string_view a, std::string_view b) {
  // In ASCII, only case and characters other than letters and digits can differ.
  constexpr unsigned char last_ascii = 0x7f;
  const auto take = [](std::string_view& text) -> int {
    while (!text.empty()) {
      const auto next = static_cast<unsigned char>(text.front());
      text.remove_prefix(1);
      if (next >= 'A' && next <= 'Z')
        return next - 'A' + 'a';
      if (next > last_ascii || (next >= 'a' && next <= 'z') || (next >= '0' && next <= '9'))
        return next;
    }
    return 0;
  };
  for (auto rest_a = a, rest_b = b;;) {
    const auto x = take(rest_a);
    const auto y = take(rest_b);
    if (x > last_ascii || y > last_ascii || (x == 0 && y == 0))
      return comparable_name(a) == comparable_name(b);
    if (x != y)
      return false;
  }
}

void remove_all(text_list& ids, const text_list& gone) {
  const auto is_gone = [&gone](const auto& id) { return std::ranges::count(gone, id) > 0; };
  ids.erase(std::remove_if(ids.begin(), ids.end(), is_gone), ids.end());
}

} // namespace touchline::actors
