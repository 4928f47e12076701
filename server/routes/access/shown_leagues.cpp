#include "server/routes/access/shown_leagues.hpp"

#include "messages/league/clubs/teams.hpp"

#include <chrono>
#include <future>
#include <memory>
#include <optional>

namespace touchline::front {

namespace {

/// A node of an earlier release knows no such message, and its leagues no such rules.
bool is_of_old_node(const answer& x) {
  return x.code == INVALID_ARGUMENT || x.code == UNSUPPORTED;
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
    withhold_people(x);
    return x;
  }();
  return out;
}

void shown_leagues::ask(const std::string& pyramid, disclosure_callback done) {
  std::optional<publication> fresh;
  {
    std::lock_guard guard{mutex_};
    if (auto* x = known_.find(pyramid); x && time_.steady_ms() < x->until_ms)
      fresh = x->shown;
  }
  if (fresh)
    return done(std::move(*fresh));
  fetch(pyramid, std::move(done));
}

void shown_leagues::forget(const std::string& pyramid) {
  const std::lock_guard guard{mutex_};
  if (auto* x = known_.find(pyramid))
    x->until_ms = x->next_ms = time_.steady_ms() - shown_memory_ms;
}

void shown_leagues::fetch(const std::string& pyramid, disclosure_callback done) {
  auto get = std::make_shared<LeagueGet>();
  get->set_league(pyramid);
  client_.ask(*catalogue_data::find(number_of<LeagueGet>), std::move(get), {level_},
              [this, pyramid, done = std::move(done)](const read_result& result) {
                const auto& x = result.reply;
                LeagueRules rules;
                if (!is_of_old_node(x) && (!x.ok() || !rules.ParseFromString(x.body))) {
                  auto why = problem_of(
                    {x.ok() ? DAMAGED : x.code,
                     x.ok() ? "The server could not decode the league's rules." : x.text});
                  why.retry_after_ms = result.retry_after_ms;
                  return done(tl::unexpected{std::move(why)});
                }
                if (result.stale_ms == 0)
                  return fetch_people(pyramid, rules.disclosure(), done);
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
  client_.ask(*catalogue_data::find(number_of<PeopleRulesGet>), std::move(get), {level_},
              [this, pyramid, disclosure, done = std::move(done)](const read_result& result) {
                const auto& x = result.reply;
                publication shown{disclosure, {}};
                if (result.stale_ms > 0
                    || (!is_of_old_node(x) && (!x.ok() || !shown.people.ParseFromString(x.body))))
                  withhold_people(shown);
                if (shown.people.shown() != NO_NAMES && !shown.people.youth_names())
                  return fetch_youth(pyramid, std::move(shown), done);
                remember(pyramid, shown);
                done(std::move(shown));
              });
}

void shown_leagues::fetch_youth(const std::string& pyramid, publication shown,
                                disclosure_callback done) {
  auto get = std::make_shared<YouthGet>();
  get->set_league(pyramid);
  client_.ask(
    *catalogue_data::find(number_of<YouthGet>), std::move(get), {level_},
    [this, pyramid, shown = std::move(shown), done = std::move(done)](const read_result& result) {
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
      remember(pyramid, all);
      done(std::move(all));
    });
}

void shown_leagues::remember(const std::string& pyramid, const publication& shown) {
  const std::lock_guard guard{mutex_};
  const auto until_ms = time_.steady_ms() + shown_memory_ms;
  known_.put(pyramid, {shown, until_ms, until_ms});
}

publication shown_leagues::known(const std::string& pyramid) {
  if (pyramid.empty())
    return {};
  std::optional<publication> last;
  {
    std::lock_guard guard{mutex_};
    auto now = time_.steady_ms();
    if (auto* x = known_.find(pyramid)) {
      if (now < x->next_ms)
        return x->shown;
      // What nobody has asked about for a while may have changed long ago.
      if (now < x->next_ms + shown_memory_ms) {
        last = x->shown;
        x->next_ms = now + shown_memory_ms;
      }
    }
  }
  if (last) {
    fetch(pyramid, [](const tl::expected<publication, problem>&) {});
    return *last;
  }
  auto told = std::make_shared<std::promise<publication>>();
  auto first = told->get_future();
  fetch(pyramid, [told](const tl::expected<publication, problem>& x) {
    told->set_value(x.value_or(shown_to_own()));
  });
  if (first.wait_for(std::chrono::milliseconds{shown_patience_ms}) == std::future_status::ready)
    last = first.get();
  std::lock_guard guard{mutex_};
  // Nobody waits again for what has no answer.
  if (auto* x = known_.find(pyramid); !x || x->next_ms <= time_.steady_ms())
    known_.put(pyramid, {shown_to_own(), 0, time_.steady_ms() + shown_memory_ms});
  return last.value_or(shown_to_own());
}

} // namespace touchline::front
