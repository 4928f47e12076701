#include "messages/runtime/generator/services.hpp"

#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/generator/descriptors.hpp"
#include "touchline/service.pb.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <optional>

namespace touchline::generator {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FileDescriptor;
using google::protobuf::FileDescriptorProto;
using google::protobuf::MethodDescriptor;
using google::protobuf::ServiceDescriptor;
using problem = std::optional<std::string>;

constexpr std::string_view service_file = "touchline/service.proto";
constexpr std::string_view options_file = "touchline/options.proto";

/// The option that gives an rpc its number.
struct rpc_form {
  uint32_t number = 0;
  Mode mode = MODE_UNSPECIFIED;
  std::string_view method;
  bool is_query = false;
};

std::vector<rpc_form> forms_of(const MethodDescriptor& rpc) {
  std::vector<rpc_form> found;
  const auto look_for
    = [&](const auto& option, Mode mode, std::string_view method, bool is_query = false) {
        if (rpc.options().HasExtension(option))
          found.push_back({rpc.options().GetExtension(option), mode, method, is_query});
      };
  look_for(touchline::command, SYNCHRONOUS, "POST");
  look_for(touchline::put, SYNCHRONOUS, "PUT");
  look_for(touchline::delete_, SYNCHRONOUS, "DELETE");
  look_for(touchline::async, ASYNCHRONOUS, "POST");
  look_for(touchline::read, READ, "GET");
  look_for(touchline::query, READ, "GET", true);
  look_for(touchline::effect, EFFECT, "");
  return found;
}

/// "top-up" of "TopUp" or "top_up", and "send-sms-code" of "SendSMSCode".
std::string hyphenated(std::string_view identifier) {
  const auto is_upper = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  std::string words;
  for (size_t i = 0; i < identifier.size(); ++i) {
    const char c = identifier[i];
    const bool precedes_lower = i + 1 < identifier.size() && is_lower(identifier[i + 1]);
    if (i > 0 && words.back() != '-' && is_upper(c)
        && (!is_upper(identifier[i - 1]) || precedes_lower))
      words += '-';
    words += c == '_' ? '-' : static_cast<char>(std::tolower(c));
  }
  return words;
}

std::string replaced(std::string text, char from, char to) {
  std::ranges::replace(text, from, to);
  return text;
}

std::string or_else(const std::string& chosen, const std::string& fallback) {
  return chosen.empty() ? fallback : chosen;
}

const KindOptions& kind_options_of(const ServiceDescriptor& service) {
  return service.options().GetExtension(touchline::kind);
}

std::string kind_of(const ServiceDescriptor& service) {
  constexpr std::string_view suffix = "-service";
  auto words = hyphenated(service.name());
  if (words.ends_with(suffix))
    words.resize(words.size() - suffix.size());
  return or_else(kind_options_of(service).name(), words);
}

/// The key that the rpc or its service names; empty if neither does.
std::string chosen_key_of(const MethodDescriptor& rpc) {
  return or_else(rpc.options().GetExtension(touchline::key), kind_options_of(*rpc.service()).key());
}

std::string default_key_field_of(const MethodDescriptor& rpc) {
  return replaced(replaced(kind_of(*rpc.service()), '-', '_'), '.', '_');
}

Receiver first_receiver_of(const MethodDescriptor& rpc, const rpc_form& form) {
  Receiver first;
  if (form.is_query) {
    first.set_context("front");
    return first;
  }
  const auto kind_name = kind_of(*rpc.service());
  first.set_context(or_else(kind_options_of(*rpc.service()).context(), kind_name));
  if (first.context() != kind_name)
    first.set_kind(kind_name);
  first.set_key(or_else(chosen_key_of(rpc), '{' + default_key_field_of(rpc) + '}'));
  return first;
}

std::string default_route_of(const MethodDescriptor& rpc, const rpc_form& form,
                             const CatalogueEntry& entry) {
  if (form.is_query)
    return "GET /v1/queries/" + entry.name();
  auto path = kind_options_of(*rpc.service()).path();
  if (path.empty()) {
    path = "/v1/" + kind_of(*rpc.service());
    for (const auto& part :
         placeholders_of(entry.receiver(0).key()).value_or(std::vector<std::string>{}))
      path += "/{" + part.substr(0, part.find(':')) + '}';
  }
  const auto action = hyphenated(rpc.name());
  if (form.method == "POST" || (form.mode == READ && action != "get"))
    path += '/' + action;
  return std::string{form.method} + ' ' + path;
}

std::string description_of(const MethodDescriptor& rpc) {
  auto words = replaced(hyphenated(rpc.name()), '-', ' ');
  words.front() = static_cast<char>(std::toupper(words.front()));
  return or_else(or_else(comment_on(rpc), comment_on(*rpc.input_type())),
                 words + " (" + kind_of(*rpc.service()) + ')');
}

/// Empty for no reply.
std::string reply_name_of(const MethodDescriptor& rpc) {
  const auto& type = *rpc.output_type();
  const std::string full_name{type.full_name()};
  if (full_name == "touchline.NoReply" || full_name == "google.protobuf.Empty")
    return {};
  const auto package = std::string{rpc.file()->package()} + '.';
  return full_name.starts_with(package) ? full_name.substr(package.size()) : full_name;
}

/// The roles that apply to an rpc, with NOBODY as ROLE_UNSPECIFIED.
std::vector<Permission> permissions_of(const MethodDescriptor& rpc, const rpc_form& form) {
  std::vector<Permission> granted;
  const auto grant = [&granted](const auto& roles, About about) {
    for (const int role : roles) {
      granted.emplace_back().set_role(static_cast<Role>(role));
      granted.back().set_about(about);
    }
  };
  grant(rpc.options().GetRepeatedExtension(touchline::allow), ANYONE);
  grant(rpc.options().GetRepeatedExtension(touchline::allow_own), OWN_ACCOUNT);
  if (granted.empty() && form.mode != EFFECT) {
    grant(kind_options_of(*rpc.service()).allow(), ANYONE);
    grant(kind_options_of(*rpc.service()).allow_own(), OWN_ACCOUNT);
  }
  return granted;
}

CatalogueEntry entry_of(const MethodDescriptor& rpc, const rpc_form& form) {
  const auto& own = rpc.options();
  const auto& shared = kind_options_of(*rpc.service());
  CatalogueEntry entry;
  entry.set_number(form.number);
  entry.set_name(
    or_else(own.GetExtension(touchline::name),
            or_else(shared.prefix(), kind_of(*rpc.service())) + '.' + hyphenated(rpc.name())));
  entry.set_mode(form.mode);
  entry.set_description(description_of(rpc));
  entry.set_reply(reply_name_of(rpc));
  entry.set_since(own.HasExtension(rpc_since) ? own.GetExtension(rpc_since) : shared.since());
  *entry.mutable_sender() = own.GetRepeatedExtension(touchline::sender);
  *entry.mutable_alias() = own.GetRepeatedExtension(touchline::alias);
  if (form.mode != EFFECT)
    *entry.add_receiver() = first_receiver_of(rpc, form);
  entry.mutable_receiver()->MergeFrom(own.GetRepeatedExtension(touchline::receiver));
  for (const auto& permission : permissions_of(rpc, form))
    if (permission.role() != ROLE_UNSPECIFIED)
      *entry.add_allow() = permission;
  if (own.HasExtension(touchline::http))
    entry.set_http(own.GetExtension(touchline::http));
  else if (!entry.allow().empty() && form.mode != EFFECT)
    entry.set_http(default_route_of(rpc, form, entry));
  return entry;
}

problem check_request(const MethodDescriptor& rpc) {
  const auto& request = *rpc.input_type();
  const std::string request_name{request.name()};
  if (rpc.client_streaming() || rpc.server_streaming())
    return "uses `stream`, which is not supported. Remove it, and use a repeated field or a route.";
  if (request.file() != rpc.file())
    return "takes " + request_name + ", which is declared in " + std::string{request.file()->name()}
           + ". Declare a request type for it in this file.";
  if (request.containing_type())
    return "takes " + request_name
           + ", which is nested in another message. Move it to the top level of the file.";
  if (request.options().HasExtension(catalogue))
    return "takes " + request_name
           + ", which also has a (touchline.catalogue) option. Remove that option, or the rpc.";
  return std::nullopt;
}

problem check_options(const MethodDescriptor& rpc) {
  const auto forms = forms_of(rpc);
  if (forms.empty())
    return "has no number. Add { option (touchline.command) = 1000; }, or use put, delete, async, "
           "read, query or effect in place of command.";
  if (forms.size() > 1)
    return "has more than one number. Keep one of command, put, delete, async, read, query and "
           "effect.";
  const auto& form = forms.front();
  if (form.mode == READ && reply_name_of(rpc).empty())
    return "is a read without a reply. Name the type of its reply after `returns`.";
  if (const auto granted = permissions_of(rpc, form);
      granted.size() > 1 && std::ranges::count(granted, ROLE_UNSPECIFIED, &Permission::role) > 0)
    return "is allowed to NOBODY and also to a role. Remove one of them.";
  if (form.mode == EFFECT || form.is_query) {
    if (rpc.options().HasExtension(touchline::key)
        || rpc.options().ExtensionSize(touchline::receiver) > 0)
      return "does not go to an entity. Remove its `key` and `receiver` options.";
  } else if (const auto field = default_key_field_of(rpc);
             chosen_key_of(rpc).empty() && !rpc.input_type()->FindFieldByName(field)) {
    return "has no key. Add the field `string " + field + "` to "
           + std::string{rpc.input_type()->name()}
           + R"(, or name another field with option (touchline.kind) = { key: "{field}" }.)";
  }
  return std::nullopt;
}

problem check_kind(const ServiceDescriptor& service) {
  constexpr size_t max_kind_bytes = 64;
  const auto kind_name = kind_of(service);
  if (kind_name.size() > max_kind_bytes
      || kind_name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") != std::string::npos)
    return "has the kind \"" + kind_name
           + "\". Choose a `name` of up to 64 lower-case letters, digits, hyphens and dots.";
  if (const auto& path = kind_options_of(service).path();
      !path.empty() && (!path.starts_with('/') || path.ends_with('/')))
    return "has the path \"" + path + R"(". Write it as "/v1/wallets/{wallet}".)";
  return std::nullopt;
}

/// The types of touchline/service.proto do not exist in the program.
problem check_fields(const FileDescriptor& file) {
  for (const auto* type : types_of(file))
    for (int i = 0; i < type->field_count(); ++i) {
      const auto& field = *type->field(i);
      const auto* origin = field.message_type() ? field.message_type()->file()
                           : field.enum_type()  ? field.enum_type()->file()
                                                : nullptr;
      if (origin && origin->name() == service_file)
        return place_of(field) + ": error: the field " + std::string{field.name()}
               + " has a type that is only for services. Declare a type of your own.";
    }
  return std::nullopt;
}

bool uses_options(const ServiceDescriptor& service) {
  for (int i = 0; i < service.method_count(); ++i)
    if (!forms_of(*service.method(i)).empty())
      return true;
  return service.options().HasExtension(touchline::kind);
}

void move_location(const MethodDescriptor& rpc, FileDescriptorProto& file) {
  google::protobuf::SourceLocation where;
  if (!rpc.GetSourceLocation(&where))
    return;
  for (auto& location : *file.mutable_source_code_info()->mutable_location())
    if (location.path_size() == 2 && location.path(1) == rpc.input_type()->index()
        && location.path(0) == FileDescriptorProto::kMessageTypeFieldNumber)
      location.set_span(0, where.start_line);
}

/// `taken` has the rpc of each request type that came before.
problem expand_service(const ServiceDescriptor& service, FileDescriptorProto& file,
                       std::map<const Descriptor*, const MethodDescriptor*>& taken) {
  if (auto wrong = check_kind(service))
    return place_of(service) + ": error: service " + std::string{service.name()} + ' ' + *wrong;
  for (int i = 0; i < service.method_count(); ++i) {
    const auto& rpc = *service.method(i);
    auto wrong = check_request(rpc);
    if (const auto [at, is_new] = taken.emplace(rpc.input_type(), &rpc); !wrong && !is_new)
      wrong = "takes " + std::string{rpc.input_type()->name()} + ", as does rpc "
              + std::string{at->second->name()} + " (" + place_of(*at->second)
              + "). A type identifies one message, so declare another request type.";
    if (wrong = wrong ? wrong : check_options(rpc); wrong)
      return place_of(rpc) + ": error: rpc " + std::string{rpc.name()} + ' ' + *wrong;
    *file.mutable_message_type(rpc.input_type()->index())
       ->mutable_options()
       ->MutableExtension(catalogue)
      = entry_of(rpc, forms_of(rpc).front());
    move_location(rpc, file);
  }
  return std::nullopt;
}

/// Imports options.proto in place of service.proto, and only once.
void replace_import(FileDescriptorProto& file) {
  const auto original = file;
  file.clear_dependency();
  file.clear_public_dependency();
  file.clear_weak_dependency();
  for (int i = 0; i < original.dependency_size(); ++i) {
    const auto import
      = original.dependency(i) == service_file ? std::string{options_file} : original.dependency(i);
    const auto index
      = static_cast<int>(std::ranges::find(file.dependency(), import) - file.dependency().begin());
    if (index == file.dependency_size())
      file.add_dependency(import);
    if (std::ranges::contains(original.public_dependency(), i))
      file.add_public_dependency(index);
    if (std::ranges::contains(original.weak_dependency(), i))
      file.add_weak_dependency(index);
  }
}

problem expand_file(const FileDescriptor& source, FileDescriptorProto& file,
                    expanded_files& result) {
  if (auto wrong = check_fields(source))
    return wrong;
  bool is_short_form = std::ranges::contains(file.dependency(), service_file);
  // It may come through another file's public import.
  for (int i = 0; i < source.service_count(); ++i)
    is_short_form = is_short_form || uses_options(*source.service(i));
  if (!is_short_form)
    return std::nullopt;
  std::map<const Descriptor*, const MethodDescriptor*> taken;
  for (int i = 0; i < source.service_count(); ++i) {
    const auto& service = *source.service(i);
    if (auto wrong = expand_service(service, file, taken))
      return wrong;
    result.services.push_back(
      {file.name(), file.package(), std::string{service.name()}, kind_of(service)});
  }
  file.clear_service();
  replace_import(file);
  result.short_form_files.insert(file.name());
  return std::nullopt;
}

} // namespace

std::expected<expanded_files, std::string> expand_services(
  const google::protobuf::FileDescriptorSet& original) {
  google::protobuf::DescriptorPool pool;
  expanded_files result;
  for (const auto& file : original.file()) {
    const auto* source = pool.BuildFile(file);
    if (!source)
      return std::unexpected{file.name() + ": error: its descriptor is not valid. Build again."};
    if (file.name() == service_file)
      continue;
    if (auto wrong = expand_file(*source, *result.descriptors.add_file() = file, result))
      return std::unexpected{std::move(*wrong)};
  }
  return result;
}

} // namespace touchline::generator
