#include "server/routes/league_route.hpp"

#include "messages/league/administration/leagues.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/permissions.hpp"
#include "nodes/front/api/field_texts.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/api/message_body.hpp"
#include "server/seasons/optional_reads.hpp"

namespace touchline::front {

namespace {

/// Only someone who may change a league may use these routes for it.
std::optional<problem> check_administers(const Grant& who, const std::string& pyramid) {
  PyramidUpdate change;
  change.set_pyramid(pyramid);
  if (!check_permission(who, *catalogue_data::find(number_of<PyramidUpdate>), change))
    return std::nullopt;
  return administrators_only();
}

/// The answer is about the whole league, so a joined tenant's key is not enough.
std::optional<problem> check_administers_joined(nodes::league_access& access, const Grant& who,
                                                const std::string& pyramid) {
  nodes::optional_reads reads{access};
  const auto described = reads.of_league<League, PyramidDescribe>(pyramid);
  if (const auto& failure = reads.failure())
    return problem_of(*failure);
  return described.joined_to().empty() ? std::nullopt
                                       : check_administers(who, described.joined_to());
}

route_description describe_league_route(const league_route& route,
                                        const google::protobuf::Descriptor& request,
                                        const google::protobuf::Descriptor& reply) {
  route_description out{.summary = route.summary, .response = {reply.name()}, .messages = {&reply}};
  const bool has_body = route.method != "GET";
  for (int i = 0; i < request.field_count(); ++i) {
    const auto& field = *request.field(i);
    const bool is_in_path = route.path.find('{' + field.name() + '}') != std::string::npos;
    const bool is_text = field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING;
    const bool is_flag = field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_BOOL;
    const auto* const other_type = is_flag ? "boolean" : "integer";
    if (is_in_path || !has_body)
      out.parameters.push_back({field.name().c_str(), is_in_path ? "path" : "query",
                                text_of_field(field), is_text ? "string" : other_type});
  }
  if (has_body) {
    out.request = {request.name()};
    out.messages.push_back(&request);
  }
  return out;
}

} // namespace

void add_league_route(route_list& routes, league_services& services, worker& who,
                      league_route route, const google::protobuf::Message& request,
                      const google::protobuf::Descriptor& reply, league_route_handler handle) {
  const auto run = [&services, &request, handle = std::move(handle)](const exchange& x) {
    auto& access = services.base.access;
    const std::unique_ptr<google::protobuf::Message> asked{request.New()};
    if (auto read = read_fields(x.path, x.request,
                                x.request.method != "GET" && x.request.method != "HEAD", *asked);
        !read)
      return response_of(read.error());
    if (auto why = check_key(field_names::league_key, x.path.field("pyramid")))
      return response_of(wrong(INVALID_ARGUMENT, *why));
    if (auto why = check_administers_joined(access, *x.holder, x.path.field("pyramid")))
      return response_of(*why);
    auto body = handle(access, *asked);
    return body ? read_response({std::move(*body), "application/json"}, x.request, false)
                : response_of(problem_of(body.error()));
  };
  const auto serve = [&who, run](const shared_exchange& x) {
    if (auto why = check_administers(*x->holder, x->path.field("pyramid")))
      return x->refuse(*why);
    run_on(who, x, run);
  };
  auto description = describe_league_route(route, *request.GetDescriptor(), reply);
  routes.add({std::move(route.method), std::move(route.path), std::move(route.operation),
              permission::signed_in, serve, std::move(description)});
}

} // namespace touchline::front
