// inspect, at, tail, passivate, log-level and snapshot, and the family of commands about actors.
#include "messages/runtime/record.pb.h"
#include "nodes/cluster/reads/log_follower.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/record_json.hpp"
#include "nodes/reports/state_report.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/missing_answers.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <iostream>
#include <set>

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

result show_inspection(session& with, const std::string& address, uint64_t position) {
  return with.explained(reports::state_report(with.access(), with.questions().credential(), address,
                                              position, with.options().style));
}

result inspect(session& with, const invocation& how) {
  return show_inspection(with, how.argument(0), 0);
}

result inspect_at(session& with, const invocation& how) {
  if (how.number(1) == 0)
    return tl::unexpected{std::string{"Records are numbered from 1."}};
  return show_inspection(with, how.argument(0), how.number(1));
}

// -- tail -----------------------------------------------------------------------------------------

report tail_line(const cluster::TailRecord& x) {
  Record record;
  record.ParseFromString(x.record());
  auto data = nodes::record_json(x.address(), record);
  data["address"] = x.address();
  data["partition"] = x.partition();
  auto text = [&data](const char* name) { return cell_text(data[name]); };
  auto from = text("from");
  report out{data};
  out.before = nodes::time_text(record.handled_ms()) + "  " + text("node") + "  " + x.address()
               + " #" + std::to_string(x.position()) + "  " + text("message") + "  from "
               + (from.empty() ? "outside" : from) + "  flow " + text("correlation") + '\n';
  return out;
}

/// Says who is missing whenever that changes, and whom the shell is connected to.
class tail_gaps {
public:
  explicit tail_gaps(session& with) : with_{with} {}

  void note(const nodes::operator_answer<cluster::TailBatch>& batch) {
    if (auto news = with_.news())
      std::cerr << *news << std::endl;
    std::set<uint32_t> unreached{batch.unreached.begin(), batch.unreached.end()};
    std::set<uint32_t> missing{batch.value.missing_partition().begin(),
                               batch.value.missing_partition().end()};
    if (unreached == unreached_ && missing == missing_)
      return;
    auto text = missing_nodes_text(unreached) + missing_partitions_text(missing);
    if (text.empty())
      text = "All nodes are responding again. Records committed in the meantime follow.\n";
    with_.show({{{"unreached", unreached}, {"missing_partitions", missing}}, {}, text});
    unreached_ = std::move(unreached);
    missing_ = std::move(missing);
  }

private:
  session& with_;
  std::set<uint32_t> unreached_;
  std::set<uint32_t> missing_;
};

/// Ends at Ctrl-C, or after --count records.
result tail(session& with, const invocation& how) {
  constexpr std::chrono::milliseconds moment{200};
  constexpr uint32_t at_once = 200;
  auto most = how.number("--count", 0);
  uint64_t shown = 0;
  uint64_t dropped = 0;
  tail_gaps gaps{with};
  const auto ask = [&](const cluster::TailQuery& query) {
    return with.questions().tail(query).map([&gaps](auto reply) {
      gaps.note(reply);
      return std::move(reply.value);
    });
  };
  cluster::log_follower logs{ask,
                             {.pattern = how.argument(0), .limit = at_once, .drops_oldest = true}};
  auto is_over = [&] { return with.stopped() || (most > 0 && shown >= most); };
  while (!is_over()) {
    const auto step = logs.poll();
    if (!step && with.stopped())
      break;
    if (!step)
      return tl::unexpected{with.explain(step.error())};
    if (step->is_reset)
      with.show(
        sentence("… a log was restored or recovered, so records shown earlier may no longer exist",
                 {{"reset", true}}));
    const auto& x = step->batch;
    if (x.dropped() + x.lost_entries() > 0) {
      dropped += x.dropped();
      with.show(sentence(
        "… skipped " + counted(x.dropped(), "record") + " that arrived too fast"
          + (x.lost_entries() > 0 ? ", and some that were already compacted out of the log" : ""),
        {{"dropped", x.dropped()}, {"lost_entries", x.lost_entries()}}));
    }
    for (auto& record : x.record()) {
      if (is_over())
        break;
      with.show(tail_line(record));
      ++shown;
    }
    if (static_cast<uint32_t>(x.record_size()) < at_once && !is_over())
      with.pause(moment);
  }
  return sentence(counted(shown, "record") + " shown, " + std::to_string(dropped) + " skipped.",
                  {{"shown", shown}, {"dropped", dropped}});
}

