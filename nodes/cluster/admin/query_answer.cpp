#include "nodes/cluster/admin/query_answer.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/admin/store_query.hpp"
#include "storage/streams/survey_flows.hpp"

#include <algorithm>
#include <limits>

namespace touchline::nodes {

namespace {

using storage::error_code;
using storage::result;
using storage::storage_error;

StoreReply failed(const storage_error& error) {
  StoreReply reply;
  *reply.mutable_failure() = to_failure(error);
  return reply;
}

StoreReply invalid(std::string why) {
  return failed({error_code::invalid, std::move(why)});
}

// -- what one entity has --------------------------------------------------------------------------

StoreReply reply_of(result<std::optional<storage::snapshot>> found) {
  if (!found)
    return failed(found.error());
  StoreReply reply;
  auto& out = *reply.mutable_snapshot();
  if (*found) {
    out.set_position((*found)->position);
    out.set_bytes(std::move((*found)->bytes));
  }
  return reply;
}

StoreReply reply_of(result<std::optional<std::string>> found) {
  if (!found)
    return failed(found.error());
  StoreReply reply;
  auto& out = *reply.mutable_value();
  if (*found)
    out.set_bytes(std::move(**found));
  return reply;
}

StoreReply reply_of(const result<std::optional<std::uint64_t>>& found) {
  if (!found)
    return failed(found.error());
  StoreReply reply;
  auto& out = *reply.mutable_position();
  if (*found)
    out.set_position(**found);
  return reply;
}

StoreReply read_stream(const storage::store& from, const StoreQuery::ReadStream& query,
                       const query_bounds& bounds) {
  StoreReply reply;
  auto& out = *reply.mutable_stream();
  out.set_first(std::max<std::uint64_t>(query.from(), 1));
  storage::read_limits limits;
  limits.max_records = std::min<std::uint64_t>(query.max_records(), bounds.entries);
  limits.max_bytes = std::min<std::uint64_t>(query.max_bytes(), bounds.bytes);
  auto progress = from.read_stream(query.address(), out.first(), limits,
                                   [&out](std::uint64_t position, std::string_view record) {
                                     if (out.records().empty())
                                       out.set_first(position);
                                     out.add_records(record.data(), record.size());
                                     return true;
                                   });
  if (!progress)
    return failed(progress.error());
  out.set_at_end(progress->at_end);
  return reply;
}

StoreReply read_tombstone(const storage::store& from, const std::string& address) {
  return reply_of(from.read_tombstone(address).map([](auto found) {
    return found ? std::optional{storage::snapshot{found->position, std::move(found->bytes)}}
                 : std::nullopt;
  }));
}

// -- what a partition has -------------------------------------------------------------------------

/// Entries that are read from the store at a time.
constexpr std::size_t chunk = 512;
/// A dead letter may have megabytes.
constexpr std::size_t dead_letter_chunk = 4;

StoreReply::Entry entry_of(std::string&& address) {
  StoreReply::Entry entry;
  entry.set_key(std::move(address));
  return entry;
}

StoreReply::Entry entry_of(storage::outbox_mark&& mark) {
  auto entry = entry_of(std::move(mark.address));
  entry.set_number(mark.lowest_position);
  return entry;
}

StoreReply::Entry entry_of(storage::entity_deadline&& x) {
  auto entry = entry_of(std::move(x.address));
  entry.set_number(x.deadline_ms);
  return entry;
}

StoreReply::Entry entry_of(storage::dead_letter&& letter) {
  auto entry = entry_of(std::move(letter.id));
  entry.set_bytes(std::move(letter.bytes));
  return entry;
}

StoreReply::Entry entry_of(storage::tombstone&& x) {
  auto entry = entry_of(std::move(x.address));
  entry.set_number(x.position);
  entry.set_bytes(std::move(x.bytes));
  return entry;
}

template <class IsOurs>
StoreReply find_flow(const storage::store& from, const StoreQuery::FindFlow& query,
                     const query_bounds& bounds, const IsOurs& is_ours) {
  auto found = from.find_flow(query.id(), std::min<std::uint64_t>(query.limit(), bounds.looked_at));
  if (!found)
    return failed(found.error());
  StoreReply reply;
  auto& out = *reply.mutable_ranges();
  for (auto& x : *found) {
    if (!is_ours(x.address))
      continue;
    auto& range = *out.add_ranges();
    range.set_address(std::move(x.address));
    range.set_first(x.first);
    range.set_last(x.last);
  }
  return reply;
}

StoreReply survey_partition(const storage::store& from, const StoreQuery::SurveyFlows& query,
                            const query_bounds& bounds, const storage::address_filter& is_ours) {
  const auto found = storage::survey_flows(
    from,
    {query.until_ms(), std::min<std::uint64_t>(query.newest(), bounds.looked_at),
     std::min<std::uint64_t>(query.set_aside(), bounds.looked_at)},
    is_ours);
  if (!found)
    return failed(found.error());
  const auto copy = [](const storage::dated_record& x, StoreReply::DatedRecord& to) {
    to.set_began_ms(x.began_ms);
    to.set_address(x.address);
    to.set_position(x.position);
  };
  StoreReply reply;
  auto& out = *reply.mutable_survey();
  out.mutable_counts()->insert(found->counts.begin(), found->counts.end());
  for (const auto& x : found->newest())
    copy(x, *out.add_newest());
  for (const auto& x : found->set_aside())
    copy(x, *out.add_set_aside());
  out.set_has_older(found->has_older);
  out.set_has_more_set_aside(found->has_more_set_aside);
  return reply;
}

/// Makes one page of a list.
class page {
public:
  page(const StoreQuery::Listing& query, const query_bounds& bounds)
    : bounds_{bounds},
      entries_{std::min<std::uint64_t>(query.limit(), bounds.entries)} {
    list_.set_looked_to(query.after());
  }

