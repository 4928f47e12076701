#include "nodes/reports/time_report.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "nodes/records/flow_text.hpp"
#include "touchline/entity.hpp"

#include <algorithm>
#include <vector>

namespace touchline::reports {

namespace {

std::vector<uint32_t> sorted_nodes(const auto& nodes) {
  std::vector<uint32_t> out{nodes.begin(), nodes.end()};
  std::ranges::sort(out);
  return out;
}

} // namespace

report_result confirm_time(nodes::cluster_questions& questions) {
  const auto answer = questions.confirm_time();
  if (!answer)
    return tl::unexpected{answer.error()};
  const auto confirmed = sorted_nodes(answer->value.confirmed());
  const auto differing = sorted_nodes(answer->value.differing());
  const auto unreached = sorted_nodes(answer->unreached);
  const auto time = nodes::time_text(answer->value.time_ms()) + " UTC";
  std::string others;
  if (!differing.empty())
    others += " The time differs on " + cluster::enumerate("node", differing)
              + ". Correct the wrong clocks.";
  if (!unreached.empty())
    others += " There was no confirmation from " + cluster::enumerate("node", unreached)
              + ". A node that is down, or runs an earlier version, follows the majority.";
  if (confirmed.size() <= differing.size() + unreached.size())
    return refuse(CONFLICT, "The time, " + time + ", was not confirmed by a majority of the nodes."
                              + others + " Then run this command again.");
  return sentence("Confirmed the time: " + time
                    + ". Deletions, expiry and timers that are due run now." + others,
                  {{"time_ms", answer->value.time_ms()},
                   {"confirmed", confirmed},
                   {"differing", differing},
                   {"unreached", unreached}});
}

} // namespace touchline::reports
