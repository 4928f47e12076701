#include "nodes/front/api/openapi.hpp"

#include "messages/runtime/accounts.hpp"
#include "messages/fixtures.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/tables.hpp"
#include "nodes/front/api/answer_schemas.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/field_texts.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/records/needed_fields.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::front {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using nlohmann::json;

json reference(const std::string& schema) {
  return {{"$ref", "#/components/schemas/" + schema}};
}

// -- schemas --------------------------------------------------------------------------------------

/// "Tier" of PyramidDetails is "PyramidDetails.Tier".
std::string schema_name(const Descriptor& type) {
  const auto& full = type.full_name();
  const auto& package = type.file()->package();
  return package.empty() ? full : full.substr(package.size() + 1);
}

/// Collects the schemas of messages, and of those in them.
class schema_set {
public:
  explicit schema_set(json& out) : out_{out} {}

  json of_message(const Descriptor& type) {
    auto name = schema_name(type);
    if (out_.contains(name))
      return reference(name);
    // There before its fields, which may hold another one of it.
    out_[name] = json::object();
    out_[name] = of_fields(type, {});
    return reference(name);
  }

  /// The fields of a message but those in `without`.
  json of_fields(const Descriptor& type, const std::set<std::string>& without) {
    json properties = json::object();
    for (int i = 0; i < type.field_count(); ++i) {
      const auto& field = *type.field(i);
      if (without.contains(field.name()) || field.options().GetExtension(secret))
        continue;
      properties[field.name()] = of_field(field);
      if (auto text = text_of_field(field); !text.empty())
        properties[field.name()]["description"] = text;
      if (field.options().HasExtension(visibility))
        properties[field.name()]["x-visibility"]
          = Visibility_Name(field.options().GetExtension(visibility));
    }
    json out{{"type", "object"}, {"properties", std::move(properties)}};
    for (auto name : nodes::needed_fields(type))
      out["required"].push_back(name);
    return out;
  }

  json of_field(const FieldDescriptor& field) {
    auto one = of_value(field);
    return field.is_repeated() ? json{{"type", "array"}, {"items", std::move(one)}} : one;
  }

private:
  json of_value(const FieldDescriptor& field) {
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_INT32:
        return {{"type", "integer"}, {"format", "int32"}};
      case FieldDescriptor::CPPTYPE_UINT32:
        return {{"type", "integer"}, {"minimum", 0}};
      // Protobuf's mapping writes them as text and reads both.
      case FieldDescriptor::CPPTYPE_INT64:
      case FieldDescriptor::CPPTYPE_UINT64:
        return {{"type", json::array({"string", "integer"})}, {"format", "int64"}};
      case FieldDescriptor::CPPTYPE_BOOL:
        return {{"type", "boolean"}};
      case FieldDescriptor::CPPTYPE_FLOAT:
      case FieldDescriptor::CPPTYPE_DOUBLE:
        return {{"type", "number"}};
      case FieldDescriptor::CPPTYPE_ENUM: {
        json names = json::array();
        for (int i = 0; i < field.enum_type()->value_count(); ++i)
          names.push_back(field.enum_type()->value(i)->name());
        return {{"type", "string"}, {"enum", std::move(names)}};
      }
      case FieldDescriptor::CPPTYPE_MESSAGE:
        return of_message(*field.message_type());
      default:
        break;
    }
    return field.type() == FieldDescriptor::TYPE_BYTES
             ? json{{"type", "string"}, {"contentEncoding", "base64"}}
             : json{{"type", "string"}};
  }

  json& out_;
};

// -- operations -----------------------------------------------------------------------------------

json content(json schema, const char* type = "application/json") {
  return {{type, {{"schema", std::move(schema)}}}};
}

/// The fields that the path gives.
std::set<std::string> path_fields(const route& x) {
  std::set<std::string> out;
  for (auto& part : x.segments)
    if (auto name = parameter_of(part); !name.empty())
      out.emplace(name);
  return out;
}