  /// Reads chunks with `read(after, limit)` and takes the entries whose key `is_ours`, until the
  /// page is full or the table ends.
  template <class Read, class IsOurs>
  StoreReply fill(std::size_t most, const Read& read, const IsOurs& is_ours) {
    while (!list_.at_end() && has_room()) {
      auto wanted = std::min(most, bounds_.looked_at - looked_at_);
      auto found = read(std::string{list_.looked_to()}, wanted);
      if (!found)
        return failed(found.error());
      auto is_last = found->size() < wanted;
      for (auto& x : *found)
        if (!take(entry_of(std::move(x)), is_ours))
          return reply();
      list_.set_at_end(is_last);
    }
    return reply();
  }

private:
  std::size_t taken() const { return static_cast<std::size_t>(list_.entries_size()); }
  bool has_room() const {
    return taken() < entries_ && looked_at_ < bounds_.looked_at
           && looked_at_bytes_ < bounds_.looked_at_bytes;
  }

  /// False when the entry does not fit: it begins the next page.
  template <class IsOurs>
  bool take(StoreReply::Entry entry, const IsOurs& is_ours) {
    auto ours = is_ours(entry.key());
    auto bytes = entry.key().size() + entry.bytes().size();
    if (ours && (taken() == entries_ || (taken() > 0 && bytes_ + bytes > bounds_.bytes)))
      return false;
    ++looked_at_;
    looked_at_bytes_ += bytes;
    list_.set_looked_to(entry.key());
    if (ours) {
      bytes_ += bytes;
      *list_.add_entries() = std::move(entry);
    }
    return true;
  }

  StoreReply reply() {
    StoreReply result;
    *result.mutable_list() = std::move(list_);
    return result;
  }

