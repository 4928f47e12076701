#include "nodes/backup/restore/survivors.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/cluster/admin/store_query.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_life.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/replicas/log_conflicts.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/stored_content.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

bool is_further(const known_reach& a, const known_reach& b) {
  return std::tie(a.term, a.index) > std::tie(b.term, b.index);
}

/// Where a node was with a partition when it said so; nothing when it said nothing of it.
std::optional<known_reach> reach_in(const cluster::Life& life, std::uint32_t partition) {
  auto at = std::ranges::find(life.log(), partition, &cluster::LogReach::partition);
  if (at == life.log().end())
    return std::nullopt;
  return known_reach{life.node(), at->last_term(), at->last_index()};
}

/// Partition by partition, from the store that is the best for it.
class surviving_records final : public league_records {
public:
  explicit surviving_records(std::vector<const storage::store*> by_partition)
    : stores_{std::move(by_partition)} {}

  tl::expected<bool, std::string> next_entity(std::string& address) override {
    for (; partition_ < stores_.size(); after_.clear()) {
      auto found = next_in_list();
      if (!found)
        return tl::unexpected{found.error().text + '.'};
      if (*found) {
        address = address_;
        position_ = 1;
        return true;
      }
      lists_deleted_ = !lists_deleted_;
      partition_ += lists_deleted_ ? 0 : 1;
    }
    partition_ = 0;
    return false;
  }

  tl::expected<bool, std::string> next_records(BackupEntity& out) override {
    constexpr storage::read_limits limits{4'096, std::size_t{1} << 20};
    out.Clear();
    out.set_address(address_);
    if (auto x = std::exchange(tombstone_, std::nullopt)) {
      out.set_first(x->position);
      out.set_last(x->position);
      out.set_deleted_ms(storage::facts_of(x->bytes).handled_ms);
      out.set_tombstone(std::move(x->bytes));
      position_ = x->position + 1;
      return true;
    }
    auto progress = stores_[partition_]->read_stream(
      address_, position_, limits, [&out](std::uint64_t, std::string_view record) {
        out.add_record(record.data(), record.size());
        return true;
      });
    if (!progress)
      return tl::unexpected{progress.error().text + '.'};
    out.set_first(position_);
    position_ = progress->next_position;
    out.set_last(position_ - 1);
    return out.record_size() > 0;
  }

  tl::expected<bool, std::string> next_letter(BackupLetter& out) override {
    for (; partition_ < stores_.size(); ++partition_, after_.clear())
      for (;;) {
        auto found = stores_[partition_]->dead_letters(after_, 1);
        if (!found)
          return tl::unexpected{found.error().text + '.'};
        if (found->empty())
          break;
        after_ = found->front().id;
        if (partition_of_dead_letter(after_, count()) != partition_)
          continue;
        out.set_id(after_);
        out.set_letter(std::move(found->front().bytes));
        return true;
      }
    return false;
  }

private:
  std::uint32_t count() const { return static_cast<std::uint32_t>(stores_.size()); }

  /// The addresses after `after_` that have records, or those that have a tombstone.
  storage::result<std::vector<std::string>> next_page() const {
    constexpr std::size_t page = 1'000;
    if (!lists_deleted_)
      return stores_[partition_]->addresses({}, after_, page);
    return stores_[partition_]->tombstones(after_, page).map([](const auto& found) {
      std::vector<std::string> out;
      out.reserve(found.size());
      for (const auto& x : found)
        out.push_back(x.address);
      return out;
    });
  }

  storage::result<bool> next_in_list() {
    const auto& from = *stores_[partition_];
    for (;;) {
      if (next_ == page_.size()) {
        auto found = next_page();
        if (!found)
          return tl::unexpected{found.error()};
        page_ = std::move(*found);
        next_ = 0;
        if (page_.empty())
          return false;
        after_ = page_.back();
      }
      address_ = std::move(page_[next_++]);
      if (actors::partition_of(address_, count()) != partition_)
        continue;
      // An entity with records after its tombstone is in both lists.
      const auto last = lists_deleted_ ? from.last_position(address_) : std::uint64_t{0};
      if (!last)
        return tl::unexpected{last.error()};
      if (*last == 0)
        return from.read_tombstone(address_).map([this](auto found) {
          tombstone_ = std::move(found);
          return true;
        });
    }
  }

  std::vector<const storage::store*> stores_;
  std::uint32_t partition_ = 0;
  std::string after_;
  std::vector<std::string> page_;
  std::size_t next_ = 0;
  bool lists_deleted_ = false;
  std::string address_;
  /// Comes before the entity's records.
  std::optional<storage::tombstone> tombstone_;
  std::uint64_t position_ = 1;
};

} // namespace

std::uint64_t partition_remains::missing() const {
  if (!further)
    return 0;
  const auto here = reached[best].index;
  return further->index > here ? further->index - here : 1;
}

tl::expected<std::unique_ptr<survivors>, std::string> survivors::open(
  const std::vector<fs::path>& directories, const fs::path& work, const storage::store_keys& keys) {
  std::unique_ptr<survivors> out{new survivors};
  for (auto& directory : directories)
    if (auto added
        = out->add(directory, keys, work.string() + ".copy-" + std::to_string(out->all_.size()));
        !added)
      return tl::unexpected{added.error()};
  if (auto compared = out->compare(); !compared)
    return tl::unexpected{compared.error()};
  return out;
}

