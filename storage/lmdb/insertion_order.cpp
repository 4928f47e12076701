#include "storage/lmdb/insertion_order.hpp"

namespace touchline::storage {

namespace {

/// One in so many rows of this size fits into the room that splits leave; 0 if none does. More
/// would split the pages again. The fewer rows a page of 4 KiB holds, the fuller a split leaves it.
std::size_t filler_interval(const ordered_operation& op) {
  constexpr std::size_t nine_rows_a_page = 440;
  constexpr std::size_t seven_rows_a_page = 570;
  constexpr std::size_t five_rows_a_page = 800;
  const auto bytes = op.key.size() + op.value.size();
  if (bytes <= nine_rows_a_page)
    return 3;
  if (bytes <= seven_rows_a_page)
    return 4;
  return bytes <= five_rows_a_page ? 5 : 0;
}

/// Whether no other operation depends on when this one is done. It has both neighbours.
bool may_come_last(const ordered_operations& operations, std::size_t i) {
  using kind = write_batch::operation::verb;
  const auto& op = operations[i];
  const auto& next = operations[i + 1];
  if (op.key == next.key || split_key(op.key).name != split_key(next.key).name)
    return false;
  if (op.what == kind::append)
    return operations.follows(i) && operations.follows(i + 1);
  return op.what == kind::put && op.where == table::commands;
}

} // namespace

std::vector<std::size_t> insertion_order(const ordered_operations& operations, std::size_t first,
                                         std::size_t end) {
  std::vector<std::size_t> out;
  std::vector<std::size_t> fillers;
  out.reserve(end - first);
  for (std::size_t i = first, run = 0; i < end; ++i) {
    if (operations.superseded(i))
      continue;
    const auto interval = filler_interval(operations[i]);
    const auto is_filler
      = interval > 0 && ++run >= interval && i + 1 < end && may_come_last(operations, i);
    (is_filler ? fillers : out).push_back(i);
    run = is_filler ? 0 : run;
  }
  out.insert(out.end(), fillers.begin(), fillers.end());
  return out;
}

} // namespace touchline::storage
