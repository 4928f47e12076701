#include "nodes/access/top_report.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <span>

namespace touchline::nodes {

namespace {

static_assert(top_columns.size() == cluster::TopQuery::Column_ARRAYSIZE);
static_assert(top_groupings.size() == cluster::TopQuery::Grouping_ARRAYSIZE);

template <class Enum>
tl::expected<Enum, std::string> parse_top_name(std::span<const std::string_view> names,
                                               std::string_view name, std::string error) {
  if (const auto at = std::ranges::find(names, name); at != names.end())
    return static_cast<Enum>(at - names.begin());
  for (const auto x : names)
    error.append(x == names.front() ? " " : x == names.back() ? " or " : ", ").append(x);
  return tl::unexpected{error + '.'};
}

nlohmann::json top_row_json(const cluster::TopRow& x) {
  const auto rounded = [](double value) {
    constexpr double steps = 1'000;
    return std::round(value * steps) / steps;
  };
  const auto is_unknown = x.unmeasured() > 0 && x.unmeasured() == x.actors();
  return {{"name", x.name()},
          {"actors", x.actors()},
          {"messages_per_second", rounded(x.messages_per_second())},
          {"handler_ms_per_second", rounded(x.handler_ms_per_second())},
          {"mailbox", x.mailbox()},
          {"state_bytes", is_unknown ? nlohmann::json() : nlohmann::json(x.state_bytes())},
          {"restarts", x.restarts()},
          {"nodes", std::vector<uint32_t>(x.node().begin(), x.node().end())},
          {"partitions", std::vector<uint32_t>(x.partition().begin(), x.partition().end())}};
}

} // namespace

tl::expected<cluster::TopQuery::Column, std::string> parse_top_column(std::string_view name) {
  if (name == "address")
    return cluster::TopQuery::NAME;
  // The column's title.
  if (name == "state")
    return cluster::TopQuery::STATE_SIZE;
  return parse_top_name<cluster::TopQuery::Column>(top_columns, name,
                                                   "The column to sort by must be");
}

tl::expected<cluster::TopQuery::Grouping, std::string> parse_top_grouping(std::string_view name) {
  return parse_top_name<cluster::TopQuery::Grouping>(top_groupings, name, "The grouping must be");
}

nlohmann::json top_json(const cluster::TopQuery& query,
                        const operator_answer<cluster::TopSample>& sample) {
  const auto& x = sample.value;
  nlohmann::json out{{"sort", top_columns.at(static_cast<size_t>(query.sort()))},
                     {"group", top_groupings.at(static_cast<size_t>(query.grouping()))},
                     {"rows", nlohmann::json::array()},
                     {"total", top_row_json(x.total())},
                     {"matching_rows", x.matching_rows()},
                     {"is_approximate", x.is_approximate()},
                     {"unreached", sample.unreached},
                     {"missing_partitions", std::vector<uint32_t>(x.missing_partition().begin(),
                                                                  x.missing_partition().end())}};
  out["total"].erase("name");
  for (const auto& row : x.row())
    out["rows"].push_back(top_row_json(row));
  return out;
}

} // namespace touchline::nodes
