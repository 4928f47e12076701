// Links a season's history entries by the IDs of their rulings (ADR 140).
#pragma once

#include "messages/league/matches/rulings.hpp"
#include "server/history/undo_log.hpp"

#include <map>

namespace touchline::server {

/// What a season's record did, as far as undoing is concerned.
struct ruled_change {
  /// Of its history entry.
  std::string id;
  std::vector<touched_subject> touched;
  /// The subjects, such as a withdrawal, a draw or an import, that it cancels by name.
  std::vector<std::string> cancelled;
  /// Whether season.restore or decision.undo made it.
  bool is_undo_command = false;
  /// Whether it only takes over the division's settings.
  bool is_setting = false;
};

class season_rulings {
public:
  /// Takes the next record. The ruling's ID is 0 if it has none.
  std::shared_ptr<undo_mark> add(ruled_change change, const SeasonRuling& ruling);

  const undo_log& log() const { return log_; }

private:
  undo_links named_links(const SeasonRuling& ruling) const;
  undo_links links_of(const ruled_change& change, const SeasonRuling& ruling) const;

  undo_log log_;
  /// By the ruling's ID.
  std::map<std::uint32_t, std::shared_ptr<undo_mark>> marks_;
};

} // namespace touchline::server
