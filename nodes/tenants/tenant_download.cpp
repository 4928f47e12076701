#include "nodes/tenants/tenant_download.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/tenants/file_revision.hpp"
#include "nodes/tenants/tenant_locks.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <set>
#include <thread>

namespace touchline::nodes {

namespace {

/// A committed record reaches the store within about three seconds.
constexpr int64_t stored_record_timeout_ms = 5'000;
constexpr std::chrono::milliseconds stored_record_poll_interval{20};

tl::unexpected<refusal> changed_during_download() {
  return refuse(CONFLICT, phrase("download.changed",
                                 "Some of the data is being deleted or replaced, so it cannot be "
                                 "downloaded now."));
}

/// Reads each stream to its end. A stream that was read early may then lack the record that sent a
/// message which a later stream has handled, so it is read further, but only that far.
class tenant_reader {
public:
  tenant_reader(const storage::store& from, const std::vector<std::string>& tenants,
                file_source source)
    : from_{from},
      tenants_{tenants},
      source_{source} {}

  tl::expected<std::string, refusal> run(int64_t time_ms) {
    TenantFileHead head;
    head.set_time_ms(time_ms);
    for (const auto& tenant : tenants_) {
      head.add_tenant(tenant);
      if (auto done = read_tenant(tenant); !done)
        return tl::unexpected{std::move(done.error())};
    }
    if (streams_.empty())
      return refuse(NOT_FOUND, phrase("download.no-data", "There is no data for \"{key}\".",
                                      {{"key", excerpt(tenants_.front())}}));
    if (auto done = read_causes(); !done)
      return tl::unexpected{std::move(done.error())};
    std::vector<std::string> frames;
    for (auto& [address, x] : streams_) {
      x.head.set_address(address);
      if (auto done = add_letters(x); !done)
        return tl::unexpected{std::move(done.error())};
      *head.add_entity() = std::move(x.head);
      frames.push_back(std::move(x.frames));
    }
    for (const auto& [address, position] : deleted_)
      if (!streams_.contains(address))
        head.add_deleted(address);
    head.set_revision(revision_);
    return make_tenant_file(std::move(head), std::move(frames), source_);
  }

private:
  struct stream {
    TenantFileHead::Entity head;
    std::string frames;
    std::set<std::string> letters;
  };

  tenant_outcome read_tenant(const std::string& tenant) {
    const auto addresses = addresses_of_tenant(from_, tenant);
    if (!addresses)
      return tl::unexpected{actors::to_refusal(addresses.error())};
    // Nodes of release 0.2.0 do not know the question, and have no tombstones.
    const auto tombstones = tombstones_of_tenant(from_, tenant);
    if (tombstones)
      deleted_.insert(tombstones->begin(), tombstones->end());
    else if (tombstones.error().code != storage::error_code::invalid)
      return tl::unexpected{actors::to_refusal(tombstones.error())};
    for (const auto& address : *addresses) {
      if (auto done = read_until(address, std::numeric_limits<uint64_t>::max()); !done)
        return done;
      if (streams_[address].head.last() == 0)
        return changed_during_download();
    }
    return {};
  }

  tenant_outcome read_causes() {
    const auto& time = actors::system_clock();
    while (!needed_.empty()) {
      const auto [sender, position] = *needed_.begin();
      needed_.erase(needed_.begin());
      if (const auto at = deleted_.find(sender); at != deleted_.end() && position <= at->second)
        continue;
      const auto until_ms = time.steady_ms() + stored_record_timeout_ms;
      for (const auto& head = streams_[sender].head; head.last() < position;) {
        if (auto done = read_until(sender, position); !done)
          return done;
        if (head.last() >= position)
          break;
        if (time.steady_ms() > until_ms)
          return changed_during_download();
        std::this_thread::sleep_for(stored_record_poll_interval);
      }
    }
    return {};
  }

  tenant_outcome read_until(const std::string& address, uint64_t last) {
    auto& x = streams_[address];
    for (auto at_end = false; !at_end && x.head.last() < last;) {
      TenantFileBlock block;
      const auto progress
        = from_.read_stream(address, x.head.last() + 1, {.max_bytes = tenant_block_bytes},
                            [&](uint64_t position, std::string_view bytes) {
                              block.add_record(bytes.data(), bytes.size());
                              return position < last;
                            });
      if (!progress)
        return tl::unexpected{actors::to_refusal(progress.error())};
      at_end = progress->at_end;
      if (auto done = add_block(address, block, x); !done)
        return done;
    }
    return {};
  }