json parameters_of(const route& x, schema_set& schemas) {
  json out = json::array();
  auto in_path = path_fields(x);
  const auto& type = *x.info->descriptor;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    auto is_path = in_path.contains(field.name());
    if (is_path || (x.method == "GET" && may_be_parameter(field)))
      out.push_back({{"name", field.name()},
                     {"in", is_path ? "path" : "query"},
                     {"required", is_path},
                     {"description", text_of_field(field)},
                     {"schema", schemas.of_field(field)}});
  }
  auto add_header = [&out](const char* name, const char* description) {
    out.push_back({{"name", name},
                   {"in", "header"},
                   {"required", false},
                   {"description", description},
                   {"schema", {{"type", "string"}}}});
  };
  const bool is_credential = !credential_fields(x.info->number).empty();
  if (x.info->mode == message_mode::read)
    add_header("If-None-Match", "304 when it names the ETag.");
  else if (!is_credential)
    add_header("If-Match", "The ETag that was read: 412 when somebody else has changed it since.");
  if (x.info->mode != message_mode::read && !is_credential)
    out.push_back({{"name", "Idempotency-Key"},
                   {"in", "header"},
                   {"required", false},
                   {"description", "Id of the command: sent again under it, it takes effect once. "
                                   "One is drawn and returned when it is missing."},
                   {"schema", {{"type", "string"}, {"minLength", 1}, {"maxLength", 128}}}});
  return out;
}

json body_schema(const route& x, schema_set& schemas) {
  auto fields = credential_fields(x.info->number);
  if (fields.empty())
    return schemas.of_fields(*x.info->descriptor, path_fields(x));
  json properties = json::object();
  json required = json::array();
  for (auto& field : fields) {
    properties[field.name] = {{"type", field.type}, {"description", field.description}};
    if (field.required)
      required.push_back(field.name);
  }
  return {{"type", "object"},
          {"properties", std::move(properties)},
          {"required", std::move(required)},
          {"additionalProperties", false}};
}

/// Headers of a response that programs go on with.
json headers(const std::vector<std::pair<const char*, const char*>>& described) {
  json out = json::object();
  for (auto& [name, description] : described)
    out[name] = {{"description", description}, {"schema", {{"type", "string"}}}};
  return out;
}

json refused() {
  return {{"description", "Refused; the body says why."},
          {"content", content(reference("Problem"), "application/problem+json")}};
}

json not_modified() {
  return {{"description", "As If-None-Match says."}};
}

/// What is there in the place of the catalogue's answer, or beside it.
json answer_schema(const message_info& info, schema_set& schemas) {
  // A token comes as text, not as the grant that it stands for.
  if (info.number == number_of<TokenIssue>)
    return reference("Token");
  if (!credential_fields(info.number).empty())
    return reference("Holder");
  const auto* type = info.reply_descriptor;
  if (!type)
    return reference("Committed");
  if (info.number != number_of<AccountCreate> && info.number != number_of<AccountInvite>)
    return schemas.of_message(*type);
  auto out = schemas.of_fields(*type, {});
  out["properties"]["invitation_code"]
    = {{"type", "string"}, {"description", "For the holder, to activate the account with."}};
  return out;
}

json read_responses(const message_info& info, schema_set& schemas) {
  json read{{"description", "As of now."},
            {"headers", headers({{"ETag", "For If-None-Match."},
                                 {"Touchline-Position", "The record that it rests on."}})},
            {"content", content(answer_schema(info, schemas))}};
  // By Accept.
  if (info.number == number_of<LeagueTableGet> || info.number == number_of<FixtureListGet>)
    read["content"]["text/csv"] = {{"schema", {{"type", "string"}}}};
  return {{"200", std::move(read)}, {"304", not_modified()}, {"default", refused()}};
}

