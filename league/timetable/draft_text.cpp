#include "league/timetable/draft_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "league/timetable/match_grid.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "league/timetable/wish_rules.hpp"

namespace touchline::timetable {

namespace {

std::string pairing_text(const season_wishes& wishes, const drafted_match& match) {
  return wishes.teams[match.home] + " v " + wishes.teams[match.away];
}

std::string wish_text(const season_wishes& wishes, std::size_t number) {
  const auto& one = wishes.wishes[number];
  return one.line == 0 ? "\"" + one.text + "\" (added automatically)"
                       : "line " + std::to_string(one.line) + ", \"" + one.text + "\"";
}

std::string matches_text(const season_wishes& wishes, const season_draft& draft,
                         const std::vector<std::size_t>& places) {
  constexpr std::size_t most = 6;
  std::string out;
  for (std::size_t at = 0; at < places.size() && at < most; ++at) {
    const auto& match = draft.matches[places[at]];
    out += "    " + pairing_text(wishes, match) + " is on " + day_text(match.day) + ".\n";
  }
  if (places.size() > most)
    out += "    And " + std::to_string(places.size() - most) + " more.\n";
  return out;
}

/// Of several meetings, the one that no other line of the list has.
std::string move_text(const season_wishes& wishes, const season_draft& draft, const wish& listed,
                      std::vector<const drafted_match*>& told) {
  const auto was = listed.days.front().first;
  for (const auto& x : draft.matches) {
    if (pairing{x.home, x.away} != listed.match || std::ranges::count(told, &x) > 0)
      continue;
    if (const auto* named = wish_naming(wishes, listed.match, x.day);
        named != nullptr && named != &listed && named->kind != wish_kind::match_on)
      continue;
    told.push_back(&x);
    return "  " + pairing_text(wishes, x)
           + (x.day == was ? " on " + day_text(was) + " moves to " + time_text(x.kick_off)
                           : " moves from " + day_text(was) + " to " + day_text(x.day))
           + ".\n";
  }
  return {};
}

/// What to change, where no other wish is the cause.
std::string advice_text(const season_draft& draft, const wish& wanted) {
  if (wanted.kind == wish_kind::ground && !wanted.has_pitches)
    return "    The ground is assumed to hold one match at a time. If it has more pitches, write "
           "\"ground: "
           + wanted.ground + " (" + std::to_string(std::max(2U, wanted.number)) + " pitches)\".\n";
  if (wanted.kind == wish_kind::at_home || wanted.kind == wish_kind::away
      || wanted.kind == wish_kind::match_on)
    for (const auto& x : wanted.days)
      if (x.first == x.last && std::ranges::count(draft.matches, x.first, &drafted_match::day) == 0)
        return "    The division has no matches on " + day_text(x.first) + ".\n";
  return {};
}

std::string joined(const season_wishes& wishes, const std::vector<std::size_t>& numbers) {
  std::string out;
  for (const auto number : numbers)
    out += "    " + wish_text(wishes, number) + "\n";
  return out;
}

std::string csv_cell(const std::string& text) {
  // A spreadsheet takes these for formulas.
  const auto formula
    = !text.empty() && std::string_view{"=+-@\t\r"}.find(text[0]) != std::string::npos;
  auto value = formula ? "'" + text : text;
  if (value.find_first_of(",\"\r\n") == std::string::npos)
    return value;
  std::string out = "\"";
  for (const auto letter : value)
    out += letter == '"' ? std::string{"\"\""} : std::string{letter};
  return out + '"';
}

} // namespace

std::string list_text(const season_wishes& wishes, const season_draft& draft) {
  std::string out;
  const drafted_match* before = nullptr;
  for (const auto& match : draft.matches) {
    if (before == nullptr || before->day != match.day || before->round_name() != match.round_name())
      out.append(before == nullptr ? "" : "\n")
        .append(match.round_name())
        .append(", ")
        .append(day_text(match.day))
        .append("\n");
    out += "  " + time_text(match.kick_off) + "  " + pairing_text(wishes, match)
           + (match.ground.empty() ? "" : ", " + match.ground) + '\n';
    before = &match;
  }
  return out;
}

std::string calendar_text(const season_wishes& wishes, const season_draft& draft) {
  std::vector<grid_row> rows;
  for (const auto& match : draft.matches) {
    const auto day = date_text(match.day);
    if (rows.empty() || rows.back().name != day)
      rows.push_back({day, {}});
    rows.back().matches.push_back({match.home, match.away});
  }
  return match_grid(wishes.teams, rows);
}

std::string report_text(const season_wishes& wishes, const season_draft& draft) {
  std::string moved;
  std::string unmet;
  std::vector<const drafted_match*> told;
  std::size_t changes = 0;
  std::size_t count = 0;
  for (const auto& one : draft.unmet) {
    const auto& wanted = wishes.wishes[one.wish];
    if (wanted.kind == wish_kind::listed) {
      ++changes;
      moved += move_text(wishes, draft, wanted, told);
      continue;
    }
    ++count;
    unmet += "  " + std::string{wanted.must ? "Required: " : "Preferred: "}
             + wish_text(wishes, one.wish) + '\n' + matches_text(wishes, draft, one.matches)
             + advice_text(draft, wanted);
    if (!one.instead.empty())
      unmet += "    It can be met if you relax the following:\n" + joined(wishes, one.instead);
  }
  for (const auto& x : draft.matches)
    if (x.was_postponed) {
      ++changes;
      moved.append("  ").append(pairing_text(wishes, x)).append(" was postponed and moves to ");
      moved.append(day_text(x.day)).append(".\n");
    }
  std::string out;
  if (changes > 0)
    out
      += std::to_string(changes) + (changes == 1 ? " match moves:\n" : " matches move:\n") + moved;
  if (count == 0)
    return out + "All scheduling rules are met.\n";
  out += std::to_string(count)
         + (count == 1 ? " scheduling rule is not met:\n" : " scheduling rules are not met:\n")
         + unmet;
  if (draft.contradiction.size() == 1)
    out += "No fixture list was found that meets this rule. Change it, or add \"(if possible)\" to "
           "make it a preference:\n"
           + joined(wishes, draft.contradiction);
  if (draft.contradiction.size() > 1)
    out += "No fixture list was found that meets all of these rules. Change any one of them, or "
           "add \"(if possible)\" to make it a preference:\n"
           + joined(wishes, draft.contradiction);
  return out;
}

std::string list_csv(const season_wishes& wishes, const season_draft& draft) {
  // An import assumes that teams meet twice.
  const auto has_rules = wishes.meetings != 2;
  std::string out = "date,time,round,home_name,away_name,ground";
  out.append(has_rules ? ",season_rules\r\n" : "\r\n");
  auto rules = csv_cell(R"({"rules":{"meetings":)" + std::to_string(wishes.meetings) + "}}");
  for (const auto& match : draft.matches) {
    for (const auto& cell : {date_text(match.day), time_text(match.kick_off), match.round_name(),
                             wishes.teams[match.home], wishes.teams[match.away]})
      out.append(csv_cell(cell)).append(",");
    out.append(csv_cell(match.ground));
    if (has_rules)
      out.append(",").append(std::exchange(rules, {}));
    out.append("\r\n");
  }
  return out;
}

} // namespace touchline::timetable
