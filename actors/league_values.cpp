#include "actors/league_values.hpp"

#include "actors/calendar.hpp"
#include "league/team_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

std::optional<std::string> check_team_ids(const text_list& ids) {
  if (ids.size() > max_listed_team_ids)
    return "A club or ground can have at most " + std::to_string(max_listed_team_ids) + " teams.";
  std::set<std::string_view> seen;
  for (const std::string_view id : ids) {
    const auto slash = id.find('/');
    const auto key = slash == std::string_view::npos ? id : id.substr(slash + 1);
    if (check_key({}, key) || check_key({}, id.substr(0, slash)))
      return '"' + excerpt(id) + R"(" is not a team's key. Use a key such as "park-rangers".)";
    if (!seen.insert(id).second)
      return "The team \"" + excerpt(id) + "\" is listed twice.";
  }
  return std::nullopt;
}

std::optional<std::string> check_date_range(const DateRange& range) {
  const auto& last = range.end().empty() ? range.start() : range.end();
  for (const auto* date : {&range.start(), &last})
    if (!parse_date(*date))
      return '"' + excerpt(*date) + "\" is not a valid date. Write it as YYYY-MM-DD.";
  if (last < range.start())
    return "The last date, " + last + ", is before the first, " + range.start() + '.';
  return range.reason().empty() ? std::nullopt : check_name("The reason", range.reason());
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

void remove_all(text_list& ids, const text_list& gone) {
  const auto is_gone = [&gone](const auto& id) { return std::ranges::count(gone, id) > 0; };
  ids.erase(std::remove_if(ids.begin(), ids.end(), is_gone), ids.end());
}

} // namespace touchline::actors
