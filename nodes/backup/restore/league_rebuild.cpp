#include "nodes/backup/restore/league_rebuild.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "storage/layout.hpp"
#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::nodes {

namespace {

using outcome = tl::expected<void, std::string>;
using verb = storage::write_batch::operation::verb;

constexpr std::size_t transaction_bytes = std::size_t{4} << 20;
constexpr std::size_t addresses_at_a_time = 1'000;

/// In the notes, in place of a sender: the receiver's `entity_rebuild::dropped_until_ms`.
constexpr std::string_view dropped_note = "#dropped";
constexpr auto for_ever_ms = std::numeric_limits<std::int64_t>::max();

tl::unexpected<std::string> failed(const storage::storage_error& why) {
  return tl::unexpected{why.text + '.'};
}

/// What is written to a store, some of it at a time.
class pending_batch {
public:
  explicit pending_batch(storage::store& to) : to_{to} {}

  storage::write_batch& operator*() { return batch_; }
  storage::write_batch* operator->() { return &batch_; }

  outcome commit_if_full() {
    return batch_.size_bytes() < transaction_bytes ? outcome{} : commit();
  }

  outcome commit() {
    if (batch_.empty())
      return {};
    auto done = to_.commit({&batch_, 1});
    batch_.clear();
    return done ? outcome{} : outcome{failed(done.error())};
  }

private:
  storage::store& to_;
  storage::write_batch batch_;
};

class rebuild {
public:
  rebuild(const rebuild_request& what, storage::store& to, storage::store& notes)
    : what_{what},
      to_{to},
      notes_{notes},
      league_{to},
      marks_{notes} {}

  tl::expected<rebuilt_league, std::string> run(league_records& from) {
    auto done = copy(from)
                  .and_then([this] { return leave_out_what_has_no_cause(); })
                  .and_then([this] { return mark_outboxes(); })
                  .and_then([&] { return copy_letters(from); });
    if (!done)
      return tl::unexpected{done.error()};
    return out_;
  }

private:
  bool is_wanted(std::string_view address) const { return !what_.wanted || what_.wanted(address); }

  // -- records ------------------------------------------------------------------------------------

  outcome copy(league_records& from) {
    for (std::string address;;) {
      auto found = from.next_entity(address);
      if (!found)
        return tl::unexpected{found.error()};
      if (!*found)
        break;
      if (auto done = copy_entity(from, address); !done)
        return done;
    }
    return league_.commit().and_then([this] { return marks_.commit(); });
  }

  /// An entity while its records are copied.
  struct copied_entity {
    entity_rebuild state;
    /// If not, only the messages that it handled are of interest.
    bool is_wanted = true;
    /// Its tombstone, if its last record ends it.
    std::optional<storage::tombstone> ending = {};
  };

  outcome copy_entity(league_records& from, const std::string& address) {
    auto begun = entity_rebuild::begin(address);
    if (!begun)
      return tl::unexpected{begun.error()};
    copied_entity entity{std::move(*begun), is_wanted(address)};
    for (BackupEntity part;;) {
      if (what_.stop())
        return tl::unexpected{std::string{"The rebuild was stopped."}};
      auto more = from.next_records(part);
      if (more && *more)
        more = part.has_deleted_ms() ? copy_tombstone(entity, part) : copy_records(entity, part);
      if (!more)
        return tl::unexpected{more.error()};
      if (!*more)
        return end_entity(entity);
    }
  }

  /// False when it has come to a later moment.
  tl::expected<bool, std::string> copy_records(copied_entity& entity, const BackupEntity& part) {
    auto& state = entity.state;
    for (const auto& bytes : part.record()) {
      Record record;
      if (!record.ParseFromString(bytes) || record.position() != state.position() + 1)
        return tl::unexpected{"Record " + std::to_string(state.position() + 1) + " of "
                              + state.address() + " is damaged."};
      if (written_period(part, record.handled_ms()).from_ms() > what_.until_ms)
        return false;
      if (auto done = copy_record(entity, record, bytes); !done)
        return tl::unexpected{done.error()};
    }
    return true;
  }

