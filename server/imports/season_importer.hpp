// Brings a season up to date from a file: reads what the league knows, and says to it what the file
// has more.
#pragma once

#include "messages/runtime/header.hpp"
#include "server/imports/divisions/season_update.hpp"
#include "server/imports/season_player.hpp"
#include "server/shared/reads/season_client.hpp"

#include <functional>
#include <string>

namespace touchline::server {

/// Imports seasons into a league system, one after the other. What was recorded before, in this
/// process or an earlier one, is found and not said again: an import that was interrupted goes on
/// when it is started again.
class season_importer {
public:
  /// `per_second`: results per second at most; 0 for as fast as it goes. Once `stop` says so no
  /// more are sent, and the import ends with UNAVAILABLE.
  season_importer(nodes::league_access& access, double per_second, progress& display,
                  std::function<bool()> stop = {});

  /// Records say from now on that this one sent what follows.
  void speak_for(origin who) { client_.speak_for(std::move(who)); }

  /// Sends as the one that `speak_for` has named.
  season_client& client() noexcept { return client_; }

  /// What an import would do. Changes nothing.
  tl::expected<season_update, refusal> preview(const league::season_file& file,
                                               const import_choice& choice,
                                               const std::string& file_name);

  /// Sends the plan of a preview, and waits until all of it has taken effect. What the league
  /// refuses of single matches is in the report. Does nothing while there is a question.
  tl::expected<season_update, refusal> apply(season_update plan);

  /// Plays a season that was played: its sponsors and the rules of its squads first, then the
  /// import. Changes nothing when the league has another result than the file, unless the choice is
  /// to keep it.
  tl::expected<played_season, refusal> replay(const league::season_file& file,
                                              const import_choice& choice,
                                              const std::string& file_name,
                                              const std::vector<SponsorCreate>& sponsors,
                                              const LeagueRules& rules);

  /// Undoes one import, all of it or none, and keeps later changes. The newest one if `import` is
  /// empty.
  tl::expected<update_report, refusal> undo(const std::string& league, const std::string& season,
                                            const std::string& import);

private:
  nodes::league_access& access_;
  season_client client_;
  pace pace_;
  progress& display_;
  std::function<bool()> stop_;
};

} // namespace touchline::server