tl::expected<void, std::string> survivors::add(const fs::path& directory,
                                               const storage::store_keys& keys,
                                               const fs::path& copy) {
  // A directory that cannot be read is reported when it is copied.
  if (std::error_code failed; !fs::exists(directory / "data.mdb", failed) && !failed)
    return tl::unexpected{"There is no data in " + directory.string()
                          + ". Specify the data directories of the surviving nodes."};
  survivor out;
  auto copied = directory_copy::make(directory, copy, keys);
  if (!copied)
    return tl::unexpected{copied.error()};
  out.copy = std::move(*copied);
  storage::lmdb_options options;
  options.path = copy;
  options.keys = keys;
  options.accept_loss = true;
  auto opened = cluster::open_own_directory(options, directory);
  if (!opened)
    return tl::unexpected{opened.error().text + '.'};
  std::shared_ptr<const storage::lmdb_store> stored{std::move(*opened)};
  auto meta = [&stored](std::string_view row) {
    return stored->meta(row).value_or(std::nullopt).value_or(std::string{});
  };
  if (auto loss = meta(storage::loss_row); !loss.empty())
    losses_.push_back(directory.string() + ": " + loss + '.');
  out.node = static_cast<std::uint32_t>(std::strtoul(meta(cluster::node_row).c_str(), nullptr, 10));
  const auto partitions
    = static_cast<std::uint32_t>(std::strtoul(meta(cluster::partitions_row).c_str(), nullptr, 10));
  cluster::ClusterMap map;
  if (auto snapshot = stored->read_snapshot(cluster::map_address); snapshot && *snapshot)
    map.ParseFromString((*snapshot)->bytes);
  if (cluster::ClusterMap kept;
      kept.ParseFromString(meta(cluster::map_row)) && kept.version() > map.version())
    map = kept;
  if (map.version() == 0 || partitions == 0)
    return tl::unexpected{"The data directory " + directory.string()
                          + " has never been part of a running cluster."};
  if (!all_.empty() && (map.birth() != map_.birth() || partitions != partitions_))
    return tl::unexpected{
      "The data directory " + directory.string()
      + " belongs to a different cluster from the directories listed before it."};
  partitions_ = partitions;
  if (map.version() > map_.version())
    map_ = map;
  cluster::log_reaches reaches;
  reaches.read(*stored);
  reaches.put_into(out.life);
  out.life.set_node(out.node);
  out.others = cluster::known_lives{*stored}.all();
  out.histories = cluster::read_histories(*stored);
  if (auto agreed = check_agreement(out); !agreed)
    return agreed;
  auto content = cluster::with_logs(stored);
  if (!content)
    return tl::unexpected{content.error()};
  out.content = std::move(*content);
  all_.push_back(std::move(out));
  return {};
}

/// Taking the log that came furthest would drop the other one's acknowledged commands unasked.
tl::expected<void, std::string> survivors::check_agreement(const survivor& added) const {
  for (auto& earlier : all_)
    for (auto& [partition, history] : added.histories)
      if (const auto other = earlier.histories.find(partition); other != earlier.histories.end())
        if (const auto x = cluster::compare_logs(history, other->second); x && x->is_conflict)
          return tl::unexpected{
            "Nodes " + std::to_string(earlier.node) + " and " + std::to_string(added.node)
            + " disagree about committed entries of partition " + std::to_string(partition)
            + ". Specify only the directories of the side that you want to keep."};
  return {};
}

tl::expected<void, std::string> survivors::compare() {
  for (std::uint32_t i = 0; i < partitions_; ++i) {
    partition_remains x;
    x.partition = i;
    for (auto& left : all_)
      x.reached.push_back(reach_in(left.life, i).value_or(known_reach{left.node, 0, 0}));
    for (std::size_t j = 1; j < x.reached.size(); ++j)
      if (is_further(x.reached[j], x.reached[x.best]))
        x.best = j;
    if (x.reached[x.best].index == 0)
      return tl::unexpected{"Partition " + std::to_string(i)
                            + " is not in any of these directories. Add the directories of more "
                              "nodes, or restore a backup."};
    for (auto& left : all_)
      for (auto& other : left.others)
        if (auto reach = reach_in(other, i);
            reach && is_further(*reach, x.further.value_or(x.reached[x.best])))
          x.further = reach;
    remains_.push_back(std::move(x));
  }
  return {};
}

std::vector<std::uint32_t> survivors::nodes() const {
  std::vector<std::uint32_t> out;
  for (auto& left : all_)
    out.push_back(left.node);
  return out;
}

std::optional<identity_key> survivors::key() const {
  return identity_key::of_bytes(map_.identity_key());
}

tl::expected<std::int64_t, std::string> survivors::newest_ms() const {
  constexpr std::size_t page = 1'000;
  std::int64_t newest = 0;
  for (auto& left : all_)
    for (std::string after;;) {
      auto found = left.content->addresses({}, after, page);
      if (!found)
        return tl::unexpected{found.error().text + '.'};
      for (auto& address : *found) {
        auto last = left.content->last_position(address);
        auto bytes = last
                       ? left.content->read_record(address, *last)
                       : storage::result<std::optional<std::string>>{tl::unexpected{last.error()}};
        if (!bytes)
          return tl::unexpected{bytes.error().text + '.'};
        if (Record record; *bytes && record.ParseFromString(**bytes))
          newest = std::max<std::int64_t>(newest, record.handled_ms());
      }
      if (found->size() < page)
        break;
      after = std::move(found->back());
    }
  return newest;
}

tl::expected<erasure_list, std::string> survivors::erasures() const {
  erasure_list out;
  for (const auto& left : all_) {
    const auto found = read_dated_erasures(*left.content);
    if (!found)
      return tl::unexpected{found.error().text + '.'};
    add_erasures(out, *found);
  }
  return out;
}

std::unique_ptr<league_records> survivors::records() const {
  std::vector<const storage::store*> stores;
  for (auto& x : remains_)
    stores.push_back(all_[x.best].content.get());
  return std::make_unique<surviving_records>(std::move(stores));
}

} // namespace touchline::nodes
