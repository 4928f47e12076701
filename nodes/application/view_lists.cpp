#include "nodes/application/view_lists.hpp"

#include "nodes/application/installed_views.hpp"

#include <fmt/format.h>

namespace touchline::nodes {

namespace {

using list_field = google::protobuf::FieldDescriptor;

/// Nothing for a field that cannot be part of a key.
std::optional<view_key> key_in_field(const google::protobuf::Message& x, const list_field* field) {
  const auto& values = *x.GetReflection();
  if (field->is_repeated())
    return std::nullopt;
  switch (field->cpp_type()) {
    case list_field::CPPTYPE_STRING:
      return view_key(values.GetString(x, field));
    case list_field::CPPTYPE_INT32:
      return view_key(values.GetInt32(x, field));
    case list_field::CPPTYPE_INT64:
      return view_key(values.GetInt64(x, field));
    case list_field::CPPTYPE_UINT32:
      return view_key(values.GetUInt32(x, field));
    case list_field::CPPTYPE_UINT64:
      return view_key(values.GetUInt64(x, field));
    case list_field::CPPTYPE_BOOL:
      return view_key(values.GetBool(x, field));
    case list_field::CPPTYPE_ENUM:
      return view_key(values.GetEnumValue(x, field));
    default:
      return std::nullopt;
  }
}

const list_field* field_for_rows(const message_info& info, const detail::view_source& source) {
  for (int i = 0; i < info.reply_descriptor->field_count(); ++i)
    if (const auto* field = info.reply_descriptor->field(i);
        field->is_repeated() && field->message_type() == source.row->GetDescriptor())
      return field;
  return nullptr;
}

tl::expected<view_range, refusal> range_in_request(const google::protobuf::Message& request) {
  const auto& values = *request.GetReflection();
  view_range out;
  const list_field* omitted = nullptr;
  for (int i = 0; i < request.GetDescriptor()->field_count(); ++i) {
    const auto* field = request.GetDescriptor()->field(i);
    const auto& name = field->name();
    const bool is_set = values.HasField(request, field);
    if (name == "after") {
      out.after = values.GetString(request, field);
    } else if (name == "limit") {
      out.limit = values.GetUInt32(request, field);
    } else if (omitted && is_set) {
      return refuse(INVALID_ARGUMENT, fmt::format("To use {}, set {} too.", name, omitted->name()));
    } else if (name == "starts_with") {
      out.starts_with = values.GetString(request, field);
    } else if (name == "from" || name == "to") {
      (name == "from" ? out.from : out.to) = is_set ? *key_in_field(request, field) : view_key{};
    } else if (!omitted && !is_set && field->has_presence()) {
      omitted = field;
    } else if (!omitted) {
      out.prefix = {out.prefix, *key_in_field(request, field)};
    }
  }
  return out;
}

} // namespace

std::optional<std::string> check_view_list(const message_info& info, const std::string& name) {
  const auto* source = find_view(name);
  if (!source)
    return fmt::format("{} lists the view {}, which has no function. Add one with .view(...).",
                       info.name, name);
  for (int i = 0; i < info.descriptor->field_count(); ++i)
    if (const auto* field = info.descriptor->field(i); !key_in_field(*info.type.prototype, field))
      return fmt::format("{} cannot select the rows of a view. Use a single text, whole number, "
                         "bool or enum, or answer the message with .query<...>().",
                         field->full_name());
  const bool is_page = info.reply_descriptor != source->row->GetDescriptor();
  if (is_page && !field_for_rows(info, *source))
    return fmt::format("The reply of {0} must be a {1}, or have a field `repeated {1}`.", info.name,
                       source->row->GetDescriptor()->name());
  const struct {
    const google::protobuf::Descriptor* in;
    list_field::Type type;
    const char* name;
    bool is_needed;
  } conventions[] = {{info.descriptor, list_field::TYPE_STRING, "after", is_page},
                     {info.descriptor, list_field::TYPE_UINT32, "limit", false},
                     {info.descriptor, list_field::TYPE_STRING, "starts_with", false},
                     {info.reply_descriptor, list_field::TYPE_STRING, "next", true},
                     {info.reply_descriptor, list_field::TYPE_UINT64, "total", false}};
  for (const auto& x : conventions) {
    const auto* field = x.in->FindFieldByName(x.name);
    const bool is_wrong = field ? field->type() != x.type || field->is_repeated() : x.is_needed;
    if (is_wrong && (is_page || x.in == info.descriptor))
      return fmt::format("{} lists a view, so {} needs the field `{} {}`.", info.name, x.in->name(),
                         list_field::TypeName(x.type), x.name);
  }
  return std::nullopt;
}

tl::expected<std::string, refusal> answer_view_list(const message_info& info,
                                                    const google::protobuf::Message& request,
                                                    const std::string& name, view_reader& views) {
  const auto& source = *find_view(name);
  const auto& type = *info.reply_descriptor;
  const bool is_lookup = &type == source.row->GetDescriptor();
  auto range = range_in_request(request);
  if (range && is_lookup)
    range->limit = 1;
  auto found = range.and_then([&](const view_range& x) { return views.read_rows(name, x); });
  if (!found)
    return tl::unexpected{std::move(found.error())};
  if (is_lookup && found->rows.empty())
    return refuse(NOT_FOUND, "Nothing matches this request.");
  if (is_lookup)
    return std::move(found->rows.front().value);
  const std::unique_ptr<google::protobuf::Message> reply{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New()};
  const auto& values = *reply->GetReflection();
  for (const auto* field = field_for_rows(info, source); const auto& row : found->rows)
    if (!values.AddMessage(reply.get(), field)->ParseFromString(row.value))
      return tl::unexpected{detail::invalid_row(name)};
  values.SetString(reply.get(), type.FindFieldByName("next"), std::move(found->next));
  if (const auto* total = type.FindFieldByName("total")) {
    const auto count = views.count_rows(name, *range);
    if (!count)
      return tl::unexpected{count.error()};
    values.SetUInt64(reply.get(), total, *count);
  }
  return stable_bytes(*reply);
}

} // namespace touchline::nodes
