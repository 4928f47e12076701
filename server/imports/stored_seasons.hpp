// What a division or cup already has, as far as it decides where a file goes.
#pragma once

#include "server/imports/import_plan.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// Seasons that a file is compared with: those nearest to it in time.
inline constexpr size_t max_compared_seasons = 6;

/// Reads one division or cup, and no other. After a failure, it appears to have no seasons.
class stored_seasons {
public:
  stored_seasons(entity_access& access, std::string league);

  const std::optional<refusal>& failure() const { return failure_ ? failure_ : reads_.failure(); }

  bool is_empty() const { return keys_.empty(); }

  /// Whether its newest season has this name.
  bool is_called(const std::string& name);

  /// Reads at most max_compared_seasons.
  void read_around(int year);

  /// What `read_around` has read, the nearest first.
  const std::vector<league::stored_season>& nearest() const { return nearest_; }

  /// The file's matches between the keys that its teams have in the league. Call it after
  /// `read_around`, which finds the time zone.
  std::vector<league::plain_match> matches_of(const league::season_file& file,
                                              const import_choice& choice);

private:
  bool exists(const std::string& season);

  stored_entities store_;
  std::string league_;
  optional_reads reads_;
  /// The last has a season. Others may have been removed.
  std::vector<std::string> keys_;
  std::vector<league::stored_season> nearest_;
  std::string time_zone_;
  std::optional<refusal> failure_;
};

/// Whether a division or cup has no seasons yet.
tl::expected<bool, refusal> is_new_division(entity_access& access, const std::string& key);

} // namespace touchline::server
