// A `bank_line` is "IDENTITY.LAYOUT", both as digests. The rest of a partly recorded line has a
// further number, because the treasury accepts each value once. Release 0.4.0 stored only the
// digest of the line's former identity.
#include "server/money/recorded_lines.hpp"

#include "actors/league/calendar.hpp"
#include "server/shared/formats/digest.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace touchline::server {

namespace {

class recorded_line_finder {
public:
  recorded_line_finder(const league::bank_statement& statement, const money_period& period,
                       const std::vector<recorded_payment>& payments, BankMatches& matches)
    : read_{statement.lines},
      period_{period},
      layout_{'.' + digest_of(statement.layout).substr(0, layout_digits)},
      matches_{matches},
      found_(read_.size()) {
    for (const auto& x : payments) {
      // The key keeps its full stop, so that it differs from every value of release 0.4.0.
      const auto stop = x.bank_line.find('.');
      unclaimed_[x.bank_line.substr(0, stop == std::string::npos ? stop : stop + 1)].push_back(&x);
    }
  }

  void run() {
    claim_former_lines();
    for (size_t i = 0; i < read_.size(); ++i) {
      const auto identity = digest_of(read_[i].identity);
      line(i).set_bank_line(identity + layout_);
      std::ranges::copy(claim(identity + '.'), std::back_inserter(found_[i]));
      if (!found_[i].empty())
        mark_known(found_[i], line(i));
      else if (!read_[i].misdated_identity.empty())
        mark_misdated(i);
    }
    mark_similar_lines();
  }

private:
  using payment_list = std::vector<const recorded_payment*>;
  /// Payments by amount and date.
  using payment_index = std::multimap<std::pair<int64_t, std::string>, const recorded_payment*>;

  static constexpr size_t layout_digits = 4;

  BankMatches::Line& line(size_t i) { return *matches_.mutable_lines(static_cast<int>(i)); }

  payment_list claim(const std::string& key) {
    auto node = unclaimed_.extract(key);
    return node ? std::move(node.mapped()) : payment_list{};
  }

  /// Whether a line names a club, but release 0.4.0 read another text for it.
  bool has_new_payer(size_t i) {
    return names_payer(line(i)) && read_[i].identity != read_[i].former_identity;
  }

  /// Release 0.4.0 told some payers apart only by the order of their lines, which can differ
  /// between statements. So each of its payments goes to its own club's line first.
  void claim_former_lines() {
    std::map<std::string_view, std::vector<size_t>> alike;
    for (size_t i = 0; i < read_.size(); ++i) {
      const std::string_view identity = read_[i].former_identity;
      alike[identity.substr(0, identity.rfind('|'))].push_back(i);
    }
    for (const auto& [key, lines] : alike) {
      std::multimap<std::string, size_t> named;
      for (const auto i : lines)
        if (has_new_payer(i))
          named.emplace(line(i).team(), i);
      std::vector<std::pair<size_t, payment_list>> others;
      for (const auto i : lines) {
        auto payments = claim(digest_of(read_[i].former_identity));
        if (payments.empty())
          continue;
        if (const auto [own, end] = named.equal_range(payments.back()->team); own != end) {
          found_[own->second] = std::move(payments);
          named.erase(own);
        } else {
          others.emplace_back(i, std::move(payments));
        }
      }
      for (auto& [i, payments] : others)
        assign_former(i, lines, std::move(payments));
    }
  }

  /// Gives the payments to the line in their position, or else to any free one of `lines`.
  void assign_former(size_t i, const std::vector<size_t>& lines, payment_list payments) {
    const auto is_free
      = [this](size_t x) { return found_[x].empty() && line(x).document().empty(); };
    if (!is_free(i))
      i = *std::ranges::find_if(lines, is_free);
    // The line names another club, so it may be another payment with the same text.
    if (has_new_payer(i) && !payments.back()->document.empty())
      mark_alike(*payments.back(), line(i));
    else
      found_[i] = std::move(payments);
  }

  static void mark_known(const payment_list& payments, BankMatches::Line& line) {
    auto rest = line.amount().minor_units();
    const recorded_payment* in_force = nullptr;
    const recorded_payment* reversed = nullptr;
    std::set<std::string> credited;
    for (const auto* x : payments) {
      (x->reversal.empty() ? in_force : reversed) = x;
      if (x->reversal.empty()) {
        rest -= x->document.empty() ? line.amount().minor_units() : x->amount;
        credited.insert(x->team);
      }
    }
    if (in_force == nullptr && reversed == nullptr)
      return;
    line.set_document((in_force != nullptr ? in_force : reversed)->document);
    line.clear_reversal();
    if (in_force != nullptr && rest <= 0) {
      line.set_outcome(BankMatches::RECORDED);
      line.set_bank_line(in_force->bank_line);
      line.set_team(in_force->team);
      return;
    }
    if (reversed != nullptr)
      line.set_reversal(reversed->reversal);
    line.set_outcome(in_force != nullptr ? BankMatches::PARTLY_RECORDED : BankMatches::REVERSED);
    if (in_force != nullptr)
      offer_rest(rest, payments.size(), credited, line);
  }

