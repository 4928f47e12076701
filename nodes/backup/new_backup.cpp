#include "nodes/backup/new_backup.hpp"

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/pseudonym.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/access/remote_store.hpp"
#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_file.hpp"
#include "nodes/backup/erasure/erasure_file.hpp"
#include "nodes/backup/known_entities.hpp"
#include "nodes/backup/listed_ends.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/security/key_fingerprint.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "storage/streams/record_facts.hpp"

#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <thread>
#include <utility>

namespace touchline::nodes {

namespace {

/// The most that one query asks for.
constexpr std::uint64_t page_bytes = std::uint64_t{1} << 20;
constexpr std::uint64_t records_at_a_time = 4'096;
constexpr std::uint64_t ends_at_a_time = 4'096;
constexpr std::uint64_t tombstones_at_a_time = 512;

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

/// The channel of a connection that somebody else keeps. It also reads partitions that are paused.
class borrowed_channel final : public read_channel {
public:
  explicit borrowed_channel(read_channel& channel) : channel_{channel} {}

  tl::expected<StoreReply, refusal> ask(std::uint32_t partition, const StoreQuery& query) override {
    auto tolerant = query;
    tolerant.set_accepts_uncommitted(true);
    return channel_.ask(partition, tolerant);
  }

private:
  read_channel& channel_;
};

tl::expected<StoreReply, std::string> ask_source(const backup_source& from, std::uint32_t partition,
                                                 const StoreQuery& query,
                                                 StoreReply::AnswerCase expected,
                                                 const std::function<bool()>& stop) {
  if (stop())
    return stopped();
  const auto begun = std::chrono::steady_clock::now();
  auto reply = from.reads->ask(partition, query);
  if (!reply)
    return tl::unexpected{reply.error().text};
  if (reply->has_failure())
    return tl::unexpected{reply->failure().text() + '.'};
  if (reply->answer_case() != expected)
    return tl::unexpected{"Partition " + std::to_string(partition) + " sent an unexpected reply."};
  if (from.is_in_use)
    std::this_thread::sleep_for(std::min<std::chrono::steady_clock::duration>(
      std::chrono::steady_clock::now() - begun, longest_pause));
  return std::move(*reply);
}

tl::unexpected<std::string> no_progress(std::uint32_t partition) {
  return tl::unexpected{"Partition " + std::to_string(partition)
                        + " stopped making progress while listing its entities."};
}

// -- the start ------------------------------------------------------------------------------------

/// The positions define what a backup must have. Partitions cannot be listed at one instant, so it
/// also takes the records up to a time just after the listing: with right clocks, that makes it the
/// state of one moment.
struct backup_start {
  listed_ends ends;
  clock_reading date;
};

tl::expected<void, std::string> list_ends(const backup_source& from, std::uint32_t partition,
                                          listed_ends& out, const std::function<bool()>& stop) {
  for (std::string after; !out.is_full();) {
    StoreQuery query;
    query.mutable_addresses()->set_after(after);
    query.mutable_addresses()->set_limit(ends_at_a_time);
    const auto reply = ask_source(from, partition, query, StoreReply::kList, stop);
    if (!reply)
      return tl::unexpected{reply.error()};
    const auto& page = reply->list();
    for (const auto& x : page.entries())
      out.add(x.key(), x.number());
    if (page.at_end())
      break;
    if (page.looked_to() <= after)
      return no_progress(partition);
    after = page.looked_to();
  }
  return {};
}

/// The latest of the leaders' clocks that agree with their median.
tl::expected<clock_reading, std::string> read_leaders_clocks(const backup_source& from,
                                                             const std::function<bool()>& stop) {
  StoreQuery query;
  query.mutable_entities()->set_after(last_address);
  std::vector<clock_reading> clocks;
  for (std::uint32_t i = 0; i < from.partitions; ++i) {
    const auto reply = ask_source(from, i, query, StoreReply::kEntities, stop);
    if (!reply)
      return tl::unexpected{reply.error()};
    const auto& x = reply->entities();
    clocks.push_back({x.time_ms(), {x.ahead_ms(), x.behind_ms()}});
  }
  std::ranges::sort(clocks, {}, &clock_reading::now_ms);
  const auto median_ms = clocks[(clocks.size() - 1) / 2].now_ms;
  std::erase_if(clocks,
                [median_ms](const auto& x) { return is_future_dated(x.now_ms, median_ms); });
  return clocks.back();
}

tl::expected<backup_start, std::string> find_start(const backup_source& from,
                                                   const std::function<bool()>& stop) {
  backup_start out{{}, from.time->read()};
  if (!from.is_in_use)
    return out;
  for (std::uint32_t i = 0; i < from.partitions; ++i)
    if (auto listed = list_ends(from, i, out.ends, stop); !listed)
      return tl::unexpected{listed.error()};
  out.ends.sort();
  const auto date = read_leaders_clocks(from, stop);
  if (!date)
    return tl::unexpected{date.error()};
  out.date = *date;
  return out;
}

// -- copying --------------------------------------------------------------------------------------

using optional_tombstone = std::optional<storage::tombstone>;

/// Writes the section with the records.
class league_copy {
public:
  /// `previous_ms` is the date of the backup before this one, or 0.
  league_copy(const backup_source& from, const listed_ends& ends, std::int64_t previous_ms,
              known_entities known, backup_file& out, const std::function<bool()>& stop)
    : from_{from},
      ends_{ends},
      previous_ms_{previous_ms},
      known_{std::move(known)},
      out_{out},
      stop_{stop} {}