  outcome copy_record(copied_entity& entity, const Record& record, const std::string& bytes) {
    auto& state = entity.state;
    if (state.is_deleted()) {
      // The store accepts a record after a tombstone once that is committed.
      const auto ending = std::exchange(entity.ending, std::nullopt);
      auto done = ending ? bury(entity, *ending) : outcome{};
      if (done = done.and_then([this] { return league_.commit(); }); !done)
        return done;
      out_.deleted -= entity.is_wanted ? 1 : 0;
    }
    storage::write_batch unwanted;
    if (auto added = state.add(record, entity.is_wanted ? *league_ : unwanted); !added)
      return added;
    if (record.ends_entity())
      entity.ending = {state.address(), record.position(), storage::without_content(bytes)};
    if (!entity.is_wanted)
      return {};
    league_->append(state.address(), record.position(), bytes);
    ++out_.records;
    out_.newest_ms = std::max<std::int64_t>(out_.newest_ms, record.handled_ms());
    return league_.commit_if_full();
  }

  /// False when it has come to a later moment.
  tl::expected<bool, std::string> copy_tombstone(copied_entity& entity, const BackupEntity& part) {
    const auto& state = entity.state;
    // The ending record is there, and its messages may still have to be sent.
    if (part.first() == state.position())
      return true;
    const auto is_past = written_period(part, part.deleted_ms()).from_ms() <= what_.until_ms;
    if (is_past || state.is_deleted())
      return bury(entity, {state.address(), part.first(), part.tombstone()}).map([is_past] {
        return is_past;
      });
    if (entity.is_wanted && part.first() > state.position() + 1) {
      // For `cover_lost_records`. The notes have no other use for this table.
      marks_->put_dead_letter(state.address(), part.SerializeAsString());
      out_.incomplete += state.records() > 0 ? 1U : 0U;
    }
    return false;
  }

  outcome bury(copied_entity& entity, const storage::tombstone& x) {
    if (entity.is_wanted) {
      out_.records -= entity.state.records();
      out_.deleted += entity.state.is_deleted() && entity.state.records() == 0 ? 0U : 1U;
      league_->put_tombstone(x.address, x.position, x.bytes);
      // Archiving erases the hidden rows when it finds a record at the tombstone's position.
      if (entity.state.records() > 0 && x.position > entity.state.position())
        league_->put_row(storage::table::streams, storage::key_buffer{x.address, x.position}.view(),
                         x.bytes);
    }
    entity.ending.reset();
    return entity.state.add_tombstone(x);
  }

  outcome end_entity(const copied_entity& entity) {
    if (entity.state.position() > 0)
      note(entity.state);
    if (entity.is_wanted && entity.state.records() > 0) {
      ++out_.entities;
      entity.state.put_into(*league_);
    }
    return league_.commit_if_full().and_then([this] { return marks_.commit_if_full(); });
  }

  /// By receiver and sender, the last message that was handled; by sender, those that were sent
  /// last.
  void note(const entity_rebuild& entity) {
    for (auto& [from, sequence] : entity.handled())
      marks_->put_command(entity.address(), from, sequence);
    if (entity.dropped_until_ms() > 0)
      marks_->put_command(entity.address(), dropped_note,
                          static_cast<std::uint64_t>(entity.dropped_until_ms()));
    for (const auto& [id, call] : entity.calls().open())
      marks_->put_command(entity.address(), call_note(call.to()), id);
    const auto is_workflow = [](const auto& x) { return actors::is_indexed_sender(x.first); };
    if (std::ranges::any_of(entity.handled(), is_workflow)
        || std::ranges::any_of(entity.sent(), is_workflow))
      return marks_->put_command(entity.address(), workflows_note, 1);
    const auto sent = as_marks(entity.sent());
    marks_->put_snapshot(entity.address(), entity.position(), sent.SerializeAsString());
  }

  /// Marks an entity that deals with workflows. They can be too many for one stored value.
  static constexpr std::string_view workflows_note = "workflows";

  /// Marks an entity that waits for the reply of `to`.
  static std::string call_note(const std::string& to) { return actors::indexed_message_id(to, 0); }

  enum class direction : std::uint8_t { handled, sent };

  /// As inbox marks, the last message that an entity handled of each sender, or sent to each
  /// receiver.
  tl::expected<EntitySnapshot, std::string> last_messages(const std::string& address,
                                                          direction which) {
    const auto has_workflows = notes_.find_command(address, workflows_note);
    if (!has_workflows)
      return failed(has_workflows.error());
    if (has_workflows->has_value())
      return last_messages_in_records(address, which);
    const auto stored = (which == direction::handled ? to_ : notes_).read_snapshot(address);
    if (!stored)
      return failed(stored.error());
    EntitySnapshot out;
    if (const auto& snapshot = *stored; !snapshot || !out.ParseFromString(snapshot->bytes))
      return tl::unexpected{"The state of " + address + " cannot be read back."};
    return out;
  }

