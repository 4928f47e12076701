#include "nodes/cluster/peers/passed_commands.hpp"

#include "nodes/cluster/admin/failed_reply.hpp"

#include <algorithm>

namespace touchline::cluster {

bool passed_commands::note(const header& head, const caf::actor_addr& to, int64_t now_ms) {
  open_.insert_or_assign(open_.end(), head.request,
                         command{head.id, to.id(), now_ms + patience_ms_});
  if (is_receiver(to))
    return false;
  receivers_.push_back(to);
  return true;
}

bool passed_commands::is_receiver(const caf::actor_addr& actor) const {
  return std::ranges::find(receivers_, actor) != receivers_.end();
}

std::vector<answer> passed_commands::lost_with(const caf::actor_addr& receiver) {
  const refusal why{UNAVAILABLE, "The route to the leader has changed. The command may or may not "
                                 "have taken effect; retry it with the same id."};
  std::vector<answer> out;
  std::erase_if(open_, [&](const auto& entry) {
    const auto& [request, x] = entry;
    if (x.receiver != receiver.id())
      return false;
    out.push_back(refused(x.id, request, why));
    return true;
  });
  std::erase(receivers_, receiver);
  return out;
}

void passed_commands::expire(int64_t now_ms) {
  while (!open_.empty() && open_.begin()->second.until_ms <= now_ms)
    open_.erase(open_.begin());
}

} // namespace touchline::cluster