json command_responses(const route& x, const route_table& routes, schema_set& schemas) {
  json done{{"description", "Committed."}, {"content", content(answer_schema(*x.info, schemas))}};
  if (!credential_fields(x.info->number).empty())
    return {{"200", std::move(done)}, {"default", refused()}};
  done["headers"] = headers(
    {{"Idempotency-Key", "Of the request, or the one that was drawn."},
     {"Idempotency-Replayed", "true when it had taken effect before."},
     {"Touchline-Warning", "Numbers that were missing from the body and were read as 0."}});
  const auto* status = "200";
  if (x.info->mode == message_mode::asynchronous) {
    status = "202";
    done["description"] = "Committed; the flow's URL tells what becomes of it.";
    auto schema = reference("Accepted");
    if (x.info->reply_descriptor) {
      schema = schemas.of_fields(*x.info->reply_descriptor, {});
      for (const auto* name : {"id", "flow"})
        schema["properties"][name] = {{"type", "string"}};
      schema["properties"]["warnings"] = warnings_schema();
      schema["required"] = {"id", "flow"};
    }
    done["content"] = content(std::move(schema));
    done["headers"].update(headers({{"Location", "The flow."}}));
  } else if (find_made(x, routes)) {
    status = "201";
    done["headers"].update(headers({{"Location", "Where to read what was made."}}));
  }
  return {{status, std::move(done)}, {"default", refused()}};
}

json operation_of(const route& x, const route_table& routes, schema_set& schemas) {
  const auto& info = *x.info;
  json out{{"operationId", info.name},
           {"summary", info.description},
           {"tags", json::array({info.receivers.front().context})},
           {"parameters", parameters_of(x, schemas)},
           {"responses", info.mode == message_mode::read ? read_responses(info, schemas)
                                                         : command_responses(x, routes, schemas)}};
  out["x-allow"] = json::array();
  for (auto& who : info.allowed)
    out["x-allow"].push_back({{"role", Role_Name(who.role)}, {"about", About_Name(who.about)}});
  // What is deleted is in the path; some say why.
  if (info.mode != message_mode::read
      && (x.method != "DELETE" || info.descriptor->FindFieldByName("reason")))
    out["requestBody"] = {{"required", !credential_fields(info.number).empty()},
                          {"content", content(body_schema(x, schemas))}};
  // Without a permission in the catalogue it needs no token: the password is in the body.
  out["security"]
    = info.allowed.empty() ? json::array() : json::array({{{"token", json::array()}}});
  return out;
}

// -- beside the catalogue -------------------------------------------------------------------------

struct own_parameter {
  const char* name;
  /// "path", "query" or "header".
  const char* in;
  const char* description;
  const char* type = "string";
};

/// A GET that is no message of the catalogue; a POST when something is posted.
struct own_operation {
  const char* id;
  const char* path;
  const char* summary;
  const char* content_type;
  /// The schema of JSON; null for what is text.
  const char* schema;
  std::vector<own_parameter> parameters;
  /// Types of what is posted, and the schema of JSON.
  std::vector<const char*> posted = {};
  const char* posted_schema = "Season";
  /// Whether it needs a token.
  bool is_guarded = true;
  /// Whether a link does in its place.
  bool is_for_links = false;
  /// Empty for GET and, when something is posted, POST.
  const char* method = "";
  const char* status = "200";
};

std::vector<own_operation> cluster_operations() {
  const own_parameter after{"after", "query", "What the page before ended with: `next`"};
  const own_parameter limit{"limit", "query", "How many at most, 1 to 1000", "integer"};
  return {{"cluster.nodes",
           "/v1/cluster/nodes",
           "The nodes of the cluster as they see themselves",
           "application/json",
           "ClusterNodes",
           {}},
          {"cluster.partitions",
           "/v1/cluster/partitions",
           "The partitions with their leaders and how far each replica is",
           "application/json",
           "ClusterPartitions",
           {}},
          {"cluster.actors",
           "/v1/cluster/actors",
           "Entities by address, a page of them",
           "application/json",
           "ClusterActors",
           {{"pattern", "query", "Only addresses like it, as in team/*"},
            {"active", "query", "true for those in memory only"},
            after,
            limit}},
          {"cluster.supervisors",
           "/v1/cluster/supervisors",
           "Restarts, and the last failures",
           "application/json",
           "ClusterSupervisors",
           {}},
          {"cluster.dead-letters",
           "/v1/cluster/dead-letters",
           "Messages that were set aside, a page of them",
           "application/json",
           "ClusterDeadLetters",
           {after, limit}},
          {"cluster.flows",
           "/v1/cluster/flows",
           "Flows counted by state, and the newest of one state",
           "application/json",
           "ClusterFlows",
           {{"state", "query",
             "running, completed, overdue or lost; without it, all but those that completed"},
            limit}}};
}

