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

view_index::done index_reader::read(
  std::string_view name, const view_range& range,
  const std::function<void(const stored_view&, row_table&, key_range)>& use) {
  const auto* source = find_view(name);
  if (!source)
    return refuse(NOT_FOUND, "The application has no view called \"" + excerpt(name) + "\".");
  const auto scope = source->of.group_of ? first_text_of_key(range.prefix.bytes()) : std::nullopt;
  std::unique_lock guard{mutex_};
  // After the whole view has been brought up to date, its groups need not be.
  auto known = tickets_.find({source->of.name, std::nullopt});
  if (known == tickets_.end())
    known = tickets_.find({source->of.name, scope});
  const bool is_new = known == tickets_.end();
  tl::expected<uint64_t, refusal> ticket = is_new ? 0 : known->second;
  guard.unlock();
  if (is_new) {
    const auto deadline_ms = actors::system_clock().steady_ms() + timeout_ms_;
    ticket = prepare(source->of, deadline_ms).and_then([&] {
      return index_.refresh(name, scope, deadline_ms);
    });
    if (!ticket)
      return tl::unexpected{std::move(ticket.error())};
    guard.lock();
    tickets_[{source->of.name, scope}] = *ticket;
  }
  return index_.read(name, *ticket, [&](const stored_view& stored, row_table& table) {
    table.scan(stored.unreadable(scope), [this](std::string_view, std::string_view) {
      is_incomplete_ = true;
      return false;
    });
    use(stored, table, keys_in_range(stored, range));
  });
}

tl::expected<view_page<detail::encoded_row>, refusal> index_reader::read_rows(
  std::string_view name, const view_range& range) {
  if (range.limit > max_page_rows)
    return refuse(INVALID_ARGUMENT,
                  fmt::format("A page has at most {} rows. Lower the limit, and use `after` for "
                              "further pages.",
                              max_page_rows));
  const auto after = range.after.empty() ? std::nullopt : from_base64(range.after);
  if (!range.after.empty() && (!after || !is_view_cursor(*after)))
    return refuse(INVALID_ARGUMENT, "`after` is not valid. Use the `next` of the previous page.");
  const std::size_t limit = range.limit == 0 ? default_page_rows : range.limit;
  view_page<detail::encoded_row> out;
  const auto collect = [&](const stored_view& stored, row_table& table, key_range keys) {
    const auto prefix = stored.row_prefix();
    if (after)
      keys.start_after(prefix + range.prefix.bytes() + *after);
    std::string last;
    std::size_t bytes = 0;
    table.scan(keys, [&](std::string_view key, std::string_view value) {
      if (out.rows.size() == limit || bytes >= max_view_page_bytes) {
        out.next = to_base64(last.substr(range.prefix.bytes().size()));
        return false;
      }
      last = key.substr(prefix.size());
      bytes += key.size() + value.size();
      out.rows.push_back(
        {last.substr(0, encoded_key_size(last)), std::string{value}, stored.address_in(key)});
      return true;
    });
  };
  return read(name, range, collect).map([&out] { return std::move(out); });
}

tl::expected<uint64_t, refusal> index_reader::count_rows(std::string_view name,
                                                         const view_range& range) {
  uint64_t out = 0;
  const auto add_up = [&out](const stored_view&, row_table& table, const key_range& keys) {
    out = table.count(keys);
  };
  return read(name, range, add_up).map([&out] { return out; });
}

} // namespace touchline::nodes
