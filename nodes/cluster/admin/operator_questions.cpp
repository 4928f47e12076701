#include "nodes/cluster/admin/operator_questions.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/address_pattern.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/cluster/admin/top_ranking.hpp"
#include "nodes/cluster/reads/recent_entries.hpp"
#include "nodes/cluster/reads/record_digests.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/layout.hpp"
#include "touchline/options.pb.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace touchline::cluster {

namespace {

/// Entities by address, as far as everything up to `horizon` is among them.
struct candidates {
  std::map<std::string, ActorRow> rows;
  /// Nothing for all there are.
  std::optional<std::string> horizon;

  void end_at(const std::string& address) {
    if (!horizon || address < *horizon)
      horizon = address;
  }
};

void take_active(const storage::store& from, const ActorsQuery& query,
                 const std::map<uint32_t, actors::entity_rows>& rows, uint32_t node,
                 candidates& out) {
  for (auto& [partition, found] : rows) {
    for (auto& x : found.rows)
      out.rows.emplace(x.address, to_row(from, x, partition, node));
    if (found.rows.size() >= page_limit(query))
      out.end_at(found.rows.back().address);
  }
}

/// False when the store cannot be read.
bool take_passive(const storage::store& from, const ActorsQuery& query,
                  const std::map<uint32_t, actors::entity_rows>& rows, uint32_t partitions,
                  uint32_t node, candidates& out) {
  constexpr size_t chunk = 512;
  auto prefix = literal_prefix(query.pattern());
  auto after = query.after();
  size_t taken = 0;
  for (size_t looked_at = 0; looked_at < max_scanned_addresses; looked_at += chunk) {
    auto found = from.addresses(prefix, after, chunk);
    if (!found)
      return false;
    for (auto& address : *found) {
      auto partition = actors::partition_of(address, partitions);
      if (!rows.contains(partition) || !fits_pattern(query.pattern(), address))
        continue;
      if (taken++ == page_limit(query)) {
        out.end_at(after);
        return true;
      }
      if (!out.rows.contains(address))
        out.rows.emplace(
          address, passive_row(address, from.last_position(address).value_or(0), partition, node));
      after = address;
    }
    if (found->size() < chunk)
      return true;
    after = found->back();
  }
  out.end_at(after);
  return true;
}

/// The first of them as a page.
ActorsPage page_of(const ActorsQuery& query, candidates all) {
  ActorsPage page;
  for (auto& [address, row] : all.rows) {
    if (all.horizon && address > *all.horizon)
      break;
    if (static_cast<uint32_t>(page.actor_size()) == page_limit(query)) {
      page.set_next(page.actor(page.actor_size() - 1).address());
      return page;
    }
    *page.add_actor() = std::move(row);
  }
  page.set_next(all.horizon.value_or(std::string{}));
  page.set_at_end(!all.horizon);
  return page;
}

} // namespace

// -- entities -------------------------------------------------------------------------------------

uint32_t page_limit(const ActorsQuery& query) {
  return query.limit() == 0 ? default_page : std::min(query.limit(), max_page);
}

std::string check_pattern(std::string_view pattern) {
  return pattern.size() <= max_pattern_bytes
           ? std::string{}
           : "A pattern can be at most " + std::to_string(max_pattern_bytes) + " bytes long.";
}

ActorRow passive_row(const std::string& address, uint64_t position, uint32_t partition,
                     uint32_t node) {
  ActorRow out;
  out.set_address(address);
  out.set_kind(std::string{kind_of(address)});
  out.set_node(node);
  out.set_partition(partition);
  out.set_passive(true);
  out.set_state("passive");
  out.set_position(position);
  return out;
}

ActorRow to_row(const storage::store& from, const actors::entity_row& x, uint32_t partition,
                uint32_t node) {
  auto position = x.position > 0 ? x.position : from.last_position(x.address).value_or(0);
  auto out = passive_row(x.address, position, partition, node);
  out.set_passive(false);
  out.set_state(x.state);
  out.set_mailbox(x.waiting);
  out.set_handled(x.handled);
  out.set_restarts(x.restarts);
  out.set_idle_ms(static_cast<uint64_t>(std::max<int64_t>(x.idle_ms, 0)));
  return out;
}

