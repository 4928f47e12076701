// Looks people up in a league's merges and transfers.
#pragma once

#include "messages/league/clubs/person_links.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::actors {

/// Transfers that suspensions and registrations can follow. Beyond that, the oldest is forgotten.
inline constexpr int max_followed_transfers = 4'096;

/// Ids whose first merge has a known time. Beyond that, the oldest is forgotten.
inline constexpr int max_first_merges = 8'192;

/// Applies a change, as PersonLinks describes it.
void update_links(const PersonLinks& change, PersonLinks& links);

/// The person who has an id. If it was never merged, that is their only id.
MergedPerson person_with(const PersonLinks& links, const std::string& id);

/// For many lookups. The links must outlive it.
class person_index {
public:
  explicit person_index(const PersonLinks& links);

  /// The id of the person who has this id. It may be the argument itself.
  std::string_view person_of(std::string_view id) const;

  /// All ids of that person.
  std::vector<std::string> ids_of(const std::string& id) const;

  /// The transfers of the player with this key, oldest first.
  std::span<const PlayerMove* const> moves_of(std::string_view key) const;

  /// When an id was first merged. 0 if that is not known.
  int64_t first_merged_ms(std::string_view id) const;

  /// Whether a key has been merged or transferred.
  bool is_linked(std::string_view key) const;

  /// Whether this is the last team that a key was transferred to, or else the one that issued it.
  bool plays_for(const std::string& key, const std::string& team) const;

  /// Whether a key has ever been transferred from or to a team.
  bool has_moved_with(std::string_view key, std::string_view team) const;

  /// Whether a key's transfers place it in a team on a date. On the date of a transfer, it is in
  /// both teams.
  bool was_with(std::string_view key, std::string_view team, std::string_view date) const;

private:
  std::map<std::string_view, const MergedPerson*> people_;
  std::map<std::string_view, std::vector<const PlayerMove*>> moves_;
  std::map<std::string_view, int64_t> first_merged_ms_;
};

} // namespace touchline::actors
