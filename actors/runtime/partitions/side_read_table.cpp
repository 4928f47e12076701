#include "actors/runtime/partitions/side_read_table.hpp"

#include <caf/send.hpp>

namespace touchline::actors {

void side_read_table::begin(pending_outcome&& entry, caf::actor reply_to) {
  const auto read = ++last_read_;
  auto content = std::exchange(entry.side_read, {});
  const auto share = share_of_side_read(entry.address);
  const bool has_room = shares_.has_room(share, max_side_reads);
  shares_.add(share);
  reads_.emplace(read, std::move(entry));
  auto done = [to = std::move(reply_to), read](side_result result) {
    caf::anon_send(to, side_answer{read, std::move(result)});
  };
  if (!workers_) {
    done(refuse(UNSUPPORTED, "This node has no workers for long-running reads."));
  } else if (!has_room) {
    metrics_.overloaded->inc();
    done(tl::unexpected{too_many_side_reads()});
  } else {
    workers_->take({std::move(content), &routes_, std::move(done)});
  }
}

std::optional<pending_outcome> side_read_table::finish(side_answer& result) {
  auto found = reads_.extract(result.read);
  if (!found)
    return std::nullopt;
  shares_.remove(share_of_side_read(found.mapped().address));
  auto& reply = found.mapped().reply;
  if (result.result) {
    reply.body = std::move(*result.result);
  } else {
    reply.code = result.result.error().code;
    reply.text = std::move(result.result.error().text);
  }
  return std::move(found.mapped());
}

void side_read_table::refuse_all(const refusal& why) {
  for (auto& [read, x] : reads_)
    x.from.refuse(x.reply.id, why);
}

} // namespace touchline::actors
