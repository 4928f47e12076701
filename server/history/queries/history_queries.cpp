#include "server/history/queries/history_queries.hpp"

#include "messages/league/administration/history.hpp"
#include "server/history/league_history.hpp"
#include "server/history/queries/history_services.hpp"
#include "server/history/queries/secretary_history.hpp"
#include "server/shared/structure/league_structure.hpp"

namespace touchline::server {

namespace {

query_result<HistoryRequest> list_league_history(const HistoryRequest& asked,
                                                 const league_query& query) {
  if (const auto written = query.access.wait_for_all(); !written)
    return tl::unexpected{written.error()};
  return read_joined_structure(query.current.views(), asked.pyramid())
    .and_then([&](const auto& found) {
      auto& reader = query.services.get<history_services>().history;
      return sees_all(query.who, asked.pyramid())
               ? read_league_history(reader, found.league, asked)
               : read_secretary_history(reader, found.league, asked, query.who);
    });
}

} // namespace

tl::expected<void, refusal> check_positive_numbers(const google::protobuf::Message& asked,
                                                   const league_query& query) {
  using google::protobuf::FieldDescriptor;
  const auto& values = *asked.GetReflection();
  std::vector<const FieldDescriptor*> given;
  values.ListFields(asked, &given);
  for (const auto* x : given)
    if ((x->type() == FieldDescriptor::TYPE_UINT32 && values.GetUInt32(asked, x) == 0)
        || (x->type() == FieldDescriptor::TYPE_UINT64 && values.GetUInt64(asked, x) == 0))
      return query.invalid(x->name(), "The parameter " + x->name() + " must be a positive number.");
  return {};
}

void add_history_queries(application& app) {
  add_whole_league_query<HistoryRequest>(app, list_league_history, history_pool);
  add_league_query<HistoryGet>(app, list_decisions, history_pool);
  add_league_query<ChangesGet>(app, list_changes, history_pool);
  add_league_query<MinutesGet>(app, list_minutes, minutes_pool);
}

} // namespace touchline::server