  tenant_outcome add_block(const std::string& address, const TenantFileBlock& block, stream& to) {
    if (block.record().empty())
      return {};
    Record record;
    for (const auto& bytes : block.record()) {
      if (!record.ParseFromString(bytes))
        return refuse(DAMAGED, "A record of " + address + " cannot be read.");
      if (to.head.first() == 0)
        to.head.set_first(record.position());
      else if (record.position() != to.head.last() + 1)
        return changed_during_download();
      if (record.ends_entity())
        return changed_during_download();
      to.head.set_last(record.position());
      if (!record.dead_letter().empty())
        to.letters.insert(record.dead_letter());
      note_cause(record.cause());
      revision_ = revision_with_record(revision_, address, record);
    }
    const auto before = to.frames.size();
    add_tenant_block(to.frames, block);
    to.head.set_blocks(to.head.blocks() + 1);
    file_bytes_ += to.frames.size() - before;
    record_bytes_ += block.ByteSizeLong();
    if (source_ == file_source::anybody
        && (file_bytes_ > max_tenant_file_bytes
            || record_bytes_ > max_tenant_record_bytes - max_tenant_head_bytes))
      return tenant_too_large();
    return {};
  }

  void note_cause(const Cause& cause) {
    if (cause.from().empty()
        || (!needed_.contains(cause.from())
            && std::ranges::count(tenants_, policy().tenant_of(cause.from())) == 0))
      return;
    auto& position = needed_[cause.from()];
    position = std::max(position, sending_position(cause.sequence()));
  }

  /// Letters that were retried or dropped are no longer in the store.
  tenant_outcome add_letters(stream& to) const {
    for (const auto& id : to.letters) {
      const auto stored = from_.read_dead_letter(id);
      if (!stored)
        return tl::unexpected{actors::to_refusal(stored.error())};
      if (const auto& letter = *stored)
        to.head.add_dead_letter(*letter);
    }
    return {};
  }

  const storage::store& from_;
  const std::vector<std::string>& tenants_;
  const file_source source_;
  std::map<std::string, stream> streams_;
  std::map<std::string, uint64_t> deleted_;
  /// By sender, the last record whose message has been handled.
  std::map<std::string, uint64_t> needed_;
  uint64_t file_bytes_ = 0;
  uint64_t record_bytes_ = 0;
  uint32_t revision_ = oldest_file_revision();
};

tenant_outcome check_unlocked(const storage::store& from, uint32_t partitions,
                              const std::vector<std::string>& tenants) {
  for (uint32_t i = 0; i < partitions; ++i) {
    const auto locks = actors::read_tenant_locks(from, actors::loader_address(i, partitions));
    if (!locks)
      return tl::unexpected{actors::to_refusal(locks.error())};
    for (const auto& tenant : tenants)
      if (actors::find_lock(*locks, tenant))
        return tl::unexpected{actors::tenant_locked(tenant)};
  }
  return {};
}

/// `catch_up` makes the store show all locks that are committed.
tl::expected<std::string, refusal> download_unlocked(
  const storage::store& from, uint32_t partitions, const std::vector<std::string>& tenants,
  const std::function<tenant_outcome()>& catch_up) {
  const auto check = [&] {
    return catch_up().and_then([&] { return check_unlocked(from, partitions, tenants); });
  };
  auto file = check().and_then(
    [&] { return write_tenant_file(from, tenants, actors::system_clock().now_ms()); });
  if (auto unlocked = file ? check() : tenant_outcome{}; !unlocked)
    return tl::unexpected{std::move(unlocked.error())};
  return file;
}

} // namespace

void settle_for_download(league_access& access) {
  // Flows of other tenants may be stuck, so a timeout is no reason to give up.
  access.settle(stored_record_timeout_ms);
}

tl::expected<std::vector<std::string>, refusal> tenants_to_download(league_access& access,
                                                                    const std::string& tenant) {
  settle_for_download(access);
  return extension<tenant_rules>().joined_tenants(access.store(), tenant);
}

tl::expected<std::string, refusal> download_tenants(league_access& access,
                                                    const std::vector<std::string>& tenants) {
  return download_unlocked(access.store(), access.routes().partitions(), tenants, [&access] {
    return access.wait_until_readable(stored_record_timeout_ms)
             ? tenant_outcome{}
             : refuse(UNAVAILABLE,
                      phrase("download.unreadable",
                             "The latest changes cannot be read at the moment. Try again later."));
  });
}

tl::expected<std::string, refusal> download_stored_tenants(
  const storage::store& from, uint32_t partitions, const std::vector<std::string>& tenants) {
  return download_unlocked(from, partitions, tenants, [] { return tenant_outcome{}; });
}

tl::expected<std::string, refusal> write_tenant_file(const storage::store& from,
                                                     const std::vector<std::string>& tenants,
                                                     int64_t time_ms, file_source source) {
  return tenant_reader{from, tenants, source}.run(time_ms);
}

} // namespace touchline::nodes
