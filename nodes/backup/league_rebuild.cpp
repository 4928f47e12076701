#include "nodes/backup/league_rebuild.hpp"

#include "actors/runtime/client.hpp"
#include "nodes/backup/entity_rebuild.hpp"
#include "storage/layout.hpp"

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
                  .and_then([this] { return forget_what_is_undone(); })
                  .and_then([this] { return mark_outboxes(); })
                  .and_then([&] { return copy_letters(from); });
    if (!done)
      return tl::unexpected{done.error()};
    return out_;
  }

private:
  bool is_wanted(std::string_view address) const { return !what_.wanted || what_.wanted(address); }
  bool is_earlier(std::string_view address) const {
    return !what_.earlier || what_.earlier(address);
  }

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

  /// Of one that is not wanted only what it handled is of interest.
  outcome copy_entity(league_records& from, const std::string& address) {
    auto entity = entity_rebuild::begin(address);
    if (!entity)
      return tl::unexpected{entity.error()};
    const auto wanted = is_wanted(address);
    const auto until_ms
      = is_earlier(address) ? what_.until_ms : std::numeric_limits<std::int64_t>::max();
    for (BackupEntity part;;) {
      if (what_.stop())
        return tl::unexpected{std::string{"The rebuild was stopped."}};
      auto more = from.next_records(part);
      if (!more)
        return tl::unexpected{more.error()};
      if (!*more)
        break;
      for (auto& bytes : part.record()) {
        Record record;
        if (!record.ParseFromString(bytes) || record.position() != entity->position() + 1)
          return tl::unexpected{"Record " + std::to_string(entity->position() + 1) + " of "
                                + address + " is damaged."};
        if (record.handled_ms() > until_ms)
          return end_entity(*entity, wanted);
        storage::write_batch unwanted;
        if (auto added = entity->add(record, wanted ? *league_ : unwanted); !added)
          return added;
        if (!wanted)
          continue;
        league_->append(address, record.position(), bytes);
        ++out_.records;
        out_.newest_ms = std::max<std::int64_t>(out_.newest_ms, record.handled_ms());
        if (auto done = league_.commit_if_full(); !done)
          return done;
      }
    }
    return end_entity(*entity, wanted);
  }

  outcome end_entity(const entity_rebuild& entity, bool wanted) {
    if (entity.position() == 0)
      return {};
    note(entity);
    if (wanted) {
      ++out_.entities;
      entity.put_into(*league_);
    }
    return league_.commit_if_full().and_then([this] { return marks_.commit_if_full(); });
  }

  /// By receiver and sender, the last message that was handled; by sender, those that were sent
  /// last.
  void note(const entity_rebuild& entity) {
    for (auto& [from, sequence] : entity.handled())
      marks_->put_command(entity.address(), from, sequence);
    EntitySnapshot sent;
    for (auto& [to, sequence] : entity.sent()) {
      auto& mark = *sent.add_inbox();
      mark.set_from(to);
      mark.set_sequence(sequence);
    }
    marks_->put_snapshot(entity.address(), entity.position(), sent.SerializeAsString());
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

  /// Whether the record that sent a message is missing. What is from now keeps what it has heard
  /// of those who are from earlier.
  tl::expected<bool, std::string> lacks_cause(const std::string& address, const std::string& from,
                                              std::uint64_t sequence) {
    if (from.empty() || !is_wanted(from) || (is_earlier(from) && !is_earlier(address)))
      return false;
    auto last = to_.last_position(from);
    if (!last)
      return failed(last.error());
    return *last < sending_position(sequence);
  }

  /// The last record that can stay; nothing when all of them can.
  tl::expected<std::optional<std::uint64_t>, std::string> last_with_cause(
    const std::string& address) {
    auto stored = to_.read_snapshot(address);
    EntitySnapshot snapshot;
    if (!stored)
      return failed(stored.error());
    if (!*stored || !snapshot.ParseFromString((*stored)->bytes))
      return tl::unexpected{"The state of " + address + " cannot be read back."};
    auto is_whole = true;
    for (auto& mark : snapshot.inbox()) {
      auto lacks = lacks_cause(address, mark.from(), mark.sequence());
      if (!lacks)
        return tl::unexpected{lacks.error()};
      is_whole = is_whole && !*lacks;
    }
    if (is_whole)
      return std::nullopt;
    std::optional<std::uint64_t> out;
    std::string wrong;
    auto read = each_record(address, 1, [&](const Record& x, std::string_view) {
      auto lacks = lacks_cause(address, x.cause().from(), x.cause().sequence());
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
    auto stored = to_.read_snapshot(address);
    EntitySnapshot snapshot;
    if (stored && *stored && snapshot.ParseFromString((*stored)->bytes))
      for (auto& mark : snapshot.inbox())
        marks_->put_command(address, mark.from(), 0);
    auto erase = [&](storage::table where, std::string_view key) {
      league_->add_sealed(verb::erase, where, key, {});
    };
    std::uint64_t records = 0;
    auto erased = each_record(address, last + 1, [&](const Record& x, std::string_view) {
      ++records;
      erase(storage::table::streams, storage::key_buffer{address, x.position()}.view());
      if (x.cause().from().empty() && !x.cause().id().empty())
        erase(storage::table::commands, storage::key_buffer{address, x.cause().id()}.view());
      for (auto& late : x.late_answer())
        erase(storage::table::commands, storage::key_buffer{address, late.id()}.view());
      return true;
    });
    if (last == 0) {
      erase(storage::table::snapshots, storage::key_buffer{address}.view());
      league_->clear_deadline(address);
      marks_->put_snapshot(address, 0, EntitySnapshot{}.SerializeAsString());
      --out_.entities;
    }
    out_.records -= records;
    out_.without_cause += records;
    auto done = erased.and_then([this] { return league_.commit(); });
    if (!done || last == 0)
      return done.and_then([this] { return marks_.commit(); });
    auto entity = entity_rebuild::begin(address);
    std::string wrong;
    done = each_record(address, 1, [&](const Record& x, std::string_view) {
      auto added = entity->add(x, *league_);
      wrong = added ? std::string{} : added.error();
      return wrong.empty();
    });
    if (!done || !wrong.empty())
      return tl::unexpected{!done ? done.error() : wrong};
    entity->put_into(*league_);
    note(*entity);
    return league_.commit().and_then([this] { return marks_.commit(); });
  }

  /// Who is from earlier will send messages under numbers that others have seen: those take them
  /// for new ones.
  outcome forget_what_is_undone() {
    if (!what_.earlier)
      return {};
    auto done = each_entity([this](const std::string& address) -> outcome {
      if (is_earlier(address))
        return {};
      auto stored = to_.read_snapshot(address);
      EntitySnapshot snapshot;
      if (!stored || !*stored || !snapshot.ParseFromString((*stored)->bytes))
        return tl::unexpected{"The state of " + address + " cannot be read back."};
      auto changed = false;
      for (auto& mark : *snapshot.mutable_inbox()) {
        if (!is_earlier(mark.from()))
          continue;
        auto last = to_.last_position(mark.from());
        if (!last)
          return failed(last.error());
        if (*last >= sending_position(mark.sequence()))
          continue;
        mark.set_sequence(sequence_of(*last + 1, 0) - 1);
        marks_->put_command(address, mark.from(), mark.sequence());
        changed = true;
      }
      if (changed)
        league_->put_snapshot(address, snapshot.position(), snapshot.SerializeAsString());
      return league_.commit_if_full();
    });
    return done.and_then([this] { return league_.commit(); }).and_then([this] {
      return marks_.commit();
    });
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
      return league_.commit_if_full();
    });
    return done.and_then([this] { return league_.commit(); });
  }

  /// The first record with a message that its receiver has not handled; 0 for none.
  tl::expected<std::uint64_t, std::string> lowest_unhandled(const std::string& address) {
    auto stored = notes_.read_snapshot(address);
    EntitySnapshot sent;
    if (!stored || !*stored || !sent.ParseFromString((*stored)->bytes))
      return tl::unexpected{"The messages that " + address + " sent cannot be read back."};
    std::uint64_t lowest = 0;
    for (auto& last : sent.inbox()) {
      auto handled = notes_.find_command(last.from(), address);
      if (!handled)
        return failed(handled.error());
      const auto mark = handled->value_or(0);
      if (last.sequence() <= mark)
        continue;
      auto read = each_record(address, std::max<std::uint64_t>(sending_position(mark), 1),
                              [&](const Record& x, std::string_view) {
                                if (lowest > 0 && x.position() >= lowest)
                                  return false;
                                for (int i = 0; i < x.outgoing_size(); ++i)
                                  if (x.outgoing(i).to() == last.from()
                                      && sequence_of(x.position(), i) > mark) {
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