ActorsPage list_entities(const storage::store& from, const ActorsQuery& query,
                         const std::map<uint32_t, actors::entity_rows>& rows, uint32_t partitions,
                         uint32_t node) {
  candidates all;
  take_active(from, query, rows, node, all);
  auto complete = query.active_only() || take_passive(from, query, rows, partitions, node, all);
  auto page = page_of(query, std::move(all));
  for (uint32_t i = 0; i < partitions; ++i)
    if (!complete || !rows.contains(i))
      page.add_missing_partition(i);
  return page;
}

ActorsPage merge_pages(const ActorsQuery& query, const std::vector<ActorsPage>& pages) {
  candidates all;
  std::map<uint32_t, size_t> missing;
  for (auto& page : pages) {
    for (auto& row : page.actor()) {
      auto [at, added] = all.rows.emplace(row.address(), row);
      // A partition that changes hands may be spoken for twice.
      if (!added && at->second.passive())
        at->second = row;
    }
    if (!page.at_end())
      all.end_at(page.next());
    for (auto partition : page.missing_partition())
      ++missing[partition];
  }
  auto out = page_of(query, std::move(all));
  for (auto& [partition, count] : missing)
    if (count == pages.size())
      out.add_missing_partition(partition);
  return out;
}

// -- tail -----------------------------------------------------------------------------------------

namespace {

/// Calls `use` for the records of a log entry whose addresses are wanted.
template <class Filter, class Visitor>
void visit_logged_records(uint32_t partition, uint64_t index, std::string_view entry,
                          Filter is_wanted, Visitor use) {
  storage::write_batch batch;
  if (!append_frames(entry, batch))
    return;
  for (auto& operation : batch.operations()) {
    if (operation.what != storage::write_batch::operation::verb::append)
      continue;
    auto key = batch.key(operation);
    auto parts = storage::split_key(key);
    if (parts.suffix.size() != storage::position_bytes || !is_wanted(parts.name))
      continue;
    if (auto record = storage::open_value(operation.where, key, batch.value(operation)))
      use(logged_record{partition, index, parts.name, storage::read_big_endian(parts.suffix),
                        *record});
  }
}

/// The newest records that fit, with a count of those that had to go for them; or the oldest, when
/// they are wanted in order.
class tail_reader {
public:
  /// `share`: of the bounds of an answer, the reciprocal.
  tail_reader(const storage::store& from, const TailQuery& query, size_t share, TailBatch& out)
    : from_{from},
      query_{query},
      limit_{std::max<size_t>(
        1, (query.limit() == 0 ? default_tail : std::min(query.limit(), max_tail)) / share)},
      max_bytes_{max_tail_bytes / share},
      out_{out} {}

  /// Only takes the records that are selected. Both arguments must outlive it.
  void select(const record_selection& selection, recent_entries& recent) {
    selection_ = &selection;
    recent_ = &recent;
  }

  /// Adds what follows the cursor in the log of a partition to the batch. Call it once.
  void read(uint32_t partition, uint64_t committed) {
    auto group = group_of(partition);
    auto seen = committed;
    // It may be ahead of a leader that is new.
    for (auto& cursor : query_.cursor())
      if (cursor.partition() == partition)
        seen = cursor.index();
    if (const auto kept = kept_entries(from_, partition); kept && kept->first > seen + 1) {
      out_.set_lost_entries(out_.lost_entries() + kept->first - seen - 1);
      seen = kept->first - 1;
    }
    auto last = std::min(committed, seen + max_tail_entries);
    size_t bytes = 0;
    while (seen < last && bytes < max_tail_read_bytes && !is_full()) {
      if (auto* known = recent_ ? recent_->find(partition, seen + 1) : nullptr) {
        bytes += known->bytes;
        take_selected(partition, ++seen, *known);
        continue;
      }
      std::vector<consensus::entry> entries;
      constexpr size_t piece_bytes = size_t{1} << 20;
      if (!read_entries(from_, group, seen + 1, last, piece_bytes, entries))
        break;
      for (auto& entry : entries) {
        if (is_full())
          break;
        const bool has_records = entry.type == consensus::entry_type::command && entry.data;
        const auto data = has_records ? std::string_view{*entry.data} : std::string_view{};
        bytes += data.size();
        take_entry(partition, ++seen, data);
      }
    }
    auto& cursor = *out_.add_cursor();
    cursor.set_partition(partition);
    cursor.set_index(seen);
    for (auto& x : newest_)
      *out_.add_record() = std::move(x);
    std::move(digests_).move_to(out_);
  }

private:
  /// What is in order goes on in the next answer.
  bool is_full() const {
    return query_.in_order()
           && (newest_.size() + digests_.size() >= limit_
               || bytes_ + digests_.bytes() >= max_bytes_);
  }

