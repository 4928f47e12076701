// The import of one file, for commands and the HTTP route alike: read it, plan and check all of its
// seasons, and store them only if no question is open.
#pragma once

#include "server/imports/imported_season.hpp"
#include "server/imports/league_divisions.hpp"
#include "server/imports/season_importer.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

using import_quota_check
  = std::function<std::optional<refusal>(const std::vector<imported_season>&)>;

struct import_request {
  std::string bytes{};
  /// With or without folders. It can give the competition and the season.
  std::string file_name{};
  import_choice choice{};
  /// Refuses a file with a faulty row, and neither uses nor changes what the league remembers.
  bool is_replay = false;
  /// Ignores what is remembered of the league's previous file.
  bool forget = false;
  /// Empty allows everything.
  import_permission check_permission{};
  /// The key of the caller's league, if any. It gets the competitions that the caller may not
  /// create under their own names.
  std::string own_league{};
  /// The fingerprint of a preview. Unless it is empty, any other plan is refused.
  std::string plan{};
  /// Refuses plans that a league's quotas have no room for. Empty allows everything.
  import_quota_check check_quotas{};
};

/// Why a file cannot be imported as it is.
struct import_refusal {
  refusal why;
  /// The parameter or the match that causes it, or empty.
  std::string field{};
  /// Reading stopped at the interpretation's first question.
  bool is_question = false;
};

class import_job {
public:
  /// Reads the file, which needs no league.
  explicit import_job(import_request request);

  /// Reads the file again if the league remembers something, then plans and checks every season.
  /// Changes nothing. Call it again after `answer`.
  void review(nodes::league_access& access, season_importer& importer);

  /// Changes the caller's choice and reads the file again.
  void answer(import_choice choice);

  /// Adds notes on double bookings to the plans of a preview. `import` adds its own.
  void add_preview_clashes(nodes::league_access& access);

  /// Sends the plans that `review` made, and has the league remember the interpretation.
  /// @pre review() was called, !refused() and !has_questions()
  tl::expected<void, refusal> import(nodes::league_access& access, season_importer& importer);

  /// The same for a replay.
  tl::expected<std::vector<played_season>, refusal> replay(
    season_importer& importer, const std::vector<SponsorCreate>& sponsors,
    const LeagueRules& rules);

  const std::optional<import_refusal>& refused() const noexcept { return refused_; }
  bool has_questions() const;

  /// Identifies the changes that `review` has planned.
  std::string fingerprint() const;

  const import_choice& choice() const noexcept { return request_.choice; }
  const std::string& format() const noexcept { return format_; }
  const league::interpretation& interpretation() const noexcept { return how_; }
  planned_file planned() const noexcept { return {how_, seasons_}; }
  std::vector<imported_season>& seasons() noexcept { return seasons_; }
  const std::vector<imported_season>& seasons() const noexcept { return seasons_; }

private:
  void read(std::vector<league::statement> remembered);
  /// Returns whether the file was read again.
  bool recall(season_client& client);
  void read_divisions(nodes::league_access& access);
  void choose_targets();
  void move_into_own_league(nodes::league_access& access);
  void plan(nodes::league_access& access, season_importer& importer, imported_season& season);
  void refuse(refusal why, std::string field = {});
  std::string stored_name() const;

  import_request request_;
  league::interpretation how_;
  std::string format_;
  std::vector<imported_season> seasons_;
  std::optional<import_refusal> refused_;
  std::optional<league_divisions> divisions_;
};

} // namespace touchline::server
