#include "nodes/backup/restore/tenant_rules.hpp"

#include "nodes/records/reading_check.hpp"

namespace touchline::nodes {

tl::expected<std::vector<std::string>, std::string> tenant_rules::problems(
  const storage::store& from) const {
  auto found = check_reading(from);
  if (!found)
    return tl::unexpected{found.error()};
  if (const auto more = found->unreadable - found->problems.size(); more > 0)
    found->problems.push_back("further unreadable entities: " + std::to_string(more));
  return std::move(found->problems);
}

} // namespace touchline::nodes
