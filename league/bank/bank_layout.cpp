#include "league/bank/bank_layout.hpp"

#include "league/bank/bank_balances.hpp"
#include "league/bank/bank_cells.hpp"
#include "league/bank/bank_text.hpp"
#include "league/files/file_text.hpp"
#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

namespace touchline::league::bank {

namespace {

using column_list = std::vector<std::size_t>;

struct heading {
  std::string key;
  std::string currency;
};

// "Betrag in EUR" and "Betrag (€)" have the key "betrag".
heading read_heading(std::string_view cell) {
  heading out;
  for (const auto word : pieces_of(cell.substr(0, max_bank_text_bytes), " ()[]_")) {
    if (auto currency = read_currency(word); !currency.empty())
      out.currency = std::move(currency);
    else
      out.key += joined_name(word);
  }
  if (!out.currency.empty() && (out.key.ends_with("in") || out.key.ends_with("en"))
      && !is_bank_word("credit", out.key) && !is_bank_word("debit", out.key))
    out.key.resize(out.key.size() - 2);
  return out;
}

// The columns with the earliest entry of a list as their heading, preferably in this currency.
column_list columns_headed(const table_row& row, std::string_view list,
                           const std::string& currency = {}) {
  const std::string_view entries = known_words{list, "bank"};
  std::map<std::pair<bool, std::size_t>, column_list> ranked;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    const auto read = read_heading(row.at(i));
    if (const auto rank = entries.find(' ' + read.key + ' '); rank != entries.npos)
      ranked[{is_other_currency(read.currency, currency), rank}].push_back(i);
  }
  return ranked.empty() ? column_list{} : ranked.begin()->second;
}

std::size_t only_column(const column_list& columns) {
  return columns.size() == 1 ? columns.front() : absent;
}

std::size_t filled_cells(const table_row& row) {
  return static_cast<std::size_t>(
    std::ranges::count_if(row.cells, [](const auto& x) { return !trimmed(x).empty(); }));
}

table_row find_headings(std::span<const table_row> rows) {
  // An account summary above the transactions may have headings too, but fewer.
  table_row best;
  for (const auto& row : rows.first(std::min(rows.size(), max_heading_rows)))
    if (filled_cells(row) > filled_cells(best) && is_heading_row(row))
      best = row;
  if (best.number != 0)
    return best;
  for (std::size_t i = 0; i + 1 < std::min(rows.size(), max_heading_rows); ++i)
    if (filled_cells(rows[i]) > filled_cells(best) && resembles_transaction(rows[i + 1])
        && filled_cells(rows[i]) + 1 >= std::max<std::size_t>(filled_cells(rows[i + 1]), 3)
        && std::ranges::none_of(rows[i].cells,
                                [](const auto& x) { return read_date(x) || read_amount(x); }))
      best = rows[i];
  return best;
}

bool contains_entry(std::string_view list, std::string_view cell) {
  const auto key = joined_name(cell);
  return std::ranges::any_of(pieces_of(known_words{list, "bank"}, " "),
                             [&key](auto part) { return key.find(part) != key.npos; });
}

class layout_finder {
public:
  layout_finder(std::span<const table_row> rows, const bank_options& options) : options_{options} {
    out_.headings = find_headings(rows);
    std::map<std::size_t, std::vector<const table_row*>> by_width;
    for (const auto& row : rows) {
      if (row.number > out_.headings.number && resembles_transaction(row))
        by_width[row.cells.size()].push_back(&row);
      if (row.number < out_.headings.number && is_bank_word("currency", row.at(0)))
        out_.stated_currency = read_currency(joined_name(row.at(1)));
    }
    for (const auto& [width, group] : by_width)
      if (group.size() > body_.size()) {
        body_ = group;
        out_.width = width;
      }
    for (std::size_t i = 0; i < std::max(out_.width, out_.headings.cells.size()); ++i) {
      auto label = out_.headings.at(i);
      for (const auto* row : body_)
        label = label.empty() ? row->at(i) : label;
      out_.labels.push_back(display_text(label));
    }
  }