  tl::expected<EntitySnapshot, std::string> last_messages_in_records(const std::string& address,
                                                                     direction which) {
    std::map<std::string, std::uint64_t> last;
    const auto read = each_record(address, 1, [&](const Record& x, std::string_view) {
      if (which == direction::handled && !x.cause().from().empty())
        last[x.cause().from()] = x.cause().sequence();
      for (int i = 0; which == direction::sent && i < x.outgoing_size(); ++i)
        last[x.outgoing(i).to()] = sequence_of(x.position(), i);
      return true;
    });
    return read.map([&last] { return as_marks(last); });
  }

  static EntitySnapshot as_marks(const std::map<std::string, std::uint64_t>& last) {
    EntitySnapshot out;
    for (const auto& [address, sequence] : last) {
      auto& mark = *out.add_inbox();
      mark.set_from(address);
      mark.set_sequence(sequence);
    }
    return out;
  }

  tl::expected<std::int64_t, std::string> dropped_until_ms(const std::string& address) const {
    const auto noted = notes_.find_command(address, dropped_note);
    if (!noted)
      return failed(noted.error());
    return static_cast<std::int64_t>(noted->value_or(0));
  }

  /// The last position that an entity has used, even if it is deleted.
  tl::expected<std::uint64_t, std::string> last_used(const std::string& address) const {
    auto last = to_.last_position(address);
    if (last && *last == 0)
      last = to_.read_tombstone(address).map([](const auto& x) { return x ? x->position : 0; });
    if (!last)
      return failed(last.error());
    return *last;
  }

  /// Calls `visit` with every address that was built.
  template <class Visit>
  outcome each_entity(const Visit& visit) {
    for (std::string after;;) {
      auto page = to_.addresses({}, after, addresses_at_a_time);
      if (!page)
        return failed(page.error());
      for (auto& address : *page)
        if (auto done = visit(address); !done)
          return done;
      if (page->size() < addresses_at_a_time)
        return {};
      after = std::move(page->back());
    }
  }

  // -- causes -------------------------------------------------------------------------------------

  /// Clocks of several nodes differ: a message may seem to have been handled before it was sent.
  /// What is left out may be the cause of something else.
  outcome leave_out_what_has_no_cause() {
    for (auto changed = true; changed;) {
      changed = false;
      auto done = each_entity([&](const std::string& address) -> outcome {
        auto kept = last_with_cause(address);
        if (!kept)
          return tl::unexpected{kept.error()};
        if (!*kept)
          return {};
        changed = true;
        return shorten(address, **kept);
      });
      if (!done)
        return done;
    }
    return {};
  }

  /// Whether the record that sent a message is missing.
  tl::expected<bool, std::string> lacks_cause(const std::string& from, std::uint64_t sequence) {
    if (from.empty() || !is_wanted(from))
      return false;
    return last_used(from).map([sequence](auto last) { return last < sending_position(sequence); });
  }

  /// A sender may have been deleted later, before a backup could copy the record at `position`.
  /// Its receivers keep what they handled, so it must not use those positions again: empty records
  /// take their place. If no record of it was copied, it stays deleted.
  outcome cover_lost_records(const std::string& sender, std::uint64_t position) {
    const auto noted = notes_.read_dead_letter(sender);
    if (!noted)
      return failed(noted.error());
    BackupEntity later;
    if (const auto& bytes = *noted; !bytes || !later.ParseFromString(*bytes))
      return {};
    const auto last = to_.last_position(sender);
    const auto stored = last.and_then([&](auto x) { return to_.read_record(sender, x); });
    if (!stored)
      return failed(stored.error());
    const auto& last_record = *stored;
    if (!last_record) {
      league_->put_tombstone(sender, later.first(), later.tombstone());
      marks_->put_command(sender, dropped_note, for_ever_ms);
      ++out_.incomplete;
      return league_.commit().and_then([this] { return marks_.commit(); });
    }
    Record empty;
    empty.set_handled_ms(storage::facts_of(*last_record).handled_ms);
    for (auto next = *last + 1; next <= position && next < later.first(); ++next) {
      empty.set_position(next);
      league_->append(sender, next, empty.SerializeAsString());
      ++out_.records;
    }
    return league_.commit();
  }

