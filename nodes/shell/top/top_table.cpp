#include "nodes/shell/top/top_table.hpp"

#include "nodes/access/top_report.hpp"
#include "nodes/shell/missing_answers.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

namespace touchline::shell {

namespace {

using cluster::TopQuery;
using cluster::TopRow;

/// With a decimal only while it matters.
std::string rate_text(double value) {
  constexpr double large = 99.95;
  return value == 0 || value >= large ? fmt::format("{:.0f}", value) : fmt::format("{:.1f}", value);
}

std::string state_size_text(const TopRow& x) {
  constexpr double step = 1'024;
  if (x.unmeasured() == x.actors())
    return "-";
  const auto bytes = static_cast<double>(x.state_bytes());
  if (bytes < step)
    return fmt::format("{} B", x.state_bytes());
  return bytes < step * step ? rate_text(bytes / step) + " KiB"
                             : rate_text(bytes / step / step) + " MiB";
}

std::string numbers_text(const google::protobuf::RepeatedField<uint32_t>& numbers) {
  constexpr int most = 4;
  return numbers.size() > most ? fmt::format("({})", numbers.size())
                               : fmt::format("{}", fmt::join(numbers, ","));
}

std::string top_cell(TopQuery::Column column, const TopRow& x) {
  switch (column) {
    case TopQuery::MESSAGES:
      return rate_text(x.messages_per_second());
    case TopQuery::HANDLER_TIME:
      return x.handler_ms_per_second() == 0 ? "0"
                                            : fmt::format("{:.2f}", x.handler_ms_per_second());
    case TopQuery::MAILBOX:
      return std::to_string(x.mailbox());
    case TopQuery::STATE_SIZE:
      return state_size_text(x);
    case TopQuery::RESTARTS:
      return std::to_string(x.restarts());
    case TopQuery::NODE:
      return numbers_text(x.node());
    case TopQuery::PARTITION:
      return numbers_text(x.partition());
    case TopQuery::ACTORS:
      return std::to_string(x.actors());
    default:
      return x.name().empty() ? "(none)" : reports::single_line(x.name());
  }
}

reports::text_column top_column(const TopQuery& query, TopQuery::Column column, bool is_narrow) {
  const std::array<const char*, TopQuery::Column_ARRAYSIZE> titles{"Msg/s",
                                                                   "Ms/s",
                                                                   is_narrow ? "Mbox" : "Mailbox",
                                                                   "State",
                                                                   is_narrow ? "Rst" : "Restarts",
                                                                   "Node",
                                                                   "Part",
                                                                   "",
                                                                   "Actors"};
  constexpr std::array<const char*, TopQuery::Grouping_ARRAYSIZE> name_titles{
    "Actor", "Kind", "Tenant", "Partition", "Node"};
  constexpr size_t narrowest_name = 12;
  const auto is_name = column == TopQuery::NAME;
  const std::string title = is_name ? name_titles.at(static_cast<size_t>(query.grouping()))
                                    : titles.at(static_cast<size_t>(column));
  const auto is_ascending
    = (is_name || column == TopQuery::NODE || column == TopQuery::PARTITION) != query.is_reversed();
  const std::string mark = column != query.sort() ? "" : is_ascending ? "▲" : "▼";
  return {is_name ? title + mark : mark + title, !is_name, is_name ? narrowest_name : 0};
}

/// Exact numbers under the names that the JSON has.
std::string top_csv(const nlohmann::json& rows) {
  reports::text_table table;
  for (const auto* name : {"name", "actors", "messages_per_second", "handler_ms_per_second",
                           "mailbox", "state_bytes", "restarts", "nodes", "partitions"})
    table.columns.push_back({name});
  for (const auto& row : rows) {
    auto& cells = table.rows.emplace_back();
    for (const auto& column : table.columns) {
      const auto& value = row.at(column.title);
      cells.push_back(value.is_array()
                        ? fmt::format("{}", fmt::join(value.get<std::vector<uint32_t>>(), " "))
                      : value.is_null() ? ""
                                        : reports::cell_text(value));
    }
  }
  return to_csv(table);
}

} // namespace

std::vector<TopQuery::Column> top_table_columns(TopQuery::Grouping grouping) {
  std::vector out{TopQuery::NAME,    TopQuery::MESSAGES,   TopQuery::HANDLER_TIME,
                  TopQuery::MAILBOX, TopQuery::STATE_SIZE, TopQuery::RESTARTS};
  if (grouping != TopQuery::BY_NODE)
    out.push_back(TopQuery::NODE);
  out.push_back(grouping == TopQuery::BY_ACTOR ? TopQuery::PARTITION : TopQuery::ACTORS);
  return out;
}

reports::text_table top_table(const TopQuery& query, const cluster::TopSample& sample,
                              size_t width) {
  // The layout depends on the window alone, so that it does not change from one sample to the next.
  constexpr size_t wide_window = 96;
  const auto is_narrow = width > 0 && width < wide_window && query.grouping() == TopQuery::BY_ACTOR;
  auto columns = top_table_columns(query.grouping());
  if (is_narrow && query.sort() != TopQuery::PARTITION)
    std::erase(columns, TopQuery::PARTITION);
  reports::text_table out;
  for (const auto column : columns)
    out.columns.push_back(top_column(query, column, is_narrow));
  for (const auto& row : sample.row()) {
    auto& cells = out.rows.emplace_back();
    for (const auto column : columns)
      cells.push_back(top_cell(column, row));
  }
  return out;
}

std::string top_load_text(const TopRow& row) {
  return fmt::format("{} messages/s, {} ms/s in handlers, {} queued",
                     rate_text(row.messages_per_second()), top_cell(TopQuery::HANDLER_TIME, row),
                     row.mailbox());
}

std::string top_totals_text(const TopRow& total) {
  return counted(total.actors(), "actor") + " in memory, " + top_load_text(total);
}

std::string top_warnings(const top_answer& sample) {
  return missing_nodes_text(sample.unreached)
         + missing_partitions_text(sample.value.missing_partition())
         + (sample.value.is_approximate()
              ? "There are too many groups to add up exactly. Add a pattern to narrow them down.\n"
              : "");
}

reports::report top_sample_report(const TopQuery& query, const top_answer& sample, size_t width) {
  const auto& x = sample.value;
  reports::report out{nodes::top_json(query, sample), top_table(query, x, width),
                      top_totals_text(x.total()) + ".\n", top_warnings(sample)};
  out.table->columns.front().least = 0;
  out.csv = top_csv(out.data["rows"]);
  if (x.matching_rows() == 0)
    out.after
      += "No actor in memory matches. Use * as a wildcard, or `actors` to list unloaded ones.\n";
  else if (x.matching_rows() > static_cast<uint64_t>(x.row_size()))
    out.after
      += fmt::format("These are the first {} of {} rows.\n", x.row_size(), x.matching_rows());
  return out;
}

} // namespace touchline::shell
