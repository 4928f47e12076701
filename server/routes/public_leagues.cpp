#include "server/routes/public_leagues.hpp"

#include "messages/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/records/stored_state.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

/// A search is followed by a pause this many times as long, so that visitors cannot keep the store
/// worker of a server with many private leagues busy.
constexpr int64_t search_pause_factor = 20;

/// Empty when the path names none.
std::string pyramid_in_path(const exchange& x) {
  for (const auto& [name, value] : x.where.found ? x.where.fields : x.path.fields)
    if ((name == "league" || name == "pyramid") && !check_key(name, value))
      return std::string{pyramid_of(value)};
  return {};
}

} // namespace

void public_leagues::admit(const exchange& x, std::function<void(bool)> done) {
  if (const auto pyramid = pyramid_in_path(x); !pyramid.empty())
    return shown_.ask(pyramid, [done = std::move(done)](const auto& shown) {
      done(shown && shown->disclosure.audience() == EVERYBODY);
    });
  if (x.operation != "league.list" && x.operation != "league.search"
      && x.operation != "events.follow")
    return done(false);
  if (runtime_.time.steady_ms() < known_until_ms_ || runtime_.access.partition_without_leader()
      || !runtime_.store_worker.post([this, done] { done(search()); }))
    done(has_any_);
}

bool public_leagues::search() {
  const auto began_ms = runtime_.time.steady_ms();
  if (began_ms < known_until_ms_)
    return has_any_;
  wait_for_records_of_kind(runtime_.access, "team-manager");
  const auto managers = nodes::addresses_with(runtime_.access.store(), "team-manager/");
  has_any_ = managers && std::ranges::any_of(*managers, [this](const std::string& address) {
               return shown_.known(pyramid_of_address(address)).disclosure.audience() == EVERYBODY;
             });
  const auto now_ms = runtime_.time.steady_ms();
  known_until_ms_ = now_ms + std::max(shown_memory_ms, search_pause_factor * (now_ms - began_ms));
  return has_any_;
}

} // namespace touchline::front
