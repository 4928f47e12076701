// Plans one step of archiving; see `store::plan_archiving` and docs/adr/0067-the-archive.md.
#pragma once

#include "storage/archive/archive_reader.hpp"
#include "storage/archive/archive_step.hpp"
#include "storage/streams/flow_rows.hpp"
#include "storage/streams/record_facts.hpp"

#include <set>
#include <string>
#include <string_view>

namespace touchline::storage {

/// A pass visits the entities that have rows in table `streams`, so an idle store costs nothing.
class archive_planner {
public:
  /// The arguments must outlive it.
  archive_planner(const ordered_store& from, const archive_request& request) noexcept
    : from_{from},
      reader_{from},
      request_{request} {}

  /// To be called once.
  result<archive_step> plan();

private:
  using step = ordered_store::scan_step;
  using key_set = std::set<std::string>;

  /// Whether an entity needs another step, after this one has been written.
  enum class work : std::uint8_t { finished, unfinished };

  // In archive_planner.cpp.
  result<bool> plan_entities(std::string after);
  result<work> plan_entity(const std::string& address);
  result<work> archive_records(const std::string& address, std::uint64_t last,
                               std::int64_t last_ms);
  result<record_block> open_block(const std::string& address);
  result<std::int64_t> fill_block(const std::string& address, record_block& block,
                                  std::uint64_t last);
  result<void> move_records(const std::string& address, const record_block& block,
                            std::uint64_t first);
  result<void> compress_snapshot(const std::string& address);
  result<std::optional<indexed_records>> read_entity_row(const std::string& address) const;
  void add_id_rows(const std::string& address, std::uint64_t position, const record_facts& facts,
                   key_set& out) const;
  result<void> forgive_damage(const storage_error& error);
  bool is_older(std::int64_t handled_ms, std::int64_t age_ms) const noexcept;
  bool is_full() const noexcept;

  // In archive_removal.cpp.
  result<work> put_tombstone(const std::string& address, std::uint64_t position,
                             std::string_view record);
  result<work> erase_deleted(const std::string& address, std::uint64_t deleted);
  result<work> erase_deleted_blocks(const std::string& address, std::uint64_t deleted);
  result<work> erase_rows(table where, const std::string& prefix,
                          const std::function<bool(std::string_view, std::string_view)>& is_erased);
  result<bool> plan_expiry(std::string after);
  result<work> expire_ids(const std::string& address, indexed_records indexed);
  void erase_id_rows(const key_set& keys);

  // In archive_rewrite.cpp.
  result<bool> plan_rewrite(const stream_rewrite& rewrite);
  result<void> rewrite_records(const std::string& address, stream_editor& editor);
  result<void> rewrite_remains(const std::string& address, stream_editor& editor);
  bool has_room_to_rewrite() const noexcept;

  /// The first byte of a cursor says which part of a pass it is in.
  static constexpr char entities_cursor = 'a';
  static constexpr char expiry_cursor = 'x';

  const ordered_store& from_;
  archive_reader reader_;
  const archive_request& request_;
  archive_step out_;
  flow_row_writer flows_;
  std::size_t id_rows_ = 0;
  std::size_t read_bytes_ = 0;
  /// The entity whose records were moved last.
  std::string indexed_address_;
};

} // namespace touchline::storage
