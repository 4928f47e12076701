// A sample of `top` as text.
#pragma once

#include "nodes/access/cluster_questions.hpp"
#include "nodes/reports/report.hpp"

#include <string>
#include <vector>

namespace touchline::shell {

using top_answer = nodes::operator_answer<cluster::TopSample>;

/// The columns of the table, from left to right.
std::vector<cluster::TopQuery::Column> top_table_columns(cluster::TopQuery::Grouping grouping);

/// An arrow marks the title of the column that the rows are sorted by. In a narrow window, the
/// other columns leave more room for the names. `width` is 0 for no limit.
reports::text_table top_table(const cluster::TopQuery& query, const cluster::TopSample& sample,
                              size_t width);

/// "97 actors in memory, 120 messages/s, 3.1 ms/s in handlers, 0 queued".
std::string top_totals_text(const cluster::TopRow& total);

/// "120 messages/s, 3.1 ms/s in handlers, 0 queued".
std::string top_load_text(const cluster::TopRow& row);

/// What the sample lacks, as lines; empty if it is complete.
std::string top_warnings(const top_answer& sample);

/// The sample in every output format. Names are never cut, so that they can be copied.
reports::report top_sample_report(const cluster::TopQuery& query, const top_answer& sample,
                                  size_t width);

} // namespace touchline::shell
