// Opens, marks and saves the index. view_refresh.cpp reads the entities.
#include "nodes/views/view_index.hpp"

#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/views/row_encoding.hpp"

#include <algorithm>
#include <thread>

namespace touchline::nodes {

namespace {

// The rows about the index itself. Those of views begin with a lower-case letter.
constexpr const char* index_cursors_row = "C";
constexpr const char* index_epoch_row = "E";
constexpr const char* index_newest_row = "N";
constexpr const char* index_slots_row = "S";
constexpr const char* index_view_rows = "V";

constexpr std::size_t max_listed_problems = 10;

std::vector<std::string> kinds_of_view(std::string_view name) {
  std::vector<std::string> out;
  for (const auto& source : installed_application().views)
    if (source->of.name == name)
      out.push_back(source->kind + '/');
  std::ranges::sort(out);
  return out;
}

refusal views_not_saved(const storage::storage_error& why) {
  return {UNAVAILABLE, "The gateway cannot save its views: " + why.text + '.'};
}

} // namespace

view_index::view_index(view_index_setup setup, std::unique_ptr<storage::store> saved)
  : setup_{std::move(setup)},
    table_{std::in_place, std::move(saved)} {
  const auto add = [this](const std::string& name) {
    const auto* declared = find_view(name);
    if (views_.contains(name))
      return;
    order_.push_back(&views_.emplace(name, kept_view{{name, declared}}).first->second);
    if (declared && !declared->of.is_lazy)
      order_.back()->kinds = kinds_of_view(name);
  };
  for (const auto& source : installed_application().views)
    add(std::string{source->of.name});
  table_->scan(key_range::with_prefix(index_view_rows),
               [&](std::string_view key, std::string_view) {
                 add(std::string{key.substr(1)});
                 return true;
               });
  held_ = table_->find(index_slots_row).transform(decoded_slots).value_or(all_view_slots());
  load();
}

void view_index::load() {
  store_slots(held_);
  const auto value_of = [this](const std::string& key) { return table_->find(key).value_or(""); };
  epoch_ = std::max(epoch_, stored_field_reader{value_of(index_epoch_row)}.number());
  begin_epoch();
  cursors_.clear();
  const auto saved_cursors = value_of(index_cursors_row);
  for (stored_field_reader fields{saved_cursors}; !fields.rest.empty();) {
    const auto partition = static_cast<uint32_t>(fields.number());
    cursors_[partition] = fields.number();
  }
  for (auto* x : order_) {
    const auto saved = value_of(index_view_rows + x->stored.name());
    stored_field_reader fields{saved};
    const bool is_same = fields.number() == saved_version(*x) && !x->kinds.empty();
    x->is_building = (!is_same || fields.number() != 0) && !x->stored.is_on_demand();
    begin_scan(*x, is_same && fields.number() == 0 ? scan_need::precaution : scan_need::required);
    begin_sweep(*x);
  }
}

void view_index::reset(const std::function<std::unique_ptr<storage::store>()>& open) {
  const lock guard{mutex_};
  table_.emplace(open());
  changed_in_.fill(++generation_);
  ++scans_begun_;
  load();
}

std::optional<storage::storage_error> view_index::failure() {
  const lock guard{mutex_};
  return table_->blocks().failure();
}

void view_index::note_newest(const std::string& address, const viewed_entity& entity) {
  const auto saved = table_->find(index_newest_row).value_or("");
  stored_field_reader fields{saved};
  const bool is_same = fields.text() == address;
  const auto handled_ms = static_cast<uint64_t>(entity.handled_ms());
  // The address of a deleted entity may be a person's name, which an erasure must not leave here.
  if (!entity.exists() && is_same)
    table_->set(index_newest_row, std::nullopt);
  else if (handled_ms > fields.number())
    table_->set(index_newest_row, stored_fields(address, handled_ms, entity.position()));
}

tl::expected<bool, refusal> view_index::has_same_history() {
  lock guard{mutex_};
  const auto saved = table_->find(index_newest_row);
  guard.unlock();
  if (!saved)
    return true;
  stored_field_reader fields{*saved};
  const auto address = fields.text();
  const auto handled_ms = static_cast<int64_t>(fields.number());
  const auto position = fields.number();
  const auto is_same
    = setup_.entities.read_record(address, position)
        .and_then([&](const auto& bytes) -> storage::result<bool> {
          if (Record record; bytes)
            return record.ParseFromString(*bytes) && record.handled_ms() == handled_ms;
          return setup_.entities.read_tombstone(address).map(
            [position](const auto& deleted) { return deleted && deleted->position > position; });
        });
  if (!is_same && is_same.error().code != storage::error_code::damaged)
    return refuse(UNAVAILABLE, is_same.error().text + '.');
  return is_same.value_or(false);
}

// -- changes --------------------------------------------------------------------------------------

void view_index::begin_epoch() {
  table_->set(index_epoch_row, stored_fields(++epoch_));
}

void view_index::begin_scan(kept_view& x, scan_need need) {
  x.scan = need;
  x.scanned_to.clear();
  x.scanned_groups.clear();
  x.worked_to.clear();
  store_view(x);
  if (setup_.on_change)
    setup_.on_change(x.stored.name(), {});
}

/// Release 0.4.0 knows no slots, and must not take a part of a view for the whole.
uint64_t view_index::saved_version(const kept_view& x) const {
  return x.stored.version() + (holds_all_ ? 0 : 1);
}

void view_index::store_view(const kept_view& x) {
  table_->set(index_view_rows + x.stored.name(),
              stored_fields(x.kinds.empty() ? 0 : saved_version(x), x.is_building,
                            x.scan == scan_need::required));
}

void view_index::end_build(kept_view& x) {
  if (std::exchange(x.is_building, false))
    store_view(x);
}

std::vector<std::string> view_index::held_views() {
  const lock guard{mutex_};
  std::vector<std::string> out;
  for (const auto* x : order_)
    if (!x->kinds.empty() && holds_any(*x))
      out.push_back(x->stored.name());
  return out;
}

void view_index::store_slots(const view_slots& slots) {
  held_ = slots;
  holds_all_ = slots.all();
  table_->set(index_slots_row, holds_all_ ? std::nullopt : std::optional{encoded_slots(slots)});
}

void view_index::activate(std::string_view name) {
  const lock guard{mutex_};
  auto& x = named(name);
  if (!x.kinds.empty())
    return;
  x.kinds = kinds_of_view(name);
  x.is_building = true;
  begin_epoch();
  begin_scan(x, scan_need::required);
}

void view_index::mark(kept_view& x, const std::string& address, const stale_mark& with) {
  table_->set(x.stored.mark_key(address), with.bytes());
  x.has_due_marks = x.has_due_marks || with.due_ms != no_view_deadline;
  if (setup_.on_change)
    setup_.on_change(x.stored.name(), x.stored.group_of(address));
}

bool view_index::note_record(const std::string& address, uint64_t position, const Record* record) {
  lock guard{mutex_};
  // Saving is left to those who add rows for as long as possible, because all readers wait for
  // this.
  if (!make_room(guard, 2))
    return false;
  const auto kind = kind_of(address);
  for (const auto& source : installed_application().views) {
    if (source->kind != kind || named(source->of.name).kinds.empty())
      continue;
    auto& x = named(source->of.name);
    if (!holds(x, address)) {
      if (setup_.on_change && can_change_rows(*source, record))
        setup_.on_change(x.stored.name(), x.stored.group_of(address));
      continue;
    }
    const auto saved = table_->find(x.stored.mark_key(address));
    if (!saved && !can_change_rows(*source, record) && x.stored.has_events(*table_, address))
      continue;
    const auto earlier = stale_mark::parse(saved.value_or(""));
    stale_mark later{epoch_, position, record && record->ends_entity()};
    // Deleted and erased data must not wait for a reader.
    const bool can_wait
      = x.stored.is_on_demand() && !later.is_deleted
        && !(record && actors::is_redaction(*record) && x.stored.contains(*table_, address));
    later.due_ms
      = can_wait ? no_view_deadline : actors::system_clock().steady_ms() + view_refresh_ms;
    if (earlier.epoch == epoch_)
      later.due_ms = std::min(later.due_ms, earlier.due_ms);
    mark(x, address, later);
  }
  return true;
}

void view_index::note_gap() {
  const lock guard{mutex_};
  ++scans_begun_;
  begin_epoch();
  for (auto* x : order_)
    begin_scan(*x, scan_need::required);
}

void view_index::recheck() {
  const lock guard{mutex_};
  begin_epoch();
  for (auto* x : order_)
    begin_scan(*x, std::max(x->scan, scan_need::precaution));
}

void view_index::note_cursors(cursors reached) {
  const lock guard{mutex_};
  cursors_ = std::move(reached);
}

view_index::cursors view_index::noted_cursors() {
  const lock guard{mutex_};
  return cursors_;
}

// -- reading --------------------------------------------------------------------------------------

view_index::done view_index::read(std::string_view name, const ticket& issued,
                                  const view_slots& slots,
                                  const std::function<void(const stored_view&, row_table&)>& use) {
  const lock guard{mutex_};
  use(named(name).stored, *table_);
  auto is_valid = includes(issued.slots, slots);
  for (uint32_t i = 0; issued.generation != generation_ && i < view_slot_count; ++i)
    is_valid = is_valid && (!slots[i] || changed_in_.at(i) <= issued.generation);
  if (!is_valid || table_->blocks().failure())
    return tl::unexpected{views_unavailable()};
  return {};
}

view_status view_index::status_of(const kept_view& x) {
  view_status out{x.stored.name(),
                  x.scan == scan_need::required && !x.stored.is_on_demand() ? "checking" : "ready",
                  table_->count(key_range::with_prefix(x.stored.row_prefix())),
                  table_->count(x.stored.entities()),
                  x.stored.is_on_demand() && !x.has_due_marks ? 0 : table_->count(x.stored.marks()),
                  table_->count(x.stored.unreadable())};
  if (x.kinds.empty() || x.is_building)
    out.stage = x.kinds.empty() ? "unused" : "building";
  if (!holds_any(x))
    out.stage = "elsewhere";
  const auto slots = x.stored.slots();
  out.percent_held = static_cast<uint32_t>(100 * (held_ & slots).count() / slots.count());
  table_->scan(x.stored.unreadable(), [&](std::string_view key, std::string_view why) {
    out.problems.push_back(x.stored.address_in(key).append(": ").append(why));
    return out.problems.size() < max_listed_problems;
  });
  return out;
}

std::vector<view_status> view_index::status() {
  const lock guard{mutex_};
  return status_of_all();
}

std::optional<std::vector<view_status>> view_index::status_if_idle() {
  const lock guard{mutex_, std::try_to_lock};
  return guard ? std::optional{status_of_all()} : std::nullopt;
}

std::vector<view_status> view_index::status_of_all() {
  std::vector<view_status> out;
  for (const auto& [name, x] : views_)
    if (find_view(name))
      out.push_back(status_of(x));
  return out;
}

uint64_t view_index::uncompressed_bytes() {
  const lock guard{mutex_};
  return table_->blocks().size() * row_block_bytes;
}

// -- saving ---------------------------------------------------------------------------------------

view_index::done view_index::save_step(lock& guard) {
  if (!table_->is_saving()) {
    std::string saved;
    for (const auto& [partition, index] : cursors_)
      add_stored_fields(saved, partition, index);
    table_->set(index_cursors_row, std::move(saved));
  }
  if (const auto written = table_->save_step(); !written)
    return tl::unexpected{views_not_saved(written.error())};
  table_->blocks().trim();
  if (table_->is_saving()) {
    // A mutex is not fair, so readers get their turn only during a pause.
    guard.unlock();
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
    guard.lock();
  }
  return {};
}

view_index::done view_index::make_room(lock& guard, std::size_t times_full) {
  while (table_->times_full() >= times_full)
    if (auto saved = save_step(guard); !saved)
      return saved;
  return {};
}

view_index::done view_index::save() {
  lock guard{mutex_};
  // First the save that may be under way, then the changes since it began.
  for (auto rounds = table_->is_saving() ? 2 : 1;
       rounds > 0 && (is_closed_ || table_->has_unsaved_changes());
       rounds -= table_->is_saving() ? 0 : 1)
    if (auto saved = save_step(guard); !saved)
      return saved;
  return {};
}

view_index::done view_index::move_to(std::unique_ptr<storage::store> target) {
  lock guard{mutex_};
  for (auto* x : order_)
    if (auto updated = x->stored.is_on_demand()
                         ? update_known(guard, *x)
                         : catch_up(guard, *x, {}, scan_need::none, no_view_deadline);
        !updated)
      return updated;
  // No erasure reaches the rows of slots that were given up. The lock is kept from here on.
  for (auto* x : order_)
    while (sweep_page(*x)) {
    }
  while (table_->has_unsaved_changes())
    if (const auto written = table_->save_step(); !written)
      return tl::unexpected{views_not_saved(written.error())};
  return table_->blocks().move_to(std::move(target)).map_error(views_not_saved);
}

} // namespace touchline::nodes