  tl::expected<void, std::string> run() {
    for (std::uint32_t i = 0; i < from_.partitions; ++i)
      if (auto done = copy_partition(i); !done)
        return done;
    for (std::uint32_t i = 0; i < from_.partitions; ++i)
      if (auto done = copy_letters(i); !done)
        return done;
    return {};
  }

private:
  tl::expected<StoreReply, std::string> ask(std::uint32_t partition, const StoreQuery& query,
                                            StoreReply::AnswerCase expected) {
    return ask_source(from_, partition, query, expected, stop_);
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
        known.set_position(out_.head().is_full_again() ? 0 : x.position);
      }
      what.set_known_only(known_.ahead().size() == known_entities::at_a_time);
      auto reply = ask(partition, query, StoreReply::kEntities);
      if (!reply)
        return tl::unexpected{reply.error()};
      const auto& page = reply->entities();
      // The page accounts for every entity up to this address.
      std::string end = !page.at_end()      ? page.looked_to()
                        : what.known_only() ? known_.ahead().back().address
                                            : last_address;
      if (end <= after)
        return no_progress(partition);
      if (auto done = copy_page(partition, page, after, end); !done)
        return done;
      known_.take(end);
      if (end == last_address)
        return {};
      after = std::move(end);
    }
  }

  /// Merges a page with the tombstones in its range. They are listed after the page was read, so
  /// an entity that is deleted meanwhile is in at least one of the two.
  tl::expected<void, std::string> copy_page(std::uint32_t partition,
                                            const StoreReply::Entities& page, std::string after,
                                            const std::string& end) {
    auto next = page.entities().begin();
    const auto copy_before = [&](const std::string& address) {
      tl::expected<void, std::string> done;
      for (; done && next != page.entities().end() && next->address() < address; ++next)
        done = copy_entity(partition, next->address(), &next->stream(), std::nullopt);
      return done;
    };
    while (from_.layout > first_backup_layout && after < end) {
      StoreQuery query;
      query.mutable_tombstones()->set_after(after);
      query.mutable_tombstones()->set_limit(tombstones_at_a_time);
      const auto reply = ask(partition, query, StoreReply::kList);
      if (!reply)
        return tl::unexpected{reply.error()};
      const auto& list = reply->list();
      for (const auto& x : list.entries()) {
        if (x.key() > end)
          break;
        auto done = copy_before(x.key()).and_then([&] {
          const auto is_listed = next != page.entities().end() && next->address() == x.key();
          return copy_entity(partition, x.key(), is_listed ? &(next++)->stream() : nullptr,
                             storage::tombstone{x.key(), x.number(), x.bytes()});
        });
        if (!done)
          return done;
      }
      if (!list.at_end() && list.looked_to() <= after)
        return no_progress(partition);
      after = list.at_end() ? end : list.looked_to();
    }
    return copy_before(last_address);
  }

  /// How far an entity is copied.
  struct progress {
    known_entity last;
    /// The last position in the earlier backups, and the last when this one began.
    std::uint64_t known = 0;
    std::uint64_t end = 0;
    /// The stream is known to continue the one in the earlier backups.
    bool is_recognised = false;
    /// The rest belongs to the next backup.
    bool is_at_moment = false;
    bool has_ended = false;
  };

