// One stream as the history reader caches it, and the functions that offer undo commands.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "server/history/entry_index.hpp"
#include "server/history/undo_log.hpp"
#include "server/shared/reads/stream_folds.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::server {

class history_log;

class history_stream : public stream_fold {
public:
  /// `address` is KIND/OWNER or KIND/OWNER/KEY.
  explicit history_stream(const std::string& address);

  const std::string& address() const { return address_; }
  /// A tenant or a division.
  const std::string& owner() const { return owner_; }
  /// A season, team or account; empty if the address has none.
  const std::string& key() const { return key_; }

  const entry_index& entries() const { return entries_; }

  /// Adds to an entry of a page what depends on later records and on other streams.
  virtual void complete(history_entry& entry, history_log& log) const = 0;

  /// See `stream_summary`.
  virtual std::vector<uint32_t> schedule_changes() const { return {}; }

  std::size_t bytes() const final;

protected:
  /// An entry without facts. `serial` orders the entries of a stream that have the same time.
  history_entry entry_for(const Record& record, uint64_t serial, int64_t order_ms) const;

  void keep(const history_entry& entry, const entry_group& group) { entries_.add(entry, group); }

  /// An estimate of the memory of the derived class.
  virtual std::size_t state_bytes() const = 0;

private:
  const std::string address_;
  std::string owner_;
  std::string key_;
  entry_index entries_;
};

/// Sets the state of an entry that is undone or has been overtaken. True if it is neither.
bool is_still_undoable(const undo_log& changes, history_entry& entry);

/// Makes a message of the catalogue the undo of an entry.
void offer_undo(history_entry& entry, uint32_t number, const google::protobuf::Message& command);

template <class Message>
void offer_undo(history_entry& entry, const Message& command) {
  offer_undo(entry, number_of<Message>, command);
}

} // namespace touchline::server
