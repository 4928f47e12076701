#include "nodes/records/needed_fields.hpp"

#include "nodes/application/installed_application.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using nlohmann::json;

const required_fields* rule_for(const Descriptor& type) {
  const auto all = extension<message_rules>().required();
  const auto at = std::ranges::find(all, type.full_name(), &required_fields::type);
  return at == all.end() ? nullptr : &*at;
}

bool has_needed(const Descriptor& type, std::set<const Descriptor*>& seen) {
  if (!seen.insert(&type).second)
    return false;
  if (rule_for(type))
    return true;
  for (int i = 0; i < type.field_count(); ++i)
    if (const auto* part = type.field(i)->message_type(); part && has_needed(*part, seen))
      return true;
  return false;
}

/// By its name in the .proto file, or as Protobuf's JSON has it: "minorUnits".
const json* find_value(const json& said, const FieldDescriptor& field) {
  for (const auto& name : {field.name(), field.json_name()})
    if (auto at = said.find(name); at != said.end() && !at->is_null())
      return &*at;
  return nullptr;
}

/// One pass over what somebody wrote.
class search {
public:
  explicit search(std::vector<std::string>* warnings) : warnings_{warnings} {}

  std::optional<field_mistake> in_message(const json& said, const Descriptor& type,
                                          const std::string& path) {
    // What is of another type is refused elsewhere.
    if (!said.is_object())
      return std::nullopt;
    const auto prefix = path.empty() ? std::string{} : path + '.';
    if (auto found = in_numbers(said, type, path, prefix))
      return found;
    for (auto name : needed_fields(type))
      if (const auto* field = type.FindFieldByName(std::string{name}); !find_value(said, *field))
        return missing(*field, prefix);
    for (int i = 0; i < type.field_count(); ++i)
      if (const auto& field = *type.field(i); field.message_type() && !field.is_map())
        if (const auto* value = find_value(said, field))
          if (auto found = in_part(*value, field, prefix + std::string{field.name()}))
            return found;
    return std::nullopt;
  }

private:
  static field_mistake missing(const FieldDescriptor& field, const std::string& prefix) {
    return {prefix + std::string{field.name()},
            prefix + std::string{field.name()} + " is missing. It is required, even if it is "
              + (field.type() == FieldDescriptor::TYPE_BOOL ? "false."
                 : field.enum_type()                        ? "the default value."
                                                            : "0.")};
  }

  std::optional<field_mistake> in_numbers(const json& said, const Descriptor& type,
                                          const std::string& path, const std::string& prefix) {
    const auto* rule = rule_for(type);
    if (!rule)
      return std::nullopt;
    if (rule->check_numbers) {
      const auto why = rule->check_numbers(said);
      if (!why)
        return std::nullopt;
      if (!warnings_)
        return field_mistake{path, *why};
    }
    for (auto name : rule->numbers) {
      const auto& field = *type.FindFieldByName(std::string{name});
      if (find_value(said, field))
        continue;
      if (!warnings_)
        return missing(field, prefix);
      warn(prefix + std::string{field.name()} + " is missing and was read as 0.");
    }
    return std::nullopt;
  }

  std::optional<field_mistake> in_part(const json& said, const FieldDescriptor& field,
                                       const std::string& path) {
    if (!field.is_repeated())
      return in_message(said, *field.message_type(), path);
    // Typed ones have their places as names.
    if (said.is_structured())
      for (const auto& [place, part] : said.items())
        if (auto found = in_message(part, *field.message_type(), (path + '.').append(place)))
          return found;
    return std::nullopt;
  }

  void warn(std::string text) {
    if (warnings_->size() < max_warnings)
      warnings_->push_back(std::move(text));
    else
      warnings_->back() = "More numeric fields are missing and were read as 0.";
  }

  std::vector<std::string>* warnings_;
};

} // namespace

std::span<const std::string_view> needed_fields(const Descriptor& type) {
  const auto* rule = rule_for(type);
  return rule ? rule->fields : std::span<const std::string_view>{};
}

bool may_need_fields(const Descriptor& type) {
  std::set<const Descriptor*> seen;
  return extension<message_rules>().mask_of(type) || has_needed(type, seen);
}

void mask_written_fields(const json& said, google::protobuf::Message& message) {
  const auto& type = *message.GetDescriptor();
  const auto& access = *message.GetReflection();
  const auto* mask = extension<message_rules>().mask_of(type);
  if (!mask || access.FieldSize(message, mask) > 0)
    return;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& part = *type.field(i);
    const auto* written = find_value(said, part);
    if (!part.message_type() || part.is_repeated() || !written || !written->is_object())
      continue;
    if (written->empty())
      access.ClearField(&message, &part);
    for (int j = 0; j < part.message_type()->field_count(); ++j)
      if (const auto& field = *part.message_type()->field(j);
          written->contains(field.name()) || written->contains(field.json_name()))
        access.AddString(&message, mask, std::string{field.name()});
  }
}

std::optional<field_mistake> find_missing(const json& said, const Descriptor& type,
                                          std::vector<std::string>* warnings) {
  return search{warnings}.in_message(said, type, {});
}

json json_of_fields(const std::vector<std::string>& fields) {
  auto out = json::object();
  for (auto& text : fields) {
    const auto equals = std::min(text.find('='), text.size());
    auto* at = &out;
    for (size_t begin = 0; begin <= equals && (at->is_null() || at->is_object());) {
      const auto end = std::min(text.find('.', begin), equals);
      at = &(*at)[text.substr(begin, end - begin)];
      begin = end + 1;
    }
    // Two that do not go together are refused by whoever reads them.
    if (!at->is_null())
      continue;
    const auto value = text.substr(std::min(equals + 1, text.size()));
    auto part = json::parse(value, nullptr, false);
    *at = part.is_structured() ? std::move(part) : json(value);
  }
  return out;
}

} // namespace touchline::nodes
