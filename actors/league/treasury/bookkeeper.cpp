#include "actors/league/treasury/bookkeeper.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/compatibility/old_decimals.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/heading_requests.hpp"
#include "actors/league/treasury/treasury_limits.hpp"
#include "actors/league/treasury/year_ends.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

std::string next_document(const TreasuryState& state, const MoneyEntry& entry) {
  const auto after = [](const char* prefix, uint32_t last) {
    constexpr size_t width = 4;
    const auto digits = std::to_string(last + 1);
    return prefix + std::string(width - std::min(width, digits.size()), '0') + digits;
  };
  if (entry.kind() == MoneyEntry::CREDIT_MOVED)
    return {};
  if (is_invoice(entry))
    return after("INV-", state.invoices());
  return is_receipt(entry) ? after("REC-", state.receipts()) : after("ADJ-", state.adjustments());
}

/// "PARK107": short and plain enough for any bank's reference field. The number makes it unique.
std::string payment_reference(const std::string& name, int position) {
  constexpr size_t most_letters = 4;
  constexpr int first_number = 101;
  std::string letters;
  for (const char c : comparable_name(name))
    if (c >= 'a' && c <= 'z' && letters.size() < most_letters)
      letters += static_cast<char>(c - 'a' + 'A');
  return (letters.size() < 2 ? "CLUB" : letters) + std::to_string(first_number + position);
}

MoneyCarry carry_of(const TreasuryTeam& team) {
  MoneyCarry carry;
  carry.set_pyramid(std::string{pyramid_of(team.to_league())});
  carry.set_team(team.to_team());
  return carry;
}

} // namespace

void add_part(MoneyEntry& entry, const std::string& team, int64_t amount) {
  auto& parts = *entry.mutable_parts();
  const auto at = std::ranges::find(parts, team, &MoneyEntry::Part::team);
  auto& part = at == parts.end() ? *parts.Add() : *at;
  part.set_team(team);
  part.set_amount(part.amount() + amount);
}

MoneyEntry entry_for(MoneyEntry::Kind kind, const std::string& team, const Money& amount) {
  MoneyEntry entry;
  entry.set_kind(kind);
  entry.set_currency(amount.currency());
  add_part(entry, team, amount.minor_units());
  return entry;
}

MoneyEntry entry_of_fine(const TeamFine& fine) {
  auto entry = entry_for(MoneyEntry::FINE, fine.team(), fine.amount());
  entry.set_fine_id(fine.id());
  if (fine.has_cause())
    (*entry.mutable_cause() = fine.cause()).clear_reissued();
  else
    entry.set_title(fine.reason());
  return entry;
}

MoneyEntry entry_of_proposal(const ProposedFine& proposal) {
  auto entry = entry_of_fine(proposal.terms());
  entry.set_waived(proposal.waived());
  return entry;
}

bookkeeper::bookkeeper(TreasuryState state, const header& head)
  : state_{std::move(state)},
    head_{head} {
  for (int i = 0; i < records().teams_size(); ++i)
    teams_[records().teams(i).team()] = i;
  for (const auto& x : records().brought_forward())
    balances_[{x.team(), x.currency()}] += x.amount();
  for (const auto& entry : records().entries())
    add_to_balances(entry);
}

std::string bookkeeper::today() const {
  return local_date(head_.time_ms, time_zone());
}

int64_t bookkeeper::balance(const std::string& team, const std::string& currency) const {
  const auto at = balances_.find({team, currency});
  return at == balances_.end() ? 0 : at->second;
}

void bookkeeper::add_to_balances(const MoneyEntry& entry) {
  for (const auto& part : entry.parts())
    balances_[{part.team(), entry.currency()}] += part.amount();
}

void bookkeeper::record(TreasuryEvent event) {
  apply_treasury_event(state_, event);
  result_.record(std::move(event));
}

TreasuryTeam bookkeeper::enrol(const std::string& team, const std::string& name) {
  if (!teams_.contains(team)) {
    TreasuryTeam added;
    added.set_team(team);
    added.set_reference(payment_reference(name, records().teams_size()));
    save(std::move(added));
  }
  return records().teams(teams_.at(team));
}

void bookkeeper::save(TreasuryTeam team) {
  const auto [at, is_new] = teams_.try_emplace(team.team(), records().teams_size());
  if (!is_new && records().teams(at->second).SerializeAsString() == team.SerializeAsString())
    return;
  TreasuryEvent event;
  *event.mutable_team_saved() = std::move(team);
  record(std::move(event));
}