  outcome<layout> find() {
    if (!columns_headed(out_.headings, "card").empty())
      return refusal(phrase(
        "bank.credit-card",
        "This is a credit card statement. Use the statement of the account that clubs pay into."));
    out_.balance = headed("balance");
    out_.direction = headed("direction");
    out_.debit_currency = headed("debit_currency");
    out_.fee = headed("fee");
    find_date();
    find_amount();
    if (out_.date >= out_.labels.size() || out_.amount >= out_.labels.size()
        || out_.date == out_.amount || out_.date == out_.balance)
      return tl::unexpected{
        bank_problem{phrase("bank.choose-columns",
                            "The columns of this statement were not recognised. Choose the column "
                            "with the date and the column with the money received."),
                     bank_problem::question::columns, out_.labels}};
    if (has_bank_word("minor_units", out_.headings.at(out_.amount)))
      return refusal(phrase("bank.minor-units",
                            "The column {heading} is in pence or cents. Convert it to amounts such "
                            "as 120.00, and name it Amount.",
                            {{"heading", in_quotes(out_.labels[out_.amount])}}));
    find_currency();
    find_texts();
    return out_;
  }

private:
  std::size_t headed(std::string_view list) const {
    return only_column(columns_headed(out_.headings, list, options_.currency));
  }

  template <class Test>
  std::size_t count(std::size_t column, Test test) const {
    return static_cast<std::size_t>(std::ranges::count_if(
      body_, [&](const table_row* row) { return static_cast<bool>(test(row->at(column))); }));
  }

  bool is_numeric(std::size_t column) const {
    return 2 * count(column, read_amount) > body_.size() - count(column, is_blank);
  }

  // A balance of 45,320.00 also reads as a spreadsheet's day number.
  bool holds_money(std::size_t column) const {
    const auto key = read_heading(out_.headings.at(column)).key;
    const auto has_pence = [](std::string_view x) {
      const auto amount = read_amount(x);
      return amount && amount->fraction.size() == 2;
    };
    return is_bank_word("balance", key) || count(column, has_pence) == body_.size();
  }

  // The column that is meant to hold the dates, although none of them can be read.
  std::size_t unreadable_dates() const {
    for (const auto i : columns_headed(out_.headings, "date"))
      if (count(i, is_blank) < body_.size())
        return i;
    for (std::size_t i = 0; i < out_.width; ++i)
      if (2 * count(i, is_date_without_year) > body_.size())
        return i;
    return absent;
  }

  void find_date() {
    if (options_.date_column > 0) {
      out_.date = static_cast<std::size_t>(options_.date_column - 1);
      return;
    }
    auto dates = columns_headed(out_.headings, "date");
    std::erase_if(dates, [this](auto i) { return count(i, read_date) == 0; });
    if (!dates.empty()) {
      out_.date = dates.front();
      return;
    }
    const auto unreadable = unreadable_dates();
    for (std::size_t i = 0; i < out_.width; ++i)
      if (2 * count(i, read_date) > body_.size()
          && (!is_numeric(i) || (unreadable == absent && !holds_money(i))))
        dates.push_back(i);
    // Sort codes, account numbers and descriptions can pass for dates.
    const auto is_full_date
      = [](std::string_view x) { return x.size() > 8 && is_digit(x[0]) && !read_amount(x); };
    if (dates.empty())
      out_.date = unreadable;
    else if (dates.size() == 1 || count(dates.front(), is_full_date) > 0)
      out_.date = dates.front();
  }

  void find_amount() {
    const auto credit = headed("credit");
    const auto debit = headed("debit");
    if (options_.amount_column > 0)
      out_.amount = static_cast<std::size_t>(options_.amount_column - 1);
    else if (credit != absent && debit != absent && (is_numeric(credit) || is_numeric(debit)))
      out_.amount = credit;
    else if (is_numeric(out_.direction) && headed("amount") == absent)
      out_.amount = out_.direction;
    else if (columns_headed(out_.headings, "amount").empty())
      guess_amount();
    else
      out_.amount = headed("amount");
    if (out_.amount != absent && (out_.amount == credit || out_.amount == debit)) {
      out_.amount = credit;
      out_.debit = debit;
    }
    if (is_numeric(out_.direction))
      out_.direction = absent;
    if (out_.amount == out_.balance)
      out_.amount = absent;
  }

  void guess_amount() {
    column_list numbers;
    const auto is_account
      = [](std::string_view x) { return x.size() >= 8 && std::ranges::all_of(x, is_digit); };
    const auto has_sign
      = [](std::string_view x) { return read_amount(x).value_or(written_amount{}).sign != 0; };
    for (std::size_t i = 0; i < out_.width; ++i)
      if (i != out_.date && is_numeric(i) && count(i, is_account) < body_.size())
        numbers.push_back(i);
    if (guess_from_balance(numbers))
      return;
    // An unsigned column could be the debits, unless no other column could be the credits.
    const auto sole = only_column(numbers);
    const auto is_plain = out_.headings.number == 0 && out_.width <= 3;
    if (count(sole, read_amount) == body_.size() && (is_plain || count(sole, has_sign) > 0))
      out_.amount = sole;
  }

