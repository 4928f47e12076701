#include "nodes/simulation/cluster_checks.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/whole_stream.hpp"

#include <fmt/format.h>

#include <limits>
#include <set>

namespace touchline::simulated {

namespace {

using streams = std::map<std::string, std::vector<Record>>;

/// Keys and values of the content, in an order of their own.
using stored_records = std::map<std::pair<storage::table, std::string>, std::string>;

std::string on_node(uint32_t node) {
  return " on node " + std::to_string(node);
}

// -- replicas -------------------------------------------------------------------------------------

void check_logs(simulated_cluster& cluster) {
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    for (uint32_t i = 0; i < cluster.partitions(); ++i)
      cluster.note_committed(node, i, 1, std::numeric_limits<uint64_t>::max());
}

stored_records content_of(simulated_cluster& cluster, uint32_t node) {
  stored_records out;
  std::string cursor;
  for (bool at_end = false; !at_end;) {
    auto piece = cluster.node(node).disk().copy_content([](auto) { return true; }, cursor, {});
    if (!piece) {
      cluster.report("The replica state" + on_node(node)
                     + " cannot be read: " + piece.error().text);
      return out;
    }
    for (auto& x : piece->batch.operations())
      out[{x.where, std::string{piece->batch.key(x)}}] = piece->batch.value(x);
    cursor = piece->next_cursor;
    at_end = piece->at_end;
  }
  return out;
}

// -- streams --------------------------------------------------------------------------------------

streams read_streams(simulated_cluster& cluster) {
  streams out;
  auto& disk = cluster.node(1).disk();
  auto addresses = nodes::addresses_with(disk, {});
  if (!addresses) {
    cluster.report(addresses.error());
    return out;
  }
  for (auto& address : *addresses) {
    auto& records = out[address];
    const auto read = nodes::read_whole_stream(
      disk, address, 1, [&records](uint64_t, std::string_view bytes) {
        return records.emplace_back().ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
      });
    if (!read)
      cluster.report(read.error().text);
  }
  return out;
}

/// Its records may be gone, and messages to it are dropped.
bool was_deleted(simulated_cluster& cluster, const streams& all, const std::string& address) {
  const auto at = all.find(address);
  return (at != all.end() && !at->second.empty() && at->second.back().ends_entity())
         || cluster.node(1).disk().read_tombstone(address).value_or(std::nullopt).has_value();
}

/// Each command and each step of a flow is found by its id, whether it is archived or not.
void check_indexes(simulated_cluster& cluster, const streams& all) {
  const auto& disk = cluster.node(1).disk();
  std::map<std::string, std::vector<storage::record_range>> flows;
  for (const auto& [address, records] : all)
    for (const auto& record : records) {
      const auto& cause = record.cause();
      if (cause.from().empty() && !disk.find_command(address, cause.id()).value_or(std::nullopt))
        cluster.report(fmt::format("The command {} to {} is not indexed.", cause.id(), address));
      const auto [flow, is_new] = flows.try_emplace(cause.correlation());
      if (is_new)
        flow->second = disk.find_flow(flow->first, SIZE_MAX).value_or(flow->second);
      if (std::ranges::none_of(flow->second, [&](const auto& x) {
            return x.address == address && x.first <= record.position()
                   && record.position() <= x.last;
          }))
        cluster.report(fmt::format("Record {} of {} is missing from the index of flow {}.",
                                   record.position(), address, flow->first));
    }
}

void check_commands(simulated_cluster& cluster, const streams& all,
                    const std::vector<acknowledged_command>& acknowledged) {
  std::map<std::string, std::vector<const Record*>> handled;
  for (auto& [address, records] : all)
    for (auto& record : records)
      if (record.cause().from().empty())
        handled[record.cause().id() + " to " + address].push_back(&record);
  for (auto& [id, records] : handled)
    if (records.size() > 1)
      cluster.report("The command " + id + " has " + std::to_string(records.size()) + " records.");
  for (const auto& command : acknowledged) {
    const auto& id = command.id;
    auto at = handled.find(id + " to " + command.address);
    if (at == handled.end() && was_deleted(cluster, all, command.address))
      continue;
    if (at == handled.end())
      cluster.report("The acknowledged command " + id + " has no record.");
    else if (!at->second.front()->deferred() && at->second.front()->position() != command.position)
      cluster.report("The command " + id + " was acknowledged at position "
                     + std::to_string(command.position) + " but is stored at position "
                     + std::to_string(at->second.front()->position()) + '.');
  }
}

/// Each message that a record sent was handled by its receiver, once.
void check_messages(simulated_cluster& cluster, const streams& all) {
  std::map<std::string, int> balance;
  for (auto& [address, records] : all)
    for (auto& record : records) {
      for (int i = 0; i < record.outgoing_size(); ++i)
        if (!was_deleted(cluster, all, record.outgoing(i).to())
            && !was_deleted(cluster, all, address))
          ++balance[address + '#'
                    + std::to_string(record.position() << 16 | static_cast<uint64_t>(i)) + " to "
                    + record.outgoing(i).to()];
      if (const auto& cause = record.cause(); !cause.from().empty()
                                              && !was_deleted(cluster, all, cause.from())
                                              && !was_deleted(cluster, all, address))
        --balance[cause.from() + '#' + std::to_string(cause.sequence()) + " to " + address];
    }
  for (auto& [message, open] : balance)
    if (open != 0)
      cluster.report(
        "The message " + message
        + (open > 0 ? " was not handled." : " was handled twice, or handled without being sent."));
}

std::string describe_letter(const std::string& id, const std::string& bytes) {
  DeadLetter letter;
  const auto* info
    = letter.ParseFromString(bytes) ? catalogue_data::find(letter.cause().message()) : nullptr;
  if (!info)
    return "The dead letter " + id + " is unreadable.";
  DeadlinePassed passed;
  const auto is_timer
    = info->number == number_of<DeadlinePassed> && passed.ParseFromString(letter.body())
      && passed.has_timer();
  return fmt::format("Dead letter {}: {} could not handle {}: {}", id, letter.to(),
                     is_timer ? "the timer \"" + passed.timer() + '"' : info->name, letter.error());
}

void check_rest(simulated_cluster& cluster) {
  auto& disk = cluster.node(1).disk();
  if (auto letters = disk.dead_letters({}, 10); letters)
    for (auto& letter : *letters)
      cluster.report(describe_letter(letter.id, letter.bytes));
  if (auto marks = disk.outbox({}, 10); marks)
    for (auto& mark : *marks)
      cluster.report("The outbox of " + mark.address + " is not empty.");
}

} // namespace

void check_content(simulated_cluster& cluster) {
  auto first = content_of(cluster, 1);
  for (uint32_t node = 2; node <= cluster.nodes(); ++node) {
    auto other = content_of(cluster, node);
    if (other == first)
      continue;
    auto describe = [&](const stored_records& has, const stored_records& lacks, const char* what) {
      for (auto& [key, value] : has)
        if (auto at = lacks.find(key); at == lacks.end() || at->second != value) {
          cluster.report(storage::describe(key.first, key.second) + what + on_node(node)
                         + " as on node 1.");
          return;
        }
    };
    describe(first, other, " is not the same");
    describe(other, first, " is not the same");
  }
}

bool has_outbox_marks(simulated_cluster& cluster) {
  const auto marks = cluster.node(1).disk().outbox({}, 1);
  return marks && !marks->empty();
}

void check_cluster(simulated_cluster& cluster,
                   const std::vector<acknowledged_command>& acknowledged) {
  check_logs(cluster);
  check_content(cluster);
  auto all = read_streams(cluster);
  check_commands(cluster, all, acknowledged);
  check_messages(cluster, all);
  check_indexes(cluster, all);
  check_rest(cluster);
}

} // namespace touchline::simulated
