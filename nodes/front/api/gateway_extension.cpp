#include "nodes/front/api/gateway_extension.hpp"

#include "nodes/application/installed_application.hpp"

#include <array>

namespace touchline::front {

std::shared_ptr<gateway_hooks> gateway_extension::start(gateway&) const {
  return nullptr;
}

bool gateway_extension::serves(const message_info&, const front_configuration&) const {
  return true;
}

std::span<const event_parameter> gateway_extension::event_parameters() const {
  static constexpr std::array all{event_parameter{
    "entity", "Only events from one kind of entity (KIND) or from one entity (KIND/KEY)",
    event_parameter::selects::entity}};
  return all;
}

std::string_view gateway_extension::text_of_name(std::string_view) const {
  return {};
}

void gateway_extension::describe_field(const google::protobuf::FieldDescriptor&,
                                       nlohmann::json&) const {}

void gateway_extension::complete_document(nlohmann::json&) const {}

const gateway_extension& installed_gateway_extension() {
  return nodes::extension<gateway_extension>();
}

} // namespace touchline::front
