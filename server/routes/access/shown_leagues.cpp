#include "server/routes/access/shown_leagues.hpp"

#include "actors/league/pyramid/parallel_divisions.hpp"
#include "messages/league/clubs/teams.hpp"

#include <chrono>
#include <future>
#include <memory>
#include <utility>

namespace touchline::front {

namespace {

/// A node of an earlier release knows no such message, and its leagues no such rules.
bool is_of_old_node(const answer& x) {
  return x.code == INVALID_ARGUMENT || x.code == UNSUPPORTED;
}

/// Without the league's divisions, `choice_for` assumes the strictest choice for its play-offs.
void add_shared_play_offs(const shown_leagues::reader& read, const std::string& pyramid,
                          const Disclosure& chosen, std::function<void(const Disclosure&)> done) {
  if (!actors::withholds_results(chosen))
    return done(chosen);
  auto get = std::make_shared<PyramidDescribe>();
  get->set_pyramid(pyramid);
  read(*catalogue_data::find(number_of<PyramidDescribe>), std::move(get),
       [chosen, done = std::move(done)](const read_result& result) {
         League league;
         const auto is_read
           = result.stale_ms == 0 && result.reply.ok() && league.ParseFromString(result.reply.body);
         done(is_read ? actors::with_shared_play_offs(chosen, league) : chosen);
       });
}

} // namespace

void withhold_people(publication& rules) {
  rules.people.Clear();
  rules.people.set_shown(NO_NAMES);
  rules.knows_struck = false;
  rules.is_assumed = true;
}

const publication& shown_to_own() {
  static const publication out = [] {
    publication x;
    x.disclosure.set_audience(OWN_ACCOUNTS);
    x.knows_choices = false;
    withhold_people(x);
    return x;
  }();
  return out;
}

shown_leagues::shown_leagues(read_client& client, consistency level, const actors::clock& time)
  : shown_leagues{[&client, level](const message_info& info, read_client::shared_message body,
                                   read_client::callback done) {
                    client.ask(info, std::move(body), {level}, std::move(done));
                  },
                  time} {}

void shown_leagues::ask(const std::string& pyramid, disclosure_callback done) {
  std::unique_lock guard{mutex_};
  const auto now = time_.steady_ms();
  if (const auto* x = leases_.find(pyramid); x != nullptr && now < (*x)->until_ms) {
    const auto rules = (*x)->rules;
    if (!rules)
      return (*x)->waiting.push_back(std::move(done));
    guard.unlock();
    return done(*rules);
  }
  const auto read = leases_.put(pyramid, std::make_shared<lease>());
  read->until_ms = now + rules_lease_ms;
  read->waiting.push_back(std::move(done));
  guard.unlock();
  fetch(pyramid,
        [this, read](const tl::expected<publication, problem>& result) { finish(*read, result); });
}

void shown_leagues::finish(lease& read, const tl::expected<publication, problem>& result) {
  std::unique_lock guard{mutex_};
  // Neither a failure nor the audience that a stale replica remembers is cached.
  if (result && result->covers_until_ms == any_time_ms)
    read.rules = std::make_shared<const publication>(*result);
  else
    read.until_ms = INT64_MIN;
  const auto waiting = std::exchange(read.waiting, {});
  guard.unlock();
  for (const auto& done : waiting)
    done(result);
}

void shown_leagues::forget(const std::string& pyramid) {
  const std::lock_guard guard{mutex_};
  if (auto* x = leases_.find(pyramid))
    (*x)->until_ms = INT64_MIN;
  if (auto* until_ms = silent_until_ms_.find(pyramid))
    *until_ms = INT64_MIN;
}

void shown_leagues::fetch(const std::string& pyramid, disclosure_callback done) {
  auto get = std::make_shared<LeagueGet>();
  get->set_league(pyramid);
  read_(*catalogue_data::find(number_of<LeagueGet>), std::move(get),
        [this, pyramid, done = std::move(done)](const read_result& result) {
          const auto& x = result.reply;
          LeagueRules rules;
          if (!is_of_old_node(x) && (!x.ok() || !rules.ParseFromString(x.body))) {
            auto why
              = problem_of({x.ok() ? DAMAGED : x.code,
                            x.ok() ? "The server could not decode the league's rules." : x.text});
            why.retry_after_ms = result.retry_after_ms;
            return done(tl::unexpected{std::move(why)});
          }
          if (result.stale_ms == 0)
            return add_shared_play_offs(
              read_, pyramid, rules.disclosure(),
              [this, pyramid, done](const Disclosure& all) { fetch_people(pyramid, all, done); });
          publication last{rules.disclosure(), {}};
          withhold_people(last);
          last.covers_until_ms = time_.now_ms() - result.stale_ms + shown_memory_ms;
          done(std::move(last));
        });
}

/// What is no secret is shown although nobody can say whom the league hides; people are not.
void shown_leagues::fetch_people(const std::string& pyramid, const Disclosure& disclosure,
                                 disclosure_callback done) {
  auto get = std::make_shared<PeopleRulesGet>();
  get->set_league(pyramid);
  read_(*catalogue_data::find(number_of<PeopleRulesGet>), std::move(get),
        [this, pyramid, disclosure, done = std::move(done)](const read_result& result) {
          const auto& x = result.reply;
          publication shown{disclosure, {}};
          if (result.stale_ms > 0
              || (!is_of_old_node(x) && (!x.ok() || !shown.people.ParseFromString(x.body))))
            withhold_people(shown);
          if (shown.people.shown() != NO_NAMES && !shown.people.youth_names())
            return fetch_youth(pyramid, std::move(shown), done);
          done(std::move(shown));
        });
}

void shown_leagues::fetch_youth(const std::string& pyramid, publication shown,
                                disclosure_callback done) {
  auto get = std::make_shared<YouthGet>();
  get->set_league(pyramid);
  read_(*catalogue_data::find(number_of<YouthGet>), std::move(get),
        [shown = std::move(shown), done = std::move(done)](const read_result& result) {
          const auto& x = result.reply;
          auto all = shown;
          auto youth = std::make_shared<YouthCompetitions>();
          if (result.stale_ms > 0
              || (!is_of_old_node(x) && (!x.ok() || !youth->ParseFromString(x.body)))) {
            all.people.set_shown(NO_NAMES);
            all.is_assumed = true;
          } else if (!youth->competitions().empty()) {
            all.youth.league = std::move(youth);
          }
          done(std::move(all));
        });
}

publication shown_leagues::known(const std::string& pyramid) {
  if (pyramid.empty())
    return {};
  const auto told = std::make_shared<std::promise<publication>>();
  auto rules = told->get_future();
  ask(pyramid, [told](const tl::expected<publication, problem>& x) {
    told->set_value(x.value_or(shown_to_own()));
  });
  std::unique_lock guard{mutex_};
  const auto* until_ms = silent_until_ms_.find(pyramid);
  const bool is_silent = until_ms != nullptr && time_.steady_ms() < *until_ms;
  guard.unlock();
  if (rules.wait_for(std::chrono::milliseconds{is_silent ? 0 : shown_patience_ms})
      == std::future_status::ready)
    return rules.get();
  guard.lock();
  if (!is_silent)
    silent_until_ms_.put(pyramid, time_.steady_ms() + shown_memory_ms);
  return shown_to_own();
}

} // namespace touchline::front
