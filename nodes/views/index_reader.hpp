// Reads pages and counts from a `view_index`.
#pragma once

#include "nodes/views/view_index.hpp"

namespace touchline::nodes {

/// A page ends once its rows have this size.
inline constexpr std::size_t max_view_page_bytes = std::size_t{2} << 20;

/// The rows of a page that a range asks for.
inline std::size_t page_limit_of(const view_range& range) {
  return range.limit == 0 ? default_page_rows : range.limit;
}

/// The rows of some slots.
struct slot_page {
  view_page<detail::encoded_row> page;
  /// For each row: unique, in order, and the `after` for the following rows once it is in Base64.
  std::vector<std::string> cursors;
};

/// Refreshes each view or group once. Thread safe.
class index_reader : public view_reader {
public:
  /// `index` must outlive it. A read fails when it has waited for `timeout_ms`.
  index_reader(view_index& index, int64_t timeout_ms) : index_{index}, timeout_ms_{timeout_ms} {}

  bool is_incomplete() const override { return is_incomplete_; }
  tl::expected<view_page<detail::encoded_row>, refusal> read_rows(std::string_view name,
                                                                  const view_range& range) override;
  tl::expected<uint64_t, refusal> count_rows(std::string_view name,
                                             const view_range& range) override;

  /// The same for the groups in some slots. Without `slots` it returns no cursors.
  tl::expected<slot_page, refusal> read_slots(std::string_view name, const view_range& range,
                                              const std::optional<view_slots>& slots);
  tl::expected<uint64_t, refusal> count_slots(std::string_view name, const view_range& range,
                                              const std::optional<view_slots>& slots);

protected:
  /// Returns when the view is active, the slots are held, and all changes that the reader must see
  /// have been noted.
  virtual view_index::done prepare(const view<void>& of, const view_slots& slots,
                                   int64_t deadline_ms)
    = 0;

private:
  /// Returns false to skip the remaining keys.
  using range_visitor = std::function<bool(const stored_view&, row_table&, const key_range&)>;

  view_index::done read(std::string_view name, const view_range& range, const std::string& after,
                        const std::optional<view_slots>& only, const range_visitor& use);

  view_index& index_;
  const int64_t timeout_ms_;
  std::atomic<bool> is_incomplete_ = false;
  std::mutex mutex_;
  std::map<std::pair<std::string_view, view_scope>, view_index::ticket> tickets_;
};

} // namespace touchline::nodes