  const query_bounds& bounds_;
  std::size_t entries_;
  StoreReply::List list_;
  std::size_t bytes_ = 0;
  std::size_t looked_at_ = 0;
  std::size_t looked_at_bytes_ = 0;
};

/// The first records of an entity that come with it; who wants more asks for them.
constexpr std::size_t entity_bytes = std::size_t{256} << 10;

/// Each address comes with its last position, which saves a reader's cache one query for each.
template <class IsOurs>
StoreReply list_addresses(const storage::store& from, const StoreQuery::Listing& query,
                          const query_bounds& bounds, const IsOurs& is_ours) {
  auto reply = page{query, bounds}.fill(
    chunk,
    [&](const std::string& after, std::size_t n) {
      return from.addresses(query.prefix(), after, n);
    },
    is_ours);
  if (reply.has_list())
    for (auto& entry : *reply.mutable_list()->mutable_entries())
      entry.set_number(from.last_position(entry.key()).value_or(0));
  return reply;
}

/// What one entity has from a record on, as the single reads would say it. False when the store
/// failed.
bool add_entity(const storage::store& from, const std::string& address, bool with_state,
                std::uint64_t first, const query_bounds& bounds, StoreReply::Entities& out,
                StoreReply& failure) {
  auto& entity = *out.add_entities();
  entity.set_address(address);
  StoreQuery::ReadStream records;
  records.set_address(address);
  records.set_from(first);
  records.set_max_records(bounds.entries);
  records.set_max_bytes(entity_bytes);
  if (with_state) {
    auto state = reply_of(from.read_snapshot(address));
    if (state.has_failure()) {
      failure = std::move(state);
      return false;
    }
    records.set_from(state.snapshot().position() + 1);
    *entity.mutable_snapshot() = std::move(*state.mutable_snapshot());
  }
  auto stream = read_stream(from, records, bounds);
  if (stream.has_failure()) {
    failure = std::move(stream);
    return false;
  }
  *entity.mutable_stream() = std::move(*stream.mutable_stream());
  return true;
}

/// What the asking one has of the entities that are looked at one after another.
class known_records {
public:
  explicit known_records(const StoreQuery::ReadEntities& query) : query_{query} {}

  /// Whether an address is behind everything that is asked about.
  bool ends_before(const std::string& address) const {
    return query_.known_only() && !query_.known().empty()
           && address > query_.known().rbegin()->address();
  }

  /// The last known record of an entity; 0 for none. Those before it that are not there any more
  /// are added to `out`.
  std::uint64_t position_of(const std::string& address, StoreReply::Entities& out) {
    add_missing(address, out);
    const auto is_known = next_ < query_.known_size() && query_.known(next_).address() == address;
    return is_known ? query_.known(next_++).position() : 0;
  }

  /// An empty address stands for the end.
  void add_missing(const std::string& before, StoreReply::Entities& out) {
    for (;
         next_ < query_.known_size() && (before.empty() || query_.known(next_).address() < before);
         ++next_) {
      auto& missing = *out.add_entities();
      missing.set_address(query_.known(next_).address());
      missing.mutable_stream()->set_first(1);
      missing.mutable_stream()->set_at_end(true);
    }
  }

private:
  const StoreQuery::ReadEntities& query_;
  int next_ = 0;
};

/// Makes a page of whole entities, or of what they have more than is known.
class entities_page {
public:
  entities_page(const storage::store& from, const StoreQuery::ReadEntities& query,
                const query_bounds& bounds)
    : from_{from},
      query_{query},
      bounds_{bounds},
      known_{query},
      most_{std::min<std::uint64_t>(query.max_bytes(), bounds.bytes)} {
    auto& out = *reply_.mutable_entities();
    out.set_looked_to(query.after());
    out.set_time_ms(actors::system_clock().now_ms());
  }

  template <class IsOurs>
  StoreReply fill(const IsOurs& is_ours) {
    auto& out = *reply_.mutable_entities();
    for (std::size_t looked_at = 0; !out.at_end() && looked_at < bounds_.looked_at;
         looked_at += chunk) {
      auto found = from_.addresses({}, std::string{out.looked_to()}, chunk);
      if (!found)
        return failed(found.error());
      for (auto& address : *found) {
        if (known_.ends_before(address)) {
          known_.add_missing({}, out);
          out.set_looked_to(query_.known().rbegin()->address());
          return std::move(reply_);
        }
        if (is_ours(address) && !cluster::is_for_nodes(address)) {
          // It begins the next page.
          if (bytes_ > most_)
            return std::move(reply_);
          StoreReply failure;
          if (!add(address, out, failure))
            return failure;
        }
        out.set_looked_to(address);
      }
      out.set_at_end(found->size() < chunk);
    }
    if (out.at_end())
      known_.add_missing({}, out);
    return std::move(reply_);
  }

private:
  bool add(const std::string& address, StoreReply::Entities& out, StoreReply& failure) {
    const auto position = known_.position_of(address, out);
    if (position > 0) {
      auto last = from_.last_position(address);
      if (!last) {
        failure = failed(last.error());
        return false;
      }
      if (*last == position)
        return true;
    }
    if (!add_entity(from_, address, query_.with_states(), position, bounds_, out, failure))
      return false;
    bytes_ += out.entities(out.entities_size() - 1).ByteSizeLong();
    return true;
  }

