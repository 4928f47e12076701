#include "nodes/backup/new_backup.hpp"

#include "actors/runtime/clock.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/backup/backup_file.hpp"
#include "nodes/backup/merged_backups.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/telemetry/program_version.hpp"

#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <thread>
#include <utility>

namespace touchline::nodes {

namespace {

/// Entities that a question says it knows, and bytes that it wants.
constexpr std::size_t known_at_a_time = 1'024;
constexpr std::uint64_t page_bytes = std::uint64_t{1} << 20;
constexpr std::uint64_t records_at_a_time = 4'096;

/// How long a league is left alone after an answer, at most.
constexpr std::chrono::milliseconds longest_pause{250};

/// Behind every address.
constexpr const char* last_address = "\xff";

tl::unexpected<std::string> stopped() {
  return tl::unexpected{std::string{"The backup was stopped."}};
}

/// A store in this process, asked as the leaders of a cluster are.
class stored_channel final : public read_channel {
public:
  stored_channel(std::shared_ptr<const storage::store> store, std::uint32_t partitions)
    : store_{std::move(store)},
      partitions_{partitions} {}

  tl::expected<StoreReply, refusal> ask(std::uint32_t partition, const StoreQuery& query) override {
    return answer_query(*store_, query, partition, partitions_);
  }

private:
  std::shared_ptr<const storage::store> store_;
  std::uint32_t partitions_;
};

/// The channel of a connection that somebody else keeps.
class borrowed_channel final : public read_channel {
public:
  explicit borrowed_channel(read_channel& channel) : channel_{channel} {}

  tl::expected<StoreReply, refusal> ask(std::uint32_t partition, const StoreQuery& query) override {
    return channel_.ask(partition, query);
  }

private:
  read_channel& channel_;
};

// -- what earlier backups have --------------------------------------------------------------------

/// The last record of an entity that was copied before.
struct known_entity {
  std::string address;
  std::uint64_t position = 0;
  std::uint64_t sum = 0;
};

/// Those of all earlier backups, one partition after the other.
class known_entities {
public:
  static tl::expected<known_entities, std::string> open(const std::vector<stored_backup>& earlier,
                                                        const optional_key& key) {
    auto index = merged_backups::open(earlier, backup_section::index, key);
    if (!index)
      return tl::unexpected{index.error()};
    known_entities out;
    out.index_ = std::move(*index);
    return out;
  }

  /// Reads on until there are as many of a partition as a question may name, or no more.
  tl::expected<void, std::string> refill(std::uint32_t partition, std::uint32_t partitions) {
    while (ahead_.size() < known_at_a_time) {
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

  const std::deque<known_entity>& ahead() const { return ahead_; }

  /// What is known of an address. Those before it are done with.
  known_entity take(const std::string& address) {
    forget_to(address, false);
    if (ahead_.empty() || ahead_.front().address != address)
      return {};
    auto out = std::move(ahead_.front());
    ahead_.pop_front();
    return out;
  }

  void forget_to(const std::string& address, bool inclusive = true) {
    while (
      !ahead_.empty()
      && (ahead_.front().address < address || (inclusive && ahead_.front().address == address)))
      ahead_.pop_front();
  }

private:
  tl::expected<void, std::string> read_next() {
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
    }
    if (*there)
      next_ = std::move(found);
    return {};
  }

  std::unique_ptr<merged_backups> index_;
  std::deque<known_entity> ahead_;
  /// Of this partition or of the next one.
  std::optional<known_entity> next_;
};

// -- copying --------------------------------------------------------------------------------------

/// Writes the section with the records.
class league_copy {
public:
  league_copy(const backup_source& from, known_entities known, backup_file& out,
              const std::function<bool()>& stop)
    : from_{from},
      known_{std::move(known)},
      out_{out},
      stop_{stop} {}

  tl::expected<void, std::string> run() {
    if (auto begun = begin(); !begun)
      return begun;
    for (std::uint32_t i = 0; i < from_.partitions; ++i)
      if (auto done = copy_partition(i); !done)
        return done;
    for (std::uint32_t i = 0; i < from_.partitions; ++i)
      if (auto done = copy_letters(i); !done)
        return done;
    return {};
  }

private:
  /// What was acknowledged before has an earlier time: by the clocks of those who gave it.
  tl::expected<void, std::string> begin() {
    out_.head().set_moment_ms(
      std::max<std::int64_t>(out_.head().moment_ms(), actors::system_clock().now_ms()));
    StoreQuery query;
    query.mutable_entities()->set_after(last_address);
    for (std::uint32_t i = 0; i < from_.partitions && from_.is_in_use; ++i) {
      auto reply = ask(i, query, StoreReply::kEntities);
      if (!reply)
        return tl::unexpected{reply.error()};
      out_.head().set_moment_ms(
        std::max<std::int64_t>(out_.head().moment_ms(), reply->entities().time_ms()));
    }
    return {};
  }

