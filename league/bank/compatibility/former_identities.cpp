#include "league/bank/compatibility/former_identities.hpp"

#include "league/bank/bank_cells.hpp"
#include "league/bank/bank_text.hpp"

#include <cstdint>
#include <set>
#include <utility>

namespace touchline::league::bank {

void former_identities::add(const table_row& row, const layout& columns, bank_line& line) {
  const auto rest = '|' + std::to_string(line.amount) + '|' + lasting_text(row, columns.texts);
  line.former_identity = line.date + rest + '|' + std::to_string(++occurrences_[line.date + rest]);
  if (const auto day = read_date(row.at(columns.balance)); day && day->certain())
    line.misdated_identity = day->certain()->to_string() + rest + "|1";
}

void adopt_unrepaired_identities(const bank_statement& unrepaired, bank_statement& statement) {
  std::set<std::string> unclaimed;
  for (const auto& x : unrepaired.lines)
    unclaimed.insert(x.former_identity);
  std::multimap<std::pair<std::string, std::int64_t>, bank_line*> changed;
  for (auto& x : statement.lines)
    if (unclaimed.erase(x.former_identity) == 0)
      changed.emplace(std::pair{x.date, x.amount}, &x);
  for (const auto& x : unrepaired.lines)
    if (const auto [first, end] = changed.equal_range({x.date, x.amount});
        first != end && unclaimed.contains(x.former_identity)) {
      first->second->former_identity = x.former_identity;
      changed.erase(first);
    }
}

} // namespace touchline::league::bank