  bool is_wanted(std::string_view address) const {
    const auto kind = kind_of(address);
    const auto& kinds = query_.kind();
    return fits_pattern(query_.pattern(), address)
           && (kinds.empty() || std::ranges::find(kinds, kind) != kinds.end())
           && (!query_.open_only() || policy().has_live_events(kind)
               || kind == actors::replacements::kind);
  }

  void take_entry(uint32_t partition, uint64_t index, std::string_view entry) {
    if (!recent_)
      return visit_logged_records(partition, index, entry,
                                  std::bind_front(&tail_reader::is_wanted, this),
                                  std::bind_front(&tail_reader::take, this));
    if (auto* known = recent_->find(partition, index))
      return take_selected(partition, index, *known);
    recent_entries::entry added{{}, entry.size()};
    visit_logged_records(
      partition, index, entry, [](std::string_view) { return true; },
      [&added](const logged_record& x) {
        added.records.push_back({std::string{x.address}, x.position, std::string{x.bytes}});
      });
    take_selected(partition, index, recent_->add(partition, index, std::move(added)));
  }

  void take_selected(uint32_t partition, uint64_t index, recent_entries::entry& entry) {
    for (auto& x : entry.records)
      if (selection_->includes(x) && is_wanted(x.address))
        take({partition, index, x.address, x.position, x.bytes});
  }

  void take(const logged_record& x) {
    if (query_.digests() && query_.in_order())
      return digests_.add(x);
    bytes_ += x.bytes.size();
    newest_.push_back(x.copy());
    while (!query_.in_order()
           && (newest_.size() > limit_ || (bytes_ > max_bytes_ && newest_.size() > 1)))
      drop_oldest();
  }

  void drop_oldest() {
    bytes_ -= newest_.front().record().size();
    newest_.pop_front();
    out_.set_dropped(out_.dropped() + 1);
  }

  const storage::store& from_;
  const TailQuery& query_;
  const record_selection* selection_ = nullptr;
  recent_entries* recent_ = nullptr;
  size_t limit_;
  size_t max_bytes_;
  std::deque<TailRecord> newest_;
  size_t bytes_ = 0;
  record_digests digests_;
  TailBatch& out_;
};

} // namespace

TailBatch read_tail(const storage::store& from, const TailQuery& query,
                    const std::map<uint32_t, uint64_t>& committed, uint32_t partitions,
                    recent_entries* recent) {
  TailBatch out;
  // A query without cursors only finds the ends of the logs.
  const auto selection
    = recent && !query.cursor().empty() ? record_selection::of(query, partitions) : std::nullopt;
  for (uint32_t i = 0; i < partitions; ++i) {
    auto led = committed.find(i);
    if (led == committed.end()) {
      out.add_missing_partition(i);
      continue;
    }
    // Each has its share, so that a busy one does not push out the others.
    tail_reader reader{from, query, committed.size(), out};
    if (selection)
      reader.select(*selection, *recent);
    reader.read(i, led->second);
  }
  return out;
}

TailBatch merge_tails(const TailQuery& query, std::vector<TailBatch> batches) {
  TailBatch out;
  std::map<uint32_t, uint64_t> seen;
  // A partition that changes hands may be spoken for twice: who is further is right.
  std::map<uint32_t, size_t> speaker;
  for (size_t i = 0; i < batches.size(); ++i)
    for (auto& cursor : batches[i].cursor())
      if (auto [at, added] = seen.emplace(cursor.partition(), cursor.index());
          added || cursor.index() > at->second) {
        at->second = cursor.index();
        speaker[cursor.partition()] = i;
      }
  std::set<uint32_t> missing;
  for (size_t i = 0; i < batches.size(); ++i) {
    out.set_dropped(out.dropped() + batches[i].dropped());
    out.set_lost_entries(out.lost_entries() + batches[i].lost_entries());
    for (auto partition : batches[i].missing_partition())
      if (!speaker.contains(partition))
        missing.insert(partition);
    for (auto& record : *batches[i].mutable_record())
      if (speaker[record.partition()] == i)
        *out.add_record() = std::move(record);
  }
  for (auto& cursor : query.cursor())
    if (!seen.contains(cursor.partition()))
      seen[cursor.partition()] = cursor.index();
  for (auto& [partition, index] : seen) {
    auto& cursor = *out.add_cursor();
    cursor.set_partition(partition);
    cursor.set_index(index);
  }
  for (auto partition : missing)
    out.add_missing_partition(partition);
  // Those of an entry stay in their order.
  auto& records = *out.mutable_record();
  std::stable_sort(
    records.pointer_begin(), records.pointer_end(), [](const TailRecord* x, const TailRecord* y) {
      return std::pair{x->partition(), x->index()} < std::pair{y->partition(), y->index()};
    });
  return out;
}

