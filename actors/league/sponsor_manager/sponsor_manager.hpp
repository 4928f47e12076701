// The sponsor manager of a pyramid: deals with its leagues and its teams, and what they paid to
// whom. Address: sponsor-manager/PYRAMID.
#pragma once

#include "actors/league/sponsor_manager/sponsor_manager.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "touchline/entity.hpp"

#include <vector>

namespace touchline::actors {

/// Sponsors of one pyramid: with all their payments they fit a snapshot of 16 MiB.
inline constexpr int max_sponsors = 200;
/// Largest amount per season, bonuses included, in minor units: ten trillion pounds.
inline constexpr int64_t max_sponsor_amount = 1'000'000'000'000'000;
/// Largest total of a sponsor, in minor units. A deal that has paid so much pays nothing more.
inline constexpr int64_t max_sponsor_total = 9'000'000'000'000'000'000;
/// Position bonuses of one deal: one for each position of the largest league.
inline constexpr int max_bonuses = 64;
/// Payments that the state keeps for each sponsor, the newest ones: all earlier ones are in the
/// stream.
inline constexpr int max_kept_payments = 512;
/// Leagues of a pyramid that money is paid for.
inline constexpr int max_paid_leagues = 4'096;
/// Paid seasons that are remembered for each league, those with the largest keys. A season before
/// all of them is refused, because nobody knows any more whether it was paid.
inline constexpr int max_paid_seasons = 256;

/// Shares of `amount` minor units by final position, the champion's first: of n teams, the champion
/// gets n parts, the next n - 1, the last one part. What integer division leaves over is given out
/// one unit each from the top, so that the shares add up to `amount`. `amount` is 0 to
/// max_sponsor_amount, `teams` 1 to 64.
std::vector<int64_t> shares_by_position(int64_t amount, int teams);

/// The context "sponsor-manager".
struct sponsor_manager {
  static constexpr std::string_view kind = "sponsor-manager";
  using state = SponsorManagerState;
  using event = SponsorManagerEvent;
  using messages
    = message_list<SponsorCreate, SponsorUpdate, SponsorRemove, SponsorPropose, SponsorAccept,
                   SponsorDistribute, InfoSeasonCompleted, InfoSeasonChanged, SponsorList,
                   InfoTeamCarried, SponsorAdopt, SponsorSettle>;
  using calls = message_list<SponsorSettle>;

  /// Adds a deal with a league or a team. Refuses bad names and amounts, bonuses whose positions
  /// overlap or are not 1 to 64, a start after the end, keys that are taken in the pyramid, and a
  /// 201st sponsor.
  static decided<event> decide(const state&, const SponsorCreate&, const header&);

  /// Changes a deal from the next distribution on: name, amount, bonuses, start and end.
  static decided<event> decide(const state&, const SponsorUpdate&, const header&);

  /// Forgets a deal. Refuses one that has paid: the ledgers of teams name it.
  static decided<event> decide(const state&, const SponsorRemove&, const header&);

  /// Keeps other terms with the deal, which runs on as it is; later ones take their place.
  static decided<event> decide(const state&, const SponsorPropose&, const header&);

  /// The deal has the terms from the next distribution on. Refuses terms that are not those that
  /// are offered, and owners of other teams than the deal's.
  static decided<event> decide(const state&, const SponsorAccept&, const header&);

  /// The season of a league is over: begins the distribution.
  static decided<event> decide(const state&, const InfoSeasonCompleted&, const header&);

  /// Pays every deal that runs on the season's last day, once per league and season: a deal with
  /// the league by final position, a deal with one of its teams whole, and bonuses on top. Sends
  /// sponsor.pay to each team that gets something. When the final table of a paid season was put
  /// right, what a position was paid goes to the team that has it now, by entries of their own, and
  /// the bonuses of deals with teams follow. A season that was paid, and then went on, is counted
  /// anew at its end: each team gets, or gives back, what is missing. Refuses a 65th league, and a
  /// season of which it is not known any more whether it was paid.
  static decided<event> decide(const state&, const SponsorDistribute&, const header&);

  /// A season was removed: the teams give back what was paid for it. One of the same name is paid
  /// as if there had been none.
  static decided<event> decide(const state&, const InfoSeasonChanged&, const header&);

  /// The deals with the league, and those with teams of its pyramid.
  static decided<event> decide(const state&, const SponsorList&, const header&);

  /// Sends the deals of a carried team, and of its old division, to the league that they joined.
  /// What was paid here stays in this league's books.
  static decided<event> decide(const state&, const InfoTeamCarried&, const header&);

  /// Adds such a deal, unless it has arrived before. Refuses a 201st sponsor.
  static decided<event> decide(const state&, const SponsorAdopt&, const header&);

  /// Replies with a season's outcome, after the season's payments have been sent.
  static decided<event> decide(const state&, const SponsorSettle&, const header&);
  static decided<event> decide(const state&, const replied<SponsorSettle>&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
