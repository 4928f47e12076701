// Finds deferred commands that no later record answers.
#pragma once

#include "storage/streams/record_facts.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace touchline::storage {

/// Takes consecutive records of one stream.
class unanswered_commands {
public:
  /// When the command's flow began, and the position of its record.
  using place = std::pair<std::int64_t, std::uint64_t>;

  void add(const record_facts& facts, std::uint64_t position) {
    if (facts.is_deferred)
      open_.emplace(facts.command, place{facts.began_ms, position});
    for (const auto id : facts.late_commands)
      open_.erase(std::string{id});
    if (facts.ends_entity)
      open_.clear();
  }

  bool empty() const noexcept { return open_.empty(); }

  /// By command id.
  std::map<std::string, place> take() { return std::exchange(open_, {}); }

private:
  std::map<std::string, place> open_;
};

} // namespace touchline::storage
