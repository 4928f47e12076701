#include "league/bank/bank_totals.hpp"

#include <algorithm>
#include <cstdint>

namespace touchline::league::bank {

namespace {

struct turnover {
  explicit turnover(std::span<const bank_line> lines) {
    for (const auto& x : lines)
      (x.amount > 0 ? received : spent) += x.amount;
  }

  bool operator==(const turnover&) const = default;

  std::int64_t received = 0;
  std::int64_t spent = 0;
};

bool are_totals_of(std::span<const bank_line> pair, std::span<const bank_line> lines) {
  const turnover stated{pair};
  if (stated.received == 0 || stated.spent == 0 || stated != turnover{lines}
      || pair[0].date != pair[1].date
      || std::ranges::any_of(lines, [&pair](const auto& x) { return x.date > pair[0].date; }))
    return false;
  // The total of a single payment looks like a repetition of it, so it needs a label of its own.
  const auto received = std::ranges::count_if(lines, [](const auto& x) { return x.amount > 0; });
  return (received > 1 && std::ssize(lines) - received > 1)
         || (pair[0].text == pair[1].text
             && !std::ranges::contains(lines, pair[0].text, &bank_line::text));
}

} // namespace

std::vector<std::size_t> find_totals(std::span<const bank_line> lines) {
  if (lines.size() < 4)
    return {};
  if (const auto pair = lines.last(2); are_totals_of(pair, lines.first(lines.size() - 2)))
    return {pair[0].line, pair[1].line};
  const auto inner = lines.subspan(1, lines.size() - 2);
  const auto pair = inner.last(2);
  if (are_totals_of(pair, inner.first(inner.size() - 2))
      && lines.front().amount + pair[0].amount + pair[1].amount == lines.back().amount)
    return {lines.front().line, pair[0].line, pair[1].line, lines.back().line};
  return {};
}

std::size_t find_possible_total(std::span<const bank_line> lines) {
  const bank_line* last = nullptr;
  std::size_t count = 0;
  for (const auto& x : lines)
    if (x.amount > 0) {
      last = &x;
      ++count;
    }
  return last != nullptr && count > 2 && turnover{lines}.received == 2 * last->amount ? last->line
                                                                                      : 0;
}

} // namespace touchline::league::bank
