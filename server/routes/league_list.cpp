#include "server/routes/league_list.hpp"

#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/front/client/written_records.hpp"
#include "server/history/known_seasons.hpp"

namespace touchline::front {

using nlohmann::json;

storage::result<league_list::listing> league_list::read() const {
  wait_for_records_of_kind(league_, "fixture-manager");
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
    out.leagues.push_back({{"league", league}, {"seasons", *seasons}});
  }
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
      why.detail = "The leagues cannot be read at the moment.";
      return tl::unexpected{std::move(why)};
    }
    known_ = std::move(*found);
    begun_ = now;
  }
  auto leagues = json::array();
  for (auto& x : known_.leagues)
    if (is_shown(std::string{pyramid_of(x["league"].get<std::string>())}))
      leagues.push_back(x);
  json answer{{"leagues", std::move(leagues)}};
  if (known_.is_truncated)
    answer["truncated"] = true;
  return answer.dump(-1, ' ', false, json::error_handler_t::replace);
}

std::optional<league_list::league_season> league_list::first(
  const std::function<bool(const std::string&)>& is_shown) const {
  for (auto& x : known_.leagues)
    if (auto league = x["league"].get<std::string>(); is_shown(std::string{pyramid_of(league)}))
      return league_season{league, x["seasons"].back().get<std::string>()};
  return std::nullopt;
}

} // namespace touchline::front
