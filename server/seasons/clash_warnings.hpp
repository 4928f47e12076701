// Warnings about the double bookings that a command causes, or would cause.
#pragma once

#include "messages/schedules.hpp"
#include "nodes/access/answer_review.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// Warnings in one answer. When there are more, one last warning says how many.
inline constexpr size_t max_clash_warnings = 20;

/// The matches that a command is about.
struct changed_matches {
  /// The tenant of one of the league's divisions.
  std::string pyramid;
  std::string season;
  /// Matches as they are after the command; only `league` and `after` are used. One with the number
  /// 0 is new.
  std::vector<ChangedMatch> matches = {};
  /// The command has changed nothing, so `matches` replace the stored ones.
  bool is_preview = false;
  /// The command is about all matches of these divisions too.
  std::vector<std::string> divisions = {};
  /// The command is about all matches of the league.
  bool is_about_all = false;
};

/// The clashes of a season that involve the changed matches. Pure.
std::vector<Clash> clashes_after(LeagueSeason season, const changed_matches& changed);

/// Reads the season and finds those clashes. If it cannot be read, the only warning says so.
/// Blocks.
std::vector<Clash> read_clash_warnings(league_access& access, const changed_matches& changed);

/// The warning that double bookings could not be checked.
Clash unchecked_warning();

/// Fills `warnings` in the answers to the commands that give a match a date, a ground or a referee.
class clash_review final : public answer_review {
public:
  /// Whether the answer to a message can have warnings.
  static bool applies_to(const message_info& info);

  /// Adds the `unchecked_warning` to an answer.
  static void skip(const message_info& info, std::string& reply);

  void review(league_access& access, const message_info& info,
              const google::protobuf::Message& command, std::string& reply) const override;
};

} // namespace touchline::nodes
