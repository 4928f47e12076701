// Records with the fields that storage reads, and passes of archiving over them.
#pragma once

#include "storage/streams/record_facts.hpp"
#include "storage/varint.hpp"
#include "tests/support/storage/fixtures.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>

namespace touchline::storage::test {

/// Part of the event in every record of `record_with`.
inline constexpr std::string_view event_text = "The home team has won. ";

/// A record with these facts, encoded as messages/runtime/record.proto says.
inline std::string record_with(const record_facts& facts) {
  const auto bytes = [](std::uint64_t field, std::string_view value) {
    std::string out;
    add_varint(out, field << 3 | 2);
    add_varint(out, value.size());
    return out.append(value);
  };
  const auto number = [](std::uint64_t field, std::uint64_t value) {
    std::string out;
    add_varint(out, field << 3);
    add_varint(out, value);
    return out;
  };
  auto record = bytes(2, bytes(2, facts.command) + bytes(5, facts.flow));
  for (int i = 0; i < 6; ++i)
    record += bytes(3, event_text);
  for (const auto id : facts.late_commands)
    record += bytes(9, bytes(1, id));
  return record + number(8, facts.is_deferred ? 1 : 0)
         + number(10, static_cast<std::uint64_t>(facts.handled_ms))
         + number(14, facts.ends_entity ? 1 : 0);
}

/// Archives everything, in blocks of about twelve records and in steps of two blocks.
inline archive_request small_steps() {
  archive_request request;
  request.options.block_bytes = 2'000;
  request.options.step_operations = 60;
  request.options.step_id_rows = 20;
  request.filter = [](std::string_view) { return true; };
  request.owner = "ow";
  request.everything = true;
  return request;
}

/// Commits the steps of one pass. Returns whether it left something for a later pass.
inline bool archive_pass(
  store& target, archive_request request, const std::function<void()>& after_step = [] {}) {
  for (bool is_pending = false;;) {
    auto step = value_of(target.plan_archiving(request));
    value_of(commit(target, value_of(write_batch::decode(step.batch.encode()))));
    after_step();
    is_pending = is_pending || step.is_pending;
    if (step.at_end)
      return is_pending;
    request.cursor = std::move(step.next_cursor);
  }
}

using content_rows = std::map<std::pair<table, std::string>, std::string>;

/// All rows of the content tables.
inline content_rows rows_of(const store& source) {
  content_rows rows;
  for (content_piece piece; !piece.at_end;) {
    piece = value_of(source.copy_content([](auto) { return true; }, piece.next_cursor, {}));
    for (const auto& op : piece.batch.operations())
      rows[{op.where, std::string{piece.batch.key(op)}}] = piece.batch.value(op);
  }
  return rows;
}

inline std::size_t count_of(const content_rows& rows, table where) {
  return static_cast<std::size_t>(
    std::ranges::count(rows, where, [](const auto& row) { return row.first.first; }));
}

inline std::size_t bytes_of(const content_rows& rows) {
  std::size_t bytes = 0;
  for (const auto& [key, value] : rows)
    bytes += key.second.size() + value.size();
  return bytes;
}

} // namespace touchline::storage::test
