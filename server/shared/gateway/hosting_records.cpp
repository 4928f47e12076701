#include "server/shared/gateway/hosting_records.hpp"

#include "actors/league/league_hosting/hosting_terms.hpp"
#include "actors/league/league_hosting/league_hosting.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/views/lookup_cache.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/settings/league_settings.hpp"

namespace touchline::server {

namespace {

tl::expected<LeagueHosting, http_problem> look_up_terms(front::lookup_source& from,
                                                        const std::string& address) {
  const auto ask = [&from]<class Message>(Message question) {
    from.depend_on_tenant(question.pyramid());
    return parse_reply<reply_of<Message>>(from.ask(std::move(question)).reply);
  };
  return actors::read_hosting_terms(pyramid_of_address(address), ask)
    .map_error([](const refusal& why) { return problem_of(why); });
}

constexpr front::lookup<LeagueHosting> terms_lookup{"hosting", look_up_terms};

const hosting_settings& hosting_settings_of(const front::gateway& runtime) {
  return league_settings_in(runtime.config.application).hosting;
}

} // namespace

hosting_records::hosting_records(front::gateway& runtime, front::lookup_cache& cache)
  : runtime_{runtime},
    cache_{cache},
    configured_{hosting_settings_of(runtime).quotas},
    is_in_use_{hosting_settings_of(runtime).is_present},
    searches_{runtime.pools.lookups.add_queue("hosting-searches")} {
  runtime.views.watch({std::string{actors::league_hosting::kind}},
                      [this](const std::string& address, const Record*) {
                        if (address.empty())
                          return search_for_records();
                        note_change(pyramid_of_address(address));
                      });
}

/// Asks for one address, at the start and whenever records of the logs may have been missed.
void hosting_records::search_for_records() {
  if (is_in_use_ || is_search_queued_.exchange(true))
    return;
  const auto search = [this] {
    is_search_queued_ = false;
    const auto found
      = runtime_.access.store().addresses(std::string{actors::league_hosting::kind} + '/', {}, 1);
    if (found && !found->empty())
      is_in_use_ = true;
    (found ? has_searched_ : has_search_failed_) = true;
  };
  if (searches_.post(search))
    return;
  is_search_queued_ = false;
  has_search_failed_ = true;
}

bool hosting_records::is_unused() {
  if (has_search_failed_ && has_search_failed_.exchange(false))
    search_for_records();
  return has_searched_ && !is_in_use_;
}

void hosting_records::note_change(const std::string& pyramid) {
  is_in_use_ = true;
  cache_.forget(pyramid);
}

/// A server that shows no sign of hosting must not fail because a record cannot be read.
hosting_records::result hosting_records::unless_unused(const result& found) const {
  return found || is_in_use_ ? found : none_;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void hosting_records::find(const std::string& pyramid, front::consistency level,
                           std::function<void(const result&)> done) {
  if (pyramid.empty() || is_unused())
    return done(none_);
  cache_.find(terms_lookup, "pyramid/" + pyramid, level,
              [this, done = std::move(done)](const result& found) { done(unless_unused(found)); });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

hosting_records::result hosting_records::wait_for(const std::string& pyramid,
                                                  front::consistency level,
                                                  std::optional<int64_t> timeout_ms) {
  if (pyramid.empty() || is_unused())
    return none_;
  return unless_unused(cache_.wait_for(terms_lookup, "pyramid/" + pyramid, level, timeout_ms));
}

hosting_records::result hosting_records::wait_for(const std::string& pyramid,
                                                  std::optional<int64_t> timeout_ms) {
  return wait_for(pyramid, front::consistency::leader, timeout_ms);
}

} // namespace touchline::server
