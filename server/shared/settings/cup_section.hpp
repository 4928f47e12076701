// The section `pyramid.cup` of a configuration file: a cup that a simulated pyramid plays every
// season. The keys are those of config/england.conf.
#pragma once

#include "messages/league/competitions/cup_values.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "nodes/configuration/settings_section.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace touchline::server {

/// The round in which a tier's teams enter. Both count from 0.
struct cup_entry {
  size_t tier = 0;
  size_t round = 0;
};

struct cup_configuration {
  std::string name;
  DrawMethod draw = DRAW_EACH_ROUND;
  /// For every round but the final, which is one match on a neutral ground.
  TieRules rules;
  /// From the top tier down.
  std::vector<cup_entry> entries;
};

/// All teams enter in the first round, and every tie is one match with extra time.
cup_configuration default_cup(const PyramidCreate& pyramid);

/// The number of rounds that the cup has, or a sentence that says why it cannot be played.
tl::expected<size_t, std::string> count_cup_rounds(const cup_configuration& cup,
                                                   const PyramidCreate& pyramid);

/// Keys that are missing keep the values of `default_cup`. The file keeps the mistakes.
cup_configuration read_cup_section(nodes::settings_section from, const PyramidCreate& pyramid);

} // namespace touchline::server
