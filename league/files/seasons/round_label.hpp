// What the round, stage and group of a match say about its place in a season or a cup.
#pragma once

#include "league/files/season_source.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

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

/// What a name suggests, from the most to the least likely to count towards a table.
enum class stage_sort : std::uint8_t {
  /// "Regular Season", "Round 3", "Group stage" or nothing.
  regular,
  /// A name that suggests no role: "Championship", "North".
  named,
  group,
  half_season,
  /// "Relegation", "Qualifying".
  promotion,
  /// "Final stage", "Cup".
  finals,
  play_off,
  /// Not even part of a split division: "Semi-finals", "Third place".
  knock_out,
  friendly,
};

/// The stage of a season that a match belongs to. All matchdays of a stage have the same label.
struct stage_label {
  stage_sort sort = stage_sort::regular;
  /// "Apertura", "Play-offs".
  std::string phase{};
  std::string group{};
  /// Only if it is not an ordinary round.
  std::string round{};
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
  stage_label stage{};
};

/// The label of each match.
std::vector<round_label> read_round_labels(std::span<const named_match> matches);

/// Whether a competition's name is that of a cup or tournament.
bool is_cup_name(std::string_view name);

/// Whether a name can stand for a team that is not known yet: "W49", "2B", "Runner-up Group A".
bool may_be_placeholder(std::string_view name);

} // namespace touchline::league