  const storage::store& from_;
  const StoreQuery::ReadEntities& query_;
  const query_bounds& bounds_;
  known_records known_;
  std::uint64_t most_;
  std::uint64_t bytes_ = 0;
  StoreReply reply_;
};

StoreReply list(const storage::store& from, const StoreQuery& query, std::uint32_t partition,
                std::uint32_t partitions, const query_bounds& bounds) {
  auto is_ours = [partition, partitions](std::string_view address) {
    return actors::partition_of(address, partitions) == partition;
  };
  switch (query.read_case()) {
    case StoreQuery::kOutbox:
      return page{query.outbox(), bounds}.fill(
        chunk, [&](const std::string& after, std::size_t n) { return from.outbox(after, n); },
        is_ours);
    case StoreQuery::kDeadlines:
      return page{query.deadlines(), bounds}.fill(
        chunk, [&](const std::string& after, std::size_t n) { return from.deadlines(after, n); },
        is_ours);
    case StoreQuery::kDeadLetters:
      return page{query.dead_letters(), bounds}.fill(
        dead_letter_chunk,
        [&](const std::string& after, std::size_t n) { return from.dead_letters(after, n); },
        [partition, partitions](const std::string& id) {
          return partition_of_dead_letter(id, partitions) == partition;
        });
    case StoreQuery::kTombstones:
      return page{query.tombstones(), bounds}.fill(
        chunk, [&](const std::string& after, std::size_t n) { return from.tombstones(after, n); },
        is_ours);
    case StoreQuery::kFlow:
      return find_flow(from, query.flow(), bounds, is_ours);
    case StoreQuery::kSurvey:
      return survey_partition(from, query.survey(), bounds, is_ours);
    case StoreQuery::kEntities:
      return entities_page{from, query.entities(), bounds}.fill(is_ours);
    default:
      return list_addresses(from, query.addresses(), bounds, is_ours);
  }
}

} // namespace

StoreReply answer_query(const storage::store& from, const StoreQuery& query,
                        std::uint32_t partition, std::uint32_t partitions,
                        const query_bounds& bounds) {
  if (partition >= partitions)
    return invalid("There is no partition " + std::to_string(partition)
                   + "; the number of partitions is " + std::to_string(partitions));
  if (auto owner = partition_of(query, partitions); owner && *owner != partition)
    return invalid("Partition " + std::to_string(partition)
                   + " was asked for an entity that belongs to partition "
                   + std::to_string(*owner));
  switch (query.read_case()) {
    case StoreQuery::kSnapshot:
      return reply_of(from.read_snapshot(query.snapshot().address()));
    case StoreQuery::kStream:
      return read_stream(from, query.stream(), bounds);
    case StoreQuery::kRecord:
      return reply_of(from.read_record(query.record().address(), query.record().position()));
    case StoreQuery::kLastPosition:
      return reply_of(from.last_position(query.last_position().address()).map([](std::uint64_t x) {
        return std::optional{x};
      }));
    case StoreQuery::kCommand:
      return reply_of(from.find_command(query.command().address(), query.command().command()));
    case StoreQuery::kDeadLetter:
      return reply_of(from.read_dead_letter(query.dead_letter().id()));
    case StoreQuery::kTombstone:
      return read_tombstone(from, query.tombstone().address());
    case StoreQuery::READ_NOT_SET:
      return invalid("This version does not support the query");
    default:
      return list(from, query, partition, partitions, bounds);
  }
}

} // namespace touchline::nodes
