// The names, tiers and order of the divisions and cups in /v1/leagues.
#pragma once

#include "messages/leagues.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace touchline::front {

/// The name of an undescribed division is in its newest season, which is costly to read. One list
/// reads so many seasons for the first time, and so many that have changed. Until a later list
/// reads them, the others have their key, or their earlier name.
inline constexpr std::size_t max_new_names_per_list = 256;
inline constexpr std::size_t max_changed_names_per_list = 64;

struct listed_division {
  std::string key;
  /// The newest last.
  std::vector<std::string> seasons;
  /// Under a former key, the division that it has become, without former keys.
  Division division;
  /// The league that it belongs to now.
  std::string pyramid;
  std::string pyramid_name;
};

/// Reads an entity only when it has new records. Not thread safe; waits for the store.
class listed_names {
public:
  /// Completes divisions of which key and seasons are known, and sorts them.
  storage::result<void> describe(const storage::store& from, std::vector<listed_division>& all);

  /// Whether the last call may have left a key in place of a name.
  bool has_unread() const { return new_names_ >= max_new_names_per_list; }

private:
  template <class Value>
  struct cached {
    std::string address;
    uint64_t position = 0;
    Value value;
  };

  /// What the newest season of an undescribed division or a cup says about it.
  struct heading {
    std::string name;
    bool is_cup = false;
  };

  storage::result<void> read_leagues(const storage::store& from);
  heading heading_of(const storage::store& from, const listed_division& division);
  const League& league_with(const std::string& division) const;
  const League& league_with_cup(const std::string& cup) const;

  /// By the league's key, and by the division's.
  std::map<std::string, cached<League>, std::less<>> leagues_;
  std::map<std::string, cached<heading>> names_;
  /// Seasons that the present list has read.
  std::size_t new_names_ = 0;
  std::size_t changed_names_ = 0;
};

} // namespace touchline::front
