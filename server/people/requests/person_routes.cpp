// Finding, exporting and erasing a league's people.
#include "messages/runtime/text.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/http/json_response.hpp"
#include "server/people/erasure_preview.hpp"
#include "server/people/exports/person_export.hpp"
#include "server/people/mentioned_people.hpp"
#include "server/people/requests/people_cache.hpp"
#include "server/people/requests/people_routes.hpp"
#include "server/shared/gateway/league_query.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <charconv>
#include <sstream>

namespace touchline::server {

namespace {

using people::people_directory;
using people_response = tl::expected<front::http_response, refusal>;

/// People on one page of the list.
constexpr int people_per_page = 50;

/// How long a request waits for what follows from recent commands.
constexpr int64_t people_settle_ms = 2'000;

/// One request of an administrator of all the tenants.
struct people_request {
  league_services& services;
  const front::exchange& x;
  const storage::store& store;
  std::vector<std::string> tenants;

  tl::expected<const people_directory*, refusal> directory() const {
    services.base.access.settle(people_settle_ms);
    return services.get<people_cache>().current(tenants);
  }

  /// Returns `use(directory, person)`.
  template <class Use>
  auto with_person(const std::string& id, const Use& use) const {
    return directory().and_then([&](const people_directory* all) -> decltype(use(
                                                                   *all, all->people.front())) {
      if (const auto who = people::find_anyone(*all, id))
        return use(*all, *who);
      return refuse(NOT_FOUND, phrase("people.not-found", "This person is not in the league. They "
                                                          "may have been erased."));
    });
  }
};

/// Protobuf's parser takes null or a single text for a list, which is too lenient for an erasure.
std::optional<http_problem> check_text_lists(const google::protobuf::Descriptor& type,
                                             const std::string& body) {
  const auto fields = nlohmann::json::parse(body, nullptr, false);
  for (int i = 0; i < type.field_count(); ++i)
    if (const auto at = fields.find(type.field(i)->name());
        type.field(i)->is_repeated() && at != fields.end()
        && !(at->is_array()
             && std::all_of(at->begin(), at->end(), [](auto& x) { return x.is_string(); })))
      return problem_of(INVALID_ARGUMENT, "This field must be a list of texts.", at.key());
  return std::nullopt;
}

template <class Message, class Reply>
using people_handler = tl::expected<Reply, refusal> (*)(const Message&, const people_request&);

template <class Message, class Reply>
tl::expected<Reply, http_problem> run_people_request(people_handler<Message, Reply> handle,
                                                     const Message& asked,
                                                     league_services& services,
                                                     const front::exchange& x) {
  if (auto why = check_text_lists(*Message::descriptor(), x.request.body))
    return tl::unexpected{std::move(*why)};
  if constexpr (requires { asked.also(); })
    if (auto why = people::check_further_words({asked.also().begin(), asked.also().end()}))
      return tl::unexpected{problem_of(why->code, why->text, "also")};
  const auto& store = nodes::background_store_of(services.base.access);
  auto tenants = people::tenants_of_league(store, asked.pyramid());
  if (!tenants)
    return tl::unexpected{problem_of(tenants.error())};
  if (!std::ranges::all_of(*tenants, [&x](const auto& key) { return sees_all(*x.holder, key); }))
    return tl::unexpected{administrators_only()};
  return handle(asked, {services, x, store, std::move(*tenants)}).map_error([](const refusal& why) {
    return problem_of(why);
  });
}

query_result<PeopleSearch> search_people(const PeopleSearch& asked, const people_request& request) {
  const auto& after = asked.after();
  size_t skipped = 0;
  if (const auto* end = after.data() + after.size();
      std::from_chars(after.data(), end, skipped).ptr != end)
    return refuse(INVALID_ARGUMENT,
                  "\"after\" must be the value of \"next\" from the previous page.");
  const std::set ids(asked.ids().begin(), asked.ids().end());
  return request.directory().map([&](const people_directory* directory) {
    PeopleList out;
    std::optional<people::person> mentioned;
    for (const auto* who : people::search_everyone(*directory, asked.name(), mentioned)) {
      if (!ids.empty()
          && std::ranges::none_of(who->ids, [&ids](auto& x) { return ids.contains(x); }))
        continue;
      if (out.total() >= skipped && out.people_size() < people_per_page)
        *out.add_people() = people::listed_person(*directory, *who);
      else if (out.total() >= skipped && out.next().empty())
        out.set_next(std::to_string(out.total()));
      out.set_total(out.total() + 1);
    }
    return out;
  });
}

query_result<PeopleListGet> list_people_page(const PeopleListGet& asked,
                                             const people_request& request) {
  PeopleSearch everybody;
  everybody.set_after(asked.after());
  return search_people(everybody, request);
}

query_result<PersonGet> person_details(const PersonGet& asked, const people_request& request) {
  return request.with_person(asked.person(), [&](const auto& directory, const auto& who) {
    return people::describe_person(request.store, directory, who, actors::system_clock().now_ms());
  });
}

template <bool AsHtml>
people_response download_person(const PersonDownload& asked, const people_request& request) {
  if (!AsHtml && !asked.language().empty())
    return refuse(INVALID_ARGUMENT, "Only the HTML page has a language. Omit \"language\".");
  std::set<std::string> included;
  std::istringstream list{asked.include()};
  for (std::string id; std::getline(list, id, ',');)
    included.insert(id);
  included.erase("");
  if (included.size() > people::max_included_texts)
    return refuse(INVALID_ARGUMENT,
                  phrase("people.too-many-included",
                         "A download can have at most {most} ticked texts. Untick some, and put "
                         "them into a second download.",
                         {{"most", people::max_included_texts}}));
  const auto copy = [&](const auto& directory, const auto& who) {
    return people::export_person(request.store, directory, who, actors::system_clock().now_ms(),
                                 included);
  };
  return request.with_person(asked.person(), copy).map([&](const nlohmann::json& exported) {
    const auto id = exported["person"].value("id", "");
    spdlog::info("account {} exported the person {} of {}", request.x.holder->account(), id,
                 request.tenants.front());
    auto out = AsHtml ? front::http_response{} : front::json_response(exported);
    if (AsHtml) {
      out.body = people::export_html(exported, asked.language());
      out.set("Content-Type", "text/html; charset=utf-8");
      out.set("Cache-Control", "no-store");
    }
    out.is_large = true;
    out.set("Content-Disposition",
            "attachment; filename=\"person-" + id + (AsHtml ? ".html\"" : ".json\""));
    return out;
  });
}

struct wanted_erasure {
  const people_directory& directory;
  /// The person in the path, and the same together with the duplicates in `with`.
  people::person named;
  people::person who;
  people::erasure_request request;
};

tl::expected<wanted_erasure, refusal> find_wanted_erasure(const PersonErasureRequest& asked,
                                                          const people_request& request) {
  const auto list = [](const auto& field) { return std::vector(field.begin(), field.end()); };
  const auto find = [&](const people_directory& directory,
                        const people::person& who) -> tl::expected<wanted_erasure, refusal> {
    for (const auto& id : asked.with())
      if (std::ranges::count(who.duplicates, id) == 0 && std::ranges::count(who.ids, id) == 0)
        return refuse(CONFLICT, phrase("people.not-a-duplicate",
                                       "The record {id} is not a likely duplicate of this person. "
                                       "Load the preview again, or merge the two first.",
                                       {{"id", excerpt(id)}}));
    return people::choices_of(list(asked.keep()), list(asked.remove_name()), list(asked.remove()))
      .map([&](people::mention_choices choices) {
        return wanted_erasure{directory,
                              who,
                              people::with_records(directory, who, list(asked.with())),
                              {list(asked.also()), request.x.sender(), std::move(choices)}};
      });
  };
  return request.with_person(asked.person(), find);
}

query_result<PersonErasureRequest> preview_person_erasure(const PersonErasureRequest& asked,
                                                          const people_request& request) {
  const auto wanted = find_wanted_erasure(asked, request);
  return wanted
    .and_then([&](auto&) { return people::can_edit_texts(request.services.base.access); })
    .and_then([&](bool can_edit) {
      return people::preview_erasure(request.store, wanted->directory, wanted->who, wanted->request,
                                     can_edit);
    })
    .map([&wanted](PersonErasurePreview out) {
      for (const auto* other : people::namesakes_of(wanted->directory, wanted->named))
        *out.add_namesakes() = people::listed_person(wanted->directory, *other);
      people::add_texts(out.mutable_listed_as_one(),
                        people::duplicates_listed_with(wanted->directory, wanted->named));
      return out;
    });
}

template <class Message>
query_result<PersonErasureGet> person_erasure_progress(const Message& asked,
                                                       const people_request& request) {
  return people::erasure_stage(request.services.base.access, request.tenants, asked.person())
    .map([](ErasureStage stage) {
      PersonErasure out;
      out.set_stage(ErasureStage_Name(stage));
      return out;
    });
}

query_result<PersonErasureGet> order_person_erasure(const people_request& request,
                                                    const wanted_erasure& wanted) {
  const auto& who = wanted.who;
  if (people::has_key(who, people::key_kind::account, request.x.holder->account()))
    return refuse(CONFLICT, phrase("people.own-account", "You cannot erase yourself. Ask another "
                                                         "administrator to do it."));
  auto& base = request.services.base;
  return people::erase_person(base.access, wanted.directory, who, wanted.request)
    .map([&](const people::ordered_erasure& ordered) {
      spdlog::info("account {} ordered the erasure of the person {} of {}",
                   request.x.holder->account(), who.id, request.tenants.front());
      for (const auto& key : who.keys)
        base.tokens.forget(key.id);
      PersonErasure out;
      out.set_stage(ErasureStage_Name(ERASURE_ORDERED));
      people::add_texts(out.mutable_unreleased(), ordered.unreleased);
      return out;
    });
}

/// A repeated request gets the progress of the first one.
people_response start_person_erasure(const PersonErasureRequest& asked,
                                     const people_request& request) {
  if (asked.confirm() != asked.person())
    return refuse(INVALID_ARGUMENT, "To erase this person, repeat their ID in \"confirm\". An "
                                    "erasure cannot be undone.");
  auto started
    = find_wanted_erasure(asked, request).and_then(std::bind_front(order_person_erasure, request));
  if (!started && started.error().code == NOT_FOUND)
    if (auto progress = person_erasure_progress(asked, request))
      started = std::move(progress);
  return started.map([](const PersonErasure& progress) {
    constexpr unsigned accepted_status = 202;
    auto out = front::json_response(people::fields_json(progress));
    out.status = accepted_status;
    return out;
  });
}

template <class Message, class Reply>
void add_people_query(application& app, people_handler<Message, Reply> handle,
                      const query_pool& pool = people_pool) {
  const auto run = [handle](const Message& asked, const league_query& query) {
    return run_people_request(handle, asked, query.services, query.exchange())
      .map_error([&query](const http_problem& why) { return query.current.reject(why).value(); });
  };
  add_league_query<Message>(app, run, pool);
}

template <class Message>
front::custom_route person_route(league_services& services, const std::string& rest,
                                 const char* operation,
                                 people_handler<Message, front::http_response> handle,
                                 front::route_description described) {
  const auto has_body = !described.request.name.empty();
  described.parameters.push_back({"pyramid", "path", "The league's key"});
  described.parameters.push_back({"person", "path", "Any of the person's IDs"});
  const auto serve = [&services, handle, has_body](const front::shared_exchange& x) {
    if (!sees_all(*x->holder, x->path.field("pyramid")))
      return x->refuse(administrators_only());
    Message asked;
    if (auto read = front::read_fields(x->path, x->request, has_body, asked); !read)
      return x->refuse(read.error());
    front::run_on(services.base.queries.queue_of(people_pool.name), x,
                  [&services, handle, asked](const front::exchange& running) {
                    auto out = run_people_request(handle, asked, services, running);
                    return out ? std::move(*out) : front::response_of(out.error());
                  });
  };
  return {has_body ? "POST" : "GET",
          "/v1/pyramids/{pyramid}/people/{person}/" + rest,
          operation,
          permission::signed_in,
          serve,
          std::move(described)};
}

} // namespace

void add_person_queries(application& app) {
  add_people_query(app, list_people_page);
  add_people_query(app, search_people);
  add_people_query(app, person_details);
  add_people_query(app, preview_person_erasure);
  add_people_query(app, person_erasure_progress<PersonErasureGet>, league_pool);
}

void add_person_routes(front::route_list& routes, league_services& services) {
  const route_parameter included{"include", "query",
                                 "The IDs of mentions to add to the copy, separated by commas"};
  routes.add(person_route(services, "export.json", "person.export", download_person<false>,
                          {.summary = "Download everything that is stored about a person",
                           .parameters = {included},
                           .response = {"PersonExport"},
                           .messages = {PersonExport::descriptor()}}));
  routes.add(
    person_route(services, "export.html", "person.export.html", download_person<true>,
                 {.summary = "Download everything about a person as one readable page",
                  .parameters = {{"language", "query", "en (the default) or de"}, included},
                  .content_type = "text/html"}));
  routes.add(
    person_route(services, "erasure", "person.erase", start_person_erasure,
                 {.summary = "Permanently erase a person's names, details and own accounts",
                  .request = {"PersonErasureRequest"},
                  .status = "202",
                  .response = {"PersonErasure"}}));
}

} // namespace touchline::server