  /// Copies what is new of an entity. `page` has its first records, if it was listed.
  tl::expected<void, std::string> copy_entity(std::uint32_t partition, const std::string& address,
                                              const StoreReply::Stream* page,
                                              optional_tombstone tombstone) {
    const auto known = known_.take(address);
    progress at{out_.head().is_full_again() ? known_entity{address} : known, known.position,
                from_.is_in_use ? ends_.end_of(address) : listed_ends::unknown};
    at.is_recognised = at.last.position == 0;
    if (page && !page->records().empty()) {
      if (tombstone && page->first() > std::min(tombstone->position, at.last.position + 1))
        if (auto done = add_tombstone(*tombstone, at); !done)
          return done;
      if (auto done = copy_stream(partition, *page, at); !done || at.is_at_moment)
        return done;
      // It may have been deleted while its later pages were read.
      if (!page->at_end() && from_.layout > first_backup_layout) {
        auto newest = ask_tombstone(partition, address);
        if (!newest)
          return tl::unexpected{newest.error()};
        tombstone = std::move(*newest);
      }
    }
    if (tombstone)
      if (auto done = add_tombstone(*tombstone, at); !done)
        return done;
    // An erased account moves to a pseudonym, and its user name is free again.
    const auto is_shorter
      = at.last.position < known.position && !address.starts_with(account_address({}));
    if (page && (!at.is_recognised || is_shorter))
      return tl::unexpected{
        "The cluster's data no longer matches the backups in this folder: in " + address
        + ", record " + std::to_string(known.position)
        + " has changed or is missing. Use a new folder for further backups of this cluster."};
    return {};
  }

  tl::expected<optional_tombstone, std::string> ask_tombstone(std::uint32_t partition,
                                                              const std::string& address) {
    StoreQuery query;
    query.mutable_tombstone()->set_address(address);
    return ask(partition, query, StoreReply::kSnapshot).map([&address](const StoreReply& reply) {
      const auto& x = reply.snapshot();
      return x.has_bytes() ? optional_tombstone{{address, x.position(), x.bytes()}} : std::nullopt;
    });
  }

  /// Even if it is of a later moment: the records before it cannot be copied any more.
  tl::expected<void, std::string> add_tombstone(const storage::tombstone& x, progress& at) {
    if (x.position < at.last.position)
      return {};
    at.is_recognised = true;
    if (x.position == at.last.position && at.last.is_tombstone)
      return {};
    at.last.position = x.position;
    at.last.is_tombstone = true;
    if (at.end == 0 || x.position <= at.end)
      extend_moment(storage::facts_of(x.bytes).handled_ms);
    return out_.add_tombstone(x);
  }

  /// Copies the records from `first_page` on, as far as `backup_start` says.
  tl::expected<void, std::string> copy_stream(std::uint32_t partition,
                                              const StoreReply::Stream& first_page, progress& at) {
    const auto& address = at.last.address;
    StoreReply later;
    for (const auto* page = &first_page;;) {
      auto position = page->first();
      for (const auto& record : page->records()) {
        if (position == at.last.position && !at.last.is_tombstone)
          at.is_recognised = record_sum(record) == at.last.sum;
        if (position == at.last.position + 1 && at.is_recognised)
          if (auto done = add_record(record, at); !done || at.is_at_moment || at.has_ended)
            return done;
        ++position;
      }
      if (page->at_end())
        return {};
      StoreQuery query;
      auto& more = *query.mutable_stream();
      more.set_address(address);
      more.set_from(position);
      more.set_max_records(records_at_a_time);
      more.set_max_bytes(page_bytes);
      auto reply = ask(partition, query, StoreReply::kStream);
      if (!reply)
        return tl::unexpected{reply.error()};
      later = std::move(*reply);
      page = &later.stream();
      // It was deleted and loaded again meanwhile.
      if (page->first() > position)
        return {};
      if (page->first() != position || (page->records().empty() && !page->at_end()))
        return tl::unexpected{"The records of " + address + " cannot be read."};
    }
  }

  tl::expected<void, std::string> add_record(const std::string& bytes, progress& at) {
    const auto position = at.last.position + 1;
    Record record;
    if (!record.ParseFromString(bytes) || record.position() != position)
      return tl::unexpected{"Record " + std::to_string(position) + " of " + at.last.address
                            + " is damaged and cannot be backed up."};
    at.is_at_moment = position > at.end && record.handled_ms() > out_.head().date_ms();
    if (at.is_at_moment)
      return {};
    extend_moment(record.handled_ms());
    if (position > at.known)
      note_if_late(record);
    at.last.position = position;
    at.last.is_tombstone = false;
    at.has_ended = record.ends_entity();
    return out_.add(at.last.address, position, bytes);
  }

  /// A restore to the record's date will need this backup, although an earlier one seems enough.
  /// Loaded records and those of a clock that was behind are newer than their dates.
  void note_if_late(const Record& x) {
    auto& head = out_.head();
    if (x.handled_ms() < (head.has_late_from_ms() ? head.late_from_ms() : previous_ms_)
        && x.behind_ms() == 0 && x.node() != actors::loaded_record_node)
      head.set_late_from_ms(x.handled_ms());
  }