  /// The last record that can stay; nothing when all of them can.
  tl::expected<std::optional<std::uint64_t>, std::string> last_with_cause(
    const std::string& address) {
    const auto handled = last_messages(address, direction::handled);
    if (!handled)
      return tl::unexpected{handled.error()};
    auto is_whole = true;
    for (const auto& mark : handled->inbox()) {
      const auto check = [&] { return lacks_cause(mark.from(), mark.sequence()); };
      auto lacks = check();
      if (lacks && *lacks)
        lacks = cover_lost_records(mark.from(), sending_position(mark.sequence())).and_then(check);
      if (!lacks)
        return tl::unexpected{lacks.error()};
      is_whole = is_whole && !*lacks;
    }
    if (is_whole)
      return std::nullopt;
    std::optional<std::uint64_t> out;
    std::string wrong;
    auto read = each_record(address, 1, [&](const Record& x, std::string_view) {
      auto lacks = lacks_cause(x.cause().from(), x.cause().sequence());
      if (!lacks)
        wrong = lacks.error();
      else if (*lacks)
        out = x.position() - 1;
      return wrong.empty() && !out;
    });
    if (!read || !wrong.empty())
      return tl::unexpected{!read ? read.error() : wrong};
    return out;
  }

  /// Calls `visit` with each record from a position on, until it returns false.
  template <class Visit>
  outcome each_record(const std::string& address, std::uint64_t from, const Visit& visit) {
    for (auto goes_on = true; goes_on;) {
      auto readable = true;
      auto progress
        = to_.read_stream(address, from, {}, [&](std::uint64_t, std::string_view bytes) {
            Record record;
            readable = record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
            goes_on = readable && visit(record, bytes);
            return goes_on;
          });
      if (!progress)
        return failed(progress.error());
      if (!readable)
        return tl::unexpected{"The records of " + address + " cannot be read back."};
      goes_on = goes_on && !progress->at_end;
      from = progress->next_position;
    }
    return {};
  }

  /// Takes the records behind `last` away, and derives what is left anew.
  outcome shorten(const std::string& address, std::uint64_t last) {
    // What it had handled counts no more.
    if (const auto handled = last_messages(address, direction::handled))
      for (const auto& mark : handled->inbox())
        marks_->put_command(address, mark.from(), 0);
    marks_->put_command(address, dropped_note, 0);
    auto erase = [&](storage::table where, std::string_view key) {
      league_->add_sealed(verb::erase, where, key, {});
    };
    std::uint64_t records = 0;
    auto erased = each_record(address, last + 1, [&](const Record& x, std::string_view) {
      ++records;
      erase(storage::table::streams, storage::key_buffer{address, x.position()}.view());
      if (!x.cause().id().empty())
        erase(storage::table::commands, storage::key_buffer{address, x.cause().id()}.view());
      for (auto& late : x.late_answer())
        erase(storage::table::commands, storage::key_buffer{address, late.id()}.view());
      return true;
    });
    out_.records -= records;
    out_.without_cause += records;
    return erased.and_then([this] { return league_.commit(); }).and_then([&] {
      return derive_again(address);
    });
  }

  outcome derive_again(const std::string& address) {
    auto entity = entity_rebuild::begin(address);
    const auto stored = to_.read_tombstone(address);
    if (!entity || !stored)
      return !entity ? tl::unexpected{entity.error()} : failed(stored.error());
    const auto& tombstone = *stored;
    auto added = tombstone ? entity->add_tombstone(*tombstone) : outcome{};
    const auto read = each_record(address, 1, [&](const Record& x, std::string_view) {
      added = added.and_then([&] { return entity->add(x, *league_); });
      return added.has_value();
    });
    if (!read || !added)
      return !read ? read : added;
    if (entity->records() > 0) {
      entity->put_into(*league_);
    } else {
      league_->erase_row(storage::table::snapshots, storage::key_buffer{address}.view());
      league_->clear_deadline(address);
      --out_.entities;
      out_.deleted += tombstone ? 1U : 0U;
    }
    note(*entity);
    return league_.commit().and_then([this] { return marks_.commit(); });
  }

  // -- messages on their way ----------------------------------------------------------------------