  // Looks for the only choice of columns in which the amounts explain a running balance.
  bool guess_from_balance(const column_list& numbers) {
    constexpr std::size_t most_candidates = 8;
    if (numbers.size() > most_candidates)
      return false;
    std::map<std::size_t, std::vector<std::optional<std::int64_t>>> values;
    auto debits = numbers;
    debits.push_back(absent);
    for (const auto i : debits)
      for (const auto* row : body_) {
        const auto amount = read_amount(row->at(i));
        values[i].push_back(amount ? amount->minor_units(options_.decimals) : std::nullopt);
      }
    std::vector<column_list> found;
    for (const auto balance : numbers)
      for (const auto credit : numbers)
        for (const auto debit : debits) {
          if (balance == credit || balance == debit || credit == debit)
            continue;
          std::vector<balance_step> steps;
          auto has_debits = false;
          for (std::size_t i = 0; i < std::min(body_.size(), max_bank_lines); ++i) {
            const auto paid = std::abs(values[debit][i].value_or(0));
            steps.push_back(
              {.change = values[credit][i].value_or(0) - paid, .balance = values[balance][i]});
            has_debits = has_debits || paid != 0;
          }
          // Equal amounts also fit a row counter, or debits in the opposite order.
          const auto varies = std::ranges::any_of(
            steps, [&](const auto& x) { return x.change != steps[0].change; });
          if (const auto check = check_balances(steps); varies && has_debits == (debit != absent)
                                                        && check.fits.size() >= 2
                                                        && check.gaps.empty())
            found.push_back({credit, debit, balance});
        }
    if (found.size() != 1)
      return false;
    out_.amount = found[0][0];
    out_.debit = found[0][1];
    out_.balance = found[0][2];
    return true;
  }

  void find_currency() {
    if (auto stated = read_heading(out_.headings.at(out_.amount)).currency; !stated.empty()) {
      out_.stated_currency = std::move(stated);
      return;
    }
    const auto is_currency = [](std::string_view x) { return !read_currency(x).empty(); };
    // The nearest column belongs to the amount; others may belong to the balance.
    for (std::size_t distance = 1; distance < out_.width; ++distance)
      for (const auto i : {out_.amount + distance, out_.amount - distance})
        if (is_bank_word("currency", out_.headings.at(i))
              ? count(i, is_currency) > 0
              : out_.headings.at(i).empty() && distance <= 2
                  && count(i, is_currency) == body_.size()) {
          out_.currency = i;
          return;
        }
  }

  // Only the headings decide, so that every statement of a bank gives the same identities.
  void find_texts() {
    column_list others;
    const column_list used{out_.date,    out_.amount, out_.debit,   out_.direction,
                           out_.balance, out_.fee,    out_.currency};
    for (std::size_t i = 0; i < out_.labels.size(); ++i) {
      const auto title = out_.headings.at(i);
      if (std::ranges::count(used, i) > 0 || contains_entry("not_text", title))
        continue;
      if (is_bank_word("status", title))
        out_.statuses.push_back(i);
      else if (is_bank_word("comment", title))
        out_.comments.push_back(i);
      else
        (contains_entry("text", title) ? out_.texts : others).push_back(i);
    }
    if (out_.texts.empty())
      out_.texts = others;
    else
      std::ranges::copy_if(others, std::back_inserter(out_.payers),
                           [this](auto i) { return is_bank_word("payer", out_.headings.at(i)); });
  }

  const bank_options& options_;
  std::vector<const table_row*> body_;
  layout out_;
};

} // namespace

std::vector<std::size_t> layout::all_texts() const {
  auto out = payers;
  out.insert(out.end(), texts.begin(), texts.end());
  return out;
}

std::string layout::signature() const {
  const auto name = [this](std::size_t i) {
    return headings.at(i).empty() ? std::to_string(i) : joined_name(headings.at(i));
  };
  std::multiset<std::string> names;
  for (const auto i : all_texts())
    names.insert(name(i));
  auto out = name(date);
  for (const auto& x : names)
    out += '|' + x;
  return out;
}

bool is_heading_row(const table_row& row) {
  const auto has = [&row](std::string_view list) { return !columns_headed(row, list).empty(); };
  return has("date") && (has("amount") || has("credit") || has("debit"))
         && !resembles_transaction(row);
}

outcome<layout> find_layout(std::span<const table_row> rows, const bank_options& options) {
  return layout_finder{rows, options}.find();
}

} // namespace touchline::league::bank
