#include "actors/league/mail_manager/letter_maker.hpp"

#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using event = MailManagerEvent;

/// The league that an email is about. A server administrator gets emails about several.
std::string_view league_of_letter(const MailLetter& x) {
  if (!x.items().empty())
    return pyramid_of(x.items(0).league());
  return x.matches().empty() ? std::string_view{} : pyramid_of(x.matches(0).league());
}

/// A cup match keeps its number when its teams change, and is then another match to its clubs.
bool is_same_pairing(const LeagueMatch& a, const LeagueMatch& b) {
  const auto &x = a.fixture(), &y = b.fixture();
  return a.league() == b.league() && a.season() == b.season() && x.number() == y.number()
         && std::minmax(x.home(), x.away()) == std::minmax(y.home(), y.away());
}

template <class Entry, class Same>
void merge_entry(const Entry& entry, google::protobuf::RepeatedPtrField<Entry>& all, Same is_same) {
  const auto at = std::ranges::find_if(all, [&](const Entry& x) { return is_same(x, entry); });
  if (at == all.end()) {
    *all.Add() = entry;
    return;
  }
  auto merged = entry;
  merged.clear_before();
  if (at->has_before())
    *merged.mutable_before() = at->before();
  *at = std::move(merged);
}

} // namespace

MailLetter letter_about(MailKind kind, const std::string& account) {
  MailLetter out;
  out.set_kind(kind);
  out.set_account(account);
  return out;
}

bool wants_mail(const Subscriber& who, MailKind kind) {
  return std::ranges::count(who.without_mail(), static_cast<int>(kind)) == 0;
}

bool has_same_subject(const MailItem& a, const MailItem& b) {
  return a.topic() == b.topic() && a.recipient_case() == b.recipient_case()
         && a.to_team() == b.to_team() && a.league() == b.league() && a.season() == b.season()
         && a.number() == b.number() && a.request() == b.request() && a.proposal() == b.proposal()
         && a.team() == b.team() && a.player() == b.player() && a.date() == b.date()
         && a.webhook() == b.webhook();
}

tl::unexpected<refusal> refuse_full_queue() {
  return refuse(OVERLOADED, phrase("email.queue-full",
                                   "Too many emails are waiting to be sent. Try again later."));
}

letter_maker::letter_maker(const MailManagerState& state, const header& head,
                           decision<event>& result)
  : state_{state},
    head_{head},
    result_{result},
    time_ms_{std::max(head.time_ms, state.next_day_ms() - mail_day_ms)} {}

uint64_t letter_maker::add(MailLetter letter, int64_t delay_ms) {
  event outcome;
  if (state_.waiting_size() + static_cast<int>(made_) >= max_waiting_letters) {
    outcome.set_dropped(true);
    result_.record(std::move(outcome));
    return 0;
  }
  const auto number = state_.letters() + ++made_;
  letter.set_letter(number);
  letter.set_made_ms(time_ms_);
  letter.set_due_ms(time_ms_ + delay_ms);
  auto& made = *outcome.mutable_made();
  *made.mutable_letter() = std::move(letter);
  made.set_flow(head_.correlation);
  made.set_since_ms(std::max(time_ms_, head_.latest_ms()));
  result_.record(std::move(outcome));
  return number;
}

/// An overdue email still gathers, unless it is so old that it might expire with the new change.
letter_maker::open_letter letter_maker::find_open(const MailLetter& like) const {
  for (const auto& waiting : state_.waiting()) {
    const auto& x = waiting.letter();
    const auto entries = x.matches_size() + x.items_size();
    if (x.kind() == like.kind() && x.account() == like.account() && x.attempts() == 0
        && x.reason().empty() && entries < max_letter_matches
        && time_ms_ - waiting.since_ms() < mail_day_ms
        && league_of_letter(x) == league_of_letter(like))
      return {x.letter(), x.made_ms(), entries};
  }
  return {};
}

void letter_maker::gather(MailLetter letter) {
  const auto [at, is_first]
    = open_.try_emplace({letter.account(), letter.kind(), std::string{league_of_letter(letter)}});
  auto& open = at->second;
  if (is_first)
    open = find_open(letter);
  if (open.number == 0 || open.entries >= max_letter_matches) {
    open = {add(std::move(letter), gathering_ms), time_ms_, 1};
    return;
  }
  ++open.entries;
  event added;
  // An unfinished upgrade cannot record a new due time, and has no emails with items.
  if (!head_.allows(3)) {
    added.mutable_extended()->set_letter(open.number);
    *added.mutable_extended()->mutable_match() = letter.matches(0);
    result_.record(std::move(added));
    return;
  }
  auto& gathered = *added.mutable_gathered();
  gathered.set_letter(open.number);
  gathered.set_due_ms(std::min(time_ms_ + gathering_ms, open.made_ms + longest_gathering_ms));
  if (letter.items().empty())
    *gathered.mutable_match() = letter.matches(0);
  else
    *gathered.mutable_item() = letter.items(0);
  result_.record(std::move(added));
}

void add_gathered(const event::Gathered& gathered, MailLetter& letter) {
  letter.set_due_ms(std::max(letter.due_ms(), gathered.due_ms()));
  if (gathered.has_match())
    merge_entry(gathered.match(), *letter.mutable_matches(), is_same_pairing);
  else
    merge_entry(gathered.item(), *letter.mutable_items(), has_same_subject);
}

} // namespace touchline::actors
