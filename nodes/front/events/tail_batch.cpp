#include "nodes/front/events/tail_batch.hpp"

#include "nodes/front/events/listener_index.hpp"

#include <utility>

namespace touchline::front {

tail_batch::tail_batch(const event_cursor& start, cluster::TailBatch answer,
                       const shown_callback& shown)
  : from{start},
    to{start},
    answer_{std::make_unique<const cluster::TailBatch>(std::move(answer))},
    shown_{shown} {
  for (const auto& x : answer_->cursor())
    if (x.partition() < max_cursor_partitions)
      to.set(x.partition(), {x.index(), 0});
  for (const auto& x : answer_->record()) {
    uint32_t number = 0;
    if (!records.empty() && records.back().stored->partition() == x.partition()
        && records.back().stored->index() == x.index()) {
      // The one before was not the last one of its entry.
      number = records.back().number + 1;
      records.back().behind = {x.index() - 1, number};
    }
    records.push_back({&x, number, {x.index(), 0}, keys_of_record(x.address(), x.record())});
  }
}

const nodes::league_event* tail_batch::shown_to(const Grant& who, record& x) {
  const auto& address = x.stored->address();
  auto known = rules_.find(address);
  if (known == rules_.end())
    known = rules_.emplace(address, shown_(nodes::ruling_address(address))).first;
  const auto& rules = known->second;
  if (!rules.may_follow(who))
    return nullptr;
  if (!std::exchange(x.is_decoded, true)) {
    ++decoded;
    x.event
      = nodes::is_replacement(address)
          ? nodes::replacement_event_of(*x.stored)
          : nodes::event_of(*x.stored, nodes::max_fact_bytes, [&](google::protobuf::Message& fact) {
              x.is_filtered |= rules.filter({}, fact);
            });
  }
  if (!x.event)
    return nullptr;
  if (!x.is_filtered || who.account().empty())
    return &*x.event;
  last_shown_ = nodes::event_of(*x.stored, nodes::max_fact_bytes,
                                [&](google::protobuf::Message& fact) { rules.filter(who, fact); });
  return last_shown_ ? &*last_shown_ : nullptr;
}

} // namespace touchline::front
