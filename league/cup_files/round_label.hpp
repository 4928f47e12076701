// What the round, stage and group of a match say about its place in a cup.
#pragma once

#include "league/files/season_source.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::league {

enum class round_kind : std::uint8_t {
  /// "Round 2", "League phase" or nothing. The pairings decide what it is.
  plain,
  group,
  knock_out,
  third_place,
  /// A play-off between level teams of a group, a match for a lower place, or a plate.
  extra,
};

struct round_label {
  round_kind kind = round_kind::plain;
  /// The name without its leg or matchday: "Semi-finals", "Group A".
  std::string name{};
  /// The same for all spellings of the name.
  std::string key{};
  /// The number of teams that the name implies, such as 8 for the quarter-finals, or else 0.
  std::size_t teams = 0;
  /// True for "Group A", false for "Group stage".
  bool names_one_group = false;
  bool is_leg = false;
  bool is_replay = false;
};

round_label read_round_label(const named_match& match);

/// Whether a competition's name is that of a cup or tournament.
bool is_cup_name(std::string_view name);

/// Whether a name can stand for a team that is not known yet: "W49", "2B", "Runner-up Group A".
bool may_be_placeholder(std::string_view name);

} // namespace touchline::league
