// A file's cup in the catalogue's terms.
#pragma once

#include "league/cup_files/cup_layout.hpp"
#include "server/imports/cups/cup_import_plan.hpp"

#include <map>
#include <string>

namespace touchline::nodes {

/// The format and draws of a cup that was read from another program's file.
/// @param teams for each of the file's
cup_description describe_cup(const league::season_file& file, const league::cup_layout& layout,
                             const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// The rules of a new cup: the points and tie-breaks that the file suggests, unless the caller has
/// chosen others.
SeasonRules rules_of_new_cup(const league::season_file& file, const import_target& target,
                             const import_choice& choice,
                             const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// The teams, rules, format and draws in Touchline's export of a cup.
tl::expected<FixtureList, phrase> read_cup_export(const league::season_file& file);

/// Gives the teams that an export's rules and format name the keys that they have in `league`, and
/// removes what belongs only to the league that it came from.
void adopt_cup_export(const std::map<std::string, std::string>& keys, const std::string& league,
                      FixtureList& exported);

} // namespace touchline::nodes
