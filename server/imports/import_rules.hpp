// The rules that an import brings: written out by the caller, or in Touchline's own exports.
#pragma once

#include "messages/league/matches/match_rules.hpp"
#include "server/imports/import_plan.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// Gives the teams that rules name other keys, and drops what is about a team whose key is empty.
using key_mapping = std::function<std::string(const std::string&)>;
void rekey_rules(const key_mapping& key_of, SeasonRules& rules);

/// Rules that are written out, with what only the season itself can say.
SeasonRules with_season(SeasonRules written, const SeasonRules& season);

/// Written rules may name a team by its key or its name. Entries about other teams are dropped with
/// a note, as they may be meant for another division of the file.
SeasonRules with_team_keys(SeasonRules written, const league::season_file& file,
                           const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                           std::vector<phrase>& notes);

/// Adds a note if written rules have fields that only other commands can set.
void report_unused_rules(const SeasonRules& written, bool is_cup, std::vector<phrase>& notes);

/// The teams, rules and cup in an export, as it has them. Nothing if they cannot be read.
std::optional<FixtureList> parse_exported(const league::season_file& file);

/// The commands that repeat a decision.
import_command adjustment_command(const Adjustment& x, bool is_cup = false);
import_command withdrawal_command(const Withdrawal& x, bool is_cup = false);

/// Adds the teams of an export that left before the first result, and so have no match in it.
void add_departed_teams(league::season_file& file);

/// The rules and the order of teams that an export has, with the keys of `file.teams`; or what is
/// wrong with them, as a sentence.
tl::expected<FixtureList, phrase> read_exported(const league::season_file& file);

/// Makes the matches of an export what they were before a withdrawal or an early end struck them
/// off, and marks those after a split: the same decisions will be made again.
/// @param with_walkovers false if a withdrawal must wait for a split, which needs its walkovers
void rewind_decisions(const SeasonRules& exported, bool with_walkovers, league::season_file& file);

} // namespace touchline::server
