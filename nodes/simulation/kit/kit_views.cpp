#include "nodes/simulation/kit/kit_views.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/views/stored_views.hpp"
#include "nodes/views/viewed_entity.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::simulated {

namespace {

class kit_query_context final : public query_context {
public:
  explicit kit_query_context(const kit_query_sources& from) : from_{from} {}

  view_reader& views() override { return *views_; }
  origin caller() const override { return {}; }
  int64_t now_ms() const override { return from_.now_ms; }

private:
  tl::expected<void, refusal> ask_entity(uint32_t number, const google::protobuf::Message& read,
                                         google::protobuf::Message& reply) override {
    const auto info = nodes::find_entity_read(number);
    if (!info)
      return tl::unexpected{info.error()};
    const auto outcome = from_.ask(**info, read);
    if (!outcome.ok())
      return refuse(outcome.code, outcome.text);
    reply.ParseFromString(outcome.body);
    return {};
  }

  const kit_query_sources& from_;
  const std::unique_ptr<view_reader> views_ = nodes::read_views_from(from_.settled);
};

/// Empty if there is none.
std::string problem_with_rows(const storage::store& settled, const detail::view_source& source,
                              const std::string& address) {
  const auto derive = [&] {
    const auto entity = nodes::viewed_entity::read(settled, address, true);
    auto out = entity && entity->exists() ? entity->rows_in(source).value_or(nodes::derived_rows{})
                                          : nodes::derived_rows{};
    std::ranges::stable_sort(out.all, {}, &detail::encoded_row::key);
    return out;
  };
  const auto first = derive();
  const auto is_same
    = [](const auto& x, const auto& y) { return x.key == y.key && x.value == y.value; };
  return std::ranges::equal(first.all, derive().all, is_same)
           ? first.problem
           : "Its function returns different rows for the same state.";
}

} // namespace

answer answer_kit_query(const message_info& info, const google::protobuf::Message& request,
                        const kit_query_sources& from) {
  kit_query_context current{from};
  auto reply = nodes::run_query(info, request, current);
  return reply ? answer{{}, OK, {}, std::move(*reply)}
               : answer{{}, reply.error().code, reply.error().text, {}};
}

void add_view_problems(const storage::store& settled, std::vector<std::string>& problems) {
  for (const auto& source : nodes::installed_application().views) {
    const auto addresses = nodes::addresses_with(settled, source->kind + '/');
    for (const auto& address : addresses.value())
      if (const auto problem = problem_with_rows(settled, *source, address); !problem.empty()) {
        problems.push_back(
          fmt::format("The view {} fails for {}: {}", source->of.name, address, problem));
        break;
      }
  }
}

} // namespace touchline::simulated