  tl::expected<StoreReply, std::string> ask(std::uint32_t partition, const StoreQuery& query,
                                            StoreReply::AnswerCase expected) {
    if (stop_())
      return stopped();
    const auto begun = std::chrono::steady_clock::now();
    auto reply = from_.reads->ask(partition, query);
    if (!reply)
      return tl::unexpected{reply.error().text};
    if (reply->has_failure())
      return tl::unexpected{reply->failure().text() + '.'};
    if (reply->answer_case() != expected)
      return tl::unexpected{"Partition " + std::to_string(partition)
                            + " sent an unexpected reply."};
    if (from_.is_in_use)
      std::this_thread::sleep_for(std::min<std::chrono::steady_clock::duration>(
        std::chrono::steady_clock::now() - begun, longest_pause));
    return std::move(*reply);
  }

  tl::expected<void, std::string> copy_partition(std::uint32_t partition) {
    for (std::string after;;) {
      if (auto done = known_.refill(partition, from_.partitions); !done)
        return done;
      StoreQuery query;
      auto& what = *query.mutable_entities();
      what.set_after(after);
      what.set_max_bytes(page_bytes);
      for (auto& x : known_.ahead()) {
        auto& known = *what.add_known();
        known.set_address(x.address);
        known.set_position(x.position);
      }
      what.set_known_only(known_.ahead().size() == known_at_a_time);
      auto reply = ask(partition, query, StoreReply::kEntities);
      if (!reply)
        return tl::unexpected{reply.error()};
      auto& page = *reply->mutable_entities();
      for (auto& entity : *page.mutable_entities())
        if (auto done = copy_entity(partition, entity); !done)
          return done;
      if (page.at_end()) {
        known_.forget_to(last_address);
        if (!what.known_only())
          return {};
      }
      if (!page.at_end() && page.looked_to() <= after)
        return tl::unexpected{"Partition " + std::to_string(partition)
                              + " stopped making progress while listing its entities."};
      known_.forget_to(page.looked_to());
      after = std::move(*page.mutable_looked_to());
    }
  }

  /// The records that are not known, up to the moment of the backup.
  tl::expected<void, std::string> copy_entity(std::uint32_t partition,
                                              const StoreReply::Entity& entity) {
    const auto known = known_.take(entity.address());
    auto next = known.position + 1;
    auto is_recognised = known.position == 0;
    StoreReply later;
    for (const auto* page = &entity.stream();;) {
      auto position = page->first();
      for (auto& record : page->records()) {
        if (position == known.position)
          is_recognised = record_sum(record) == known.sum;
        if (position == next && is_recognised) {
          auto added = add(entity.address(), position, record);
          if (!added)
            return tl::unexpected{added.error()};
          if (!*added)
            return {};
          ++next;
        }
        ++position;
      }
      if (page->at_end())
        break;
      StoreQuery query;
      auto& more = *query.mutable_stream();
      more.set_address(entity.address());
      more.set_from(position);
      more.set_max_records(records_at_a_time);
      more.set_max_bytes(page_bytes);
      auto reply = ask(partition, query, StoreReply::kStream);
      if (!reply)
        return tl::unexpected{reply.error()};
      later = std::move(*reply);
      page = &later.stream();
      if (page->first() != position || (page->records().empty() && !page->at_end()))
        return tl::unexpected{"The records of " + entity.address() + " cannot be read."};
    }
    if (!is_recognised)
      return tl::unexpected{
        "The cluster's data no longer matches the backups in this folder: in " + entity.address()
        + ", record " + std::to_string(known.position)
        + " has changed or is missing. Use a new folder for further backups of this cluster."};
    return {};
  }

  /// False for a record of a later moment.
  tl::expected<bool, std::string> add(const std::string& address, std::uint64_t position,
                                      const std::string& bytes) {
    Record record;
    if (!record.ParseFromString(bytes) || record.position() != position)
      return tl::unexpected{"Record " + std::to_string(position) + " of " + address
                            + " is damaged and cannot be backed up."};
    auto& head = out_.head();
    if (from_.is_in_use && record.handled_ms() > head.moment_ms())
      return false;
    head.set_moment_ms(std::max<std::int64_t>(head.moment_ms(), record.handled_ms()));
    return out_.add(address, position, bytes).map([] { return true; });
  }

