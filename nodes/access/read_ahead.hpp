// Reads whole entities of a cluster before they are asked for, many at a time: for commands that go
// through all of them in the order of their addresses, which would wait for an answer each.
#pragma once

#include "nodes/access/read_channel.hpp"
#include "nodes/cluster/store_query.pb.h"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// Bytes that are read ahead, of all partitions together; of one of them at a time at most, and in
/// the beginning: who does not go on in order soon has little that he did not want.
inline constexpr std::size_t max_read_ahead_bytes = std::size_t{64} << 20;
inline constexpr std::size_t max_ahead_page_bytes = std::size_t{2} << 20;
inline constexpr std::size_t min_ahead_page_bytes = std::size_t{16} << 10;

/// Who reads states goes through several kinds side by side, a pyramid at a time. So many have
/// pages of their own; further ones share theirs.
inline constexpr std::size_t max_ahead_kinds = 8;

/// For one thread at a time. What it gives may be older than the question, as old as the last page.
class read_ahead {
public:
  /// `with_states`: snapshots, and the records behind them; else all records.
  read_ahead(read_channel& channel, std::uint32_t partitions, bool with_states);

  bool with_states() const noexcept { return with_states_; }

  /// What is known of an entity; null when it has to be asked for by itself. Good until the next
  /// call.
  const StoreReply::Entity* find(std::string_view address);

private:
  using reply = std::optional<StoreReply::Entities>;

  /// Entities of one partition behind `after`, and the page behind them that is on its way.
  struct part {
    std::string after;
    StoreReply::Entities page;
    bool is_there = false;
    /// How often it was asked for something.
    std::size_t used = 0;
    std::size_t bytes = min_ahead_page_bytes;
    std::future<reply> next;
  };

  bool covers(const part& x, std::string_view address) const;
  std::future<reply> ask(std::uint32_t partition, std::string after, std::size_t bytes);
  bool take_next(part& x);
  part& part_of(std::uint32_t partition, std::string_view address);
  bool turn_to(part& x, std::uint32_t partition, std::string_view address);

  read_channel& channel_;
  const std::uint32_t partitions_;
  const bool with_states_;
  /// By kind and partition.
  std::map<std::string, std::vector<part>, std::less<>> parts_;
  /// Nodes of an earlier version do not know the question, and not everybody may ask it.
  bool is_refused_ = false;
};

/// Visits what a page of a stream has from a position on, as a store would. Nothing when the page
/// ends before that.
std::optional<storage::read_progress> visit_page(const StoreReply::Stream& page, std::uint64_t from,
                                                 const storage::read_limits& limits,
                                                 const storage::record_visitor& visit);

} // namespace touchline::nodes
