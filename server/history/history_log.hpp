// One read of the history: it brings streams up to date and merges their entries into a page.
#pragma once

#include "server/history/history_reader.hpp"
#include "server/history/history_stream.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace touchline::actors {
class FixtureManagerState;
} // namespace touchline::actors

namespace touchline::server {

/// After a failure of the store all streams appear empty, and `finish` returns the failure.
class history_log {
public:
  /// The arguments must outlive it.
  history_log(history_reader& reader, const history_query& asked) : query{asked}, reader_{reader} {}

  /// A stream as it is now. All calls for one address must name the same type.
  template <class Stream>
  std::shared_ptr<const Stream> open(const std::string& address) {
    return std::static_pointer_cast<const Stream>(open(address, &make<Stream>));
  }

  /// Makes a stream one of the page's sources.
  template <class Stream>
  void include(const std::string& address) {
    sources_.push_back({address, &make<Stream>});
  }

  /// The same for all streams whose address begins with `prefix`.
  template <class Stream>
  void include_all(const std::string& prefix) {
    for (const auto& address : addresses(prefix))
      include<Stream>(address);
  }

  /// Finds the newest wanted entries of the sources so far. It opens only the streams that have new
  /// records or may have entries for the page.
  void collect();

  /// Null unless `collect` has seen the stream as it is now. Valid until the next `collect`.
  const stream_summary* summary_of(const std::string& address);

  /// Whether an entry with this id would be on the page, as far as is known so far.
  bool is_in_range(const std::string& id) const;

  /// Adds an entry that is complete, if it is wanted and among the newest.
  void add(history_entry entry);

  storage::result<history_page> finish();

  const history_query& query;

  /// The names of all tenants' teams by team id. Filled in when it is first needed.
  std::shared_ptr<const history_names> league_names;

private:
  using maker = std::shared_ptr<stream_fold> (*)(const std::string& address);

  struct source {
    std::string address;
    maker make = nullptr;
  };

  /// Either `stream` and `packed` are set, or `entry`.
  struct candidate {
    std::shared_ptr<const history_stream> stream;
    packed_entry packed;
    std::unique_ptr<history_entry> entry = nullptr;
  };

  template <class Stream>
  static std::shared_ptr<stream_fold> make(const std::string& address) {
    return std::make_shared<Stream>(address);
  }

  std::shared_ptr<const stream_fold> open(const std::string& address, maker make_stream);
  std::vector<std::string> addresses(const std::string& prefix);
  uint64_t last_position(const std::string& address);
  bool is_wanted(const entry_group& group) const;
  bool may_contribute(const stream_summary& summary) const;
  void collect(const source& from);
  void keep(const std::string& id, candidate found);

  history_reader& reader_;
  std::vector<source> sources_;
  /// Each is read once, so that a page sees each stream as of one moment.
  std::unordered_map<std::string, uint64_t> last_positions_;
  /// By id. It has one more than the page if there are more.
  std::map<std::string, candidate> kept_;
  /// The streams that `finish` has opened, in case the cache is too small for them.
  std::optional<std::unordered_map<std::string, std::shared_ptr<const stream_fold>>> pinned_;
  std::optional<storage::storage_error> failure_;
};

/// What a schedule.change did to one division.
struct schedule_part {
  history_entry entry;
  /// None of its matches has changed since.
  bool is_untouched = false;
};

/// The parts of a change, or of its undo, in the order of the query's divisions.
std::vector<schedule_part> schedule_parts_of(history_log& log, uint32_t change, bool is_undo);

/// Whether a match of a division's season has a result.
bool has_results(history_log& log, const std::string& division, const std::string& season);

/// A competition's season as it is now.
std::shared_ptr<const actors::FixtureManagerState> season_state_of(history_log& log,
                                                                   const std::string& competition,
                                                                   const std::string& season);

/// Whether somebody has created or changed a competition's season since the entry with this id.
bool was_changed_after(history_log& log, const std::string& competition, const std::string& season,
                       const std::string& id);

/// The present names of a tenant's teams, by key.
std::shared_ptr<const history_names> team_names_of(history_log& log, const std::string& tenant);

/// The name of an account's holder at a time, by default now. Empty if the account does not exist.
std::string holder_name_of(history_log& log, const std::string& account,
                           int64_t time_ms = INT64_MAX);

/// These add sources to the log.
void include_tenant_history(history_log& log, const std::string& tenant);
void include_decision_history(history_log& log, const std::string& tenant);
void include_money_history(history_log& log, const std::string& tenant);
void include_desk_history(history_log& log, const std::string& division);
void include_season_history(history_log& log, const std::string& division);
void include_structure_history(history_log& log);

/// Adds one entry for each change of several divisions' matches. Call it after `collect`.
void add_schedule_changes(history_log& log);

} // namespace touchline::server
