// What a player, a squad and an amount of money may be.
#pragma once

#include "messages/league/values.hpp"
#include "messages/runtime/text.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Players of a squad when a league sets no other number, and the most that it may set.
inline constexpr uint32_t max_squad = 64;
/// The highest shirt number.
inline constexpr uint32_t max_shirt_number = 99;
/// The highest weekly wage, in minor units: ten million pounds.
inline constexpr int64_t max_wage = 1'000'000'000;
/// The largest amount of money in one message, in minor units: ten trillion pounds.
inline constexpr int64_t max_amount = 1'000'000'000'000'000;
/// Transfer windows of a pyramid.
inline constexpr int max_windows = 12;
/// Confidential fields that a league opens: one of each kind.
inline constexpr int max_opened = 3;
/// Competitions for which a league has chosen what visitors get.
inline constexpr int max_published_choices = 1'024;

using squad_players = google::protobuf::RepeatedPtrField<Player>;

/// What is wrong with the details of a player, if anything: a bad name, position, shirt number
/// (1 to 99), date of birth, key or wage. The position, date of birth and key may be empty.
std::optional<phrase> check_player(const Player& x);

/// Gives each player who has no shirt number the lowest free one.
void number_squad(squad_players& squad);

/// What is wrong with a squad, if anything: a player, or two with one shirt number or key.
std::optional<phrase> check_squad(const squad_players& squad);

/// What is wrong with an amount of 0 to `limit` minor units, if anything. `what` begins the
/// sentence: "The fee".
std::optional<phrase> check_amount(const field_name& what, const Money& x,
                                   int64_t limit = max_amount);

/// What is wrong with the code of a currency, if anything.
std::optional<phrase> check_currency(const std::string& currency);

/// What is wrong with the rules of a league, if anything.
std::optional<phrase> check_league_rules(const LeagueRules& x);

/// What is wrong with the choices that are sent to the league of the competition `league`.
std::optional<phrase> check_choices(const std::string& league, const Disclosure& sent);

/// The most players that a squad may have under the rules.
uint32_t squad_limit(const LeagueRules& rules);

} // namespace touchline::actors
