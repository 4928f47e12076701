#include "nodes/reports/view_reports.hpp"

namespace touchline::reports {

using nlohmann::json;

report views_report(const std::vector<nodes::view_status>& views) {
  report out{{{"views", json::array()}},
             text_table{{{"View"},
                         {"Stage"},
                         {"Rows", true},
                         {"Entities", true},
                         {"Pending", true},
                         {"Unreadable", true},
                         {"Share", true}},
                        {}}};
  for (const auto& x : views) {
    out.data["views"].push_back({{"name", x.name},
                                 {"stage", x.stage},
                                 {"rows", x.rows},
                                 {"entities", x.entities},
                                 {"pending", x.pending},
                                 {"unreadable", x.unreadable},
                                 {"problems", x.problems},
                                 {"percent_held", x.percent_held}});
    out.table->rows.push_back({x.name, x.stage, std::to_string(x.rows), std::to_string(x.entities),
                               std::to_string(x.pending), std::to_string(x.unreadable),
                               std::to_string(x.percent_held) + '%'});
    for (const auto& problem : x.problems)
      out.after.append(x.name).append(": ").append(single_line(problem)).append("\n");
  }
  return out;
}

} // namespace touchline::reports
