#include "storage/streams/overlaid_store.hpp"

#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace touchline::storage {

using verb = write_batch::operation::verb;

result<void> overlaid_store::commit(std::span<const write_batch> batches) {
  if (auto gathered = operations_.gather(batches); !gathered)
    return gathered;
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    const auto& op = operations_[i];
    if (operations_.superseded(i))
      continue;
    auto& entries = tables_[static_cast<std::size_t>(op.where)];
    const auto place = entries.try_emplace(std::string{op.key}).first;
    if (op.what == verb::erase)
      place->second.reset();
    else
      place->second.emplace(op.value);
  }
  return {};
}

result<std::optional<std::string>> overlaid_store::get(table where, std::string_view key) const {
  const auto changed = in(where).find(key);
  if (changed == in(where).end())
    return below_->get(where, key);
  if (!changed->second)
    return std::nullopt;
  const auto payload = payload_of(where, key, *changed->second);
  if (!payload)
    return tl::make_unexpected(payload.error());
  return std::string{*payload};
}

// Uses the index below. It may name records that are erased here, which `find_flow` allows.
result<void> overlaid_store::find_recent_flow(std::string_view id, std::size_t limit,
                                              std::vector<record_range>& out) const {
  for (const auto& [key, value] : in(table::streams)) {
    if (!value || out.size() >= limit)
      continue;
    const auto record = payload_of(table::streams, key, *value);
    if (!record)
      return tl::make_unexpected(record.error());
    if (const auto [address, suffix] = split_key(key); facts_of(*record).flow == id)
      out.push_back({std::string{address}, read_big_endian(suffix), read_big_endian(suffix)});
  }
  return below_->find_recent_flow(id, limit, out);
}

// A scan does not find the groups that are only in the journal below.
result<std::vector<std::string>> overlaid_store::groups() const {
  auto out = ordered_store::groups();
  const auto all = below_->groups();
  const auto scanned = below_->ordered_store::groups();
  if (!out || !all || !scanned)
    return !out ? out : !all ? all : scanned;
  std::ranges::set_difference(*all, *scanned, std::back_inserter(*out));
  std::ranges::sort(*out);
  out->erase(std::unique(out->begin(), out->end()), out->end());
  return out;
}

// The one entry below where a step leads.
result<std::optional<overlaid_store::entry>> overlaid_store::entry_below(
  table where, const scan_step& to) const {
  std::optional<entry> found;
  auto done = below_->scan(
    where, to, [&found](std::string_view key, std::string_view value) -> result<scan_step> {
      found.emplace(key, value);
      return scan_step::stop();
    });
  if (!done)
    return tl::make_unexpected(std::move(done.error()));
  return found;
}

// The first entry whose key is at least `key`.
result<std::optional<overlaid_store::entry>> overlaid_store::entry_from(table where,
                                                                        std::string key) const {
  for (;;) {
    auto below = entry_below(where, scan_step::from(key));
    if (!below)
      return below;
    const auto changed = in(where).lower_bound(key);
    if (changed == in(where).end() || (*below && (*below)->first < changed->first))
      return below;
    if (changed->second)
      return entry{changed->first, *changed->second};
    // Erased: the next key is this one and a zero.
    key = changed->first + '\0';
  }
}

// The last entry whose key is less than `key`.
result<std::optional<overlaid_store::entry>> overlaid_store::entry_before(table where,
                                                                          std::string key) const {
  for (;;) {
    auto below = entry_below(where, scan_step::before(key));
    if (!below)
      return below;
    auto changed = in(where).lower_bound(key);
    if (changed == in(where).begin())
      return below;
    --changed;
    if (*below && (*below)->first > changed->first)
      return below;
    if (changed->second)
      return entry{changed->first, *changed->second};
    key = changed->first;
  }
}

result<void> overlaid_store::scan(table where, scan_step begin, const scan_visitor& visit) const {
  // Most tables are as they were.
  if (in(where).empty())
    return below_->scan(where, begin, visit);
  std::optional<entry> place;
  for (auto step = begin; step.what != scan_step::kind::stop;) {
    const auto key
      = step.what == scan_step::kind::next ? place->first + '\0' : std::string{step.key};
    auto found
      = step.what == scan_step::kind::before ? entry_before(where, key) : entry_from(where, key);
    if (!found)
      return tl::make_unexpected(std::move(found.error()));
    if (!*found)
      return {};
    place = std::move(*found);
    auto next = visit(place->first, place->second);
    if (!next)
      return tl::make_unexpected(std::move(next.error()));
    step = *next;
  }
  return {};
}

} // namespace touchline::storage
