#include "nodes/simulation/kit/planned_crashes.hpp"

#include "actors/runtime/effects/rate_entity.hpp"
#include "actors/runtime/local_messages.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"
#include "storage/layout.hpp"

#include <caf/mailbox_element.hpp>
#include <fmt/format.h>

#include <array>
#include <vector>

namespace touchline::simulated {

using testing::crash_point;

void planned_crashes::set_plan(testing::crash_plan plan) {
  plan_ = std::move(plan);
  count_ = 0;
  passed_.clear();
}

bool planned_crashes::matches(crash_point point, const crash_step& step) const {
  // Every new leader claims the rates, so each crash would cause another.
  if (kind_of(step.address) == actors::rate_entity::kind && plan_.entity.empty())
    return false;
  return count_ < plan_.times && (plan_.at == crash_point::any || plan_.at == point)
         && (plan_.message == 0 || plan_.message == step.message)
         && (plan_.entity.empty() || plan_.entity == step.address
             || plan_.entity == kind_of(step.address));
}

void planned_crashes::reach(crash_point point, uint32_t node, const crash_step& step) {
  if (!cluster_.is_up(node) || !matches(point, step)
      || !passed_.emplace(point, step.address, step.id).second || passed_.size() <= plan_.skip)
    return;
  constexpr std::array moments{"", "before the commit of", "after the commit of",
                               "after the effect"};
  log_.add(fmt::format("planned crash {} {}{} at {}", moments.at(static_cast<size_t>(point)),
                       step.is_reply ? "the reply to " : "",
                       catalogue_data::find(step.message)->name, step.address));
  ++count_;
  cluster_.halt(node, cluster_.chance().between(millisecond, 500 * millisecond));
}

crash_step planned_crashes::step_of(const std::string& address, const Record& record) {
  for (const auto& call : record.calls().opened())
    called_[{address, call.id()}] = call.request().number();
  const auto ended = called_.find({address, record.calls().ended().id()});
  const auto is_reply = ended != called_.end();
  return {address, is_reply ? ended->second : record.cause().message(),
          to_header(record.cause(), address).message_id(), is_reply};
}

void planned_crashes::submitting(uint32_t node, const storage::write_batch& batch,
                                 storage::commit_token token) {
  for (const auto& x : batch.operations()) {
    if (x.what != storage::write_batch::operation::verb::append
        || x.where != storage::table::streams)
      continue;
    const auto bytes = storage::open_value(x.where, batch.key(x), batch.value(x));
    Record record;
    if (!bytes || !record.ParseFromArray(bytes->data(), static_cast<int>(bytes->size()))
        || !catalogue_data::find(record.cause().message()))
      continue;
    const auto step = step_of(std::string{storage::split_key(batch.key(x)).name}, record);
    reach(crash_point::before_commit, node, step);
    if (cluster_.is_up(node) && matches(crash_point::after_commit, step))
      uncommitted_[{node, token}] = step;
  }
}

/// A partition holds back all that follows from a record until it gets the commit notice.
void planned_crashes::resuming(caf::resumable& job) {
  using actors::commit_ticket;
  auto* actor = uncommitted_.empty() ? nullptr : dynamic_cast<caf::abstract_actor*>(&job);
  const auto* next = actor ? actor->peek_at_next_mailbox_element() : nullptr;
  if (!next || !next->content().match_elements<actors::commit_notice>())
    return;
  const auto& notice = next->content().get_as<actors::commit_notice>(0);
  std::vector<std::pair<uint32_t, crash_step>> committed;
  std::erase_if(uncommitted_, [&](const auto& x) {
    const auto [node, token] = x.first;
    const auto partition
      = cluster_.node(node).runtime().routes().here(commit_ticket::partition(token));
    if (notice.error || !partition || partition.id() != actor->id()
        || commit_ticket::incarnation(token) != notice.incarnation
        || commit_ticket::ticket(token) > notice.ticket)
      return false;
    committed.emplace_back(node, x.second);
    return true;
  });
  for (const auto& [node, step] : committed)
    reach(crash_point::after_commit, node, step);
}

void planned_crashes::node_ended(uint32_t node) {
  uncommitted_.erase(uncommitted_.lower_bound({node, 0}), uncommitted_.lower_bound({node + 1, 0}));
}

} // namespace touchline::simulated