  static void offer_rest(int64_t rest, size_t earlier_payments,
                         const std::set<std::string>& credited, BankMatches::Line& line) {
    line.set_bank_line(line.bank_line() + '.' + std::to_string(earlier_payments));
    *line.mutable_unrecorded() = line.amount();
    line.mutable_unrecorded()->set_minor_units(rest);
    auto& teams = *line.mutable_teams();
    teams.erase(std::remove_if(teams.begin(), teams.end(),
                               [&credited](const auto& x) { return credited.contains(x); }),
                teams.end());
    if (credited.contains(line.team()))
      line.clear_team();
    if (teams.size() == 1) {
      line.set_team(teams[0]);
      teams.Clear();
    }
  }

  static void mark_alike(const recorded_payment& payment, BankMatches::Line& line) {
    line.set_outcome(payment.reversal.empty() ? BankMatches::POSSIBLY_RECORDED
                                              : BankMatches::REVERSED);
    line.set_document(payment.document);
    line.set_reversal(payment.reversal);
  }

  /// The balance may also happen to give the true date of another payment, so this is uncertain.
  void mark_misdated(size_t i) {
    const auto payments = claim(digest_of(read_[i].misdated_identity));
    if (!payments.empty() && !payments.back()->document.empty())
      mark_alike(*payments.back(), line(i));
  }

  /// Statements of one layout give a payment the same date, so this one cannot have an earlier
  /// statement's payment from outside its period.
  bool may_be_on_statement(const recorded_payment& x) const {
    const auto stop = x.bank_line.find('.');
    return stop == std::string::npos || x.bank_line.compare(stop, layout_.size(), layout_) != 0
           || (x.date >= period_.from && x.date <= period_.to);
  }

  /// Finds payments that were recorded by hand, or from a statement with other columns. Each
  /// explains one line at most. Lines with a known payer choose first, and reversed payments last.
  void mark_similar_lines() {
    payment_index in_force;
    payment_index reversed;
    for (const auto& [key, payments] : unclaimed_)
      for (const auto* x : payments)
        if (!x->document.empty() && may_be_on_statement(*x))
          (x->reversal.empty() ? in_force : reversed).emplace(std::pair{x->amount, x->date}, x);
    for (const auto& [index, has_payer] :
         {std::pair{&in_force, true}, {&in_force, false}, {&reversed, true}})
      for (auto& x : *matches_.mutable_lines())
        if (x.outcome() != BankMatches::RECORDED && x.document().empty()
            && names_payer(x) == has_payer)
          mark_similar_line(*index, x);
  }

  static void mark_similar_line(payment_index& recorded, BankMatches::Line& line) {
    // A statement's booking and value dates can differ by a long weekend.
    constexpr int bank_date_days = 4;
    const auto shifted = [&line](int days) {
      return std::pair{line.amount().minor_units(), actors::date_after_days(line.date(), days)};
    };
    const auto first = shifted(-bank_date_days);
    const auto last = shifted(bank_date_days);
    const auto end = recorded.upper_bound(shifted(similar_payment_days));
    const auto at
      = std::find_if(recorded.lower_bound(shifted(-similar_payment_days)), end, [&](const auto& x) {
          const auto& payment = *x.second;
          return payment.currency == line.amount().currency()
                 && (payment.bank_line.empty() || (x.first >= first && x.first <= last))
                 && (!names_payer(line) || payment.team == line.team())
                 && (payment.reversal.empty() || line.date() <= payment.reversal_date);
        });
    if (at == end)
      return;
    mark_alike(*at->second, line);
    recorded.erase(at);
  }

  const std::vector<league::bank_line>& read_;
  const money_period& period_;
  std::string layout_;
  BankMatches& matches_;
  /// The payments that were recorded from each line.
  std::vector<payment_list> found_;
  /// The other payments, by the first part of their `bank_line`.
  std::map<std::string, payment_list> unclaimed_;
};

} // namespace

bool names_payer(const BankMatches::Line& line) {
  return line.outcome() == BankMatches::BY_REFERENCE || line.outcome() == BankMatches::BY_NAME;
}

void mark_recorded_lines(const league::bank_statement& statement, const money_period& period,
                         const std::vector<recorded_payment>& payments, BankMatches& matches) {
  recorded_line_finder{statement, period, payments, matches}.run();
}

} // namespace touchline::server
