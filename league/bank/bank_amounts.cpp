#include "league/bank/bank_amounts.hpp"

#include "league/bank/bank_balances.hpp"
#include "league/bank/bank_cells.hpp"
#include "league/bank/bank_rows.hpp"
#include "league/files/file_text.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <set>
#include <utility>

namespace touchline::league::bank {

namespace {

class amount_reader {
public:
  amount_reader(std::span<const table_row> rows, const layout& columns, int decimals)
    : rows_{rows},
      columns_{columns},
      decimals_{decimals},
      has_three_decimals_{decimals >= 3} {
    for (const auto& row : rows)
      for (const auto i : {columns.amount, columns.debit, columns.balance})
        if (const auto x = read_amount(row.at(i)); x && x->mark != '\0' && !x->is_ambiguous()) {
          decimal_marks_.insert(x->mark);
          has_three_decimals_ = has_three_decimals_ || x->fraction.size() == 3;
        }
  }

  outcome<signed_amounts> read(std::span<const std::string> dates) {
    std::vector<std::int64_t> debits;
    for (const auto& row : rows_) {
      const auto amount = value(row, columns_.amount);
      const auto debit = value(row, columns_.debit);
      if (!amount || !debit)
        return tl::unexpected{amount ? debit.error() : amount.error()};
      out_.values.push_back(*amount);
      debits.push_back(*debit);
    }
    if (columns_.debit != absent)
      subtract(debits);
    else
      find_directions();
    return checked(dates);
  }

private:
  static bool is_negative(std::int64_t x) { return x < 0; }

  outcome<std::int64_t> value(const table_row& row, std::size_t column) const {
    auto amount = read_amount(row.at(column)).value_or(written_amount{});
    if (amount.is_ambiguous()) {
      if (!decimal_marks_.contains(amount.mark) && (!decimal_marks_.empty() || decimals_ == 0))
        amount.whole += std::exchange(amount.fraction, {});
      else if (decimal_marks_.size() > 1 || !has_three_decimals_)
        return refusal(
          phrase("bank.ambiguous-amount",
                 "{text} on line {line} could have a decimal mark or a thousands separator. Save "
                 "the amounts with two decimal places, or download the statement again.",
                 {{"text", in_quotes(row.at(column))}, {"line", row.number}}));
    }
    if (const auto units = amount.minor_units(decimals_))
      return *units;
    return refusal(invalid_amount(row, column));
  }

  // Banks write debits with or without a minus. One that differs from the rest may be a reversal.
  void subtract(const std::vector<std::int64_t>& debits) {
    const auto negatives = std::ranges::count_if(debits, is_negative);
    const auto sign = 2 * negatives > std::ssize(debits) - std::ranges::count(debits, 0) ? -1 : 1;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      auto& amount = out_.values[i];
      if (amount < 0 || debits[i] * sign < 0 || (amount != 0 && debits[i] != 0))
        doubtful_.insert(rows_[i].number);
      amount -= debits[i] * sign;
    }
  }

  bool gives_directions(std::size_t column) const {
    // "Debit" can also be the payer's type of card.
    if (has_bank_word("card_details", columns_.headings.at(column)))
      return false;
    std::set<int> found;
    for (const auto& row : rows_) {
      found.insert(read_direction(row.at(column)));
      if (found.contains(0))
        return false;
    }
    // A single letter or dash in every row could mean anything.
    return found.size() == 2 || rows_[0].at(column).size() > 1
           || (column == columns_.amount + 1 && rows_[0].at(column) != "-");
  }

  void find_directions() {
    const auto is_signed = std::ranges::any_of(out_.values, is_negative);
    std::vector<std::size_t> indicators;
    for (std::size_t i = 0; i < columns_.labels.size(); ++i)
      if (columns_.direction == absent ? gives_directions(i) : i == columns_.direction)
        indicators.push_back(i);
    is_unsigned_ = !is_signed && indicators.empty();
    if (is_unsigned_)
      look_for_spending();
    for (std::size_t i = 0; i < rows_.size(); ++i)
      for (const auto column : indicators) {
        const auto direction = read_direction(rows_[i].at(column));
        if (!is_signed && column == indicators.front() && direction < 0)
          out_.values[i] = -out_.values[i];
        if (direction == 0 ? !is_signed : direction * out_.values[i] < 0)
          doubtful_.insert(rows_[i].number);
      }
  }

  // Without negative amounts, all money came in, unless something in the file suggests otherwise.
  void look_for_spending() {
    const auto is_marked
      = [this](const table_row& row) { return read_amount(row.at(columns_.amount))->sign > 0; };
    const auto marks_credits = std::ranges::any_of(rows_, is_marked);
    const auto is_spending = [](const std::string& x) {
      return is_bank_word("money_out", x) || is_bank_word("spending", x);
    };
    const auto lists_purchases = std::ranges::any_of(
      columns_.headings.cells, [](const auto& x) { return has_bank_word("purchases", x); });
    for (const auto& row : rows_)
      if (marks_credits ? !is_marked(row)
                        : lists_purchases || std::ranges::any_of(row.cells, is_spending))
        doubtful_.insert(row.number);
  }

  outcome<signed_amounts> checked(std::span<const std::string> dates) {
    std::vector<balance_step> steps;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      const auto& row = rows_[i];
      steps.push_back(
        {row.number, dates[i], out_.values[i] - std::abs(value(row, columns_.fee).value_or(0))});
      if (const auto balance = value(row, columns_.balance);
          balance && read_amount(row.at(columns_.balance)))
        steps.back().balance = *balance;
    }
    const auto check = check_balances(steps);
    for (const auto line : check.fits)
      doubtful_.erase(line);
    if (!doubtful_.empty())
      return refusal(phrase("bank.unclear-direction",
                            "It is not clear whether line {line} is money in or money out. Delete "
                            "the line, or use one amount column with a minus sign for money out.",
                            {{"line", *doubtful_.begin()}}));
    if (!check.gaps.empty() && !balances_fit_in_any_order(steps)) {
      if (check.contradictions.size() > (is_unsigned_ ? 0 : check.fits.size()))
        return refusal(phrase("bank.balance-contradicts",
                              "The amount on line {line} contradicts the change in the balance. "
                              "Check its sign and decimal mark, or download the statement again.",
                              {{"line", check.contradictions.front()}}));
      out_.notes.push_back(phrase("bank.balance-gaps",
                                  "The balance does not follow from the amounts on {lines}. Check "
                                  "whether transactions are missing or were edited.",
                                  {{"lines", line_list(check.gaps)}}));
    }
    if (is_unsigned_ && check.fits.empty())
      out_.notes.push_back(phrase(
        "bank.all-received", "No amount has a minus sign, so all were read as money received."));
    return out_;
  }

  std::span<const table_row> rows_;
  const layout& columns_;
  int decimals_;
  bool has_three_decimals_;
  bool is_unsigned_ = false;
  std::set<char> decimal_marks_;
  // Lines whose direction is accepted only if the balance confirms it.
  std::set<std::size_t> doubtful_;
  signed_amounts out_;
};

} // namespace

outcome<signed_amounts> read_amounts(std::span<const table_row> rows,
                                     std::span<const std::string> dates, const layout& columns,
                                     int decimals) {
  return amount_reader{rows, columns, decimals}.read(dates);
}

} // namespace touchline::league::bank
