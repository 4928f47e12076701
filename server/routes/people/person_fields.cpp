#include "server/routes/people/person_fields.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "server/people/erasure_preview.hpp"
#include "server/people/person_export.hpp"

#include <algorithm>
#include <sstream>

namespace touchline::front {

using nlohmann::json;

tl::expected<json, problem> read_people_fields(const http_request& request,
                                               const route_description& route) {
  auto fields = json::object();
  auto query = request.query;
  for (const auto& parameter : route.parameters)
    if (std::string_view{parameter.in} == "query")
      fields[parameter.name] = take_parameter(query, parameter.name);
  if (!query.empty())
    return tl::unexpected{wrong(INVALID_ARGUMENT, "The query has an unknown parameter.")};
  if (route.request.name.empty() || request.body.empty())
    return fields;
  if (auto type = check_content_type(request); !type)
    return tl::unexpected{std::move(type.error())};
  fields = json::parse(request.body, nullptr, false);
  if (!fields.is_object())
    return tl::unexpected{wrong(INVALID_ARGUMENT, "The body must be a JSON object.")};
  const auto& known = route.request.definition["properties"];
  for (const auto& field : fields.items()) {
    const auto name = excerpt(field.key());
    const auto& value = field.value();
    if (!known.contains(field.key()))
      return tl::unexpected{wrong(INVALID_ARGUMENT, "There is no field \"" + name + "\".", name)};
    const auto is_list = known[field.key()]["type"] == "array";
    if (is_list != value.is_array()
        || !std::all_of(value.begin(), value.end(), [](const json& x) { return x.is_string(); })
        || value.is_object() || value.is_null())
      return tl::unexpected{
        wrong(INVALID_ARGUMENT,
              is_list ? "This field must be a list of texts." : "This field must be text.", name)};
  }
  if (auto why = people::check_further_words(fields.value("also", std::vector<std::string>{})))
    return tl::unexpected{wrong(why->code, why->text, "also")};
  return fields;
}

tl::expected<std::set<std::string>, refusal> included_texts(const json& fields) {
  std::set<std::string> out;
  std::istringstream list{fields.value("include", "")};
  for (std::string id; std::getline(list, id, ',');)
    out.insert(id);
  out.erase("");
  if (out.size() > people::max_included_texts)
    return refuse(INVALID_ARGUMENT,
                  phrase("people.too-many-included",
                         "A download can have at most {most} ticked texts. Untick some, and put "
                         "them into a second download.",
                         {{"most", people::max_included_texts}}));
  return out;
}

tl::expected<wanted_erasure, refusal> read_erasure_fields(const json& fields,
                                                          const people::people_directory& directory,
                                                          const people::person& who) {
  const auto list
    = [&fields](const char* name) { return fields.value(name, std::vector<std::string>{}); };
  const auto with = list("with");
  for (const auto& id : with)
    if (std::ranges::count(who.duplicates, id) == 0 && std::ranges::count(who.ids, id) == 0)
      return refuse(CONFLICT, phrase("people.not-a-duplicate",
                                     "The record {id} is not a likely duplicate of this person. "
                                     "Load the preview again, or merge the two first.",
                                     {{"id", excerpt(id)}}));
  return people::choices_of(list("keep"), list("remove_name"), list("remove"))
    .map([&](people::mention_choices choices) {
      return wanted_erasure{people::with_records(directory, who, with),
                            {.also = list("also"), .choices = std::move(choices)}};
    });
}

} // namespace touchline::front
