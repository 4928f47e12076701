#include "server/history/money_entries.hpp"

#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/treasury_state.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/money/corrections.hpp"
#include "messages/league/money/treasury.hpp"
#include "server/history/change_stream.hpp"
#include "server/history/decision_entries.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>

namespace touchline::server {

namespace {

/// Nothing for an entry that follows from another, or from a fine, which is listed with its team.
std::optional<HistoryEntry::Kind> history_kind_of(const MoneyEntry& entry, uint32_t command) {
  const bool is_reversal = command == number_of<MoneyReverse> || command == number_of<MoneyUndo>;
  if (entry.follows() != 0 || entry.reinstates() != 0 || (entry.reverses() != 0) != is_reversal)
    return std::nullopt;
  switch (entry.kind()) {
    case MoneyEntry::FEE:
      return (actors::entry_amount(entry) < 0) == is_reversal ? HistoryEntry::FEE
                                                              : HistoryEntry::CREDIT_NOTE;
    case MoneyEntry::FINE:
    case MoneyEntry::EARLIER_FINES:
      if (is_reversal || actors::is_credit_note(entry))
        return HistoryEntry::CREDIT_NOTE;
      return std::nullopt;
    case MoneyEntry::PAYMENT:
    case MoneyEntry::REFUND:
    case MoneyEntry::WRITE_OFF:
      return HistoryEntry::PAYMENT;
    default:
      return std::nullopt;
  }
}

/// A fact has the entries of one command: in `after` if it recorded them, and in `before` if it
/// reversed them.
class treasury_stream final : public change_stream {
public:
  using change_stream::change_stream;

  void take(const Record& record) override {
    begin_event(record);
    auto entry = new_entry();
    std::vector<uint32_t> numbers;
    std::string closed;
    for (const auto& event : events_in<actors::TreasuryEvent>(record)) {
      // A command that waits for the teams and clubs is recorded with their reply.
      if (event.has_waits())
        waiting_[event.waits().command()] = entry.cause;
      if (event.has_resumed())
        if (const auto waited = waiting_.extract(event.resumed().command()))
          entry.cause = waited.mapped();
      if (event.has_entered())
        numbers.push_back(event.entered().entry());
      if (event.has_year_closed())
        closed = event.year_closed().date();
      actors::apply_treasury_event(state_, event);
    }
    auto fact = closed.empty()
                  ? fact_of(numbers, entry.cause.message())
                  : history_fact{HistoryEntry::FINANCIAL_YEAR_CLOSED, nullptr, nullptr, {}, closed};
    if (fact.kind == HistoryEntry::OTHER || is_decision_step(record.cause()))
      return;
    if (fact.after)
      track(entry, {entry.id, 0, 1});
    entry.facts.push_back(std::move(fact));
    keep(entry, group_of_entry(entry));
  }

private:
  history_fact fact_of(const std::vector<uint32_t>& numbers, uint32_t command) const {
    history_fact fact;
    MoneyEntries listed;
    bool is_reversal = false;
    for (const auto number : numbers) {
      const auto* entry = actors::find_entry(state_.records(), number);
      const auto kind = entry ? history_kind_of(*entry, command) : std::nullopt;
      if (!kind)
        continue;
      is_reversal = entry->reverses() != 0;
      const auto* subject
        = is_reversal ? actors::find_entry(state_.records(), entry->reverses()) : entry;
      if (!subject || subject->parts().empty())
        continue;
      *listed.add_entries() = *subject;
      const bool is_alone = listed.entries_size() == 1;
      fact.kind = *kind;
      fact.team = is_alone ? subject->parts(0).team() : std::string{};
      const bool has_reason = is_reversal || (is_alone && *kind != HistoryEntry::FEE);
      fact.reason = has_reason ? entry->title() : std::string{};
      if (const auto* invoice = actors::find_entry(state_.records(), subject->applies_to()))
        fact.key = invoice->document();
    }
    (is_reversal ? fact.before : fact.after) = history_copy(listed);
    return fact;
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    MoneyUndo command;
    command.set_pyramid(owner());
    for (const auto& x : history_as<MoneyEntries>(fact.after).entries()) {
      const auto* present = actors::find_entry(state_.records(), x.entry());
      if (!present) {
        entry.state = HistoryEntry::CLOSED;
        entry.obstacle = phrase("history.financial-year-over",
                                "This cannot be undone, because its financial year is closed.");
        return;
      }
      if (present->reversed_by() == 0)
        command.add_entries(x.entry());
    }
    if (command.entries().empty()) {
      entry.state = HistoryEntry::UNDONE;
      return;
    }
    offer_undo(entry, command);
    if (command.entries_size() > 1)
      confirm_undo_with(entry,
                        phrase("history.confirm-reversals",
                               "This reverses {count} entries in the clubs' accounts. Undo it?",
                               {{"count", command.entries_size()}}));
  }