// -- acting ---------------------------------------------------------------------------------------

result told(session& with, const nodes::operator_result<nodes::done>& done, std::string text,
            json data) {
  if (!done)
    return tl::unexpected{with.explain(done.error())};
  return sentence(std::move(text), std::move(data));
}

result passivate(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  return told(with, with.questions().passivate(address),
              "Unloading " + address + " from memory. Its next message will load it again.",
              {{"address", address}});
}

result set_log_level(session& with, const invocation& how) {
  auto level = how.argument(1) == "warn" ? "warning" : how.argument(1);
  if (std::ranges::find(log_levels, level) == log_levels.end())
    return tl::unexpected{
      std::string{"The log level must be trace, debug, info, warning, error or off."}};
  return told(with, with.questions().set_log_level(how.node(0), level),
              "Set the log level of node " + std::to_string(how.node(0)) + " to " + level + ".",
              {{"node", how.node(0)}, {"level", level}});
}

result snapshot(session& with, const invocation&) {
  auto begun = with.questions().snapshot();
  if (!begun)
    return tl::unexpected{with.explain(begun.error())};
  const auto& x = begun->value;
  auto out
    = sentence("Writing snapshots of " + counted(x.entities(), "entity", "entities")
                 + " and compacting " + counted(x.logs(), "log") + ".",
               {{"entities", x.entities()}, {"logs", x.logs()}, {"unreached", begun->unreached}});
  out.after = missing_nodes_text(begun->unreached);
  return out;
}

} // namespace

std::vector<command> actor_family() {
  const auto kind = application_shell().example_kind();
  const auto example = kind + "/KEY";
  const parameter address{"ADDRESS", word_kind::address};
  const parameter pattern{"PATTERN", word_kind::pattern, false};
  return {
    top_command(),
    actors_command(),
    {"inspect",
     {address},
     {},
     "Show an entity's state as JSON",
     "Use `at ADDRESS N` for an earlier state, and `history ADDRESS` for the records.",
     "inspect " + example,
     nullptr,
     inspect},
    {"at",
     {address, {"N", word_kind::number}},
     {},
     "Show an entity's state after record N",
     "The state is rebuilt from the records. The running entity is not affected.",
     "at " + example + " 12",
     nullptr,
     inspect_at},
    supervisors_command(),
    metrics_command(),
    {"tail",
     {pattern},
     {{"--count", "N", word_kind::number, "stop after this many records"}},
     "Follow new records across the cluster until Ctrl-C",
     "Records that arrive too fast to display are skipped and counted.",
     "tail " + kind + "/*",
     nullptr,
     tail},
    restart_command(),
    {"passivate",
     {address},
     {},
     "Unload an entity from memory",
     "",
     "passivate " + example,
     nullptr,
     passivate},
    rebuild_command(),
    schedules_command(),
    {"log-level",
     {{"NODE", word_kind::node}, {"LEVEL", word_kind::log_level}},
     {},
     "Set a node's log level",
     "LEVEL is trace, debug, info, warning, error or off. The change lasts until the node "
     "restarts.",
     "log-level 2 debug",
     nullptr,
     set_log_level},
    {"snapshot",
     {},
     {},
     "Write snapshots and compact the logs now",
     "",
     "snapshot",
     nullptr,
     snapshot},
  };
}

} // namespace touchline::shell
