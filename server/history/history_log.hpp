// What the parts of the history reader share: reading a stream, and keeping a page of entries.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/records/whole_stream.hpp"
#include "server/history/history_reader.hpp"
#include "server/history/undo_tracker.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

class history_log {
public:
  /// The arguments must outlive it.
  history_log(const storage::store& from, const history_query& asked) : query{asked}, from_{from} {}

  /// Calls `visit(record, events)` for each record of a stream that has events.
  template <class Event, class Visit>
  void read(const std::string& address, const Visit& visit) {
    if (failure_)
      return;
    Record record;
    std::vector<Event> events;
    const auto done = read_whole_stream(from_, address, 1, [&](uint64_t, std::string_view bytes) {
      if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
        return true;
      events.clear();
      for (const auto& event : record.event())
        if (!events.emplace_back().ParseFromString(event))
          events.pop_back();
      if (!events.empty())
        visit(record, events);
      return true;
    });
    if (!done)
      failure_ = done.error();
  }

  /// At most `max_entities_with_changes` addresses that begin with `prefix`.
  std::vector<std::string> addresses(const std::string& prefix);

  /// An entry without facts. `serial` orders the entries of a stream that have the same time.
  static history_entry entry_for(const Record& record, const std::string& address, uint64_t serial,
                                 int64_t order_ms);

  /// Keeps an entry if it is wanted and among the newest.
  void add(history_entry entry);

  /// The entries of a stream that are kept so far.
  std::vector<history_entry*> entries_of(const std::string& address);

  storage::result<history_page> finish();

  const history_query& query;

  /// Names by team id, of the tenants that were read so far.
  std::shared_ptr<history_names> names = std::make_shared<history_names>();
  /// The same by tenant and key.
  std::map<std::string, std::shared_ptr<const history_names>> tenant_names;

  /// What a schedule.change did to one division.
  struct schedule_part {
    history_entry entry;
    /// None of its matches has changed since.
    bool is_untouched = false;
  };
  /// By the change's number, and whether it is the undo of that change.
  std::map<std::pair<uint32_t, bool>, std::vector<schedule_part>> schedule_parts;

private:
  const storage::store& from_;
  std::map<std::string, history_entry> kept_;
  history_page page_;
  std::optional<storage::storage_error> failure_;
};

/// Sets the state of an entry that is undone or has been overtaken. True if it is neither.
bool is_still_undoable(const undo_tracker& tracker, history_entry& entry);

/// Makes a message of the catalogue the undo of an entry.
void offer_undo(history_entry& entry, uint32_t number, const google::protobuf::Message& command);

template <class Message>
void offer_undo(history_entry& entry, const Message& command) {
  offer_undo(entry, number_of<Message>, command);
}

/// The parts of the reader, in the order in which they must be called.
void read_tenant_history(history_log& log, const std::string& tenant);
void read_desk_history(history_log& log, const std::string& division);
void read_season_history(history_log& log, const std::string& division);
void read_structure_history(history_log& log);

} // namespace touchline::nodes