  /// Whatever was sent and not handled is sent again by whoever goes on with the league.
  outcome mark_outboxes() {
    auto done = each_entity([this](const std::string& address) -> outcome {
      auto lowest = lowest_unhandled(address);
      if (!lowest)
        return tl::unexpected{lowest.error()};
      if (*lowest > 0)
        league_->set_outbox(address, *lowest);
      const auto dropped_ms = dropped_until_ms(address);
      if (!dropped_ms)
        return tl::unexpected{dropped_ms.error()};
      // Its last record ends it, so it has neither a state nor timers.
      if (*dropped_ms == for_ever_ms) {
        league_->erase_row(storage::table::snapshots, storage::key_buffer{address}.view());
        league_->clear_deadline(address);
      }
      return league_.commit_if_full();
    });
    return done.and_then([this] { return league_.commit(); });
  }

  /// The first record with a message that its receiver has not handled; 0 for none.
  tl::expected<std::uint64_t, std::string> lowest_unhandled(const std::string& address) {
    const auto sent = last_messages(address, direction::sent);
    if (!sent)
      return tl::unexpected{sent.error()};
    std::uint64_t lowest = 0;
    for (const auto& last : sent->inbox()) {
      auto handled = notes_.find_command(last.from(), address);
      if (!handled)
        return failed(handled.error());
      const auto mark = handled->value_or(0);
      if (last.sequence() <= mark)
        continue;
      const auto dropped_ms = dropped_until_ms(last.from());
      if (!dropped_ms)
        return tl::unexpected{dropped_ms.error()};
      // A deleted receiver drops what it gets, and that ends the calls which still wait for it.
      if (*dropped_ms == for_ever_ms
          && !notes_.find_command(address, call_note(last.from())).value_or(std::nullopt))
        continue;
      // A tenant is loaded as a whole, and its records keep their old times.
      const auto tenant = policy().tenant_of(address);
      const auto is_loaded_along = !tenant.empty() && tenant == policy().tenant_of(last.from());
      const auto after_ms = is_loaded_along || *dropped_ms == for_ever_ms ? 0 : *dropped_ms;
      auto read = each_record(address, std::max<std::uint64_t>(sending_position(mark), 1),
                              [&](const Record& x, std::string_view) {
                                if (lowest > 0 && x.position() >= lowest)
                                  return false;
                                for (int i = 0; i < x.outgoing_size(); ++i)
                                  if (x.outgoing(i).to() == last.from()
                                      && sequence_of(x.position(), i) > mark
                                      && (after_ms == 0 || x.handled_ms() > after_ms)) {
                                    lowest = x.position();
                                    return false;
                                  }
                                return true;
                              });
      if (!read)
        return tl::unexpected{read.error()};
    }
    return lowest;
  }

  // -- dead letters -------------------------------------------------------------------------------

  outcome copy_letters(league_records& from) {
    for (BackupLetter letter;;) {
      auto found = from.next_letter(letter);
      if (!found)
        return tl::unexpected{found.error()};
      if (!*found)
        break;
      auto is_there = is_set_aside(letter.id());
      if (!is_there)
        return tl::unexpected{is_there.error()};
      if (*is_there)
        league_->put_dead_letter(letter.id(), letter.letter());
      if (auto done = league_.commit_if_full(); !done)
        return done;
    }
    return league_.commit();
  }

  /// Whether the message was set aside, and not handled later.
  tl::expected<bool, std::string> is_set_aside(const std::string& id) {
    const auto at = id.rfind('@');
    const auto address = id.substr(0, at);
    if (at == std::string::npos || !is_wanted(address))
      return false;
    auto out = false;
    const auto position = std::strtoull(id.c_str() + at + 1, nullptr, 10);
    auto read = each_record(
      address, std::max<std::uint64_t>(position, 1), [&](const Record& x, std::string_view) {
        if (x.position() == position || actors::letter_of_retry(address, x.cause().id()) == id)
          out = x.dead_letter() == id;
        return out;
      });
    if (!read)
      return tl::unexpected{read.error()};
    return out;
  }

  const rebuild_request& what_;
  storage::store& to_;
  storage::store& notes_;
  pending_batch league_;
  pending_batch marks_;
  rebuilt_league out_;
};

} // namespace

tl::expected<rebuilt_league, std::string> rebuild_league(league_records& from,
                                                         const rebuild_request& what,
                                                         storage::store& to,
                                                         storage::store& notes) {
  return rebuild{what, to, notes}.run(from);
}

} // namespace touchline::nodes
