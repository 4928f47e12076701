#include "actors/league/treasury/fine_withdrawals.hpp"

#include "actors/league/compatibility/old_accounts.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/write_offs.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <set>

namespace touchline::actors {

namespace {

/// A team, and those that are or were linked to it by mergers.
std::set<std::string> teams_merged_with(const std::string& team, const Treasury& records) {
  std::set<std::string> linked{team};
  const auto link = [&linked](const std::string& a, const std::string& b) {
    if (!b.empty() && (linked.contains(a) || linked.contains(b)))
      linked.insert({a, b});
  };
  for (size_t known = 0; std::exchange(known, linked.size()) != linked.size();)
    for (const auto& x : records.teams()) {
      link(x.team(), x.merged_into());
      for (const auto& former : x.former_mergers())
        link(x.team(), former);
    }
  return linked;
}

/// A match's date and opponents can change between a fine and its refund.
bool is_same_offence(const FineCause& a, const FineCause& b) {
  return a.offence() == b.offence() && a.number() == b.number() && a.league() == b.league()
         && a.season() == b.season()
         && (a.offence() != FineCause::WALKOVER || a.ruling() == b.ruling())
         && (a.offence() != FineCause::LATE_RESULT || a.date() == b.date());
}

/// Recognises the entries that a reported fine or refund is about.
class fine_identity {
public:
  fine_identity(const TeamFine& fine, const Treasury& records)
    : fine_{fine},
      teams_{teams_merged_with(fine.team(), records)} {
    // Two teams can meet after their merger was undone.
    teams_.erase(fine.cause().other_team());
    teams_.insert(fine.team());
  }

