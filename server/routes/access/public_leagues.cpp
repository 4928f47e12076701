#include "server/routes/access/public_leagues.hpp"

#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/percent_encoding.hpp"

namespace touchline::front {

namespace {

/// Empty when the path names none.
std::string pyramid_in_path(const exchange& x) {
  for (const auto& [name, value] : x.where.found ? x.where.fields : x.path.fields)
    if ((name == "league" || name == "pyramid") && !check_key(name, value))
      return std::string{pyramid_of(value)};
  return {};
}

} // namespace

void public_leagues::admit(const exchange& x, const league_sources& from,
                           std::function<void(bool)> done) {
  if (const auto pyramid = pyramid_in_path(x); !pyramid.empty())
    return from.shown.ask(pyramid, [done = std::move(done)](const auto& shown) {
      done(shown && shown->disclosure.audience() == EVERYBODY);
    });
  if (x.operation != "league.list" && x.operation != "league.search"
      && x.operation != "events.follow")
    return done(false);
  // The league that the list is asked about is read first, in case the index is still being built.
  auto query = x.request.query;
  from.models.ask(
    [this, &index = from.index, done, asked = take_parameter(query, "pyramid")] {
      const auto found = index.refresh(asked) ? index.has_public_league() : std::nullopt;
      if (!found)
        return false;
      has_any_ = *found;
      done(*found);
      return true;
    },
    [this, done](const problem&) { done(has_any_); });
}

} // namespace touchline::front
