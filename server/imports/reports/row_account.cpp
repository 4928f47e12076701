#include "server/imports/reports/row_account.hpp"

#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

namespace touchline::server {

namespace {

struct row_fate {
  /// The numbers of the row's matches that are imported.
  std::vector<size_t> matches;
  const phrase* reason = nullptr;
  /// Positions in row_account::parts.
  std::set<size_t> parts;
};

using row_fates = std::map<league::file_place, row_fate>;

void add_matches(const imported_season& season, row_fates& fates, std::vector<imported_part>& parts,
                 std::map<std::string_view, grid_outcome>& by_id) {
  std::map<std::pair<std::string, bool>, size_t> known;
  for (const auto* list : {&season.file.matches, &season.file.play_offs})
    for (const auto& x : *list) {
      // A cup adds walkovers and void legs that are not in the file.
      if (x.place == league::file_place{})
        continue;
      const auto counts = list == &season.file.matches;
      const auto& stage = x.stage.empty() && (!counts || season.file.cup) ? x.round : x.stage;
      const auto [at, is_new] = known.try_emplace({stage, counts}, parts.size());
      if (is_new)
        parts.push_back({&season, stage, counts});
      auto& fate = fates[x.place];
      fate.matches.push_back(x.number);
      fate.parts.insert(at->second);
      by_id[x.id] = {nullptr, &season, &x};
    }
}

void add_reasons(const imported_season& season, row_fates& fates) {
  for (const auto* faults : {&season.file.left_out, &season.plan.report.left_out})
    for (const auto& x : *faults) {
      auto& fate = fates[x.where];
      std::erase(fate.matches, x.match);
      fate.reason = &x.reason;
    }
  for (const auto& [place, reason] : season.plan.report.skipped) {
    auto& fate = fates[place];
    if (!fate.matches.empty())
      fate.matches.pop_back();
    fate.reason = &reason;
  }
}

size_t number_of_row(const league::file_place& x) {
  return x.match > 0 ? x.match : x.row + x.line;
}

phrase rows_of_one_sheet(std::span<const league::file_place> rows, size_t most) {
  std::vector<std::string> ranges;
  for (size_t first = 0, last = 0; first < rows.size(); first = ++last) {
    while (last + 1 < rows.size() && number_of_row(rows[last + 1]) == number_of_row(rows[last]) + 1)
      ++last;
    ranges.push_back(std::to_string(number_of_row(rows[first])));
    if (last > first)
      ranges.back().append("\u2013").append(std::to_string(number_of_row(rows[last])));
  }
  const auto& first = rows.front();
  const auto* const unit = first.line > 0 ? "line" : "row";
  auto out = phrase("import.rows",
                    "{unit, select, match {{count, plural, one {match} other {matches}}} line "
                    "{{count, plural, one {line} other {lines}}} other {{count, plural, one {row} "
                    "other {rows}}}} {ranges}",
                    {{"unit", first.match > 0 ? "match" : unit},
                     {"count", rows.size()},
                     {"ranges", league::first_few(ranges, most)}});
  if (first.sheet.empty())
    return out;
  return phrase("import.rows-of-sheet", "{rows} of sheet {sheet}",
                {{"rows", out}, {"sheet", league::in_quotes(first.sheet)}});
}

} // namespace

row_account account_for_rows(const planned_file& file) {
  row_account out;
  row_fates fates;
  std::map<std::string_view, grid_outcome> by_id;
  for (const auto& [place, reason] : file.how.skipped_rows())
    fates[place].reason = &reason;
  for (const auto& x : file.seasons)
    add_matches(x, fates, out.parts, by_id);
  for (const auto& x : file.seasons)
    add_reasons(x, fates);
  const auto other = file.seasons.empty()
                       ? phrase("import.row-not-reached", "The file cannot be imported yet.")
                       : phrase("import.row-without-match", "No match was found in it.");
  std::map<std::string, size_t> reasons;
  std::set<league::file_place> seen;
  for (const auto& place : file.how.rows()) {
    if (!seen.insert(place).second)
      continue;
    ++out.read;
    const auto& fate = fates[place];
    for (const auto part : fate.parts)
      if (!fate.matches.empty() || !out.parts[part].counts)
        out.parts[part].rows.push_back(place);
    if (!fate.matches.empty()) {
      ++out.imported;
      continue;
    }
    const auto& reason = fate.reason == nullptr ? other : *fate.reason;
    if (league::has_entry(" file.skip-headings file.skip-title file.skip-remark ", reason.code()))
      ++out.headings;
    const auto [at, is_new] = reasons.try_emplace(reason, out.left_out.size());
    if (is_new)
      out.left_out.push_back({reason});
    out.left_out[at->second].rows.push_back(place);
  }
  for (const auto& row : file.how.grid().rows) {
    auto& added = out.grid.emplace_back(by_id[row.id]);
    added.row = &row;
    if (const auto& fate = fates[row.place];
        added.match == nullptr || std::ranges::count(fate.matches, added.match->number) == 0)
      added.reason = fate.reason != nullptr ? *fate.reason : other;
  }
  std::erase_if(out.parts, [](const imported_part& x) { return x.rows.empty(); });
  return out;
}

phrase rows_phrase(const row_list& rows, size_t most) {
  std::vector<phrase> sheets;
  for (auto first = rows.begin(); first != rows.end();) {
    const auto end
      = std::find_if(first, rows.end(), [&](const auto& x) { return x.sheet != first->sheet; });
    row_list sorted{first, end};
    std::ranges::sort(sorted);
    sorted.erase(std::ranges::unique(sorted).begin(), sorted.end());
    sheets.push_back(rows_of_one_sheet(sorted, most));
    first = end;
  }
  return sheets.size() == 1 ? sheets.front()
                            : phrase("import.rows-of-sheets", "{sheets, list}",
                                     {{"sheets", league::first_few(sheets, most)}});
}

} // namespace touchline::server
