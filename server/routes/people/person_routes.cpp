// Finding, exporting and erasing a league's people. Names travel only in bodies, never in URLs.
#include "actors/runtime/time/clock.hpp"
#include "messages/league/field_names.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/front/http/json_response.hpp"
#include "server/people/erasure_preview.hpp"
#include "server/people/mention_json.hpp"
#include "server/people/person_erasure.hpp"
#include "server/people/person_export.hpp"
#include "server/routes/people/person_fields.hpp"
#include "server/routes/people/person_schemas.hpp"
#include "server/routes/route_groups.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <charconv>

namespace touchline::front {

namespace {

using nlohmann::json;
using people_response = tl::expected<http_response, refusal>;

/// People on one page of the list.
constexpr size_t people_per_page = 50;

/// How long a request waits for recent commands to reach the store.
constexpr int64_t people_settle_ms = 2'000;

/// One request, with the parameters of its query or the fields of its body.
struct people_request {
  league_services& services;
  const exchange& x;
  const storage::store& store;
  std::vector<std::string> tenants;
  json fields;

  tl::expected<people::people_directory, refusal> directory() const {
    services.base.access.settle(people_settle_ms);
    return people::read_directory(store, tenants.front());
  }
  std::string id() const { return x.path.field("person"); }
};

using people_handler = std::function<people_response(const people_request&)>;
using person_handler = std::function<people_response(
  const people_request&, const people::people_directory&, const people::person&)>;

people_handler for_person(person_handler handle) {
  return [handle = std::move(handle)](const people_request& request) {
    return request.directory().and_then([&](const auto& directory) -> people_response {
      if (const auto* who = people::find_by_id(directory, request.id()))
        return handle(request, directory, *who);
      return refuse(NOT_FOUND, phrase("people.not-found", "This person is not in the league. They "
                                                          "may have been erased."));
    });
  };
}

json listed_person_json(const people::people_directory& directory, const people::person& who) {
  auto out = people::person_json(who);
  const auto& tenant = who.keys.empty() ? directory.tenants.front() : who.keys.front().tenant;
  out["pyramid"] = tenant;
  out["keys"] = json::array();
  for (const auto& key : who.keys)
    if (key.tenant == tenant && key.kind != people::key_kind::shared_account)
      out["keys"].push_back(key.id);
  return out;
}

people_response list_people_page(const people_request& request) {
  const auto after = request.fields.value("after", "");
  size_t skipped = 0;
  if (const auto* end = after.data() + after.size();
      std::from_chars(after.data(), end, skipped).ptr != end)
    return refuse(INVALID_ARGUMENT,
                  "\"after\" must be the value of \"next\" from the previous page.");
  const auto name = request.fields.value("name", "");
  const auto ids = request.fields.value("ids", std::set<std::string>{});
  const auto is_wanted = [&](const people::person& who) {
    return people::matches_search(who, name)
           && (ids.empty()
               || std::ranges::any_of(who.ids, [&ids](const auto& x) { return ids.contains(x); }));
  };
  return request.directory().map([&](const people::people_directory& directory) {
    auto page = json::array();
    size_t total = 0;
    for (const auto& who : directory.people)
      if (is_wanted(who) && ++total > skipped && page.size() < people_per_page)
        page.push_back(listed_person_json(directory, who));
    const auto listed = skipped + page.size();
    return json_response({{"people", std::move(page)},
                          {"total", total},
                          {"next", listed < total ? std::to_string(listed) : ""}});
  });
}

people_response person_details(const people_request& request,
                               const people::people_directory& directory,
                               const people::person& who) {
  return people::describe_person(request.store, directory, who, actors::system_clock().now_ms())
    .map([&](json out) {
      out["person"] = listed_person_json(directory, who);
      out["duplicates"] = json::array();
      for (const auto& other : directory.people)
        if (std::ranges::count(who.duplicates, other.id) > 0)
          out["duplicates"].push_back(listed_person_json(directory, other));
      return json_response(out);
    });
}

people_response download_person(bool as_html, const people_request& request,
                                const people::people_directory& directory,
                                const people::person& who) {
  return included_texts(request.fields)
    .and_then([&](const std::set<std::string>& included) {
      return people::export_person(request.store, directory, who, actors::system_clock().now_ms(),
                                   included);
    })
    .map([&](const json& exported) {
      spdlog::info("account {} exported the person {} of {}", request.x.holder->account(), who.id,
                   request.tenants.front());
      auto out = json_response(exported);
      if (as_html) {
        out = {};
        out.body = people::export_html(exported, request.fields.value("language", ""));
        out.set("Content-Type", "text/html; charset=utf-8");
        out.set("Cache-Control", "no-store");
      }
      out.is_large = true;
      out.set("Content-Disposition",
              "attachment; filename=\"person-" + who.id + (as_html ? ".html\"" : ".json\""));
      return out;
    });
}

people_response preview_person_erasure(const people_request& request,
                                       const people::people_directory& directory,
                                       const people::person& found) {
  const auto wanted = read_erasure_fields(request.fields, directory, found);
  const auto can_edit
    = wanted.and_then([&](auto&) { return people::can_edit_texts(request.services.base.access); });
  if (!can_edit)
    return tl::unexpected{can_edit.error()};
  const auto& who = wanted->who;
  return people::preview_erasure(request.store, directory, who, wanted->request, *can_edit)
    .map([&](const people::erasure_preview& x) {
      return json_response({{"replacement", x.replacement},
                            {"names", x.names},
                            {"details", x.details},
                            {"mentions", x.mentions},
                            {"takes_choices", *can_edit},
                            {"texts", x.texts},
                            {"possible_texts", x.possible_texts},
                            {"kept", x.kept},
                            {"kept_names", x.kept_names},
                            {"deleted_accounts", x.deleted_accounts},
                            {"shared_accounts", x.shared_accounts},
                            {"squads", x.squads},
                            {"namesakes", people::namesakes_json(directory, found)},
                            {"duplicates", who.duplicates},
                            {"listed_as_one", people::duplicates_listed_with(directory, found)},
                            {"omitted", x.omitted}});
    });
}

people_response person_erasure_progress(const people_request& request) {
  return people::erasure_stage(request.services.base.access, request.tenants, request.id())
    .map([](ErasureStage stage) {
      return json_response({{"stage", ErasureStage_Name(stage)}});
    });
}

people_response order_person_erasure(const people_request& request,
                                     const people::people_directory& directory,
                                     const people::person& found) {
  auto wanted = read_erasure_fields(request.fields, directory, found);
  if (!wanted)
    return tl::unexpected{std::move(wanted.error())};
  const auto& who = wanted->who;
  wanted->request.by = request.x.sender();
  if (people::has_key(who, people::key_kind::account, request.x.holder->account()))
    return refuse(CONFLICT, phrase("people.own-account", "You cannot erase yourself. Ask another "
                                                         "administrator to do it."));
  auto& base = request.services.base;
  return people::erase_person(base.access, directory, who, wanted->request)
    .map([&](const people::ordered_erasure& ordered) {
      spdlog::info("account {} ordered the erasure of the person {} of {}",
                   request.x.holder->account(), who.id, request.tenants.front());
      for (const auto& key : who.keys)
        base.tokens.forget(key.id);
      return json_response(
        {{"stage", ErasureStage_Name(ERASURE_ORDERED)}, {"unreleased", ordered.unreleased}});
    });
}

/// A repeated request gets the progress of the first one.
people_response start_person_erasure(const people_request& request) {
  if (request.fields.value("confirm", "") != request.id())
    return refuse(INVALID_ARGUMENT, "To erase this person, repeat their ID in \"confirm\". An "
                                    "erasure cannot be undone.");
  auto out = for_person(order_person_erasure)(request);
  if (!out && out.error().code == NOT_FOUND)
    if (auto progress = person_erasure_progress(request))
      out = std::move(progress);
  constexpr unsigned accepted_status = 202;
  if (out)
    out->status = accepted_status;
  return out;
}

http_response run_people_route(league_services& services, const people_handler& handle,
                               const json& fields, const exchange& x) {
  const auto& store = nodes::background_store_of(services.base.access);
  auto tenants = people::tenants_of_league(store, x.path.field("pyramid"));
  if (!tenants)
    return response_of(problem_of(tenants.error()));
  if (!std::ranges::all_of(*tenants, [&x](const auto& key) { return sees_all(*x.holder, key); }))
    return response_of(administrators_only());
  auto out = handle({services, x, store, std::move(*tenants), fields});
  return out ? std::move(*out) : response_of(problem_of(out.error()));
}

void add_people_route(route_list& routes, league_services& services, worker& queue,
                      const char* method, const std::string& rest, const char* operation,
                      const people_handler& handle, route_description described) {
  described.parameters.push_back({"pyramid", "path", "The league's key"});
  if (rest.starts_with("/{person}"))
    described.parameters.push_back({"person", "path", "Any of the person's IDs"});
  const auto serve = [&services, &queue, handle, described](const shared_exchange& x) {
    if (!sees_all(*x->holder, x->path.field("pyramid")))
      return x->refuse(administrators_only());
    auto fields = read_people_fields(x->request, described);
    if (!fields)
      return x->refuse(fields.error());
    run_on(queue, x,
           std::bind_front(run_people_route, std::ref(services), handle, std::move(*fields)));
  };
  routes.add({method, "/v1/pyramids/{pyramid}/people" + rest, operation, permission::signed_in,
              serve, std::move(described)});
}

} // namespace

void add_person_routes(route_list& routes, league_services& services) {
  namespace schemas = person_schemas;
  const auto add = std::bind_front(add_people_route, std::ref(routes), std::ref(services),
                                   std::ref(services.people_reader));
  const auto* included = "The IDs of mentions to add to the copy, separated by commas";
  add("GET", "", "person.list", list_people_page,
      route_description{
        .summary = "List a league's people, including those who have left, one page at a time",
        .parameters = {{"after", "query", "The value of `next` from the previous page"}},
        .response = schemas::list()});
  add("POST", "/search", "person.search", list_people_page,
      route_description{.summary = "Find a league's people by name. This changes nothing",
                        .request = schemas::search(),
                        .response = schemas::list()});
  add("GET", "/{person}", "person.get", for_person(person_details),
      route_description{.summary = "Get a person, with their teams, matches and accounts",
                        .response = schemas::details()});
  add("GET", "/{person}/export.json", "person.export",
      for_person(std::bind_front(download_person, false)),
      route_description{.summary = "Download everything that is stored about a person",
                        .parameters = {{"include", "query", included}},
                        .response = schemas::exported()});
  add("GET", "/{person}/export.html", "person.export.html",
      for_person(std::bind_front(download_person, true)),
      route_description{.summary = "Download everything about a person as one readable page",
                        .parameters = {{"language", "query", "en (the default) or de"},
                                       {"include", "query", included}},
                        .content_type = "text/html"});
  add("POST", "/{person}/erasure-preview", "person.erasure.preview",
      for_person(preview_person_erasure),
      route_description{.summary = "List what erasing a person would remove. This changes nothing",
                        .request = schemas::erasure_request(),
                        .response = schemas::erasure_preview()});
  add("POST", "/{person}/erasure", "person.erase", start_person_erasure,
      route_description{.summary = "Permanently erase a person's names, details and own accounts",
                        .request = schemas::erasure_request(),
                        .status = "202",
                        .response = schemas::erasure_progress()});
  add_people_route(
    routes, services, services.league_reader, "GET", "/{person}/erasure", "person.erasure",
    person_erasure_progress,
    {.summary = "Get the progress of a person's erasure", .response = schemas::erasure_progress()});
}

} // namespace touchline::front
