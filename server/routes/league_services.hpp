// The services that the league's routes share in one running gateway.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/access/edition_index.hpp"
#include "server/routes/access/joined_leagues.hpp"
#include "server/routes/access/league_problems.hpp"
#include "server/routes/access/league_sources.hpp"
#include "server/routes/access/public_leagues.hpp"
#include "server/routes/access/publications.hpp"
#include "server/routes/access/shown_leagues.hpp"
#include "server/routes/history/history_services.hpp"
#include "server/routes/people/duplicate_index.hpp"
#include "server/routes/site/league_directory.hpp"
#include "server/routes/site/league_home.hpp"
#include "server/routes/site/league_list.hpp"

#include <atomic>
#include <functional>
#include <string>

namespace touchline::front {

/// Reads of whole leagues that may wait. One more is refused with OVERLOADED; a command is answered
/// with a warning that double bookings were not checked.
inline constexpr std::size_t max_waiting_league_reads = 256;

/// Downloads and loads that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_waiting_league_moves = 4;

/// Requests about people that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_waiting_people_reads = 16;

/// Pages that may wait to be written. One more is sent without content.
inline constexpr std::size_t max_waiting_pages = 256;

/// Thread safe, except `index`, `leagues`, `directory`, `duplicates` and `editions`, which belong
/// to the model keeper.
class league_services {
public:
  /// `runtime` must outlive it.
  explicit league_services(gateway& runtime);

  /// Calls `then` if the caller may read about the entity at an address; otherwise refuses.
  void when_shown(const shared_exchange& x, const std::string& address, std::function<void()> then);

  /// Whether an account may read about the entity at an address. Blocks.
  bool is_shown(const Grant& who, const std::string& address);

  /// For what every visitor may see, whoever asks.
  league_sources public_sources();

  /// The public sources for a visitor who accepts a replica; otherwise the leaders.
  league_sources sources_for(const exchange& x);

  /// Marks a response as stale if anything that was read for it may be.
  void note_staleness(exchange& x, const league_sources& used) const;

  /// The next request gets the league's rules as they are now.
  void forget_rules(const std::string& pyramid);

  /// See publications::note_command.
  void note_command(const message_info& info, const google::protobuf::Message& body);

  gateway& base;
  league_index index;
  league_list leagues;
  league_directory directory;
  duplicate_index duplicates{base.models};
  edition_index editions{base.models};
  shown_leagues shown;
  publications published;
  joined_leagues joined;
  public_leagues open_to_all;
  league_homes homes;
  /// Null on a single server.
  const std::unique_ptr<replica_services> from_replicas;
  worker importer;
  /// Ends a load that is under way.
  std::atomic<bool> is_closing = false;
  /// Downloads and loads whole leagues.
  worker mover{max_waiting_league_moves};
  /// Drafts fixture lists.
  worker planner;
  /// Reads whole leagues, for their administrators and for warnings.
  worker league_reader{max_waiting_league_reads};
  /// Reads the matches of club officials and referees, so that they do not delay administrators.
  worker account_match_reader{max_waiting_league_reads};
  /// Reads all records of a league, to find, export or erase a person.
  worker people_reader{max_waiting_people_reads};
  history_services histories;
  /// Counts the pages that were sent without content, because of a limit or a failure.
  std::atomic<uint64_t> pages_without_content = 0;
  /// Writes the HTML of pages.
  worker page_writer{max_waiting_pages};

private:
  league_sources leader_sources();
};

} // namespace touchline::front
