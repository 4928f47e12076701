// Makes history entries from a stream in which each event changes one thing.
#pragma once

#include "messages/runtime/codec.hpp"
#include "server/history/history_log.hpp"

#include <functional>
#include <map>
#include <string>
#include <tuple>

namespace touchline::server {

/// A number that is the same for values that count as the same.
using value_comparison = std::function<uint64_t(const history_value&)>;

/// The hash of a value; 0 for none.
uint64_t value_of(const history_value& value);

/// Compares values after `tidy` has removed what does not matter.
template <class Message, class Tidy>
value_comparison compared_as(Tidy tidy) {
  return [tidy](const history_value& value) {
    return value ? content_hash(0, tidy(history_as<Message>(value))) : 0;
  };
}

/// Says that an entry cannot be undone because something else has changed since.
void note_overtaken(history_entry& entry, phrase obstacle);

/// Sets the question that the page asks before it sends an entry's undo command.
void confirm_undo_with(history_entry& entry, const phrase& question);

/// What an entry needs besides its fact.
struct change_options {
  /// The divisions that it is about; empty for the whole league.
  std::string league = {};
  std::string other_league = {};
  /// What it changes, if the fact's kind, team and key do not say it.
  std::string subject = {};
  history_value replaced = nullptr;
  /// False for a change that follows from another entry. It still overtakes earlier ones.
  bool is_shown = true;
  /// False for a kind that has no undo.
  bool is_tracked = true;
};

class change_stream : public history_stream {
public:
  /// Kind, team and key.
  using thing = std::tuple<HistoryEntry::Kind, std::string, std::string>;

  using history_stream::history_stream;

  void complete(history_entry& entry, history_log& log) const final;

  /// This and the following functions are for use while an event is being read.
  const Record& record() const { return *record_; }
  bool is_from_outside() const { return record_->cause().from().empty(); }

  /// An entry for the event that is being read, without facts.
  history_entry new_entry() const;

  /// The message that the next entries name in place of their record's cause; 0 for that cause.
  void set_command(uint32_t number) { command_ = number; }

  /// Adds an entry for a fact, unless its value has stayed the same.
  void note(history_fact fact, const change_options& options,
            const value_comparison& compare = value_of);

  /// Adds an entry for a fact that adds to a sum, as a fine does. A later fact that subtracts the
  /// same undoes it.
  void note_sum(history_fact fact, const change_options& options, uint64_t added);

  /// Something that has no entry here has happened to a thing.
  void overtake(const thing& changed) { latest_.erase(changed); }

protected:
  /// Lets an entry that the stream adds itself be undone, or undo an earlier one.
  void track(history_entry& entry, const touched_subject& touched);

  /// Moves on to the next event, which belongs to `record`.
  void begin_event(const Record& record);

  /// The names that an entry's text uses. By default those of the tenant's teams.
  virtual std::shared_ptr<const history_names> names_for(const history_fact& fact,
                                                         history_log& log) const;

  /// Offers the undo of an entry that nothing in this stream has overtaken.
  virtual void offer(history_entry& entry, const history_fact& fact, history_log& log) const = 0;

  /// An estimate of the memory of the derived class.
  virtual std::size_t own_bytes() const = 0;

private:
  struct latest_change {
    uint64_t serial = 0;
    history_value replaced;
  };

  void add(history_fact fact, const change_options& options, uint64_t before, uint64_t after);
  std::size_t state_bytes() const final;

  const Record* record_ = nullptr;
  /// Events so far.
  uint64_t serial_ = 0;
  uint32_t command_ = 0;
  undo_log undo_log_;
  std::map<std::string, uint64_t> sums_;
  std::map<thing, latest_change> latest_;
};

template <class Event>
class change_stream_of : public change_stream {
public:
  using change_stream::change_stream;

  void take(const Record& record) final {
    for (const auto& event : events_in<Event>(record)) {
      begin_event(record);
      take_event(event);
    }
  }

private:
  virtual void take_event(const Event& event) = 0;
};

/// An estimate of the memory of a map whose values are messages.
std::size_t bytes_of_values(const std::map<std::string, history_value>& values);

} // namespace touchline::server
