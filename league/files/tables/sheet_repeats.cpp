#include "league/files/tables/sheet_repeats.hpp"

#include <algorithm>

namespace touchline::league {

namespace {

// A row is compared with so many earlier rows of the same teams.
constexpr std::size_t most_compared_rows = 64;

struct listed_match {
  match_sheet* sheet = nullptr;
  std::size_t place = 0;
  // One row repeats only one row of each other sheet.
  const match_sheet* last_repeater = nullptr;

  table_match& match() const { return sheet->rows.matches[place]; }
};

template <class Value>
bool agree(const Value& a, const Value& b) {
  return a == b || a == Value{} || b == Value{};
}

template <class Value>
void fill_in(Value& own, const Value& other) {
  if (own == Value{})
    own = other;
}

bool has_outcome(const season_match& match) {
  return match.full_time || match.status != match_status::none;
}

using name_pair = std::pair<std::string, std::string>;

// Where a list does not say who is at home, each team's row names that team first.
void face_earlier_row(table_match& row, name_pair& teams,
                      std::set<std::pair<name_pair, calendar_date>>& seen) {
  auto& match = row.match;
  if (match.date && seen.contains({{teams.second, teams.first}, match.date})) {
    std::swap(teams.first, teams.second);
    std::swap(row.home, row.away);
    swap_goals(match);
  }
  seen.emplace(teams, match.date);
}

bool is_same_match(const listed_match& first, const listed_match& second) {
  const auto& a = first.match();
  const auto& b = second.match();
  const auto& one = first.sheet->name;
  const auto& other = second.sheet->name;
  const auto is_dated = a.match.date && b.match.date;
  const auto is_other_part
    = one.sense != sheet_sense::unknown && one.label != other.label
      && (is_dated ? one.sense == other.sense && one.sense != sheet_sense::round
                   : other.sense != sheet_sense::unknown);
  const auto is_apart = [](const sheet_name& x) {
    return x.sense == sheet_sense::cup || x.sense == sheet_sense::stage;
  };
  return !is_other_part && (is_dated || is_apart(one) == is_apart(other))
         && agree(a.match.date, b.match.date) && agree(a.match.full_time, b.match.full_time)
         && agree(a.league, b.league) && agree(a.category, b.category) && agree(a.season, b.season)
         && (is_dated
             || (agree(one.season, other.season)
                 && agree(a.match.round_number, b.match.round_number)))
         && (!a.time || !b.time || a.time->to_string() == b.time->to_string()
             || has_outcome(a.match) != has_outcome(b.match));
}

} // namespace

std::vector<repeated_row> find_repeats(std::span<match_sheet> sheets) {
  std::vector<match_sheet*> longest_first;
  for (auto& sheet : sheets) {
    sheet.is_repeat.resize(sheet.rows.matches.size());
    longest_first.push_back(&sheet);
  }
  if (sheets.size() == 1 && !sheets[0].layout.has(column::opponent))
    return {};
  std::ranges::stable_sort(longest_first, std::greater{},
                           [](auto* x) { return x->rows.matches.size(); });
  std::vector<repeated_row> out;
  std::map<name_pair, std::vector<listed_match>> by_teams;
  std::set<std::pair<name_pair, calendar_date>> first_named;
  for (auto* sheet : longest_first)
    for (std::size_t i = 0; i < sheet->rows.matches.size(); ++i) {
      listed_match own{sheet, i, sheet->layout.has(column::opponent) ? nullptr : sheet};
      std::pair teams{heading_key(own.match().home), heading_key(own.match().away)};
      if (sheet->layout.has(column::opponent) && !sheet->layout.has(column::side))
        face_earlier_row(own.match(), teams, first_named);
      auto& all = by_teams[teams];
      const auto recent = std::span{all}.last(std::min(all.size(), most_compared_rows));
      const auto twin = std::ranges::find_if(recent, [&](const listed_match& x) {
        return x.last_repeater != sheet && is_same_match(x, own);
      });
      if (twin == recent.end()) {
        all.push_back(own);
        continue;
      }
      if (has_outcome(own.match().match) && !twin->match().match.full_time
          && (own.match().match.full_time || !has_outcome(twin->match().match)))
        std::swap(own, *twin);
      twin->last_repeater = sheet;
      own.sheet->is_repeat[own.place] = true;
      out.push_back({&twin->match(), &own.match()});
    }
  return out;
}

void complete_match(const repeated_row& both) {
  auto& own = *both.kept;
  const auto& other = *both.dropped;
  for (const auto field :
       {&named_match::league, &named_match::season, &named_match::category, &named_match::group})
    fill_in(own.*field, other.*field);
  for (const auto field : {&season_match::round, &season_match::stage})
    fill_in(own.match.*field, other.match.*field);
  fill_in(own.match.ground, other.match.ground);
  if (own.match.ground == other.match.ground)
    fill_in(own.match.pitch, other.match.pitch);
  fill_in(own.match.round_number, other.match.round_number);
  fill_in(own.match.date, other.match.date);
  if (!own.time) {
    own.time = other.time;
    own.is_utc = other.is_utc;
    own.match.time_zone = other.match.time_zone;
  }
}

} // namespace touchline::league
