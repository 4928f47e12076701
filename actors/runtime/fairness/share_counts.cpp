#include "actors/runtime/fairness/share_counts.hpp"

namespace touchline::actors {

void share_counts::add(const share_key& share) {
  ++held_[share];
  ++total_;
  anonymous_ += share.is_anonymous() ? 1U : 0U;
}

void share_counts::remove(const share_key& share) {
  if (const auto at = held_.find(share); --at->second == 0)
    held_.erase(at);
  --total_;
  anonymous_ -= share.is_anonymous() ? 1U : 0U;
}

std::size_t share_counts::held_by(const share_key& share) const {
  const auto at = held_.find(share);
  return at == held_.end() ? 0 : at->second;
}

bool share_counts::has_room(const share_key& share, std::size_t limit) const {
  if (total_ < limit)
    return true;
  const auto reserved = share.is_anonymous() ? (limit + 3) / 4 : 0;
  return total_ + held_by(share) < 2 * limit && total_ + reserved < 2 * limit;
}

std::optional<share_key> share_counts::find_displaced(const share_key& share) const {
  const auto of_accounts = total_ - anonymous_;
  const bool is_claim = !share.is_anonymous() && of_accounts < total_ / 4;
  const bool spares_accounts = is_claim || (share.is_anonymous() && of_accounts <= total_ / 4);
  std::optional<share_key> out;
  auto most = is_claim ? 0 : held_by(share) + 1;
  for (const auto& [other, held] : held_)
    if (held > most && (other.is_anonymous() || !spares_accounts)) {
      out = other;
      most = held;
    }
  return out;
}

} // namespace touchline::actors
