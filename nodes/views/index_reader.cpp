#include "nodes/views/index_reader.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/application/key_encoding.hpp"
#include "touchline/signing.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::nodes {

namespace {

key_range keys_in_range(const stored_view& stored, const view_range& range) {
  const auto prefix = stored.row_prefix() + range.prefix.bytes();
  auto out = key_range::with_prefix(
    range.starts_with.empty() ? prefix : prefix + encoded_text_prefix(range.starts_with));
  out.from = std::max(out.from, prefix + range.from.bytes());
  if (!range.to.empty())
    out.to = std::min(out.to, prefix + range.to.bytes());
  return out;
}

/// A cursor is the end of a row's stored key, which has an address after the row's own key.
bool is_view_cursor(std::string_view bytes) {
  bytes.remove_prefix(encoded_key_size(bytes));
  return bytes.starts_with('\0') && bytes.find('/') != std::string_view::npos;
}

} // namespace

view_index::done index_reader::read(std::string_view name, const view_range& range,
                                    const std::string& after, const std::optional<view_slots>& only,
                                    const range_visitor& use) {
  const auto* source = find_view(name);
  if (!source)
    return refuse(NOT_FOUND, "The application has no view called \"" + excerpt(name) + "\".");
  const auto scope = source->of.group_of ? first_text_of_key(range.prefix.bytes()) : std::nullopt;
  const auto slots = only && !scope ? *only : slots_of_read(source->of, range);
  std::unique_lock guard{mutex_};
  std::optional<view_index::ticket> ticket;
  // After the whole view has been brought up to date, its groups need not be.
  for (const auto& refreshed : {view_scope{}, scope})
    if (const auto known = tickets_.find({source->of.name, refreshed});
        !ticket && known != tickets_.end() && includes(known->second.slots, slots))
      ticket = known->second;
  if (!ticket) {
    guard.unlock();
    const auto deadline_ms = actors::system_clock().steady_ms() + timeout_ms_;
    auto issued = prepare(source->of, slots, deadline_ms).and_then([&] {
      return index_.refresh(name, scope, deadline_ms);
    });
    if (!issued)
      return tl::unexpected{std::move(issued.error())};
    guard.lock();
    ticket = tickets_[{source->of.name, scope}] = *issued;
  }
  // A group's keys need no filter.
  const auto filter = scope ? all_view_slots() : slots;
  return index_.read(name, *ticket, slots, [&](const stored_view& stored, row_table& table) {
    stored.visit_slots(table, stored.unreadable(scope), filter, [&](const key_range& keys) {
      table.scan(keys, [this](std::string_view, std::string_view) {
        is_incomplete_ = true;
        return false;
      });
      return !is_incomplete_;
    });
    auto keys = keys_in_range(stored, range);
    if (!after.empty())
      keys.start_after(stored.row_prefix() + range.prefix.bytes() + after);
    stored.visit_slots(table, keys, filter,
                       [&](const key_range& part) { return use(stored, table, part); });
  });
}

tl::expected<slot_page, refusal> index_reader::read_slots(std::string_view name,
                                                          const view_range& range,
                                                          const std::optional<view_slots>& slots) {
  if (range.limit > max_page_rows)
    return refuse(INVALID_ARGUMENT,
                  fmt::format("A page has at most {} rows. Lower the limit, and use `after` for "
                              "further pages.",
                              max_page_rows));
  const auto after = range.after.empty() ? std::nullopt : from_base64(range.after);
  if (!range.after.empty() && (!after || !is_view_cursor(*after)))
    return refuse(INVALID_ARGUMENT, "`after` is not valid. Use the `next` of the previous page.");
  const auto limit = page_limit_of(range);
  slot_page out;
  auto& page = out.page;
  std::string last;
  std::size_t bytes = 0;
  const auto collect = [&](const stored_view& stored, row_table& table, const key_range& keys) {
    const auto prefix = stored.row_prefix();
    table.scan(keys, [&](std::string_view key, std::string_view value) {
      if (page.rows.size() == limit || bytes >= max_view_page_bytes) {
        page.next = to_base64(last.substr(range.prefix.bytes().size()));
        return false;
      }
      last = key.substr(prefix.size());
      bytes += key.size() + value.size();
      page.rows.push_back(
        {last.substr(0, encoded_key_size(last)), std::string{value}, stored.address_in(key)});
      if (slots)
        out.cursors.push_back(last.substr(range.prefix.bytes().size()));
      return true;
    });
    return page.next.empty();
  };
  return read(name, range, after.value_or(""), slots, collect).map([&out] {
    return std::move(out);
  });
}

tl::expected<uint64_t, refusal> index_reader::count_slots(std::string_view name,
                                                          const view_range& range,
                                                          const std::optional<view_slots>& slots) {
  uint64_t out = 0;
  const auto add_up = [&out](const stored_view&, row_table& table, const key_range& keys) {
    out += table.count(keys);
    return true;
  };
  return read(name, range, {}, slots, add_up).map([&out] { return out; });
}

tl::expected<view_page<detail::encoded_row>, refusal> index_reader::read_rows(
  std::string_view name, const view_range& range) {
  return read_slots(name, range, {}).map([](slot_page&& x) { return std::move(x.page); });
}

tl::expected<uint64_t, refusal> index_reader::count_rows(std::string_view name,
                                                         const view_range& range) {
  return count_slots(name, range, {});
}

} // namespace touchline::nodes
