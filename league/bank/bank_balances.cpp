#include "league/bank/bank_balances.hpp"

#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace touchline::league::bank {

namespace {

balance_check follow_balances(const std::vector<balance_step>& steps) {
  std::multimap<std::string_view, balance_step> by_date;
  for (const auto& step : steps)
    by_date.emplace(step.date, step);
  balance_check out;
  std::optional<std::int64_t> previous;
  std::int64_t sum = 0;
  for (const auto& [date, step] : by_date) {
    sum += step.change;
    if (!step.balance)
      continue;
    if (previous) {
      const auto change = *step.balance - *previous;
      if (change == sum) {
        out.fits.push_back(step.line);
      } else {
        out.gaps.push_back(step.line);
        if (change == -sum || change * 100 == sum || change * 1'000 == sum)
          out.contradictions.push_back(step.line);
      }
    }
    previous = step.balance;
    sum = 0;
  }
  return out;
}

} // namespace

balance_check check_balances(std::span<const balance_step> steps) {
  const auto forwards = follow_balances({steps.begin(), steps.end()});
  const auto backwards = follow_balances({steps.rbegin(), steps.rend()});
  const auto explained
    = [](const balance_check& x) { return 2 * x.fits.size() + x.contradictions.size(); };
  return explained(forwards) >= explained(backwards) ? forwards : backwards;
}

bool balances_fit_in_any_order(std::span<const balance_step> steps) {
  std::multiset<std::pair<std::int64_t, std::string_view>> balances;
  for (const auto& step : steps) {
    if (!step.balance)
      return false;
    balances.emplace(*step.balance, step.date);
  }
  // Only the first transaction starts from a balance that no earlier row shows.
  std::size_t starts = 0;
  for (const auto& step : steps) {
    const auto before = *step.balance - step.change;
    auto found = balances.upper_bound({before, step.date});
    if (found != balances.begin() && std::prev(found)->first == before)
      balances.erase(std::prev(found));
    else
      ++starts;
  }
  return starts <= 1;
}

} // namespace touchline::league::bank
