// What the league requires of written messages: numbers that must not be left out, masks, and time
// zones that exist. Also the messages that begin a flow inside another one.
#pragma once

#include "nodes/records/message_rules.hpp"

namespace touchline::server {

/// The league's message_rules.
class league_message_rules final : public nodes::message_rules {
public:
  std::span<const nodes::required_fields> required() const override;
  const google::protobuf::FieldDescriptor* mask_of(
    const google::protobuf::Descriptor& type) const override;
  std::optional<nodes::field_mistake> check(
    const google::protobuf::Message& message) const override;
  std::optional<std::string> flow_begun_by(uint32_t message, bool is_from_entity) const override;
  bool may_change_lookups(std::string_view kind, const Record& record) const override;
};

} // namespace touchline::server
