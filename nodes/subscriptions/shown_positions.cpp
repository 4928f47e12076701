#include "nodes/subscriptions/shown_positions.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "nodes/records/stored_state.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

/// A feed grows by far fewer records than this in a millisecond.
constexpr uint64_t positions_per_ms = 1'000;

storage::result<Replacement> read_replacement(const storage::store& from,
                                              const std::string& tenant) {
  const auto address = actors::replacements_address(tenant);
  return from.last_position(address).and_then([&](uint64_t last) -> storage::result<Replacement> {
    if (last == 0)
      return Replacement{};
    return read_state_of<Replacement>(from, address).map_error([](const std::string& why) {
      return storage::storage_error{storage::error_code::closed, why};
    });
  });
}

} // namespace

storage::result<shown_positions> shown_positions::read(const storage::store& from,
                                                       const std::string& feed) {
  const auto base = read_position_base(from);
  if (!base)
    return tl::unexpected{base.error()};
  if (*base == 0)
    return shown_positions{};
  return read_replacement(from, tenant_of_feed(feed)).map([&](const Replacement& last) {
    shown_positions out;
    out.spans_.assign(last.spans().begin(), last.spans().end());
    if (out.spans_.empty())
      out.add_restore(0, *base);
    return out;
  });
}

uint64_t shown_positions::shown(uint64_t position) const {
  uint64_t base = 0;
  for (const auto& span : spans_)
    if (position > span.after())
      base = span.base();
  return position + base;
}

std::optional<uint64_t> shown_positions::own(uint64_t shown) const {
  auto position = shown;
  for (const auto& span : spans_)
    if (shown > span.after() + span.base())
      position = shown - span.base();
  return this->shown(position) == shown ? std::optional{position} : std::nullopt;
}

void shown_positions::add_restore(uint64_t length, uint64_t base) {
  std::erase_if(spans_, [length](const auto& x) { return x.after() >= length; });
  spans_.emplace_back().set_after(length);
  spans_.back().set_base(base);
}

storage::result<uint64_t> read_position_base(const storage::store& from) {
  return read_replacement(from, {}).map([](const Replacement& x) { return x.position_base(); });
}

uint64_t next_position_base(uint64_t last_base, int64_t now_ms) {
  constexpr int64_t year_2200_ms = 7'258'118'400'000;
  const auto time_ms = static_cast<uint64_t>(std::clamp<int64_t>(now_ms, 1, year_2200_ms));
  // If the clock was ahead at the last restore, the time still tells two new restores apart.
  return time_ms * positions_per_ms > last_base ? time_ms * positions_per_ms : last_base + time_ms;
}

} // namespace touchline::nodes