// -- all nodes ------------------------------------------------------------------------------------

namespace {

Metrics merge_metrics(std::vector<Reply>& replies) {
  Metrics out;
  for (auto& reply : replies) {
    auto& part = *reply.mutable_admin()->mutable_metrics();
    out.set_cut(out.cut() || part.cut());
    for (auto& x : *part.mutable_metric())
      *out.add_metric() = std::move(x);
  }
  auto key = [](const Metric& x) {
    std::string labels;
    for (auto& label : x.label())
      labels += label.name() + '=' + label.value() + ',';
    return std::tuple{x.name(), labels, x.node()};
  };
  std::ranges::sort(*out.mutable_metric(), {}, key);
  return out;
}

} // namespace

Reply merge_replies(const AdminRequest& question, std::vector<Reply>& replies) {
  Reply out;
  auto& answer = *out.mutable_admin();
  switch (question.question_case()) {
    case AdminRequest::kActors: {
      std::vector<ActorsPage> pages;
      for (auto& reply : replies)
        pages.push_back(std::move(*reply.mutable_admin()->mutable_actors()));
      *answer.mutable_actors() = merge_pages(question.actors(), pages);
      break;
    }
    case AdminRequest::kTop: {
      std::vector<TopSample> samples;
      for (auto& reply : replies)
        samples.push_back(std::move(*reply.mutable_admin()->mutable_top()));
      *answer.mutable_top() = merge_samples(question.top(), samples);
      break;
    }
    case AdminRequest::kTail: {
      std::vector<TailBatch> batches;
      for (auto& reply : replies)
        batches.push_back(std::move(*reply.mutable_admin()->mutable_tail()));
      *answer.mutable_tail() = merge_tails(question.tail(), std::move(batches));
      break;
    }
    case AdminRequest::kMetrics:
      *answer.mutable_metrics() = merge_metrics(replies);
      break;
    case AdminRequest::kCompact:
      for (auto& reply : replies)
        answer.mutable_compaction()->MergeFrom(reply.admin().compaction());
      break;
    case AdminRequest::kConfirmTime:
      for (auto& reply : replies)
        answer.mutable_confirmed_time()->MergeFrom(reply.admin().confirmed_time());
      break;
    case AdminRequest::kRebuild:
      for (auto& reply : replies)
        answer.mutable_rebuilds()->MergeFrom(reply.admin().rebuilds());
      break;
    case AdminRequest::kStatuses:
      for (auto& reply : replies)
        answer.mutable_statuses()->MergeFrom(reply.admin().statuses());
      std::ranges::sort(*answer.mutable_statuses()->mutable_node(), {},
                        [](auto& x) { return x.node().id(); });
      break;
    case AdminRequest::kGateways:
      for (auto& reply : replies)
        answer.mutable_gateways()->MergeFrom(reply.admin().gateways());
      std::ranges::sort(*answer.mutable_gateways()->mutable_gateway(), {},
                        [](auto& x) { return x.actor().node(); });
      break;
    case AdminRequest::kSupervisors:
      for (auto& reply : replies)
        answer.mutable_supervisors()->MergeFrom(reply.admin().supervisors());
      std::ranges::sort(*answer.mutable_supervisors()->mutable_node(), {},
                        [](auto& x) { return x.node(); });
      break;
    default:
      for (auto& reply : replies) {
        const auto& part = reply.admin().snapshot();
        auto& sum = *answer.mutable_snapshot();
        sum.set_entities(sum.entities() + part.entities());
        sum.set_logs(sum.logs() + part.logs());
      }
  }
  return out;
}

} // namespace touchline::cluster
