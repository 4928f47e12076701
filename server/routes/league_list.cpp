#include "server/routes/league_list.hpp"

#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "server/history/known_seasons.hpp"

#include <nlohmann/json.hpp>

namespace touchline::front {

namespace {

using nlohmann::json;

json entry_of(const listed_division& x) {
  const auto& former = x.division.former_keys();
  return {{"league", x.key},
          {"seasons", x.seasons},
          {"name", x.division.name()},
          {"cup", x.division.cup()},
          {"tier", x.division.tier()},
          {"age_group", x.division.age_group()},
          {"former_keys", std::vector<std::string>{former.begin(), former.end()}},
          {"pyramid", x.pyramid},
          {"pyramid_name", x.pyramid_name}};
}

} // namespace

storage::result<league_list::listing> league_list::read() {
  wait_for_records_of_kind(league_, "fixture-manager");
  wait_for_records_of_kind(league_, "pyramid");
  const auto& store = league_.store();
  const std::string kind = "fixture-manager/";
  listing out;
  // Past all seasons of one league to the next: 0xff is in no address.
  for (std::string after;;) {
    auto first = store.addresses(kind, after, 1);
    if (!first)
      return tl::unexpected{first.error()};
    if (first->empty())
      break;
    auto league = first->front().substr(kind.size());
    league = league.substr(0, league.find('/'));
    auto seasons = nodes::seasons_of(store, league, max_listed_seasons);
    if (!seasons)
      return tl::unexpected{seasons.error()};
    after = kind + league + "/\xff";
    if (seasons->empty())
      continue;
    const auto is_full = out.leagues.size() >= limit_;
    if (is_full || seasons->size() >= max_listed_seasons)
      out.is_truncated = true;
    if (is_full)
      break;
    out.leagues.push_back({league, std::move(*seasons), {}, {}, {}});
  }
  if (auto named = names_.describe(store, out.leagues); !named)
    return tl::unexpected{named.error()};
  return out;
}

storage::result<league_list::listing> league_list::read_with_all_names() {
  auto out = read();
  while (out && names_.has_unread())
    out = read();
  return out;
}

tl::expected<std::string, problem> league_list::get(
  std::chrono::steady_clock::time_point asked,
  const std::function<bool(const std::string&)>& is_shown) {
  if (asked >= begun_) {
    auto now = std::chrono::steady_clock::now();
    auto found = read();
    if (!found) {
      problem why;
      why.code = UNAVAILABLE;
      why.detail = records_unavailable();
      return tl::unexpected{std::move(why)};
    }
    known_ = std::move(*found);
    begun_ = now;
  }
  auto leagues = json::array();
  for (const auto& x : known_.leagues) {
    const std::string tenant{pyramid_of(x.key)};
    if (!is_shown(tenant))
      continue;
    leagues.push_back(entry_of(x));
    // It has joined a league that this reader may not know about.
    if (x.pyramid != tenant && !is_shown(x.pyramid)) {
      leagues.back()["pyramid"] = tenant;
      leagues.back()["pyramid_name"] = x.division.name();
    }
  }
  json answer{{"leagues", std::move(leagues)}};
  if (known_.is_truncated)
    answer["truncated"] = true;
  return answer.dump(-1, ' ', false, json::error_handler_t::replace);
}

} // namespace touchline::front
