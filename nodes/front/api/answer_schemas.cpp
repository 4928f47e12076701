#include "nodes/front/api/answer_schemas.hpp"

#include "nodes/front/accounts/first_account.hpp"

#include <set>
#include <string>
#include <utility>

namespace touchline::front {

namespace {

using nlohmann::json;

// -- parts of schemas -----------------------------------------------------------------------------

json text(const char* description = nullptr) {
  json out{{"type", "string"}};
  if (description)
    out["description"] = description;
  return out;
}

json number(const char* description = nullptr) {
  json out{{"type", "integer"}};
  if (description)
    out["description"] = description;
  return out;
}

json flag() {
  return {{"type", "boolean"}};
}

json flag(const char* description) {
  return {{"type", "boolean"}, {"description", description}};
}

json list_of(json items) {
  return {{"type", "array"}, {"items", std::move(items)}};
}

json map_of(json values) {
  return {{"type", "object"}, {"additionalProperties", std::move(values)}};
}

json or_null(const char* type, const char* description) {
  return {{"type", json::array({type, "null"})}, {"description", description}};
}

/// All of its fields are there, those in `at_times` only sometimes.
json object_of(json fields, const std::set<std::string>& at_times = {}) {
  json required = json::array();
  for (auto& [name, schema] : fields.items())
    if (!at_times.contains(name))
      required.push_back(name);
  return {{"type", "object"}, {"required", std::move(required)}, {"properties", std::move(fields)}};
}

// -- answers to commands --------------------------------------------------------------------------

json problem_schema() {
  auto out = object_of({{"type", text()},
                        {"title", text()},
                        {"status", number()},
                        {"detail", text()},
                        {"code", text()},
                        {"field", text()}},
                       {"field"});
  out["description"] = "RFC 9457; `code` is that of shell and logs, `field` what is wrong.";
  return out;
}

json accepted_schema() {
  return object_of({{"id", text()},
                    {"flow", text("Where to see what became of it.")},
                    {"warnings", warnings_schema()}},
                   {"warnings"});
}

json token_schema() {
  return object_of({{"account", text()},
                    {"token", text("Goes into Authorization, behind Bearer.")},
                    {"token_type", text()},
                    {"id", text("To revoke it by.")},
                    {"expires_ms", number("Milliseconds since 1970.")}});
}

/// football.json, of which other fields are not read.
json season_schema() {
  auto score = object_of(
    {{"ft", {{"type", "array"}, {"items", number()}, {"minItems", 2}, {"maxItems", 2}}}}, {"ft"});
  auto match = object_of({{"date", text()},
                          {"team1", text()},
                          {"team2", text()},
                          {"round", text()},
                          {"time", text()},
                          {"score", std::move(score)}},
                         {"round", "time", "score"});
  return object_of(
    {{"name", text("Premier League 2022/23")}, {"matches", list_of(std::move(match))}});
}

json import_schema() {
  auto change = object_of({{"number", number()},
                           {"match", text("Ash – Bay")},
                           {"before", text("What the league has.")},
                           {"after", text("What the file has.")}});
  auto fault = object_of({{"place", text("row 12")}, {"reason", text()}});
  return object_of({{"league", text()},
                    {"season", text()},
                    {"league_name", text()},
                    {"teams", number()},
                    {"fixtures", number()},
                    {"results_now", number("Recorded by this request, or to be recorded.")},
                    {"results_before", number("Found as they were recorded before.")},
                    {"table", text("Where the table is.")},
                    {"format", text("What the file is.")},
                    {"preview", {{"type", "boolean"}}},
                    {"new_teams", list_of(text())},
                    {"other_names", list_of(text())},
                    {"new_matches", list_of(change)},
                    {"moved", list_of(change)},
                    {"called_off", list_of(change)},
                    {"results", list_of(change)},
                    {"corrected", list_of(change)},
                    {"kept", list_of(change)},
                    {"left_out", list_of(std::move(fault))},
                    {"notes", list_of(text())},
                    {"questions", list_of(text())},
                    {"seasons",
                     {{"type", "array"},
                      {"items", {{"type", "object"}}},
                      {"description", "The same of each, when the file has several."}}}});
}

// -- drafts ---------------------------------------------------------------------------------------

json wishes_schema() {
  return object_of({{"wishes", text("One in a line, as docs/fixtures.md explains them.")},
                    {"teams", list_of(text("A name, unless the wishes have the teams."))},
                    {"seed", number("The same seed gives the same list.")},
                    {"seconds", number("How long to search, about: 1 to 10.")}},
                   {"teams", "seed", "seconds"});
}

json draft_schema() {
  const auto wish = [](const json& more) {
    json fields{{"line", number("0 for a wish that is there from the start.")},
                {"wish", text()},
                {"must", json{{"type", "boolean"}}}};
    fields.update(more);
    return object_of(fields);
  };
  return object_of(
    {{"list", json{{"$ref", "#/components/schemas/FixtureListGenerate"}}},
     {"playable", flag("Every wish that must be is met.")},
     {"unmet", list_of(wish({{"matches", list_of(number("Number of a fixture in the list."))},
                             {"instead", list_of(wish(json::object()))}}))},
     {"contradiction", list_of(wish(json::object()))},
     {"report", text("The same in sentences.")}});
}

// -- leagues --------------------------------------------------------------------------------------

json leagues_schema() {
  return object_of(
    {{"leagues", list_of(object_of({{"league", text()}, {"seasons", list_of(text())}}))},
     {"truncated", flag("true when there are more leagues or seasons than the list can hold.")}},
    {"truncated"});
}

json accounts_schema() {
  return object_of(
    {{"accounts", list_of({{"$ref", "#/components/schemas/AccountDetails"}})},
     {"next", or_null("string", "The parameter `after` of the next page; null on the last one.")}});
}

json first_account_schema() {
  json out{{"type", "object"}, {"properties", json::object()}, {"required", json::array()}};
  for (auto& x : first_account_fields()) {
    out["properties"][x.name] = {{"type", x.type}, {"description", x.description}};
    out["required"].push_back(x.name);
  }
  return out;
}

/// A match before a decision and after it.
json history_schema() {
  json fixture{{"$ref", "#/components/schemas/Fixture"}};
  auto change = object_of(
    {{"before", {{"anyOf", json::array({fixture, {{"type", "null"}}})}}}, {"after", fixture}});
  auto entry = object_of({{"position", number("Of the record.")},
                          {"at_ms", number("Milliseconds since 1970.")},
                          {"account", text("Who decided; empty when nobody is known.")},
                          {"from", text("The way that it came.")},
                          {"message", text()},
                          {"changed", number("Matches.")},
                          {"fixtures", list_of(std::move(change))},
                          {"adjustment", {{"$ref", "#/components/schemas/Adjustment"}}},
                          {"withdrawal", {{"$ref", "#/components/schemas/Withdrawal"}}},
                          {"ended", object_of({{"how", text()}, {"reason", text()}})},
                          {"reason", text("Why rules were changed, or a decision was undone.")},
                          {"former_goals", list_of({{"$ref", "#/components/schemas/Goal"}})},
                          {"rules_changed", flag("The season has other rules.")},
                          {"duplicate", text("Key of the team that was made one with another.")},
                          {"import", object_of({{"id", text("Of the import.")},
                                                {"file", text("Its file's name.")},
                                                {"undone", flag("It was taken back.")}})}},
                         {"adjustment", "withdrawal", "ended", "reason", "rules_changed",
                          "duplicate", "import", "former_goals"});
  return object_of({{"entries", list_of(std::move(entry))},
                    {"next", or_null("integer", "The parameter `before` of the next page.")}});
}

json changes_schema() {
  auto change = object_of(
    {{"id", text("Later changes have larger ones.")},
     {"at_ms", number("Milliseconds since 1970.")},
     {"account", text("Who changed it; empty when nobody is known.")},
     {"from", text("The way that it came.")},
     {"kind", text("club, rules, player, fine, transfer, sponsor, account, "
                   "invitation, site, hidden, desk or suspension.")},
     {"team", text("Key of the team that it is about, if any.")},
     {"key", text("Which one of its kind.")},
     {"before", or_null("object", "As it was; null before it was made.")},
     {"after", or_null("object", "As it became; null when it was removed.")},
     {"replaced",
      or_null("object",
              "Of a latest change: the crest before, or the player before his transfer.")},
     {"latest", flag("Nothing has happened to it since.")}});
  auto changes = list_of(std::move(change));
  changes["description"] = "The newest first.";
  return object_of(
    {{"changes", std::move(changes)},
     {"next", or_null("string", "The parameter `before` of the next page.")},
     {"complete", flag("False when there are more teams or accounts than are read.")}});
}

json positions_schema() {
  auto round = object_of({{"name", text()}, {"results", number()}, {"fixtures", number()}});
  auto team = object_of({{"team", text()},
                         {"name", text()},
                         {"positions", list_of(number("After each round."))},
                         {"points", list_of(number("After each round."))}});
  return object_of({{"league", text()},
                    {"season", text()},
                    {"season_rounds", number()},
                    {"rounds", list_of(std::move(round))},
                    {"teams", list_of(std::move(team))}});
}

json minutes_schema() {
  auto entry = object_of({{"position", number("Of the record; for `before`.")},
                          {"time_ms", number("Milliseconds since 1970.")},
                          {"by", text("The account; empty for those whom it does not concern.")},
                          {"text", text()},
                          {"reason", text()},
                          {"match", number("Its number; 0 for none.")},
                          {"teams", list_of(text())}});
  return object_of(
    {{"league", text()}, {"season", text()}, {"minutes", list_of(std::move(entry))}});
}

json flow_schema() {
  json step{{"message", text()}, {"to", text()}, {"dead_letter", text("Empty for none.")}};
  return object_of({{"id", text()},
                    {"message", text("What began it.")},
                    {"state", {{"type", "string"}, {"enum", {"completed", "running", "overdue"}}}},
                    {"began_ms", number("Milliseconds since 1970, as the next two.")},
                    {"ended_ms", number()},
                    {"deadline_ms", number()},
                    {"handled", number("Messages.")},
                    {"parts", list_of(text("A flow that is a part of it."))},
                    {"waits_for", list_of(object_of(step))},
                    {"lost", list_of(object_of(step))},
                    {"steps", list_of(object_of({{"message", text()},
                                                 {"at", text()},
                                                 {"from", text()},
                                                 {"cause", number("Index of a step.")},
                                                 {"handled_ms", number()},
                                                 {"node", text()},
                                                 {"dead_letter", text("Empty for none.")}}))}});
}

// -- links ----------------------------------------------------------------------------------------

json link_fields() {
  return {{"link", text("To revoke it by.")},
          {"name", text("What it is for.")},
          {"league", text("Key of the leagues that it reads, as en.")}};
}

json made_link_schema() {
  auto fields = link_fields();
  fields["key"] = text("Goes into the URL, as the parameter key. It is told once.");
  return object_of(std::move(fields));
}

// -- the cluster ----------------------------------------------------------------------------------

json replica_schema() {
  return object_of({{"partition", number()},
                    {"role", text()},
                    {"term", number()},
                    {"leader", number("Id of a node; 0 for nobody.")},
                    {"first_index", number()},
                    {"last_index", number()},
                    {"commit_index", number()},
                    {"applied_index", number()},
                    {"log_bytes", number()},
                    {"installing", flag()},
                    {"voters", list_of(number())},
                    {"standbys", list_of(number())},
                    {"failure", text()}},
                   {"failure"});
}

json nodes_schema() {
  const auto troubles = list_of(object_of({{"kind", text()}, {"text", text()}}));
  auto node = object_of({{"node", number()},
                         {"address", text()},
                         {"state", text()},
                         {"roles", list_of(text())},
                         {"version", text()},
                         {"uptime_ms", number()},
                         {"load_permille", number()},
                         {"memory_bytes", number()},
                         {"disk_bytes", number()},
                         {"connected", list_of(number())},
                         {"unhealthy", text("Why it is.")},
                         {"troubles", troubles},
                         {"counters", map_of(number())},
                         {"replicas", list_of(replica_schema())}},
                        {"unhealthy", "counters"});
  return object_of(
    {{"nodes", list_of(std::move(node))},
     {"known", list_of(number())},
     {"not_reached", list_of(object_of({{"node", number()}, {"troubles", troubles}}))}},
    {"not_reached"});
}

json partitions_schema() {
  auto partition = object_of({{"partition", number()},
                              {"leader", or_null("integer", "Id of a node.")},
                              {"lag", number("Entries.")},
                              {"last_snapshot", number()},
                              {"silent", list_of(number("A node that has a replica."))},
                              {"replicas", map_of(replica_schema())}});
  return object_of({{"partitions", list_of(std::move(partition))}});
}

json actors_schema() {
  auto actor = object_of({{"address", text()},
                          {"kind", text()},
                          {"node", number()},
                          {"partition", number()},
                          {"passive", flag()},
                          {"state", text()},
                          {"mailbox", number()},
                          {"handled", number()},
                          {"restarts", number()},
                          {"position", number()},
                          {"idle_ms", number()}});
  return object_of({{"actors", list_of(std::move(actor))},
                    {"next", or_null("string", "For `after`; null for the last page.")},
                    {"unreached", list_of(number())},
                    {"missing_partitions", list_of(number())}});
}

json supervisors_schema() {
  auto kind = object_of({{"kind", text()}, {"active", number()}, {"restarts", number()}});
  auto partition = object_of({{"partition", number()},
                              {"running", flag()},
                              {"restarts", number()},
                              {"entity_restarts", number()},
                              {"up_ms", number()},
                              {"kinds", list_of(std::move(kind))}});
  auto failure = object_of(
    {{"time_ms", number()}, {"partition", number()}, {"address", text()}, {"cause", text()}});
  auto node = object_of({{"node", number()},
                         {"failures", number()},
                         {"partitions", list_of(std::move(partition))},
                         {"last_failures", list_of(std::move(failure))}});
  return object_of({{"nodes", list_of(std::move(node))}, {"unreached", list_of(number())}});
}

json dead_letters_schema() {
  auto letter = object_of({{"id", text()},
                           {"to", text()},
                           {"message", text()},
                           {"from", text()},
                           {"command", text()},
                           {"flow", text()},
                           {"deadline_ms", number()},
                           {"error", text()},
                           {"attempts", number()}});
  return object_of({{"dead_letters", list_of(std::move(letter))},
                    {"next", or_null("string", "For `after`; null for the last page.")}});
}

json flows_schema() {
  json lost{{"message", text()}, {"to", text()}, {"dead_letter", text()}};
  auto open = lost;
  for (const auto* name : {"from", "id", "causation"})
    open[name] = text();
  open["deadline_ms"] = number();
  auto flow = object_of({{"id", text()},
                         {"flow", text()},
                         {"parts", list_of(text())},
                         {"message", text()},
                         {"state", text()},
                         {"began_ms", number()},
                         {"ended_ms", number()},
                         {"deadline_ms", number()},
                         {"handled", number()},
                         {"waits_for", list_of(object_of(std::move(open), {"dead_letter"}))},
                         {"lost", list_of(object_of(std::move(lost)))}});
  auto counts = object_of({{"completed", number()},
                           {"running", number()},
                           {"overdue", number()},
                           {"lost_a_step", number()}});
  return object_of({{"counts", map_of(std::move(counts))}, {"flows", list_of(std::move(flow))}});
}

} // namespace

json warnings_schema() {
  auto out = list_of(text());
  out["description"] = "Numbers that were missing from the body and were read as 0.";
  return out;
}

json answer_schemas() {
  return {
    {"Problem", problem_schema()},
    {"Accepted", accepted_schema()},
    {"Committed",
     object_of({{"id", text("Of the command.")}, {"warnings", warnings_schema()}}, {"warnings"})},
    {"Holder", object_of({{"account", text()}})},
    {"Token", token_schema()},
    {"Season", season_schema()},
    {"Draft", draft_schema()},
    {"Wishes", wishes_schema()},
    {"Import", import_schema()},
    {"Leagues", leagues_schema()},
    {"Accounts", accounts_schema()},
    {"Minutes", minutes_schema()},
    {"FirstAccount", first_account_schema()},
    {"FirstAccountState",
     object_of({{"open", flag()}, {"mail", flag("true where the league sends mail.")}}, {"mail"})},
    {"LeagueChanges", changes_schema()},
    {"History", history_schema()},
    {"Positions", positions_schema()},
    {"Flow", flow_schema()},
    {"Link", object_of(link_fields())},
    {"Links", object_of({{"links", list_of({{"$ref", "#/components/schemas/Link"}})}})},
    {"MadeLink", made_link_schema()},
    {"NewLink", object_of({{"name", text("What it is for, to know it by.")},
                           {"league", text("Which league it reads; otherwise the account's own.")},
                           {"reads", text("calendars (the default), or league for everything that "
                                          "visitors of a public league see.")}},
                          {"league", "reads"})},
    {"ClusterNodes", nodes_schema()},
    {"ClusterPartitions", partitions_schema()},
    {"ClusterActors", actors_schema()},
    {"ClusterSupervisors", supervisors_schema()},
    {"ClusterDeadLetters", dead_letters_schema()},
    {"ClusterFlows", flows_schema()}};
}

} // namespace touchline::front
