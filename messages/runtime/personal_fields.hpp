// The parts of a message that can describe or mention a person, as its .proto file declares them.
#pragma once

#include "touchline/options.pb.h"

#include <google/protobuf/message.h>

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

/// The field's `personal` option, or the class of its name in `personal_fields`.
Personal personal_class(const google::protobuf::FieldDescriptor& field);

/// Adds the full names of the text fields without a class, in this type and those within it.
void add_unclassified_fields(const google::protobuf::Descriptor& type, std::set<std::string>& out);

/// A string or bytes field with its class.
struct classified_field {
  const google::protobuf::FieldDescriptor* field = nullptr;
  Personal personal = UNCLASSIFIED;
};

/// Whom a message is about. Each part is empty if the message does not say.
struct person_reference {
  std::string_view id;
  std::string_view name;
  std::string_view group;
};

/// One message, without the messages within it.
class message_part {
public:
  /// Changes a value in place, and returns whether it did. An empty result clears the field.
  using editor = std::function<bool(const classified_field& field, std::string& value)>;

  message_part(google::protobuf::Message& message, const std::vector<classified_field>& fields,
               std::string_view outer_id, std::string_view outer_group);

  const google::protobuf::Message& message() const noexcept { return message_; }

  /// The person's id and name, and the nearest group. Each is empty if there is none.
  const std::string& id() const noexcept { return id_; }
  const std::string& name() const noexcept { return name_; }
  const std::string& group() const noexcept { return group_; }
  person_reference person() const noexcept { return {id_, name_, group_}; }

  /// Visits the values that are not empty. Returns whether any was changed.
  bool edit(const editor& change) const;

private:
  std::string first_value(Personal wanted) const;

  google::protobuf::Message& message_;
  const std::vector<classified_field>& fields_;
  std::string id_;
  std::string name_;
  std::string group_;
};

/// Returns whether it changed the part.
using part_visitor = std::function<bool(const message_part& part)>;

/// Visits a message and all messages within it. `owner` is the id of the person whom a name without
/// an id belongs to, if any. Returns whether anything was changed.
bool visit_parts(google::protobuf::Message& message, std::string_view owner,
                 const part_visitor& visit);

} // namespace touchline
