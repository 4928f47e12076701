#include "nodes/cluster/health/troubles.hpp"

#include <algorithm>

namespace touchline::cluster {

namespace {

/// A trouble stays the same while its numbers change.
bool is_same_trouble(const Trouble& left, const Trouble& right) {
  return left.kind() == right.kind() && left.node() == right.node()
         && left.subject() == right.subject();
}

bool has_trouble(const std::vector<Trouble>& all, const Trouble& x) {
  return std::ranges::any_of(all, [&x](const Trouble& y) { return is_same_trouble(x, y); });
}

} // namespace

Trouble make_trouble(std::string_view kind, uint32_t node, std::string text) {
  Trouble out;
  out.set_kind(std::string{kind});
  out.set_node(node);
  out.set_text(std::move(text));
  return out;
}

std::vector<trouble_book::line> trouble_book::update(std::vector<Trouble> found) {
  std::vector<line> out;
  for (auto& x : found)
    if (!has_trouble(now_, x))
      out.push_back({true, x.text()});
  for (auto& x : now_)
    if (!has_trouble(found, x))
      out.push_back({false, "resolved: " + x.text()});
  now_ = std::move(found);
  return out;
}

int64_t trouble_book::count(std::string_view kind) const {
  return std::ranges::count(now_, kind, &Trouble::kind);
}

std::string tell_reasons(const std::map<uint32_t, std::string>& by_partition) {
  std::map<std::string, std::vector<uint32_t>> partitions;
  for (auto& [partition, reason] : by_partition)
    partitions[reason].push_back(partition);
  std::string out;
  for (auto& [reason, which] : partitions) {
    out += (out.empty() ? "" : "; ") + enumerate("partition", which)
           + (which.size() == 1 ? " has" : " have") + " no leader: " + reason;
  }
  return out;
}

std::string enumerate(std::string_view what, const std::vector<uint32_t>& numbers) {
  auto out = std::string{what} + (numbers.size() == 1 ? "" : "s");
  for (size_t i = 0; i < numbers.size(); ++i)
    out += (i == 0 ? " " : i + 1 == numbers.size() ? " and " : ", ") + std::to_string(numbers[i]);
  return out;
}

} // namespace touchline::cluster
