// A queue that serves shares in turn, and each share's items in order.
#pragma once

#include "actors/runtime/fairness/share_counts.hpp"

#include <algorithm>
#include <list>
#include <map>
#include <utility>

namespace touchline::actors {

/// The first item of a share waits for at most one item of each other share. Not thread safe.
template <class Item>
class fair_queue {
public:
  /// See `share_counts::has_room`.
  bool has_room(const share_key& share, std::size_t limit) const {
    return counts_.has_room(share, limit);
  }

  /// The result is valid until the item is taken out.
  Item& push(const share_key& share, Item item) {
    auto& line = lines_[share];
    if (line.empty())
      turns_.push_back(share);
    counts_.add(share);
    return line.emplace_back(std::move(item));
  }

  /// The queue must not be empty.
  Item pop() {
    // The share that was served last goes to the back only now, behind those that came meanwhile.
    if (turns_.front() == served_)
      turns_.splice(turns_.end(), turns_, turns_.begin());
    served_ = turns_.front();
    auto& line = lines_.at(turns_.front());
    auto out = std::move(line.front());
    line.pop_front();
    counts_.remove(turns_.front());
    if (line.empty()) {
      lines_.erase(turns_.front());
      turns_.pop_front();
    }
    return out;
  }

  /// The first item of `share` that matches; null for none.
  template <class Predicate>
  Item* find(const share_key& share, Predicate matches) {
    const auto line = lines_.find(share);
    if (line == lines_.end())
      return nullptr;
    const auto at = std::ranges::find_if(line->second, matches);
    return at == line->second.end() ? nullptr : &*at;
  }

  std::size_t size() const noexcept { return counts_.total(); }
  bool empty() const noexcept { return turns_.empty(); }

private:
  share_counts counts_;
  std::map<share_key, std::list<Item>> lines_;
  std::list<share_key> turns_;
  std::optional<share_key> served_;
};

} // namespace touchline::actors
