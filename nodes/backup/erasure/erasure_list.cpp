#include "nodes/backup/erasure/erasure_list.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/erasure/stored_tenant.hpp"

#include <algorithm>
#include <utility>

#include <xxhash.h>

namespace touchline::nodes {

void add_ledger_record(erasure_list& to, std::string_view bytes) {
  Record record;
  record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
  for (const auto& stored : record.event()) {
    ErasureEvent event;
    event.ParseFromString(stored);
    if (event.has_ordered())
      to.insert_or_assign(event.ordered().subject().id(), dated_erasure{event.ordered()});
    else if (const auto at = to.find(event.advanced().id()); at != to.end())
      at->second.rewritten_ms
        = std::min<std::int64_t>(at->second.rewritten_ms, record.handled_ms());
  }
}

storage::result<erasure_list> read_dated_erasures(const storage::store& from) {
  erasure_list out;
  const auto visit = [&out](std::uint64_t, std::string_view bytes) {
    add_ledger_record(out, bytes);
    return true;
  };
  return read_whole_stream(from, std::string{actors::erasure_ledger_address}, visit).map([&out] {
    return std::move(out);
  });
}

bool add_erasures(erasure_list& to, const erasure_list& more) {
  auto is_changed = false;
  for (const auto& [id, x] : more) {
    const auto [at, is_new] = to.try_emplace(id, x);
    is_changed = is_changed || is_new || x.rewritten_ms < at->second.rewritten_ms;
    // The whole entry, because a finished erasure has pseudonyms in place of user names.
    if (x.rewritten_ms < at->second.rewritten_ms)
      at->second = x;
  }
  return is_changed;
}

std::uint64_t erasure_hash(const std::string& id) {
  return XXH3_64bits(id.data(), id.size());
}

std::set<std::uint64_t> rewritten_hashes(const erasure_list& erasures) {
  std::set<std::uint64_t> out;
  for (const auto& [id, x] : erasures)
    if (x.rewritten_ms != not_rewritten_ms)
      out.insert(erasure_hash(id));
  return out;
}

} // namespace touchline::nodes