std::vector<own_operation> league_operations() {
  const own_parameter match{"If-None-Match", "header", "304 when it names the ETag"};
  return {{"flow.get",
           "/v1/flows/{id}",
           "What became of a flow: its state and its steps",
           "application/json",
           "Flow",
           {{"id", "path", "Of the command that began it"}}},
          {"league.list",
           "/v1/leagues",
           "The leagues that have a season, with their seasons",
           "application/json",
           "Leagues",
           {match}},
          {"account.list",
           "/v1/accounts",
           "The accounts of an administrator's pyramid, or of an owner's clubs, a page of them",
           "application/json",
           "Accounts",
           {{"pyramid", "query", "Only accounts of this pyramid"},
            {"after", "query", "What the page before ended with: `next`"},
            {"limit", "query", "How many at most, 1 to 100", "integer"}}},
          {"first-account.get",
           "/v1/first-account",
           "Whether nobody has an account yet",
           "application/json",
           "FirstAccountState",
           {},
           {},
           nullptr,
           false},
          {"first-account.create",
           "/v1/first-account",
           "Become the first operator, with the code that the start of the program says",
           "application/json",
           "Token",
           {},
           {"application/json"},
           "FirstAccount",
           false},
          {"events.follow",
           "/v1/events",
           "What is committed, as server-sent events",
           "text/event-stream",
           nullptr,
           {{"league", "query", "Only what names the league"},
            {"team", "query", "Only what names the team"},
            {"message", "query", "Only messages with these names, with commas between them"},
            {"eventsource", "query", "true for EventSource of a browser"},
            {"Last-Event-ID", "header", "Of the last event that was seen: goes on behind it"}}},
          {"season.import",
           "/v1/imports",
           "Bring a season up to date from a file: football.json, CSV, XLSX or Football.TXT",
           "application/json",
           "Import",
           {{"file", "query", "The name of the file, as 2022-23/en.1.json"},
            {"name", "query", "The league and the season, where the file does not say them"},
            {"rules", "query", "Whose rules apply, as standard; otherwise the file's name tells"},
            {"into", "query", "Key of the league, if it does not follow from its name"},
            {"season", "query", "Key of the season, if it does not follow from the file"},
            {"preview", "query", "true to see what would change, without changing it"},
            {"corrections", "query", "true to take results that the file has otherwise"},
            {"points_per_game", "query", "true to decide a season that was not finished"},
            {"meetings", "query", "How often every two teams meet, where the matches do not tell"},
            {"points_halved", "query", "true if half of the points go on after a split"},
            {"undo", "query", "Takes back an import of into and season: its id, or newest"},
            {"dates", "query", "What stands first in 05/09/2026: day or month"},
            {"team", "query", "A name of the file and the team that it is: Ash FC=ash"},
            {"column", "query", "What a column holds and its heading: home=Club A"}},
           {"application/json", "text/csv"}}};
}

constexpr const char* workbook_type
  = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// What is made of a season's table and fixtures.