  std::size_t own_bytes() const override {
    // Measuring the state would take as long as reading it.
    constexpr std::size_t memory_per_stored_byte = 8;
    return state_.entry_bytes() * memory_per_stored_byte;
  }

  actors::TreasuryState state_;
  std::map<std::string, Cause> waiting_;
};

phrase_parameter amount_parameter(int64_t amount, const MoneyEntry& entry) {
  return {"amount", league::currency_phrase(std::abs(amount), entry.currency())};
}

phrase_parameter club_parameter(const MoneyEntry& entry, const history_fact& fact) {
  return {"club",
          entry.has_heading() ? entry.heading().club_name() : fact.name_of(entry.parts(0).team())};
}

phrase reversal_sentence(const history_fact& fact) {
  const auto& all = history_as<MoneyEntries>(fact.before).entries();
  if (all.size() > 1)
    return phrase("history.entries-reversed",
                  "{count} entries in the clubs' accounts were reversed", {{"count", all.size()}});
  const auto amount = amount_parameter(actors::entry_amount(all[0]), all[0]);
  const auto club = club_parameter(all[0], fact);
  return phrase("history.entry-reversed", "{document} of {amount} was reversed for {club}",
                {{"document", all[0].document()}, amount, club});
}

phrase fee_sentence(const history_fact& fact) {
  const auto& all = history_as<MoneyEntries>(fact.after).entries();
  int teams = 0;
  for (const auto& x : all)
    teams += x.parts_size();
  const auto& part = all[0].parts(0);
  const phrase_parameter title{"title", all[0].title()};
  const auto amount = amount_parameter(part.amount(), all[0]);
  if (teams == 1)
    return phrase("history.team-charged", "{team} were charged {amount} for \"{title}\"",
                  {{"team", fact.name_of(part.team())}, amount, title});
  return phrase("history.teams-charged", "{count} teams were charged {amount} each for \"{title}\"",
                {{"count", teams}, amount, title});
}

phrase payment_sentence(const history_fact& fact) {
  const auto& all = history_as<MoneyEntries>(fact.after).entries();
  if (all.size() > 1)
    return phrase("history.payments-recorded", "{count} payments were recorded",
                  {{"count", all.size()}});
  const auto amount = amount_parameter(actors::entry_amount(all[0]), all[0]);
  const auto club = club_parameter(all[0], fact);
  if (all[0].kind() == MoneyEntry::REFUND)
    return phrase("history.club-refunded", "{amount} was refunded to {club}", {amount, club});
  if (all[0].kind() == MoneyEntry::WRITE_OFF)
    return phrase("history.debt-written-off", "{amount} was written off for {club}",
                  {amount, club});
  return phrase("history.club-paid", "{club} paid {amount}", {club, amount});
}

} // namespace

void include_money_history(history_log& log, const std::string& tenant) {
  log.include<treasury_stream>("treasury/" + tenant);
}

bool is_money_kind(HistoryEntry::Kind kind) {
  return kind >= HistoryEntry::FEE && kind <= HistoryEntry::FINANCIAL_YEAR_CLOSED;
}

phrase money_sentence(const history_fact& fact) {
  if (fact.kind == HistoryEntry::FINANCIAL_YEAR_CLOSED)
    return phrase("history.financial-year-closed", "The financial year to {date, date} was closed",
                  {{"date", fact.key}});
  if (fact.before)
    return reversal_sentence(fact);
  if (fact.kind == HistoryEntry::FEE)
    return fee_sentence(fact);
  if (fact.kind == HistoryEntry::PAYMENT)
    return payment_sentence(fact);
  const auto& note = history_as<MoneyEntries>(fact.after).entries(0);
  const auto amount = amount_parameter(actors::entry_amount(note), note);
  return phrase("history.charge-reduced", "{document} was reduced by {amount} for {team}",
                {{"document", fact.key}, amount, {"team", fact.name_of(fact.team)}});
}

} // namespace touchline::server
