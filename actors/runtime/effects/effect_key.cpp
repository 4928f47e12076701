#include "actors/runtime/effects/effect_key.hpp"

#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "messages/runtime/catalogue_check.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <sodium.h>

#include <array>
#include <bit>
#include <ranges>
#include <span>
#include <vector>

namespace touchline::actors {

namespace {

using key_path = std::vector<const google::protobuf::FieldDescriptor*>;

/// The fields along "address.country". Empty unless it leads to a single scalar or enum.
key_path find_key_path(const google::protobuf::Descriptor& request, std::string_view name) {
  key_path path;
  const auto* type = &request;
  for (const auto part : std::views::split(name, '.')) {
    const auto* field = type ? type->FindFieldByName({part.begin(), part.end()}) : nullptr;
    if (!field || field->is_repeated())
      return {};
    path.push_back(field);
    type = field->message_type();
  }
  return type ? key_path{} : path;
}

/// Empty for an empty string, and for a field that is not set although it could be.
std::string value_at_key_path(const google::protobuf::Message& request, const key_path& path) {
  using enum google::protobuf::FieldDescriptor::CppType;
  const auto* message = &request;
  for (const auto* field : path) {
    const auto& fields = *message->GetReflection();
    if (field->has_presence() && !fields.HasField(*message, field))
      break;
    switch (field->cpp_type()) {
      case CPPTYPE_MESSAGE:
        message = &fields.GetMessage(*message, field);
        break;
      case CPPTYPE_STRING:
        return fields.GetString(*message, field);
      case CPPTYPE_INT32:
        return std::to_string(fields.GetInt32(*message, field));
      case CPPTYPE_INT64:
        return std::to_string(fields.GetInt64(*message, field));
      case CPPTYPE_UINT32:
        return std::to_string(fields.GetUInt32(*message, field));
      case CPPTYPE_UINT64:
        return std::to_string(fields.GetUInt64(*message, field));
      case CPPTYPE_BOOL:
        return fields.GetBool(*message, field) ? "1" : "0";
      case CPPTYPE_ENUM:
        return std::to_string(fields.GetEnumValue(*message, field));
      case CPPTYPE_FLOAT:
        return std::to_string(std::bit_cast<uint32_t>(fields.GetFloat(*message, field)));
      case CPPTYPE_DOUBLE:
        return std::to_string(std::bit_cast<uint64_t>(fields.GetDouble(*message, field)));
    }
  }
  return {};
}

/// Each value follows its length, so that ("a/b", "c") differs from ("a", "b/c"). Empty if all
/// values are.
std::string values_of_key(const google::protobuf::Message& request, std::string_view key) {
  std::string values;
  auto has_value = false;
  for (const auto& name : placeholders_of(key).value_or(std::vector<std::string>{})) {
    const auto value = value_at_key_path(request, find_key_path(*request.GetDescriptor(), name));
    has_value = has_value || !value.empty();
    values += std::to_string(value.size()) + ':' + value;
  }
  return has_value ? values : std::string{};
}

/// Clients often choose the values, so they must not be able to construct a collision.
std::array<unsigned char, 16> digest_of_key(std::string_view text) {
  const std::vector<unsigned char> bytes{text.begin(), text.end()};
  std::array<unsigned char, 16> digest{};
  crypto_generichash(digest.data(), digest.size(), bytes.data(), bytes.size(), nullptr, 0);
  return digest;
}

} // namespace

std::optional<std::string> find_key_mistake(const google::protobuf::Descriptor& request,
                                            std::string_view key) {
  const auto names = placeholders_of(key);
  if (!names || names->empty() || std::cmp_not_equal(std::ranges::count(key, '}'), names->size()))
    return R"(must name fields of the request in braces, such as "{parcel}/{courier}".)";
  for (const auto& name : *names)
    if (find_key_path(request, name).empty())
      return fmt::format("has {{{}}}, but {} has no such field. Name a string, number, bool or "
                         "enum that is not repeated.",
                         name, request.name());
  return std::nullopt;
}

std::string idempotency_key(const entity_kind& kind, const std::string& caller,
                            const OpenCall& call, const google::protobuf::Message& request) {
  const auto number = call.request().number();
  const auto* effect = find_effect(number);
  // Empty values identify nothing. With a shared key, the service would ignore unrelated calls.
  if (const auto values = effect ? values_of_key(request, effect->key) : ""; !values.empty())
    return fmt::format(
      "{:02x}",
      fmt::join(digest_of_key(fmt::format("{} {}\n", program_name(), number) + values), ""));
  // A restore uses numbers again, so only the same request gets the same key. A workflow's calls
  // count by the step at the end of their tag, which a repeated compensation keeps.
  const auto step
    = kind.workflow ? call.tag().substr(call.tag().rfind('/') + 1) : std::to_string(call.id());
  return hex_hash(fmt::format("{} {}\n{} {}", program_name(), caller, step, call.request().body()),
                  number);
}

uint64_t rate_key_of(const google::protobuf::Message& request, std::string_view key) {
  const auto digest = digest_of_key(values_of_key(request, key));
  uint64_t hash = 0;
  for (const auto byte : std::span{digest}.first<sizeof hash>())
    hash = hash << 8U | byte;
  return hash;
}

} // namespace touchline::actors
