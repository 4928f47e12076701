// Chooses the team and club of an approval, and finds what would prevent it.
#pragma once

#include "messages/league/clubs/clubs.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/entries/entry_applications.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// What an approval will create.
struct entry_plan {
  TeamCreate team;
  /// False for a team of the league that enters a cup.
  bool creates_team = true;
  /// Its key is empty for a new club.
  Club club;
};

/// Never picks an existing team or club by name alone, because the applicant gains rights to it.
tl::expected<entry_plan, refusal> plan_entry(const EntryApplication& entry, const EntryTerms& terms,
                                             const EntryApprove& approval,
                                             const reply_of<TeamDirectoryGet>& directory,
                                             const Clubs& clubs);

/// The command that adds the team to a cup.
tl::expected<CupUpdate, refusal> cup_with_entry(const Cup& cup, const TeamCreate& team,
                                                const EntryApprove& approval);

} // namespace touchline::actors
