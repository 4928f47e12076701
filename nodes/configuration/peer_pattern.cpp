#include "nodes/configuration/peer_pattern.hpp"

#include "nodes/configuration/cluster_configuration.hpp"

#include <array>

#include <unistd.h>

namespace touchline::nodes {

std::string peer_pattern::host_of(uint32_t id) const {
  constexpr std::string_view mark = "{ordinal}";
  auto out = with_node_id(host, id);
  for (auto at = out.find(mark); at != std::string::npos; at = out.find(mark))
    out.replace(at, mark.size(), std::to_string(id - 1));
  return out;
}

uint32_t peer_pattern::id_of_name(const std::string& name) {
  for (uint32_t id = 1; id <= max_cluster_nodes; ++id)
    if (node_name(id) == name)
      return id;
  return 0;
}

uint32_t peer_pattern::id_of_this_machine() const {
  std::array<char, max_host_bytes + 1> buffer{};
  if (::gethostname(buffer.data(), max_host_bytes) != 0)
    return 0;
  const auto first_label = [](const std::string& name) { return name.substr(0, name.find('.')); };
  if (first_label(host_of(1)) == first_label(host_of(2)))
    return 0;
  for (uint32_t id = 1; id <= max_cluster_nodes; ++id)
    if (first_label(host_of(id)) == first_label(buffer.data()))
      return id;
  return 0;
}

} // namespace touchline::nodes