  bool matches(const MoneyEntry& entry) const {
    if (entry.kind() != MoneyEntry::FINE || entry.reverses() != 0 || is_credit_note(entry)
        || entry.currency() != fine_.amount().currency() || entry.has_cause() != fine_.has_cause())
      return false;
    const auto& team = entry.parts(0).team();
    if (fine_.undoes() != 0)
      return entry.fine_id() == fine_.undoes() && team == fine_.team();
    return (fine_.has_cause() ? is_same_offence(entry.cause(), fine_.cause())
                              : entry.title() == fine_.reason())
           && teams_.contains(team);
  }

private:
  const TeamFine& fine_;
  std::set<std::string> teams_;
};

MoneyEntry entry_of_withdrawn(const WithdrawnFine& fine, const bookkeeper& books) {
  return fine.has_proposal() ? entry_of_proposal(fine.proposal()) : books.entry(fine.entry());
}

/// The amount under the tariff, before any earlier waiver.
int64_t full_amount(const MoneyEntry& fine) {
  return std::abs(entry_amount(fine)) + fine.waived();
}

/// The newest, but a fine of the refund's own team comes before one of a merged team.
std::optional<WithdrawnFine> fine_in_force(const TeamFine& refund, const Treasury& records) {
  const fine_identity identity{refund, records};
  std::optional<WithdrawnFine> found;
  bool is_own = false;
  const auto prefers = [&](const MoneyEntry& x) {
    if (!identity.matches(x) || (is_own && x.parts(0).team() != refund.team()))
      return false;
    is_own = x.parts(0).team() == refund.team();
    return true;
  };
  for (const auto& entry : records.entries())
    if (!entry.withdrawn() && entry_amount(entry) > 0 && prefers(entry))
      found.emplace().set_entry(entry.entry());
  for (const auto& proposal : records.proposed())
    if (prefers(entry_of_proposal(proposal)))
      *found.emplace().mutable_proposal() = proposal;
  return found;
}

bool has_left_with_closed_year(const TeamFine& refund, const Treasury& records) {
  const fine_identity identity{refund, records};
  return !records.closed_years().empty()
         && std::ranges::none_of(records.entries(), [&identity](const MoneyEntry& x) {
              return is_invoice(x) && identity.matches(x);
            });
}

/// What credit notes took off a fine. Those that were reversed with the fine still count.
int64_t credited_amount(const MoneyEntry& fine, const bookkeeper& books) {
  const auto counts = [&](const MoneyEntry& x) {
    return x.applies_to() == fine.entry() && is_credit_note(x)
           && (x.reversed_by() == 0 || books.entry(x.reversed_by()).follows() != 0);
  };
  int64_t amount = 0;
  if (fine.entry() != 0)
    for (const auto* note : books.entries_after(fine, counts))
      amount -= entry_amount(*note);
  return amount;
}

} // namespace

void withdraw_fine(const TeamFine& refund, bookkeeper& books) {
  TreasuryEvent event;
  auto& withdrawn = *event.mutable_withdrawn();
  if (!refund.has_cause() && refund.undoes() == 0) {
    if (const auto* fine = fine_with_amount_of(refund, books.records())) {
      withdrawn.set_entry(fine->entry());
      books.report_reversal(*fine, true);
    }
  } else if (auto fine = fine_in_force(refund, books.records())) {
    withdrawn = std::move(*fine);
    withdrawn.set_fine_id(refund.undoes());
  } else if (refund.undoes() != 0) {
    // Otherwise a refund that did not name the fine has overtaken this one.
    if (!has_left_with_closed_year(refund, books.records()))
      return;
    withdrawn.set_fine_id(refund.undoes());
  }
  if (withdrawn.entry() != 0) {
    const auto& invoice = books.entry(withdrawn.entry());
    withdrawn.set_waived(invoice.reversed_by() != 0);
    if (!withdrawn.waived())
      reverse_entry(invoice, {}, books);
  } else if (!withdrawn.has_proposal()) {
    auto credit = entry_of_fine(refund);
    credit.set_fine_id(refund.undoes());
    withdrawn.set_entry(books.enter(std::move(credit)));
  }
  books.set_carry_source(withdrawn.entry(), {});
  books.record(std::move(event));
}

bool reinstate_fine(const TeamFine& fine, bookkeeper& books) {
  const fine_identity identity{fine, books.records()};
  for (auto index = books.withdrawn().size() - 1; index >= 0; --index) {
    const auto& withdrawn = books.withdrawn()[index];
    const auto entry = entry_of_withdrawn(withdrawn, books);
    if (withdrawn.fine_id() != fine.undoes() || !identity.matches(entry)
        || full_amount(entry) != fine.amount().minor_units())
      continue;
    if (entry_amount(entry) < 0) {
      if (entry.reversed_by() == 0)
        reverse_entry(entry, {}, books);
    } else if (!withdrawn.has_proposal() && !withdrawn.waived()) {
      books.reinstate(entry);
      if (fine.undoes() == 0)
        books.report_reversal(entry, false);
    }
    books.set_carry_source(withdrawn.entry(), entry.due());
    TreasuryEvent event;
    event.set_reinstated(static_cast<uint32_t>(index));
    books.record(std::move(event));
    return true;
  }
  return false;
}

int64_t waived_under_key(const TeamFine& fine, const bookkeeper& books) {
  if (!fine.has_cause())
    return 0;
  const fine_identity identity{fine, books.records()};
  int64_t most = 0;
  const auto count = [&](const MoneyEntry& entry, bool is_waived) {
    if (identity.matches(entry) && entry_amount(entry) >= 0)
      most = std::max(most, is_waived ? full_amount(entry)
                                      : entry.waived() + credited_amount(entry, books));
  };
  for (const auto& x : books.withdrawn())
    count(entry_of_withdrawn(x, books), x.waived() || x.proposal().dismissed());
  // After a merger, a corrected fine can overtake the refund, which passes through the other team.
  for (const auto& x : books.records().entries())
    if (!x.withdrawn())
      count(x, x.reversed_by() != 0);
  for (const auto& x : books.records().proposed())
    count(entry_of_proposal(x), x.dismissed());
  return most;
}

} // namespace touchline::actors