  void extend_moment(std::int64_t time_ms) {
    out_.head().set_moment_ms(std::max<std::int64_t>(out_.head().moment_ms(), time_ms));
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
  const listed_ends& ends_;
  std::int64_t previous_ms_;
  known_entities known_;
  backup_file& out_;
  const std::function<bool()>& stop_;
};

/// Until the upgrade is finished, release 0.2.0 must be able to restore new backups.
std::uint32_t layout_for(const cluster::ClusterMap& map) {
  return cluster::has_archive(cluster::finished_revision(map)) ? backup_layout
                                                               : first_backup_layout;
}

/// What the next backup of a folder says of itself.
BackupHead next_head(const backup_source& from, const std::vector<stored_backup>& earlier,
                     const erasure_list& erasures, const clock_reading& date) {
  BackupHead head;
  const auto erased = rewritten_hashes(erasures);
  head.mutable_erased()->Add(erased.begin(), erased.end());
  head.set_date_ms(date.now_ms);
  head.set_ahead_ms(date.doubt.ahead_ms);
  head.set_behind_ms(date.doubt.behind_ms);
  head.set_moment_ms(
    std::max<std::int64_t>(date.now_ms, earlier.empty() ? 0 : earlier.back().head.moment_ms() + 1));
  head.set_format(from.layout);
  head.set_number(earlier.empty() ? 1 : earlier.back().head.number() + 1);
  head.set_birth(from.birth);
  head.set_cluster(from.cluster);
  head.set_key_fingerprint(from.key_fingerprint);
  head.set_partitions(from.partitions);
  head.set_version(program_version());
  if (from.schema != schema_of(earlier))
    head.set_schema(from.schema);
  if (earlier.empty()) {
    std::uint64_t series = 0;
    randombytes_buf(&series, sizeof series);
    head.set_series(series);
    return head;
  }
  head.set_series(earlier.back().head.series());
  head.set_is_full_again(erased.size() < erasures.size()
                         || has_missed_erasure(earlier.back().head, erasures));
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
                       access.routes().partitions(),
                       reply->map().birth(),
                       reply->map().cluster(),
                       true,
                       layout_for(reply->map()),
                       reply->map().schema(),
                       &actors::system_clock(),
                       reply->key_fingerprint()};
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
  return backup_source{std::make_shared<stored_channel>(std::move(stored), count),
                       count,
                       map.birth(),
                       map.cluster(),
                       false,
                       layout_for(map),
                       map.schema(),
                       &actors::system_clock(),
                       key_fingerprint(map.identity_key())};
}

backup_result<erasure_list> erasures_of(const backup_source& from) {
  // Erasure needs a finished upgrade.
  if (from.layout == first_backup_layout)
    return erasure_list{};
  auto out = read_dated_erasures(remote_store{*from.reads, from.partitions});
  if (!out)
    return backup_failure(out.error().text + '.');
  return std::move(*out);
}

bool has_missed_erasure(const BackupHead& head, const erasure_list& erasures) {
  return !std::ranges::equal(head.erased(), rewritten_hashes(erasures));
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
  auto erasures = erasures_of(from);
  if (!erasures)
    return tl::unexpected{erasures.error()};
  if (auto kept = keep_erasures(place, from.birth, *erasures, key); !kept)
    return tl::unexpected{kept.error()};
  const auto previous_ms = earlier.empty() ? 0 : date_of(earlier.back().head);
  for (int attempt = 1;; ++attempt) {
    auto known = known_entities::open(earlier, key);
    if (!known)
      return backup_failure(known.error());
    const auto start = find_start(from, stop);
    if (!start)
      return backup_failure(start.error());
    auto out = backup_file::create(place, next_head(from, earlier, *erasures, start->date), key);
    if (!out)
      return backup_failure(out.error());
    const auto copied
      = league_copy{from, start->ends, previous_ms, std::move(*known), **out, stop}.run();
    const auto later = erasures_of(from);
    if (!later)
      return backup_failure(copied ? later.error().text : copied.error());
    if (add_erasures(*erasures, *later)) {
      if (auto kept = keep_erasures(place, from.birth, *erasures, key); !kept)
        return tl::unexpected{kept.error()};
      if (attempt < max_backup_attempts)
        continue;
    }
    if (!copied)
      return backup_failure(copied.error());
    return (*out)->finish();
  }
}

} // namespace touchline::nodes
