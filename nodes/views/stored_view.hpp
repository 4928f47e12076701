// How one view is laid out in the table that all views share.
#pragma once

#include "nodes/records/stream_ends.hpp"
#include "nodes/views/row_table.hpp"
#include "nodes/views/view_slots.hpp"
#include "nodes/views/viewed_entity.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Says that an entity has to be read again.
struct stale_mark {
  /// The other fields hold only in this epoch. A new one begins at each start, and after a gap.
  uint64_t epoch = 0;
  /// The record that the store must have reached; 0 for any.
  uint64_t position = 0;
  bool is_deleted = false;
  /// By the steady clock, when it is read in the background.
  int64_t due_ms = 0;

  static stale_mark parse(std::string_view bytes);
  std::string bytes() const;
};

/// Which entities a reader needs: those of one group, or all.
using view_scope = std::optional<std::string>;

/// A view has five ranges of keys. Each begins with a letter and the view's name.
///
///   r  group, row key, address  the row
///   e  address                  the position and the code from which its rows were made
///   k  address                  the keys of its rows, with hashes of their values
///   m  group, address           its `stale_mark`
///   u  group, address           why it is unreadable
class stored_view {
public:
  /// `declared` is null for a view that the application no longer has.
  stored_view(std::string name, const detail::view_source* declared);

  const std::string& name() const noexcept { return name_; }
  std::string_view group_of(std::string_view address) const;
  uint32_t slot_of(std::string_view address) const { return slot_of_entity(declared_, address); }

  /// The slots that can have rows of the view.
  view_slots slots() const { return slots_of_read(declared_, {}); }

  /// Changes when the rows have to be made again.
  uint64_t version() const noexcept { return version_; }

  /// See `view_source::rows_of_records`.
  bool is_on_demand() const noexcept { return is_on_demand_; }

  std::string row_prefix() const { return prefix('r'); }
  key_range entities(const std::string& address_prefix = {}) const;
  key_range marks(const view_scope& scope = {}) const { return scoped('m', scope); }
  key_range unreadable(const view_scope& scope = {}) const { return scoped('u', scope); }
  std::string mark_key(const std::string& address) const;

  /// The address in the key of a row, a mark or an unreadable entity.
  std::string address_in(std::string_view key) const;

  /// The address in a key of `entities`.
  std::string entity_in(std::string_view key) const {
    return std::string{key.substr(name_.size() + 2)};
  }

  /// Calls `visit` with the parts of a range of rows or unreadable entities that lie in `slots`, in
  /// order, until it returns false.
  void visit_slots(row_table& table, key_range range, const view_slots& slots,
                   const std::function<bool(const key_range&)>& visit) const;

  bool contains(row_table& table, const std::string& address) const {
    return table.find(prefix('e') + address).has_value();
  }

  /// Whether this version's function has run, without failure, on the entity's state.
  bool has_events(row_table& table, const std::string& address) const;

  /// Like `page_of_stream_ends`, for the entities in the view. The position is 0 for one that
  /// is unreadable, or was read by another version.
  std::vector<stream_end> list(row_table& table, const std::string& address_prefix,
                               const std::string& after) const;

  /// The kinds of those entities, each with a slash.
  std::set<std::string> stored_kinds(row_table& table) const;

  /// Replaces an entity's rows. Without `derived`, it removes all that is stored about the entity.
  void replace(row_table& table, const std::string& address, uint64_t position,
               std::optional<derived_rows> derived) const;

private:
  std::string prefix(char letter) const { return letter + name_ + '\0'; }
  std::string encoded_group(std::string_view address) const;
  key_range scoped(char letter, const view_scope& scope) const;
  uint64_t position_in(std::string_view entry) const;

  std::string name_;
  view<void> declared_;
  bool is_on_demand_;
  uint64_t version_ = 0;
};

} // namespace touchline::nodes
