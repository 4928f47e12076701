// A sum over the content of each group, kept up to date by the transactions that change it:
// replicas that hold the same have the same sum.
#pragma once

#include "storage/layout.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// The key of the sums in table meta.
inline constexpr std::string_view sums_row = "touchline/content-sums";

/// The group, from 0, that an address belongs to.
using group_function = std::function<std::size_t(std::string_view address)>;

/// Adds up the checksums that every value has in its header, so that neither the order of writes
/// nor what was there in between matters. One thread writes; any may read.
class content_sums {
public:
  content_sums(group_function group_of, std::size_t groups);

  /// A row with this value comes or goes, in the transaction that is under way.
  void add(table where, std::string_view key, std::string_view value) noexcept;
  void remove(table where, std::string_view key, std::string_view value) noexcept;

  /// Forgets what was added and removed since the last transaction.
  void roll_back() noexcept { pending_ = committed_; }
  void commit() noexcept;

  /// The row that keeps them, for the transaction with this number; and back, if that was the last
  /// one that wrote to the store. False: they have to be added up anew.
  std::string encode(std::uint64_t transaction) const;
  bool decode(std::string_view row, std::uint64_t transaction) noexcept;

  /// The row for a copy of a store, whose transaction `to` holds what the store's `from` does.
  /// Empty if the row was out of date.
  static std::string renumbered(std::string_view row, std::uint64_t from, std::uint64_t to);

  /// As of the last transaction. Thread safe.
  std::uint64_t of(std::size_t group) const noexcept { return shown_[group]; }

private:
  std::uint64_t* sum_of(table where, std::string_view key) noexcept;

  group_function group_of_;
  std::vector<std::uint64_t> pending_;
  std::vector<std::uint64_t> committed_;
  std::vector<std::atomic<std::uint64_t>> shown_;
};

} // namespace touchline::storage
