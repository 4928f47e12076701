// metrics.
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/missing_answers.hpp"
#include "nodes/shell/session.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <sstream>

namespace touchline::shell {

namespace {

/// Whole numbers without a fraction.
std::string number_text(double value) {
  constexpr double exact = 9e15;
  if (std::floor(value) == value && std::abs(value) < exact)
    return std::to_string(static_cast<int64_t>(value));
  std::ostringstream out;
  out << value;
  return out.str();
}

struct headline_metric {
  const char* title;
  const char* name;
};

constexpr std::array headline_metrics{
  headline_metric{"Actors in memory", "touchline_active_entities"},
  headline_metric{"Commands in progress", "touchline_commands_in_flight"},
  headline_metric{"Messages in mailboxes", "touchline_waiting_messages"},
  headline_metric{"Messages in outboxes", "touchline_outbox_messages"},
  headline_metric{"Current problems", "touchline_troubles"},
  headline_metric{"Messages handled", "touchline_messages_handled_total"},
  headline_metric{"Messages refused", "touchline_messages_refused_total"},
  headline_metric{"Refused as overloaded", "touchline_overloaded_total"},
  headline_metric{"Records committed", "touchline_records_total"},
  headline_metric{"Dead letters", "touchline_dead_letters_total"},
  headline_metric{"Overdue flows", "touchline_overdue_flows_total"},
  headline_metric{"Actor restarts", "touchline_entity_restarts_total"},
  headline_metric{"Partition restarts", "touchline_partition_restarts_total"},
  headline_metric{"HTTP requests", "touchline_front_requests_total"},
};

/// A column for each node, as long as they fit on a screen.
text_table metrics_summary(const cluster::Metrics& all) {
  constexpr size_t most_node_columns = 5;
  std::map<std::string, std::map<uint32_t, double>> sums;
  std::set<uint32_t> nodes;
  for (const auto& x : all.metric()) {
    sums[x.name()][x.node()] += x.value();
    nodes.insert(x.node());
  }
  const auto has_columns = nodes.size() <= most_node_columns;
  text_table out{{{"Metric"}, {"Total", true}}, {}};
  if (!has_columns)
    out.columns.push_back({"Highest"});
  else if (nodes.size() > 1)
    for (const auto node : nodes)
      out.columns.push_back({fmt::format("Node {}", node), true});
  for (const auto& [title, name] : headline_metrics) {
    auto& values = sums[name];
    double total = 0;
    for (const auto node : nodes)
      total += values[node];
    auto& row = out.rows.emplace_back(std::vector<std::string>{title, number_text(total)});
    if (!has_columns) {
      const auto most
        = std::ranges::max_element(values, {}, [](const auto& x) { return x.second; });
      row.push_back(
        total == 0 ? "" : fmt::format("{} on node {}", number_text(most->second), most->first));
    } else if (nodes.size() > 1) {
      for (const auto node : nodes)
        row.push_back(number_text(values[node]));
    }
  }
  return out;
}

report metrics_list(const nodes::operator_answer<cluster::Metrics>& found) {
  report out{{{"metrics", nlohmann::json::array()}, {"unreached", found.unreached}}};
  text_table table{{{"Name", false, 16}, {"Labels", false, 8}, {"Node", true}, {"Value", true}},
                   {}};
  for (const auto& x : found.value.metric()) {
    auto labels = nlohmann::json::object();
    std::string text;
    for (const auto& label : x.label()) {
      labels[label.name()] = label.value();
      text += (text.empty() ? "" : ",") + label.name() + '=' + label.value();
    }
    out.data["metrics"].push_back(
      {{"name", x.name()}, {"labels", labels}, {"node", x.node()}, {"value", x.value()}});
    table.rows.push_back({x.name(), text, std::to_string(x.node()), number_text(x.value())});
  }
  out.table = std::move(table);
  return out;
}

tl::expected<report, std::string> show_metrics(session& with, const invocation& how) {
  const auto found = with.questions().metrics(how.argument(0));
  if (!found)
    return tl::unexpected{with.explain(found.error())};
  auto out = metrics_list(*found);
  out.after = missing_nodes_text(found->unreached);
  if (found->value.metric().empty())
    out.after += "No metric matches. Use * as a wildcard, as in `metrics *restarts*`.\n";
  if (found->value.cut())
    out.after += "There are too many metrics to read at once, so some are missing. Add a pattern, "
                 "such as `metrics *_total`.\n";
  if (how.arguments.empty() && with.options().format == output_format::text) {
    out.table = metrics_summary(found->value);
    out.after
      += fmt::format("Counts begin when a node starts. `metrics *` lists all {} values, and\n"
                     "`metrics *restarts*` those with that word in their name.\n",
                     found->value.metric_size());
  }
  return out;
}

} // namespace

command metrics_command() {
  return {"metrics",
          {{"PATTERN", word_kind::text, false}},
          {},
          "Summarise the metrics of every node, or list those that match",
          "JSON and CSV list every metric, also without a pattern.",
          "metrics touchline*",
          nullptr,
          show_metrics};
}

} // namespace touchline::shell
