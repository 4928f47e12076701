// What the league requires of written messages: numbers that must not be left out, masks, and time
// zones that exist.
#pragma once

#include "nodes/records/input_rules.hpp"

namespace touchline::nodes {

/// The league's input_rules.
class league_input_rules final : public input_rules {
public:
  std::span<const required_fields> required() const override;
  const google::protobuf::FieldDescriptor* mask_of(
    const google::protobuf::Descriptor& type) const override;
  std::optional<field_mistake> check(const google::protobuf::Message& message) const override;
};

} // namespace touchline::nodes
