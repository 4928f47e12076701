// What a command has found out: the same for people, for programs and for spreadsheets.
#pragma once

#include "messages/runtime/error.hpp"
#include "text/output_format.hpp"
#include "text/text_table.hpp"

#include <optional>
#include <string>

#include <nlohmann/json.hpp>
#include <tl/expected.hpp>

namespace touchline::reports {

/// The result of a command.
struct report {
  /// Everything, for programs.
  nlohmann::json data;
  /// For people and spreadsheets; without one, people read `before`, and spreadsheets the members
  /// of `data`.
  std::optional<text_table> table = {};
  /// Text around the table, for people: lines with their ends.
  std::string before = {};
  std::string after = {};
  /// For spreadsheets, where that is another table than people read.
  std::string csv = {};
};

using report_result = tl::expected<report, refusal>;

/// The rows of a list, unless the operator asks for another number.
inline constexpr uint32_t default_rows = 100;

/// The line that tells how to continue a list of `things`; empty if `next` is.
std::string next_page_text(const std::string& things, const std::string& next);

/// A report of one sentence, which is "message" for programs.
report sentence(std::string text, nlohmann::json data = nlohmann::json::object());

/// A report of what `std::string write(value, output_format)` prints in each format.
template <class Value, class Writer>
report written_report(const Value& value, Writer write) {
  using touchline::output_format;
  return {nlohmann::json::parse(write(value, output_format::json)),
          {},
          write(value, output_format::text),
          {},
          write(value, output_format::csv)};
}

/// A JSON value as a cell of a table: a text without its quotes.
std::string cell_text(const nlohmann::json& value);

/// The report as it is printed. JSON is one line, or indented where a person reads it.
std::string print(const report& what, output_format format, const text_style& style);

} // namespace touchline::reports
