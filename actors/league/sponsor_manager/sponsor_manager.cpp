#include "actors/league/sponsor_manager/sponsor_manager.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/revisions.hpp"
#include "actors/league/task_replies.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/event_checks.hpp"
#include "messages/runtime/text.hpp"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <array>
#include <map>

namespace touchline::actors {

namespace {

using event = SponsorManagerEvent;
using state = SponsorManagerState;

const state::Deal* find_deal(const state& now, const std::string& sponsor) {
  auto at
    = std::ranges::find_if(now.deals(), [&](auto& x) { return x.details().sponsor() == sponsor; });
  return at == now.deals().end() ? nullptr : &*at;
}

constexpr field_name deal_subject{"sponsor.deal", "The deal with this sponsor"};

template <class Message>
std::optional<refusal> check_deal_revision(const sponsor_manager::state& now,
                                           const Message& message) {
  return check_seen_revision(
    message, [&] { return deal_revision(now, message.sponsor()); }, deal_subject);
}

// -- what a deal may be ---------------------------------------------------------------------------

std::optional<phrase> check_money(const Money& x) {
  if (auto wrong = check_currency(x.currency()))
    return wrong;
  if (x.minor_units() < 1 || x.minor_units() > max_sponsor_amount)
    return phrase("sponsor.invalid-amount",
                  "The amount per season must be more than 0 and at most {limit}.",
                  {{"limit", league::currency_phrase(max_sponsor_amount, x.currency())}});
  return std::nullopt;
}

std::optional<phrase> check_bonus(const PositionBonus& x, const std::string& currency) {
  if (x.from() < 1 || x.from() > x.to() || x.to() > static_cast<uint32_t>(max_bonuses))
    return phrase("sponsor.invalid-positions",
                  "A bonus cannot be for positions {from} to {to}. Use positions between 1 and "
                  "{limit}, with the smaller number first.",
                  {{"from", x.from()}, {"to", x.to()}, {"limit", max_bonuses}});
  if (x.minor_units() < 1 || x.minor_units() > max_sponsor_amount)
    return phrase("sponsor.invalid-bonus",
                  "The bonus for positions {from} to {to} must be more than 0 and at most {limit}.",
                  {{"from", x.from()},
                   {"to", x.to()},
                   {"limit", league::currency_phrase(max_sponsor_amount, currency)}});
  return std::nullopt;
}

/// Bonuses that are too many overlap: there are no more positions than bonuses allowed.
std::optional<phrase> check_bonuses(const SponsorDetails& deal) {
  std::array<bool, max_bonuses + 1> taken{};
  auto most = deal.amount_per_season().minor_units();
  const auto& currency = deal.amount_per_season().currency();
  for (auto& x : deal.bonuses()) {
    if (auto wrong = check_bonus(x, currency))
      return wrong;
    for (auto position = x.from(); position <= x.to(); ++position) {
      if (std::exchange(taken[position], true))
        return phrase("sponsor.two-bonuses",
                      "Position {position} has two bonuses. Give each position at most one.",
                      {{"position", position}});
      most += x.minor_units();
      if (most > max_sponsor_amount)
        return phrase("sponsor.total-too-large",
                      "The amount per season and all bonuses must not add up to more than {limit}.",
                      {{"limit", league::currency_phrase(max_sponsor_amount, currency)}});
    }
  }
  return std::nullopt;
}

std::optional<phrase> check_term(const SponsorDetails& deal) {
  for (auto& date : {deal.start(), deal.end()})
    if (!date.empty() && !parse_date(date))
      return phrase(
        "sponsor.invalid-date",
        "\"{text}\" is not a valid start or end date for a deal. Use the format YYYY-MM-DD.",
        {{"text", excerpt(date)}});
  if (!deal.start().empty() && !deal.end().empty() && deal.end() < deal.start())
    return phrase(
      "sponsor.ends-before-start",
      "The deal cannot end on {end, date}, because it does not start until {start, date}.",
      {{"end", deal.end()}, {"start", deal.start()}});
  return std::nullopt;
}

std::optional<phrase> check_deal(const SponsorDetails& x) {
  constexpr field_name sponsor_key{"sponsor.key", "The sponsor's key"};
  constexpr field_name sponsor_name{"sponsor.name", "The sponsor's name"};
  auto team = x.team().empty() ? std::nullopt : check_key(field_names::team_key, x.team());
  for (auto& wrong : {check_key(sponsor_key, x.sponsor()), check_name(sponsor_name, x.name()),
                      check_money(x.amount_per_season()), team, check_bonuses(x), check_term(x)})
    if (wrong)
      return wrong;
  return std::nullopt;
}

/// Why a deal cannot change to this, if so.
std::optional<refusal> check_change(const SponsorDetails& before, const SponsorDetails& after) {
  if (auto wrong = check_deal(after))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (before.paid_seasons() > 0
      && after.amount_per_season().currency() != before.amount_per_season().currency())
    return refusal{
      CONFLICT,
      phrase(
        "sponsor.currency-fixed",
        "{sponsor} has already paid in another currency. To change the currency, add a new deal.",
        {{"sponsor", before.name()}})};
  return std::nullopt;
}

/// The deal that a message names.
template <class Message>
tl::expected<const state::Deal*, refusal> find_known(const state& now, const Message& message) {
  if (const auto* known = find_deal(now, message.sponsor()))
    return known;
  return refuse(NOT_FOUND, phrase("sponsor.unknown", "The league has no sponsor \"{key}\".",
                                  {{"key", excerpt(message.sponsor())}}));
}

SponsorDetails with_terms(SponsorDetails deal, const SponsorTerms& terms) {
  *deal.mutable_amount_per_season() = terms.amount_per_season();
  *deal.mutable_bonuses() = terms.bonuses();
  deal.set_start(terms.start());
  deal.set_end(terms.end());
  deal.clear_proposed();
  return deal;
}

/// The deal as it is from now on; what it paid is not said again.
decided<event> record_and_show(SponsorDetails after) {
  decision<event> result;
  result.answer_with(after);
  after.clear_payments();
  event fact;
  *fact.mutable_updated() = std::move(after);
  return std::move(result.record(std::move(fact)));
}

// -- which seasons are paid -----------------------------------------------------------------------

const state::PaidLeague* find_league(const state& now, const std::string& league) {
  const auto at = std::ranges::lower_bound(now.paid(), league, {}, &state::PaidLeague::league);
  return at == now.paid().end() || at->league() != league ? nullptr : &*at;
}

bool is_paid(const state::PaidLeague* league, const std::string& season) {
  return league && std::ranges::binary_search(league->seasons(), season);
}

/// Why a season that is not known to be paid cannot be paid, if so.
std::optional<refusal> check_season(const state& now, const state::PaidLeague* league,
                                    const SponsorDistribute& message) {
  if (league && !league->forgotten().empty() && message.season() <= league->forgotten())
    return refusal{CONFLICT,
                   "Sponsorship for the " + message.season() + " season of " + message.league()
                     + " was not paid, because it may have been paid before. Only the last "
                     + std::to_string(max_paid_seasons)
                     + " paid seasons are on record, and this one is older."};
  if (!league && now.paid_size() >= max_paid_leagues)
    return refusal{INVALID_ARGUMENT, "Sponsorship for " + message.league()
                                       + " was not paid. A league's sponsors can pay for at most "
                                       + std::to_string(max_paid_leagues) + " divisions."};
  return std::nullopt;
}

/// Keeps leagues and seasons in the order of their keys, whichever was paid first.
void remember_season(state& now, const std::string& league, const std::string& season) {
  auto& all = *now.mutable_paid();
  const auto place
    = std::ranges::lower_bound(all, league, {}, &state::PaidLeague::league) - all.begin();
  if (!find_league(now, league)) {
    all.Add()->set_league(league);
    std::rotate(all.pointer_begin() + place, all.pointer_end() - 1, all.pointer_end());
  }
  auto& paid = all[static_cast<int>(place)];
  paid.add_seasons(season);
  std::ranges::sort(*paid.mutable_seasons());
  if (paid.seasons_size() > max_paid_seasons) {
    paid.set_forgotten(paid.seasons(0));
    paid.mutable_seasons()->DeleteSubrange(0, 1);
  }
}

void remember_correction(state& now, const event::Distributed& fact) {
  auto& league = item_of_event(*now.mutable_paid(), fact.league(), &state::PaidLeague::league);
  league.set_corrected(fact.season());
  league.set_corrections(fact.correction());
}

void forget_season(state& now, const event::Distributed& fact) {
  auto& league = item_of_event(*now.mutable_paid(), fact.league(), &state::PaidLeague::league);
  auto& seasons = *league.mutable_seasons();
  seasons.erase(std::remove(seasons.begin(), seasons.end(), fact.season()), seasons.end());
  if (league.corrected() == fact.season()) {
    league.clear_corrected();
    league.clear_corrections();
  }
  if (league.last_season() == fact.season()) {
    league.clear_last_season();
    league.clear_last_day();
  }
}

void remember_last_day(state& now, const event::Distributed& fact) {
  auto& league = item_of_event(*now.mutable_paid(), fact.league(), &state::PaidLeague::league);
  league.set_last_season(fact.season());
  league.set_last_day(fact.last_day());
}

/// Whether more was played after the season had been paid. Of seasons that were paid before their
/// last day was remembered nobody knows it.
bool went_on(const state::PaidLeague& league, const SponsorDistribute& message) {
  return league.last_season() == message.season() ? message.last_day() > league.last_day()
                                                  : league.last_season().empty();
}

// -- what a deal pays -----------------------------------------------------------------------------

int64_t bonus_of(const SponsorDetails& deal, uint32_t position) {
  for (auto& x : deal.bonuses())
    if (position >= x.from() && position <= x.to())
      return x.minor_units();
  return 0;
}

/// Whether a deal with this league, or with a team, runs on the season's last day.
bool runs(const state::Deal& deal, const SponsorDistribute& message) {
  const auto& x = deal.details();
  const auto& day = message.last_day();
  auto on_the_day
    = day.empty()
      || ((x.start().empty() || x.start() <= day) && (x.end().empty() || day <= x.end()));
  return on_the_day && (!x.team().empty() || deal.league() == message.league());
}

/// Not when all of it was taken back.
bool has_paid(const SponsorDetails& deal, const std::string& season) {
  int64_t sum = 0;
  auto has_entries = false;
  auto has_money = false;
  for (auto& x : deal.payments())
    if (x.season() == season) {
      sum += x.minor_units();
      has_entries = true;
      has_money = has_money || x.minor_units() != 0;
    }
  return has_entries && (sum != 0 || !has_money);
}

/// Whether a deal pays for this season at all. A deal with a team pays once for all seasons of one
/// name, in whatever leagues the team may be listed.
bool is_due(const state::Deal& deal, const SponsorDistribute& message) {
  const auto& x = deal.details();
  return runs(deal, message) && (x.team().empty() || !has_paid(x, message.season()))
         && x.paid_minor_units() < max_sponsor_total;
}

/// What a deal pays to the team at a place of the final table, from 0.
Payment payment_at(const SponsorDetails& deal, const SponsorDistribute& message, int place,
                   int64_t amount) {
  Payment result;
  result.set_season(message.season());
  result.set_team(message.teams(place));
  result.set_position(static_cast<uint32_t>(place) + 1);
  result.set_minor_units(amount + bonus_of(deal, result.position()));
  return result;
}

SponsorPayments payments_of(const state::Deal& deal, const SponsorDistribute& message) {
  const auto& x = deal.details();
  SponsorPayments result;
  result.set_sponsor(x.sponsor());
  auto amount = x.amount_per_season().minor_units();
  auto shares
    = x.team().empty() ? shares_by_position(amount, message.teams_size()) : std::vector<int64_t>{};
  for (int i = 0; i < message.teams_size(); ++i)
    if (x.team().empty())
      *result.add_payments() = payment_at(x, message, i, shares[static_cast<size_t>(i)]);
    else if (message.teams(i) == x.team())
      *result.add_payments() = payment_at(x, message, i, amount);
  return result;
}

// -- payments that are put right ------------------------------------------------------------------

/// What the deal paid for the season so far, by position and team.
std::map<uint32_t, std::map<std::string, int64_t>> paid_by_position(const SponsorDetails& deal,
                                                                    const std::string& season) {
  std::map<uint32_t, std::map<std::string, int64_t>> result;
  for (auto& x : deal.payments())
    if (x.season() == season)
      result[x.position()][x.team()] += x.minor_units();
  return result;
}

void add_entry(const std::string& season, const std::string& team, uint32_t position,
               int64_t minor_units, SponsorPayments& to) {
  if (minor_units == 0)
    return;
  auto& x = *to.add_payments();
  x.set_season(season);
  x.set_team(team);
  x.set_position(position);
  x.set_minor_units(minor_units);
}

/// What a position was paid goes to the team that has it now.
void move_shares(const SponsorDetails& deal, const SponsorDistribute& message,
                 SponsorPayments& to) {
  for (auto& [position, teams] : paid_by_position(deal, message.season())) {
    if (position < 1 || position > static_cast<uint32_t>(message.teams_size()))
      continue;
    const auto& holder = message.teams(static_cast<int>(position) - 1);
    int64_t moved = 0;
    for (auto& [team, minor_units] : teams)
      if (team != holder) {
        add_entry(message.season(), team, position, -minor_units, to);
        moved += minor_units;
      }
    add_entry(message.season(), holder, position, moved, to);
  }
}

/// The bonus of the old position goes back, and that of the new one is paid.
void move_bonus(const SponsorDetails& deal, const SponsorDistribute& message, SponsorPayments& to) {
  auto place = std::ranges::find(message.teams(), deal.team()) - message.teams().begin();
  if (place == message.teams_size())
    return;
  const auto position = static_cast<uint32_t>(place) + 1;
  for (auto& [before, teams] : paid_by_position(deal, message.season()))
    if (auto paid = teams.find(deal.team()); before != position && paid != teams.end()) {
      add_entry(message.season(), deal.team(), before, -paid->second, to);
      if (paid->second != 0)
        add_entry(message.season(), deal.team(), position,
                  paid->second - bonus_of(deal, before) + bonus_of(deal, position), to);
    }
}

/// What is missing, or too much, now that the season has really ended.
SponsorPayments recount(const state::Deal& deal, const SponsorDistribute& message) {
  const auto& x = deal.details();
  auto owed = payments_of(deal, message);
  std::map<std::pair<uint32_t, std::string>, int64_t> missing;
  for (auto& payment : owed.payments())
    missing[{payment.position(), payment.team()}] += payment.minor_units();
  // A team that plays elsewhere in the pyramid is paid there.
  if (!x.team().empty() && missing.empty())
    return owed;
  for (auto& [position, teams] : paid_by_position(x, message.season()))
    for (auto& [team, minor_units] : teams)
      missing[{position, team}] -= minor_units;
  owed.clear_payments();
  for (auto& [whom, minor_units] : missing)
    add_entry(message.season(), whom.second, whom.first, minor_units, owed);
  return owed;
}

/// Whether more or fewer teams were paid than the table has now.
bool has_other_size(const SponsorDetails& deal, const SponsorDistribute& message) {
  uint32_t last = 0;
  for (auto& [position, teams] : paid_by_position(deal, message.season()))
    if (std::ranges::any_of(teams, [](auto& x) { return x.second != 0; }))
      last = position;
  return deal.team().empty() && last > 0 && last != static_cast<uint32_t>(message.teams_size());
}

SponsorPayments correction_of(const state::Deal& deal, const SponsorDistribute& message,
                              bool has_gone_on) {
  const auto& x = deal.details();
  if ((has_gone_on || has_other_size(x, message)) && runs(deal, message)
      && x.paid_minor_units() < max_sponsor_total)
    return recount(deal, message);
  SponsorPayments result;
  result.set_sponsor(x.sponsor());
  if (!x.team().empty())
    move_bonus(x, message, result);
  else if (deal.league() == message.league())
    move_shares(x, message, result);
  return result;
}

/// One item for each team that gets or gives back money.
void add_corrections(const SponsorDetails& deal, const SponsorPayments& entries,
                     std::map<std::string, SponsorPay>& to) {
  std::map<std::string, int64_t> sums;
  for (auto& x : entries.payments())
    sums[x.team()] += x.minor_units();
  for (auto& [team, minor_units] : sums) {
    if (minor_units == 0)
      continue;
    to[team].set_team(team);
    auto& item = *to[team].add_items();
    item.set_sponsor(deal.sponsor());
    item.mutable_amount()->set_minor_units(minor_units);
    item.mutable_amount()->set_currency(deal.amount_per_season().currency());
  }
}

/// The final table of a season that is paid has changed: entries of their own put the payments
/// right.
decided<event> correct_payments(const state& now, const state::PaidLeague& league,
                                const SponsorDistribute& message) {
  decision<event> result;
  if (message.correction() == 0
      || (league.corrected() == message.season() && message.correction() <= league.corrections()))
    return result;
  event fact;
  auto& distributed = *fact.mutable_distributed();
  distributed.set_league(message.league());
  distributed.set_season(message.season());
  distributed.set_last_day(message.last_day());
  distributed.set_correction(message.correction());
  std::map<std::string, SponsorPay> pays;
  for (auto& deal : now.deals()) {
    auto entries = correction_of(deal, message, went_on(league, message));
    if (entries.payments().empty())
      continue;
    add_corrections(deal.details(), entries, pays);
    *distributed.add_sponsors() = std::move(entries);
  }
  for (auto& [team, pay] : pays) {
    pay.set_league(message.league());
    pay.set_season(message.season());
    result.send(std::move(pay));
  }
  return std::move(result.record(std::move(fact)));
}

/// What a deal paid for a season that is none any more, as entries that take it back.
SponsorPayments taken_back(const state::Deal& deal, const std::string& season) {
  SponsorPayments result;
  result.set_sponsor(deal.details().sponsor());
  for (auto& [position, teams] : paid_by_position(deal.details(), season))
    for (auto& [team, minor_units] : teams)
      add_entry(season, team, position, -minor_units, result);
  return result;
}

/// Adds what a sponsor pays to the messages to the teams, which are kept by position.
void add_items(const SponsorDetails& deal, const SponsorPayments& paid,
               std::map<uint32_t, SponsorPay>& to) {
  for (auto& payment : paid.payments()) {
    if (payment.minor_units() == 0)
      continue;
    auto& pay = to[payment.position()];
    pay.set_team(payment.team());
    auto& item = *pay.add_items();
    item.set_sponsor(deal.sponsor());
    item.mutable_amount()->set_minor_units(payment.minor_units());
    item.mutable_amount()->set_currency(deal.amount_per_season().currency());
  }
}

void add_payments(SponsorDetails& sponsor, const SponsorPayments& paid) {
  auto& kept = *sponsor.mutable_payments();
  for (auto& payment : paid.payments()) {
    *kept.Add() = payment;
    sponsor.set_paid_minor_units(sponsor.paid_minor_units() + payment.minor_units());
  }
  if (kept.size() > max_kept_payments)
    kept.DeleteSubrange(0, kept.size() - max_kept_payments);
}

void apply_payments(SponsorDetails& sponsor, const SponsorPayments& paid, bool is_correction) {
  const auto is_first
    = !is_correction || (!paid.payments().empty() && !has_paid(sponsor, paid.payments(0).season()));
  add_payments(sponsor, paid);
  if (is_first)
    sponsor.set_paid_seasons(sponsor.paid_seasons() + 1);
}

void take_payments_back(SponsorDetails& sponsor, const SponsorPayments& paid) {
  add_payments(sponsor, paid);
  sponsor.set_paid_seasons(sponsor.paid_seasons() - std::min(sponsor.paid_seasons(), 1U));
}

} // namespace

std::vector<int64_t> shares_by_position(int64_t amount, int teams) {
  std::vector<int64_t> result;
  auto parts = int64_t{teams} * (teams + 1) / 2;
  int64_t given = 0;
  for (int64_t weight = teams; weight >= 1; --weight) {
    result.push_back(amount / parts * weight + amount % parts * weight / parts);
    given += result.back();
  }
  for (size_t i = 0; given < amount; i = (i + 1) % result.size(), ++given)
    ++result[i];
  return result;
}

decided<event> sponsor_manager::decide(const state& now, const SponsorCreate& message,
                                       const header&) {
  if (auto stale = check_deal_revision(now, message))
    return tl::unexpected{*stale};
  event fact;
  auto& deal = *fact.mutable_created();
  deal.set_league(message.league());
  auto& details = *deal.mutable_details();
  details.set_sponsor(message.sponsor());
  details.set_name(message.name());
  *details.mutable_amount_per_season() = message.amount_per_season();
  details.set_team(message.team());
  *details.mutable_bonuses() = message.bonuses();
  details.set_start(message.start());
  details.set_end(message.end());
  if (auto wrong = check_key(field_names::league_key, message.league()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_deal(details))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (find_deal(now, message.sponsor()))
    return refuse(ALREADY_EXISTS, phrase("sponsor.key-taken",
                                         "The league already has a sponsor with the key \"{key}\".",
                                         {{"key", message.sponsor()}}));
  if (now.deals_size() >= max_sponsors)
    return refuse(INVALID_ARGUMENT,
                  phrase("sponsor.too-many", "A league can have at most {limit} sponsors.",
                         {{"limit", max_sponsors}}));
  return decision<event>{}.record(std::move(fact));
}

decided<event> sponsor_manager::decide(const state& now, const SponsorUpdate& message,
                                       const header&) {
  if (auto stale = check_deal_revision(now, message))
    return tl::unexpected{*stale};
  auto known = find_known(now, message);
  if (!known)
    return tl::unexpected{known.error()};
  const auto& before = (*known)->details();
  event fact;
  auto& sponsor = *fact.mutable_updated();
  sponsor = before;
  sponsor.clear_payments();
  if (!message.name().empty())
    sponsor.set_name(message.name());
  if (message.has_amount_per_season())
    *sponsor.mutable_amount_per_season() = message.amount_per_season();
  if (message.without_bonuses() && !message.bonuses().empty())
    return refuse(
      INVALID_ARGUMENT,
      phrase("sponsor.bonuses-and-none",
             "You cannot set bonuses and remove them all (without_bonuses) at the same time."));
  if (!message.bonuses().empty() || message.without_bonuses())
    *sponsor.mutable_bonuses() = message.bonuses();
  if (message.has_start())
    sponsor.set_start(message.start());
  if (message.has_end())
    sponsor.set_end(message.end());
  if (auto wrong = check_change(before, sponsor))
    return tl::unexpected{*wrong};
  return decision<event>{}.record(std::move(fact));
}

decided<event> sponsor_manager::decide(const state& now, const SponsorRemove& message,
                                       const header&) {
  if (auto stale = check_deal_revision(now, message))
    return tl::unexpected{*stale};
  auto known = find_known(now, message);
  if (!known)
    return tl::unexpected{known.error()};
  if (const auto& deal = (*known)->details();
      deal.paid_seasons() > 0 || deal.paid_minor_units() != 0)
    return refuse(CONFLICT, phrase("sponsor.has-paid",
                                   "{sponsor} cannot be removed, because it has already paid for a "
                                   "season. Set an end date for the deal instead.",
                                   {{"sponsor", deal.name()}}));
  event fact;
  fact.set_removed(message.sponsor());
  return decision<event>{}.record(std::move(fact));
}

decided<event> sponsor_manager::decide(const state& now, const SponsorPropose& message,
                                       const header&) {
  auto known = find_known(now, message);
  if (!known)
    return tl::unexpected{known.error()};
  const auto& before = (*known)->details();
  if (auto wrong = check_change(before, with_terms(before, message.terms())))
    return tl::unexpected{*wrong};
  auto after = before;
  *after.mutable_proposed() = message.terms();
  return record_and_show(std::move(after));
}

decided<event> sponsor_manager::decide(const state& now, const SponsorAccept& message,
                                       const header& head) {
  auto known = find_known(now, message);
  if (!known)
    return tl::unexpected{known.error()};
  const auto& before = (*known)->details();
  if (head.by.role == TEAM_OWNER && (before.team().empty() || before.team() != message.team()))
    return refuse(NOT_FOUND,
                  phrase("sponsor.not-of-team",
                         "{team, team} have no deal with the sponsor \"{key}\".",
                         {{"team", excerpt(message.team())}, {"key", message.sponsor()}}));
  if (!before.has_proposed()
      || !google::protobuf::util::MessageDifferencer::Equals(before.proposed(), message.terms()))
    return refuse(
      CONFLICT,
      phrase(
        "sponsor.terms-not-offered",
        "{sponsor} is not offering these terms. Check the current offer, and accept that instead.",
        {{"sponsor", before.name()}}));
  auto after = with_terms(before, message.terms());
  if (auto wrong = check_change(before, after))
    return tl::unexpected{*wrong};
  return record_and_show(std::move(after));
}

decided<event> sponsor_manager::decide(const state&, const InfoSeasonCompleted& message,
                                       const header&) {
  SponsorDistribute begin;
  begin.set_league(message.league());
  begin.set_season(message.season());
  for (auto& row : message.table())
    begin.add_teams(row.team());
  begin.set_pyramid(message.pyramid());
  begin.set_last_day(message.last_day());
  begin.set_correction(message.correction());
  *begin.mutable_promoted() = message.promoted();
  *begin.mutable_relegated() = message.relegated();
  return decision<event>{}.send(std::move(begin));
}

decided<event> sponsor_manager::decide(const state& now, const SponsorDistribute& message,
                                       const header&) {
  decision<event> result;
  const auto* league = find_league(now, message.league());
  if (message.teams().empty())
    return result;
  if (is_paid(league, message.season()))
    return correct_payments(now, *league, message);
  if (auto wrong = check_season(now, league, message))
    return tl::unexpected{*wrong};
  event fact;
  auto& distributed = *fact.mutable_distributed();
  distributed.set_league(message.league());
  distributed.set_season(message.season());
  distributed.set_last_day(message.last_day());
  std::map<uint32_t, SponsorPay> pays;
  for (auto& deal : now.deals()) {
    auto paid = is_due(deal, message) ? payments_of(deal, message) : SponsorPayments{};
    if (paid.payments().empty())
      continue;
    add_items(deal.details(), paid, pays);
    *distributed.add_sponsors() = std::move(paid);
  }
  for (auto& [position, pay] : pays) {
    pay.set_league(message.league());
    pay.set_season(message.season());
    result.send(std::move(pay));
  }
  return std::move(result.record(std::move(fact)));
}

decided<event> sponsor_manager::decide(const state& now, const InfoSeasonChanged& message,
                                       const header&) {
  decision<event> result;
  const auto& league = message.removed_from();
  if (league.empty() || !is_paid(find_league(now, league), message.season()))
    return result;
  event fact;
  auto& distributed = *fact.mutable_distributed();
  distributed.set_league(league);
  distributed.set_season(message.season());
  distributed.set_removed(true);
  std::map<std::string, SponsorPay> pays;
  for (auto& deal : now.deals()) {
    auto entries = deal.league() == league ? taken_back(deal, message.season()) : SponsorPayments{};
    if (entries.payments().empty())
      continue;
    add_corrections(deal.details(), entries, pays);
    *distributed.add_sponsors() = std::move(entries);
  }
  for (auto& [team, pay] : pays) {
    pay.set_league(league);
    pay.set_season(message.season());
    result.send(std::move(pay));
  }
  return std::move(result.record(std::move(fact)));
}

decided<event> sponsor_manager::decide(const state& now, const SponsorList& message,
                                       const header&) {
  Sponsors reply;
  reply.set_league(message.league());
  for (auto& deal : now.deals())
    if (!deal.details().team().empty() || deal.league() == message.league())
      *reply.add_sponsors() = deal.details();
  return decision<event>{}.answer_with(reply);
}

decided<event> sponsor_manager::decide(const state&, const SponsorSettle& message,
                                       const header& head) {
  if (message.queued())
    return answer_task<event>({}, head, message.report().pyramid(), message.report());
  // The season's info.seasoncompleted came before, but its sponsor.distribute may still be waiting.
  auto again = message;
  again.set_queued(true);
  return forward_request<event>({}, head, std::move(again));
}

decided<event> sponsor_manager::decide(const state&, const replied<SponsorSettle>& reply,
                                       const header&) {
  return relay_reply<event>(reply);
}

void sponsor_manager::apply(state& now, const event& fact) {
  auto details_of = [&now](const std::string& key) -> SponsorDetails& {
    for (auto& x : *now.mutable_deals())
      if (x.details().sponsor() == key)
        return *x.mutable_details();
    return *now.add_deals()->mutable_details();
  };
  switch (fact.event_case()) {
    case event::kCreated:
      *now.add_deals() = fact.created();
      break;
    case event::kRemoved: {
      auto& all = *now.mutable_deals();
      all.erase(
        position_of_event(all, fact.removed(), [](auto& x) { return x.details().sponsor(); }));
      break;
    }
    case event::kUpdated: {
      auto& details = details_of(fact.updated().sponsor());
      auto payments = std::move(*details.mutable_payments());
      details = fact.updated();
      *details.mutable_payments() = std::move(payments);
      break;
    }
    case event::kDistributed: {
      const auto& distributed = fact.distributed();
      const auto is_correction = distributed.correction() > 0;
      if (distributed.removed()) {
        forget_season(now, distributed);
        for (auto& paid : distributed.sponsors())
          take_payments_back(details_of(paid.sponsor()), paid);
        break;
      }
      if (is_correction)
        remember_correction(now, distributed);
      else
        remember_season(now, distributed.league(), distributed.season());
      remember_last_day(now, distributed);
      for (auto& paid : distributed.sponsors())
        apply_payments(details_of(paid.sponsor()), paid, is_correction);
      break;
    }
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
