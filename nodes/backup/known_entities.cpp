#include "nodes/backup/known_entities.hpp"

#include "actors/runtime/partitions/placement.hpp"

#include <utility>

namespace touchline::nodes {

tl::expected<known_entities, std::string> known_entities::open(
  const std::vector<stored_backup>& earlier, const optional_key& key) {
  auto index = merged_backups::open(earlier, backup_section::index, key);
  if (!index)
    return tl::unexpected{index.error()};
  known_entities out;
  out.index_ = std::move(*index);
  return out;
}

tl::expected<void, std::string> known_entities::refill(std::uint32_t partition,
                                                       std::uint32_t partitions) {
  while (ahead_.size() < at_a_time) {
    if (!next_)
      if (auto read = read_next(); !read)
        return read;
    if (!next_ || actors::partition_of(next_->address, partitions) != partition)
      break;
    ahead_.push_back(std::move(*next_));
    next_.reset();
  }
  return {};
}

known_entity known_entities::take(const std::string& address) {
  known_entity out{address};
  for (; !ahead_.empty() && ahead_.front().address <= address; ahead_.pop_front())
    if (ahead_.front().address == address)
      out = std::move(ahead_.front());
  return out;
}

tl::expected<void, std::string> known_entities::read_next() {
  known_entity found;
  auto there = index_->next_entity(found.address);
  if (!there)
    return tl::unexpected{there.error()};
  for (BackupEntity part; *there;) {
    auto more = index_->next_records(part);
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      break;
    found.position = part.last();
    found.sum = part.last_sum();
    found.is_tombstone = part.has_deleted_ms();
  }
  if (*there)
    next_ = std::move(found);
  return {};
}

} // namespace touchline::nodes
