#include "nodes/shell/pin_family.hpp"

#include "nodes/reports/pin_reports.hpp"
#include "nodes/shell/session.hpp"

namespace touchline::shell {

namespace {

reports::pin_commands pins_of(session& with) {
  return {with.access(), with.questions(), "unpin"};
}

tl::expected<report, std::string> transfer_leadership(session& with, const invocation& how) {
  return with.explained(pins_of(with).transfer(how.number(0), how.node(1)));
}

tl::expected<report, std::string> pin_entity(session& with, const invocation& how) {
  return with.explained(pins_of(with).pin(how.argument(0), how.node(1)));
}

tl::expected<report, std::string> cancel_pin(session& with, const invocation& how) {
  const auto partition = to_number(how.argument(0));
  return with.explained(partition ? pins_of(with).unpin(*partition)
                                  : pins_of(with).unpin(how.argument(0)));
}

std::string ask_transfer(const invocation& how) {
  return "Partition " + how.argument(0) + " will be briefly unavailable. Make node "
         + std::to_string(how.node(1)) + " its leader?";
}

} // namespace

command transfer_command() {
  return {"transfer",
          {{"PARTITION", word_kind::partition}, {"NODE", word_kind::node}},
          {},
          "Transfer leadership of a partition to another node",
          "Like `pin`, but takes a partition's number. The choice lasts until you run `unpin`.\n"
          "During an unfinished upgrade from 0.4.0, it lasts only a few seconds.",
          "transfer 3 node-2",
          ask_transfer,
          transfer_leadership};
}

command pin_command() {
  return {"pin",
          {{"ADDRESS", word_kind::address}, {"NODE", word_kind::node}},
          {},
          "Move an actor and its partition to a node, and keep them there",
          "The node becomes the leader of the actor's partition, and first gets a replica if it\n"
          "has none. All actors of that partition move too, and the command lists them by kind.\n"
          "Another node leads while this one is down, draining or slow, or has a broken link.\n"
          "`partitions` shows the pins, and `unpin` cancels one.",
          "pin audit/cluster 2",
          nullptr,
          pin_entity};
}

command unpin_command() {
  return {"unpin",
          {{"ADDRESS|PARTITION", word_kind::address}},
          {},
          "Cancel a pin or a transfer",
          "Takes the address of any actor in the partition, or the partition's number. The\n"
          "cluster then spreads leaders and replicas evenly again, apart from the other pins.",
          "unpin 3",
          nullptr,
          cancel_pin};
}

} // namespace touchline::shell