  tl::expected<void, std::string> copy_letters(std::uint32_t partition) {
    constexpr std::uint64_t letters_at_a_time = 64;
    for (std::string after;;) {
      StoreQuery query;
      query.mutable_dead_letters()->set_after(after);
      query.mutable_dead_letters()->set_limit(letters_at_a_time);
      auto reply = ask(partition, query, StoreReply::kList);
      if (!reply)
        return tl::unexpected{reply.error()};
      auto& page = *reply->mutable_list();
      for (auto& x : *page.mutable_entries()) {
        BackupLetter letter;
        letter.set_id(std::move(*x.mutable_key()));
        letter.set_letter(std::move(*x.mutable_bytes()));
        if (auto done = out_.add_letter(std::move(letter)); !done)
          return done;
      }
      if (page.at_end())
        return {};
      after = std::move(*page.mutable_looked_to());
    }
  }

  const backup_source& from_;
  known_entities known_;
  backup_file& out_;
  const std::function<bool()>& stop_;
};

/// What the next backup of a folder says of itself.
BackupHead next_head(const backup_source& from, const std::vector<stored_backup>& earlier) {
  BackupHead head;
  head.set_format(backup_format);
  head.set_number(earlier.empty() ? 1 : earlier.back().head.number() + 1);
  head.set_birth(from.birth);
  head.set_cluster(from.cluster);
  head.set_partitions(from.partitions);
  head.set_version(program_version());
  if (earlier.empty()) {
    std::uint64_t series = 0;
    randombytes_buf(&series, sizeof series);
    head.set_series(series);
    return head;
  }
  head.set_series(earlier.back().head.series());
  return head;
}

} // namespace

tl::expected<backup_source, std::string> source_of(cluster_access& access) {
  cluster::Request question;
  question.set_map(true);
  auto reply = access.ask(question);
  if (!reply)
    return tl::unexpected{reply.error().text};
  return backup_source{std::make_shared<borrowed_channel>(access.reads()),
                       access.routes().partitions(), reply->map().birth(), reply->map().cluster(),
                       true};
}

tl::expected<backup_source, std::string> source_of(std::shared_ptr<const storage::store> stored) {
  auto partitions = stored->meta(cluster::partitions_row);
  auto groups = stored->groups();
  auto kept = stored->read_snapshot(cluster::map_address);
  if (!partitions || !groups || !kept)
    return tl::unexpected{(!partitions ? partitions.error()
                           : !groups   ? groups.error()
                                       : kept.error())
                            .text
                          + '.'};
  cluster::ClusterMap map;
  const auto count
    = *partitions ? static_cast<std::uint32_t>(std::stoul(**partitions)) : std::uint32_t{0};
  for (std::uint32_t i = 0; i < count; ++i)
    if (std::ranges::find(*groups, cluster::group_of(i)) == groups->end())
      return tl::unexpected{"The data directory has no replica of partition " + std::to_string(i)
                            + ", because it belongs to one node of a larger cluster. Start the "
                              "cluster, and specify one of its nodes with --connect."};
  if (count == 0 || !*kept || !map.ParseFromString((*kept)->bytes))
    return tl::unexpected{std::string{"The data directory has no data yet."}};
  return backup_source{std::make_shared<stored_channel>(std::move(stored), count), count,
                       map.birth(), map.cluster(), false};
}

backup_result<void> check_same_cluster(const backup_place& place,
                                       const std::vector<stored_backup>& backups,
                                       std::uint64_t birth) {
  if (backups.empty() || backups.back().head.birth() == birth)
    return {};
  return backup_failure("The backups in " + place.name()
                        + " belong to another cluster, or to this cluster before it was restored. "
                          "Move them elsewhere, or use another folder.");
}

backup_result<stored_backup> make_backup(const backup_source& from, backup_place& place,
                                         const std::vector<stored_backup>& earlier,
                                         const optional_key& key,
                                         const std::function<bool()>& stop) {
  if (auto same = check_same_cluster(place, earlier, from.birth); !same)
    return tl::unexpected{same.error()};
  if (!earlier.empty() && earlier.back().head.partitions() != from.partitions)
    return backup_failure("The backups in " + place.name()
                          + " belong to another cluster. Use another folder.");
  if (earlier.size() >= max_backups)
    return backup_failure("There are " + std::to_string(earlier.size()) + " backups in "
                          + place.name()
                          + ", which is the limit for one folder. Use another folder.");
  auto known = known_entities::open(earlier, key);
  if (!known)
    return backup_failure(known.error());
  auto head = next_head(from, earlier);
  // After the last backup, even if the clock was set back: a restore ends at the newest moment.
  head.set_moment_ms(std::max<std::int64_t>(
    actors::system_clock().now_ms(), earlier.empty() ? 0 : earlier.back().head.moment_ms() + 1));
  auto out = backup_file::create(place, std::move(head), key);
  if (!out)
    return backup_failure(out.error());
  if (auto copied = league_copy{from, std::move(*known), **out, stop}.run(); !copied)
    return backup_failure(copied.error());
  return (*out)->finish();
}

} // namespace touchline::nodes
