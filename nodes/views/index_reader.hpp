// Reads pages and counts from a `view_index`.
#pragma once

#include "nodes/views/view_index.hpp"

namespace touchline::nodes {

/// A page ends once its rows have this size.
inline constexpr std::size_t max_view_page_bytes = std::size_t{2} << 20;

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

protected:
  /// Returns when the view is active, and all changes that the reader must see have been noted.
  virtual view_index::done prepare(const view<void>& of, int64_t deadline_ms) = 0;

private:
  view_index::done read(std::string_view name, const view_range& range,
                        const std::function<void(const stored_view&, row_table&, key_range)>& use);

  view_index& index_;
  const int64_t timeout_ms_;
  std::atomic<bool> is_incomplete_ = false;
  std::mutex mutex_;
  std::map<std::pair<std::string_view, view_scope>, uint64_t> tickets_;
};

} // namespace touchline::nodes
