// Reads an entity from a store, and runs the functions of views on its state.
#pragma once

#include "nodes/records/state_replay.hpp"
#include "touchline/view.hpp"

#include <memory>
#include <string>

namespace touchline {
class Record;
} // namespace touchline

namespace touchline::nodes {

/// An entity whose rows exceed one of these limits counts as unreadable.
inline constexpr std::size_t max_view_key_bytes = std::size_t{2} << 10;
inline constexpr std::size_t max_view_row_bytes = std::size_t{1} << 20;
inline constexpr std::size_t max_entity_key_bytes = std::size_t{8} << 20;
inline constexpr std::size_t max_entity_row_bytes = std::size_t{32} << 20;

/// An entity's rows in one view.
struct derived_rows {
  detail::encoded_rows all = {};
  /// Why the entity is unreadable; empty if it is not.
  std::string problem = {};
  bool has_events = true;
};

/// The group of an entity; empty in a view without groups.
std::string_view view_group_of(const view<void>& of, std::string_view address);

/// Whether a record deletes or redacts its entity, which changes it without any event.
bool removes_data(const Record& record);

/// Whether a record can change an entity's rows. Null stands for one that cannot be parsed.
bool can_change_rows(const detail::view_source& source, const Record* record);

class viewed_entity {
public:
  /// An entity that does not exist.
  viewed_entity() = default;

  /// Fails only if another attempt may succeed. A damaged or blocked entity is not a failure.
  static tl::expected<viewed_entity, refusal> read(const storage::store& from, std::string address,
                                                   bool needs_state);

  /// An entity that has never recorded an event has no rows. Fails like `read`.
  tl::expected<derived_rows, refusal> rows_in(const detail::view_source& source) const;

  bool exists() const noexcept { return !address_.empty(); }

  /// Of its last record when the read began. The state may be newer.
  uint64_t position() const noexcept { return position_; }
  int64_t handled_ms() const noexcept { return handled_ms_; }

private:
  tl::expected<void, refusal> load(const storage::store& from, bool needs_state);
  detail::encoded_rows run(const detail::view_source& source, const std::string& key) const;

  const storage::store* from_ = nullptr;
  std::string address_;
  uint64_t position_ = 0;
  int64_t handled_ms_ = 0;
  /// Null if it has no events, or cannot be read.
  std::unique_ptr<state_replay> replay_;
  std::string problem_;
};

} // namespace touchline::nodes