void bookkeeper::enrol_all(const LeagueTeamList& directory) {
  if (directory.time_zone() != time_zone()) {
    TreasuryEvent event;
    event.set_time_zone(directory.time_zone());
    record(std::move(event));
  }
  for (const auto& x : directory.teams()) {
    auto team = enrol(x.team(), x.club().empty() ? x.name() : x.club_name());
    if (!team.reported()) {
      LedgerPost request;
      request.set_pyramid(head_.key());
      request.set_team(x.team());
      result_.send(std::move(request));
    }
    if (!x.left()) {
      team.clear_to_league();
      team.clear_to_team();
      save(std::move(team));
    } else if (team.absorbed()) {
      // If it ever comes back, it has its own account again.
      team.clear_absorbed();
      save(std::move(team));
    }
  }
}

const MoneyEntry& bookkeeper::entry(uint32_t number) const {
  const auto* found = find_entry(records(), number);
  return found ? *found : MoneyEntry::default_instance();
}

std::vector<const MoneyEntry*> bookkeeper::entries_after(
  const MoneyEntry& first, const std::function<bool(const MoneyEntry&)>& is_wanted) const {
  const auto& all = records().entries();
  std::vector<const MoneyEntry*> out;
  for (auto at = std::ranges::upper_bound(all, first.entry(), {}, &MoneyEntry::entry);
       at != all.end(); ++at)
    if (is_wanted(*at))
      out.push_back(&*at);
  return out;
}

uint32_t bookkeeper::enter(MoneyEntry entry) {
  const auto number = last_entry_of(state_) + 1;
  entry.set_entry(number);
  entry.set_document(next_document(state_, entry));
  if (entry.date().empty())
    entry.set_date(today());
  entry.set_date(std::max(entry.date(), first_open_date(records())));
  const auto payment_days = static_cast<int>(money_settings_of(records()).payment_days());
  const bool is_charge
    = entry.reverses() == 0 && entry.kind() != MoneyEntry::REFUND && entry_amount(entry) > 0;
  if (is_charge && entry.due().empty())
    entry.set_due(date_after_days(entry.date(), payment_days));
  entry.set_fixed_decimals(head_.allows(5) && has_disputed_decimals(entry.currency()));
  add_to_balances(entry);
  if (const auto kind = ledger_kind_of(entry.kind()); !kind.empty())
    for (const auto& part : entry.parts()) {
      auto& posted = postings_[{part.team(), kind, entry.currency()}];
      posted.amount -= part.amount();
      if (!entry.document().empty())
        posted.document = entry.document();
    }
  *entered_.add_entries() = entry;
  TreasuryEvent event;
  *event.mutable_entered() = std::move(entry);
  record(std::move(event));
  return number;
}

MoneyEntry bookkeeper::opposite_of(const MoneyEntry& entry) const {
  MoneyEntry opposite;
  opposite.set_kind(entry.kind());
  opposite.set_currency(entry.currency());
  opposite.set_reverses(entry.entry());
  opposite.set_reinstates(entry.reverses());
  // The entry is in the future if the clock was wrong.
  opposite.set_date(std::max(today(), entry.date()));
  *opposite.mutable_parts() = entry.parts();
  for (auto& part : *opposite.mutable_parts()) {
    part.set_amount(-part.amount());
    for (auto& charge : *part.mutable_charges())
      charge.set_amount(-charge.amount());
  }
  return opposite;
}

void bookkeeper::reinstate(const MoneyEntry& charge) {
  const auto& reversal = entry(charge.reversed_by());
  enter(opposite_of(reversal));
  reverse_followers(reversal);
}

void bookkeeper::reverse_followers(const MoneyEntry& cause) {
  const auto follows = [&cause](const MoneyEntry& x) {
    return x.follows() == cause.entry() && x.reversed_by() == 0;
  };
  for (const auto* follower : entries_after(cause, follows))
    enter(opposite_of(*follower));
}

void bookkeeper::propose(ProposedFine proposal) {
  proposal.set_fine(state_.proposals() + 1);
  proposal.mutable_terms()->mutable_cause()->clear_reissued();
  TreasuryEvent event;
  *event.mutable_proposed() = std::move(proposal);
  record(std::move(event));
}

void bookkeeper::report_reversal(const MoneyEntry& fine, bool is_reversed) {
  if (fine.fine_id() == 0 || !is_invoice(fine))
    return;
  LedgerPost post;
  post.set_pyramid(head_.key());
  post.set_team(fine.parts(0).team());
  post.set_fine_id(fine.fine_id());
  post.set_fine_reversed(is_reversed);
  result_.send(std::move(post));
}