std::vector<own_operation> season_operations() {
  const own_parameter league{"league", "path", "Its key"};
  const own_parameter season{"season", "path", "Its key, as in 2022-23"};
  const own_parameter locale{"locale", "query", "For the people of a country, as in de-AT"};
  const own_parameter match{"If-None-Match", "header", "304 when it names the ETag"};
  return {{"positions.get",
           "/v1/leagues/{league}/seasons/{season}/positions",
           "The place and the points of every team after every round",
           "application/json",
           "Positions",
           {league, season, match}},
          {"minutes.get",
           "/v1/leagues/{league}/seasons/{season}/minutes",
           "What happened in a season: when, what and why, and to administrators who",
           "application/json",
           "Minutes",
           {league,
            season,
            {"match", "query", "Only about the match with this number", "integer"},
            {"team", "query", "Only about this team"},
            {"before", "query", "Only before this position", "integer"},
            {"limit", "query", "How many at most, 1 to 1000", "integer"}}},
          {"history.get",
           "/v1/leagues/{league}/seasons/{season}/history",
           "Who decided what about the season, when and why, the newest first",
           "application/json",
           "History",
           {league,
            season,
            {"before", "query", "What the page before ended with: `next`", "integer"},
            {"limit", "query", "How many at most, 1 to 200", "integer"}}},
          {"changes.get",
           "/v1/leagues/{league}/seasons/{season}/changes",
           "Who changed clubs, players, money, accounts and settings, the newest first",
           "application/json",
           "LeagueChanges",
           {league, season, {"before", "query", "What the page before ended with: `next`"}}},
          {"fixturelist.draft",
           "/v1/leagues/{league}/seasons/{season}/fixtures/draft",
           "Make a fixture list from wishes, for the league to accept; nothing is recorded",
           "application/json",
           "Draft",
           {league, season},
           {"application/json"},
           "Wishes"},
          {"table.csv",
           "/v1/leagues/{league}/seasons/{season}/table.csv",
           "The league table",
           "text/csv",
           nullptr,
           {league, season, locale, match}},
          {"fixtures.csv",
           "/v1/leagues/{league}/seasons/{season}/fixtures.csv",
           "The fixture list, with the results so far",
           "text/csv",
           nullptr,
           {league, season, locale, match}},
          {"results.csv",
           "/v1/leagues/{league}/seasons/{season}/results.csv",
           "The fixtures that were played",
           "text/csv",
           nullptr,
           {league, season, locale, match}},
          {"table.xlsx",
           "/v1/leagues/{league}/seasons/{season}/table.xlsx",
           "The league table, for spreadsheet programs",
           workbook_type,
           nullptr,
           {league, season, match}},
          {"fixtures.xlsx",
           "/v1/leagues/{league}/seasons/{season}/fixtures.xlsx",
           "The fixture list, with the results so far, for spreadsheet programs",
           workbook_type,
           nullptr,
           {league, season, match}},
          {"fixtures.ics",
           "/v1/leagues/{league}/seasons/{season}/teams/{team}/fixtures.ics",
           "The fixtures of a team as a calendar",
           "text/calendar",
           nullptr,
           {league, season, {"team", "path", "Its key"}, match}},
          {"season.ics",
           "/v1/leagues/{league}/seasons/{season}/fixtures.ics",
           "The fixtures of a season as a calendar",
           "text/calendar",
           nullptr,
           {league, season, match}},
          {"team.ics",
           "/v1/leagues/{league}/teams/{team}/fixtures.ics",
           "The fixtures that a team plays this season as a calendar, to subscribe to",
           "text/calendar",
           nullptr,
           {league, {"team", "path", "Its key"}, match}}};
}

/// For programs that know a URL and nothing else.
std::vector<own_operation> link_operations() {
  own_operation made{"link.create",
                     "/v1/links",
                     "Make a link with which a calendar or a spreadsheet reads a league",
                     "application/json",
                     "MadeLink",
                     {},
                     {"application/json"},
                     "NewLink"};
  made.status = "201";
  own_operation revoked{"link.revoke",
                        "/v1/links/{link}",
                        "Revoke a link: its key is no good any more",
                        "application/json",
                        "Link",
                        {{"link", "path", "As link.list has it"}}};
  revoked.method = "delete";
  return {made,
          revoked,
          {"link.list",
           "/v1/links",
           "The links that the account made",
           "application/json",
           "Links",
           {{"league", "query", "Which league they read; otherwise the account's own"}}}};
}

/// Where the leagues send mail.
std::vector<own_operation> mail_operations() {
  const own_parameter key{"key", "path", "The end of the link in a letter"};
  own_operation lost{"password.lost",
                     "/v1/accounts/{account}/lost-password",
                     "Have a letter sent with which the holder of an account sets another password",
                     "text/plain",
                     nullptr,
                     {{"account", "path", "Its name"}}};
  lost.method = "post";
  lost.is_guarded = false;
  own_operation look{
    "mail-link.get", "/v1/mail/{key}", "Whether an account gets letters of one kind, as a page",
    "text/html",     nullptr,          {key}};
  look.is_guarded = false;
  auto turn = look;
  turn.id = "mail-link.turn-off";
  turn.summary = "Turn letters of one kind off; with on=1 in the body on again";
  turn.method = "post";
  return {lost, look, turn};
}

