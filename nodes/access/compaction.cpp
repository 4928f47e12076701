#include "nodes/access/compaction.hpp"

#include "nodes/access/embedded_access.hpp"
#include "nodes/access/node_request.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "text/program_name.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <iomanip>
#include <sstream>
#include <thread>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds compaction_poll_interval{100};

/// With fewer bytes in the log, or fewer records to archive, a command leaves its directory as it
/// is.
constexpr uint64_t bulk_log_bytes = uint64_t{8} << 20;
constexpr uint64_t bulk_records = 8'192;

constexpr std::chrono::seconds compaction_retry_delay{1};

std::string file_size_text(uint64_t bytes) {
  constexpr double mebibyte = 1 << 20;
  std::ostringstream out;
  out << std::fixed << std::setprecision(1) << static_cast<double>(bytes) / mebibyte << " MiB";
  return out.str();
}

void note_error(compaction_report& report, uint32_t id, const std::string& error) {
  if (auto& node = report.nodes[id]; node.error.empty())
    node.error = error;
}

void note_sizes(const cluster::AdminReply& reply, compaction_report& report) {
  for (const auto& status : reply.compaction().node()) {
    auto& node = report.nodes[status.node()];
    if (node.bytes_before == 0)
      node.bytes_before = status.file_bytes();
    node.bytes_after = status.file_bytes();
    report.has_archived = report.has_archived && status.uses_archive();
  }
  for (const auto id : reply.unreached())
    note_error(report, id,
               "The node did not respond, or runs an older version. Check it and try again.");
}

/// Starts a step on all nodes, and returns their statuses once none is at work.
tl::expected<cluster::NodeCompactions, refusal> run_compaction_step(league_access& access,
                                                                    cluster::Request request,
                                                                    compaction_report& report) {
  for (std::chrono::milliseconds waited{0};;
       request.mutable_admin()->set_compact(cluster::COMPACTION_STATUS)) {
    const auto reply = ask_node(access, request);
    if (!reply)
      return tl::unexpected{reply.error()};
    note_sizes(reply->admin(), report);
    const auto& statuses = reply->admin().compaction();
    if (std::ranges::none_of(statuses.node(), &cluster::NodeCompaction::running))
      return statuses;
    if (auto why = access.failure())
      return tl::unexpected{std::move(*why)};
    // Polling then adds at most a twentieth to the time of the step.
    const auto pause
      = std::clamp(waited / 20, std::chrono::milliseconds{2}, compaction_poll_interval);
    std::this_thread::sleep_for(pause);
    waited += pause;
  }
}

} // namespace

std::string compaction_report::errors() const {
  std::string out;
  for (const auto& [id, node] : nodes)
    if (!node.error.empty())
      out += (out.empty() ? "Node " : "\nNode ") + std::to_string(id) + ": " + node.error;
  return out;
}

std::string compaction_report::text() const {
  std::ostringstream out;
  for (const auto& [id, node] : nodes)
    if (node.bytes_before > 0)
      out << "Data file of node " << id << ": " << file_size_text(node.bytes_before) << " before, "
          << file_size_text(node.bytes_after) << " after.\n";
  if (!has_archived)
    out << "No records were archived, because the upgrade is not finished. To save more space, run "
           "\""
        << program_name() << " upgrade finish\" and compact again.\n";
  return out.str();
}

nlohmann::json compaction_report::json() const {
  auto list = nlohmann::json::array();
  for (const auto& [id, node] : nodes)
    list.push_back({{"node", id},
                    {"bytes_before", node.bytes_before},
                    {"bytes_after", node.bytes_after},
                    {"error", node.error}});
  return {{"archived", has_archived}, {"nodes", std::move(list)}};
}

tl::expected<compaction_report, refusal> compact_nodes(league_access& access,
                                                       const cluster::Credential& who) {
  compaction_report report;
  cluster::Request request;
  *request.mutable_who() = who;
  // Every leader must have archived before any follower copies its file.
  for (const auto step : {cluster::ARCHIVE_RECORDS, cluster::COMPACT_FILE})
    for (int attempt = 1;; ++attempt) {
      request.mutable_admin()->set_compact(step);
      const auto statuses = run_compaction_step(access, request, report);
      if (!statuses)
        return tl::unexpected{statuses.error()};
      if (attempt == max_compaction_attempts
          || std::ranges::none_of(statuses->node(), &cluster::NodeCompaction::was_interrupted)) {
        for (const auto& status : statuses->node())
          note_error(report, status.node(), status.error());
        break;
      }
      std::this_thread::sleep_for(compaction_retry_delay);
    }
  return report;
}

std::string compact_after_bulk_writes(league_access& access) {
  const auto* own = dynamic_cast<const storage::lmdb_store*>(&access.store());
  auto* embedded = dynamic_cast<embedded_access*>(&access);
  if (!own || !embedded)
    return {};
  const auto facts = own->statistics().value_or(storage::lmdb_statistics{});
  // A slow run has archived most of its records already, which left free pages.
  const auto written = static_cast<uint64_t>(embedded->node().runtime().metrics().records->value());
  if (facts.log_bytes < bulk_log_bytes
      && (std::max(facts.records, written) < bulk_records || !access.routes().uses_archive()))
    return {};
  const auto report = compact_nodes(access);
  const auto errors = report ? report->errors() : report.error().text.text();
  return errors.empty() ? report->text() : "The data directory was not compacted. " + errors + '\n';
}

} // namespace touchline::nodes
