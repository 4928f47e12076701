#include "server/imports/match_merge.hpp"

#include "messages/league/matches/match_rules.hpp"

namespace touchline::server {

namespace {

bool has_same_date(const Fixture& a, const Fixture& b) {
  return a.date() == b.date() && a.postponed_from() == b.postponed_from();
}

bool has_same_venue(const Fixture& a, const Fixture& b) {
  return a.ground() == b.ground() && a.pitch() == b.pitch();
}

template <const std::string& (Fixture::*Text)() const>
bool has_same_text(const Fixture& a, const Fixture& b) {
  return (a.*Text)() == (b.*Text)();
}

} // namespace

Fixture merge_match(const Fixture& base, const Fixture& wanted, Fixture stored,
                    merge_winner winner) {
  const auto takes = [&](auto is_same) {
    return !is_same(base, wanted) && (winner == merge_winner::wanted || is_same(base, stored));
  };
  if (takes(has_same_date)) {
    stored.set_date(wanted.date());
    stored.set_postponed_from(wanted.postponed_from());
    stored.set_abandoned_on(wanted.abandoned_on());
  }
  if (takes(has_same_text<&Fixture::time>))
    stored.set_time(wanted.time());
  // A pitch means nothing at another ground.
  const auto keeps_ground = wanted.ground() == stored.ground();
  if (takes(has_same_venue) && (keeps_ground || base.ground() != wanted.ground())) {
    stored.set_ground(wanted.ground());
    stored.set_pitch(wanted.pitch());
    if (!keeps_ground)
      stored.set_ground_id(wanted.ground_id());
  }
  if (takes(has_same_text<&Fixture::round>))
    stored.set_round(wanted.round());
  if (takes(has_same_text<&Fixture::reason>))
    stored.set_reason(wanted.reason());
  if (takes(has_same_outcome))
    copy_outcome(wanted, stored);
  return stored;
}

bool has_same_outcome(const Fixture& a, const Fixture& b) {
  return has_same_score(a, b) && (a.has_score() || a.state() == b.state());
}

bool has_same_slot(const Fixture& a, const Fixture& b) {
  return has_same_date(a, b) && a.time() == b.time() && has_same_venue(a, b);
}

void copy_outcome(const Fixture& from, Fixture& to) {
  to.clear_score();
  to.clear_former_score();
  if (from.has_score())
    *to.mutable_score() = from.score();
  if (from.has_former_score())
    *to.mutable_former_score() = from.former_score();
  to.set_state(from.state());
  to.set_cause(from.cause());
  to.set_cause_team(from.cause_team());
}

MatchSlot to_match_slot(const league::match_slot& slot) {
  MatchSlot out;
  out.set_date(slot.date.to_string());
  out.set_time(slot.time);
  out.set_ground(slot.ground);
  out.set_pitch(slot.pitch);
  return out;
}

MatchSlot with_stated(MatchSlot slot, const MatchSlot& stated) {
  if (!stated.ground().empty() && stated.ground() != slot.ground()) {
    slot.clear_ground_id();
    slot.clear_pitch();
  }
  slot.MergeFrom(stated);
  return slot;
}

MatchSlot last_slot(const Fixture& match) {
  auto slot = slot_of(match);
  if (slot.date().empty())
    slot.set_date(match.postponed_from());
  return slot;
}

MatchSlot listed_slot(const Fixture& match) {
  return match.has_listed_slot() ? match.listed_slot() : last_slot(match);
}

} // namespace touchline::server