std::vector<own_operation> own_operations(bool has_mail) {
  auto out = league_operations();
  std::ranges::move(season_operations(), std::back_inserter(out));
  // What a viewer reads beside the catalogue.
  for (auto& x : out)
    x.is_for_links
      = x.posted.empty() && x.is_guarded && x.path != std::string_view{"/v1/flows/{id}"}
        && x.path != std::string_view{"/v1/accounts"} && x.id != std::string_view{"history.get"}
        && x.id != std::string_view{"changes.get"};
  std::ranges::move(link_operations(), std::back_inserter(out));
  std::ranges::move(cluster_operations(), std::back_inserter(out));
  if (has_mail)
    std::ranges::move(mail_operations(), std::back_inserter(out));
  return out;
}

json document_of(const own_operation& x) {
  json parameters = json::array();
  // Whoever makes a link gets its key.
  const own_parameter key{"key", "query", "Of a link, in the place of a token"};
  auto all = x.parameters;
  if (x.is_for_links)
    all.push_back(key);
  for (auto& parameter : all)
    parameters.push_back({{"name", parameter.name},
                          {"in", parameter.in},
                          {"required", std::string_view{parameter.in} == "path"},
                          {"description", parameter.description},
                          {"schema", {{"type", parameter.type}}}});
  json answer{{"description", x.summary},
              {"content",
               content(x.schema ? reference(x.schema) : json{{"type", "string"}}, x.content_type)}};
  json responses{{x.status, std::move(answer)}, {"default", refused()}};
  auto keeps = [](const own_parameter& y) { return std::string_view{y.name} == "If-None-Match"; };
  if (std::ranges::any_of(x.parameters, keeps)) {
    responses["200"]["headers"] = headers({{"ETag", "For If-None-Match."}});
    responses["304"] = not_modified();
  }
  json out{{"operationId", x.id},
           {"summary", x.summary},
           {"tags", json::array({"front"})},
           {"parameters", std::move(parameters)},
           {"responses", std::move(responses)},
           {"security", x.is_guarded ? json::array({{{"token", json::array()}}}) : json::array()}};
  for (auto* type : x.posted)
    out["requestBody"]["content"][type]["schema"] = type == std::string_view{"text/csv"}
                                                      ? json{{"type", "string"}}
                                                      : reference(x.posted_schema);
  return out;
}

std::string lower(std::string text) {
  std::ranges::transform(text, text.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  });
  return text;
}

} // namespace

json openapi_document(const route_table& routes, const std::string& version) {
  auto schemas = answer_schemas();
  schema_set collected{schemas};
  json paths = json::object();
  for (auto& x : routes.routes())
    paths[x.path][lower(x.method)] = operation_of(x, routes, collected);
  collected.of_message(*FixtureListGenerate::descriptor());
  for (auto& x : own_operations(routes.has_mail()))
    paths[x.path][*x.method != '\0'  ? x.method
                  : x.posted.empty() ? "get"
                                     : "post"]
      = document_of(x);
  for (auto& [name, schema] : schemas.items())
    describe_properties(schema);
  describe_properties(paths);
  json tags = json::array();
  for (auto& context : catalogue_data::contexts())
    tags.push_back({{"name", context.name}, {"description", context.description}});
  return {{"openapi", "3.1.0"},
          {"info",
           {{"title", "Touchline"},
            {"description", "Football leagues. Field names are those of messages/catalogue.proto."},
            {"version", version}}},
          {"servers", json::array({{{"url", "/"}}})},
          {"tags", std::move(tags)},
          {"paths", std::move(paths)},
          {"components",
           {{"schemas", std::move(schemas)},
            {"securitySchemes", {{"token", {{"type", "http"}, {"scheme", "bearer"}}}}}}}};
}

} // namespace touchline::front