void bookkeeper::set_carry_source(uint32_t entry, const std::string& due) {
  carry_source_.set_source_entry(entry);
  carry_source_.set_due(due);
}

void bookkeeper::note_booked_fine(const std::string& team, const Money& amount) {
  postings_[{team, ledger_kind_of(MoneyEntry::FINE), amount.currency()}].amount
    += amount.minor_units();
}

void bookkeeper::forward_carried_balances() {
  for (const auto& [key, owed] : balances_) {
    const auto& team = records().teams(teams_.at(key.first));
    if (owed == 0 || team.to_team().empty())
      continue;
    auto carry = carry_of(team);
    carry.MergeFrom(carry_source_);
    auto& amount = *carry.mutable_amount();
    amount.set_currency(key.second);
    amount.set_minor_units(owed);
    if (owed < 0 || carry.source_entry() != 0)
      result_.send(carry);
    else
      forward_unpaid_charges(key.first, carry);
    amount.set_minor_units(-owed);
    enter(entry_for(MoneyEntry::CARRIED, key.first, amount));
  }
}

void bookkeeper::forward_unpaid_charges(const std::string& team, MoneyCarry carry) {
  // Without clubs, each team has its own account.
  const club_accounts accounts{records(), LeagueTeamList::default_instance()};
  const auto statement = accounts.statement(*accounts.find(team), carry.amount().currency(), {});
  auto rest = carry.amount().minor_units();
  for (const auto& line : statement.lines())
    if (line.unpaid() > 0) {
      carry.mutable_amount()->set_minor_units(line.unpaid());
      carry.set_due(line.entry().due());
      result_.send(carry);
      rest -= line.unpaid();
    }
  // The rest is owed for charges that have left with a closed year.
  if (rest > 0) {
    carry.mutable_amount()->set_minor_units(rest);
    carry.set_due(closed_until(records()));
    result_.send(carry);
  }
}

void bookkeeper::forward_bank_details(const TreasuryTeam& team) {
  auto carry = carry_of(team);
  *carry.mutable_references() = team.former_references();
  carry.add_references(team.reference());
  *carry.mutable_bank_lines() = team.former_bank_lines();
  for (const auto& closed : records().closed_bank_lines())
    if (closed.team() == team.team())
      carry.mutable_bank_lines()->MergeFrom(closed.bank_lines());
  for (const auto& entry : records().entries())
    if (!entry.bank_line().empty() && entry.reversed_by() == 0
        && entry.parts(0).team() == team.team())
      carry.add_bank_lines(entry.bank_line());
  result_.send(std::move(carry));
}

bool bookkeeper::is_full() const {
  // Bounding the turnover keeps every sum of entries within 64 bits.
  if (std::cmp_greater(state_.turnover(), max_balance))
    return true;
  const bool uses_reserve = std::ranges::none_of(entered_.entries(), [](const MoneyEntry& x) {
    return is_receipt(x) || (is_invoice(x) && x.kind() == MoneyEntry::FEE);
  });
  return treasury_bytes(state_) > max_treasury_bytes + (uses_reserve ? treasury_reserve_bytes : 0);
}

decided<TreasuryEvent> bookkeeper::finish() {
  forward_carried_balances();
  const auto grows = [](const TreasuryEvent& x) { return x.has_entered() || x.has_proposed(); };
  if (std::ranges::any_of(result_.events, grows) && is_full())
    return refuse(TOO_LARGE,
                  phrase("money.full", "The league's accounts are full, so nothing was recorded. "
                                       "Close a financial year under Money, then try again."));
  for (const auto& [key, posted] : postings_) {
    if (posted.amount == 0)
      continue;
    const auto& [team, kind, currency] = key;
    LedgerPost post;
    post.set_pyramid(head_.key());
    post.set_team(team);
    post.set_kind(kind);
    post.set_document(posted.document);
    post.mutable_amount()->set_currency(currency);
    post.mutable_amount()->set_minor_units(posted.amount);
    result_.send(std::move(post));
  }
  if (!entered_.entries().empty() && !pending_headings(state_))
    request_headings(records(), entered_.entries(0).entry(), head_, result_);
  return std::move(result_);
}

decided<TreasuryEvent> bookkeeper::finish_with_entries() {
  auto result = finish();
  if (result)
    result->answer_with(entered_);
  return result;
}

} // namespace touchline::actors
