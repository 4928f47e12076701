#include "nodes/backup/erasure/erased_records.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "nodes/backup/merged_backups.hpp"
#include "storage/streams/record_facts.hpp"

#include <map>
#include <optional>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

class erased_records final : public league_records {
public:
  erased_records(const erasure_list& erasures, clean_part clean, std::uint32_t partitions)
    : scope_{erasures, std::move(clean)},
      partitions_{partitions} {}

  tl::expected<void, std::string> prepare(const records_opener& open,
                                          const std::function<bool()>& stop) {
    const auto renamed = open().and_then([&](const auto& x) { return scope_.learn(*x, stop); });
    if (!renamed)
      return tl::unexpected{renamed.error()};
    for (const auto& x : *renamed) {
      dropped_.insert(x.address);
      if (!x.new_address.empty())
        added_[order_of(x.new_address)] = x.last_position;
    }
    return open().map([this](std::unique_ptr<league_records> x) { from_ = std::move(x); });
  }

  tl::expected<bool, std::string> next_entity(std::string& address) override {
    while (next_.empty() && !at_end_) {
      auto found = from_->next_entity(next_);
      if (!found)
        return found;
      at_end_ = !*found;
      if (at_end_ || dropped_.contains(next_))
        next_.clear();
    }
    is_added_ = !added_.empty() && (at_end_ || added_.begin()->first < order_of(next_));
    if (is_added_) {
      const auto entry = added_.extract(added_.begin());
      address = entry.key().second;
      tombstone_ = pseudonyms_tombstone(address, entry.mapped());
      return true;
    }
    if (at_end_)
      return false;
    address = std::exchange(next_, {});
    has_erasures_ = scope_.select(address);
    return true;
  }

  tl::expected<bool, std::string> next_records(BackupEntity& out) override {
    if (is_added_) {
      out = std::exchange(tombstone_, {});
      return out.has_deleted_ms();
    }
    auto found = from_->next_records(out);
    if (!found || !*found || !has_erasures_)
      return found;
    auto position = out.first();
    for (auto& bytes : *out.mutable_record()) {
      if (auto* editor = scope_.editor_for(
            position, written_period(out, storage::facts_of(bytes).handled_ms).from_ms()))
        replace(bytes, editor->edit_record(position, bytes));
      ++position;
    }
    if (out.has_deleted_ms())
      if (auto* editor
          = scope_.editor_for(any_position, written_period(out, out.deleted_ms()).from_ms()))
        replace(*out.mutable_tombstone(), editor->edit_tombstone(out.tombstone()));
    return true;
  }

  tl::expected<bool, std::string> next_letter(BackupLetter& out) override {
    auto found = from_->next_letter(out);
    while (found && *found && dropped_.contains(address_of_letter(out)))
      found = from_->next_letter(out);
    if (!found || !*found || !scope_.select(address_of_letter(out)))
      return found;
    if (DeadLetter letter; letter.ParseFromString(out.letter()))
      if (auto* editor = scope_.editor_for(any_position, letter.cause().time_ms()))
        replace(*out.mutable_letter(), editor->edit_dead_letter(out.letter()));
    return true;
  }

private:
  using order = std::pair<std::uint32_t, std::string>;

  order order_of(const std::string& address) const {
    return {actors::partition_of(address, partitions_), address};
  }

  static void replace(std::string& bytes, std::optional<std::string> edited) {
    if (edited)
      bytes = std::move(*edited);
  }

  static BackupEntity pseudonyms_tombstone(const std::string& address, std::uint64_t position) {
    EntityRedact request;
    request.set_tombstone_position(position);
    BackupEntity out;
    out.set_address(address);
    out.set_first(position);
    out.set_last(position);
    out.set_tombstone(actors::rewrite_of(request).tombstone_record);
    out.set_deleted_ms(storage::facts_of(out.tombstone()).handled_ms);
    return out;
  }

  erasure_scope scope_;
  std::uint32_t partitions_;
  std::unique_ptr<league_records> from_;
  /// Renamed accounts: their old addresses, and the positions of the tombstones still to be given.
  std::set<std::string> dropped_;
  std::map<order, std::uint64_t> added_;
  /// The entity that `from_` is at, until it is given.
  std::string next_;
  bool at_end_ = false;
  bool has_erasures_ = false;
  bool is_added_ = false;
  BackupEntity tombstone_;
};

tl::expected<void, std::string> find_tombstones(league_records& index, clean_part& out) {
  for (std::string address;;) {
    auto more = index.next_entity(address);
    if (!more || !*more)
      return more.map([](bool) {});
    for (BackupEntity part; more && *more;) {
      more = index.next_records(part);
      if (more && *more && part.has_deleted_ms())
        out.deleted[address] = part.first();
    }
    if (!more)
      return tl::unexpected{more.error()};
  }
}

} // namespace

opened_records open_erased(const records_opener& open, const erasure_list& erasures,
                           const std::function<bool()>& stop, clean_part clean,
                           std::uint32_t partitions) {
  if (erasures.empty())
    return open();
  auto out = std::make_unique<erased_records>(erasures, std::move(clean), partitions);
  if (const auto done = out->prepare(open, stop); !done)
    return tl::unexpected{done.error()};
  return std::unique_ptr<league_records>{std::move(out)};
}

opened_records open_erased_backups(const std::vector<stored_backup>& backups,
                                   const optional_key& key, std::size_t letters_of,
                                   const erasure_list& erasures,
                                   const std::function<bool()>& stop) {
  const auto open = [&]() -> opened_records {
    return merged_backups::open(backups, backup_section::records, key, letters_of);
  };
  const auto& erased = backups.back().head.erased();
  clean_part clean{{erased.begin(), erased.end()}};
  if (!clean.erased.empty())
    if (const auto found
        = merged_backups::open(backups, backup_section::index, key).and_then([&](const auto& x) {
            return find_tombstones(*x, clean);
          });
        !found)
      return tl::unexpected{found.error()};
  // These erasures came after all records of the backups, whatever the nodes' clocks said.
  auto applied = erasures;
  for (auto& [id, x] : applied)
    if (!clean.erased.contains(erasure_hash(id)))
      x.rewritten_ms = not_rewritten_ms;
  return open_erased(open, applied, stop, std::move(clean), backups.back().head.partitions());
}

} // namespace touchline::nodes
