#include "league/files/file_errors.hpp"

#include "league/files/file_text.hpp"

namespace touchline::league {

import_error row_fault(import_code code, const file_place& place, std::size_t number,
                       phrase reason) {
  return {code, {}, number, place.row + place.line, place_phrase(place), std::move(reason), place};
}

phrase place_phrase(const file_place& place) {
  if (!place.sheet.empty())
    return phrase("file.place-sheet", "row {row} of sheet {sheet}",
                  {{"row", place.row}, {"sheet", in_quotes(place.sheet)}});
  if (place.match > 0)
    return phrase("file.place-match", "match {match} (line {line})",
                  {{"match", place.match}, {"line", place.line}});
  if (place.line > 0)
    return phrase("file.place-line", "line {line}", {{"line", place.line}});
  return phrase("file.place-row", "row {row}", {{"row", place.row}});
}

phrase in_file(std::string_view file, const phrase& problem) {
  return phrase("file.problem", "{file}: {problem}", {{"file", file}, {"problem", problem}});
}

phrase in_file(std::string_view file, const phrase& place, const phrase& problem) {
  return phrase("file.problem-at", "{file}, {place}: {problem}",
                {{"file", file}, {"place", place}, {"problem", problem}});
}

phrase name_problem(std::string_view what, std::string_view name) {
  switch (fault_of_name(name)) {
    case name_fault::empty:
      return phrase("file.name-empty", "{field} is empty. Enter a name of 1 to {most} characters.",
                    {{"field", what}, {"most", max_name_length}});
    case name_fault::too_long:
      return phrase(
        "file.name-too-long",
        "{field} is {length} characters long. Shorten it to {most} characters or fewer.",
        {{"field", what}, {"length", code_points(name)}, {"most", max_name_length}});
    case name_fault::hidden_characters:
      return phrase("file.name-hidden-characters",
                    "{field} contains control or invisible characters. Retype the name.",
                    {{"field", what}});
    case name_fault::error_value:
      return phrase("file.error-value",
                    "{field} contains the spreadsheet error {error}. Correct the formula, or type "
                    "the value instead.",
                    {{"field", what}, {"error", in_quotes(name)}});
    default:
      return phrase("file.name-without-letters",
                    "{field} has no letters or digits. A name needs at least one.",
                    {{"field", what}});
  }
}

phrase more_items(std::size_t count) {
  return phrase("file.more", "{count} more", {{"count", count}});
}

} // namespace touchline::league
