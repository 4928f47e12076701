#include "nodes/records/message_rules.hpp"

#include "messages/runtime/catalogue.hpp"

namespace touchline::nodes {

std::optional<std::string> message_rules::flow_begun_by(uint32_t message,
                                                        bool is_from_entity) const {
  if (const auto* info = catalogue_data::find(message); info && is_from_entity)
    for (const auto& x : catalogue_data::flows())
      if (!x.steps.empty() && x.steps.front() == info->name)
        return x.name;
  return std::nullopt;
}

} // namespace touchline::nodes
