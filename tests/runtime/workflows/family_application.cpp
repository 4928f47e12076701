#include "tests/runtime/workflows/family_application.hpp"

#include "touchline/workflow.hpp"

#include <fmt/format.h>

#include <array>

namespace family {

namespace {

using namespace touchline;
using namespace std::chrono_literals;
using job = workflow_for<Begin>;

Act act(const std::string& what) {
  return make<Act>({.what = what});
}

void note(workflow<Log>& w, const std::string& text) {
  w.status().mutable_text()->append(text + ';');
}

template <class Reply>
std::string shown(const tl::expected<Reply, refusal>& result) {
  return result ? '(' + result->text() + ')' : ErrorCode_Name(result.error().code);
}

/// A child's script can be followed by a slash and the script of its own child.
Begin child_of(const std::string& parent, size_t index, const std::string& scripts) {
  const auto slash = scripts.find('/');
  auto child
    = make<Begin>({.key = fmt::format("{}.{}", parent, index), .script = scripts.substr(0, slash)});
  if (slash != std::string::npos)
    child.add_children(scripts.substr(slash + 1));
  return child;
}

// -- children -------------------------------------------------------------------------------------

task<> book_and_wait(job& w, Begin begin) {
  w.answer(w.status());
  w.compensate(act("release " + w.key()));
  co_await w.require(act("book " + w.key()));
  if (begin.script() == "commit")
    w.commit();
  const auto nudge = co_await w.signal<Nudge>(72h);
  note(w, nudge ? nudge->text() : "slept");
  if (nudge && nudge->text() == "fail")
    co_return w.fail(FORBIDDEN, "It was told to fail.");
}

task<> finish_at_once(job& w, Begin) {
  note(w, "quick");
  co_return;
}

task<> throw_until_fixed(job& w, Begin begin) {
  if (!is_fixed())
    throw std::runtime_error{"a bug"};
  co_await book_and_wait(w, begin);
}

// -- parents --------------------------------------------------------------------------------------

template <class Workflow>
std::vector<child_workflow<Begin>> start_children(Workflow& w, const auto& scripts) {
  std::vector<child_workflow<Begin>> children;
  for (const auto& script : scripts)
    children.push_back(w.start(child_of(w.key(), children.size(), script)));
  return children;
}

task<> await_all(job& w, Begin begin) {
  w.compensate(act("undo " + w.key()));
  const auto results = co_await w.all(start_children(w, begin.children()));
  for (const auto& result : results)
    note(w, shown(result));
  w.send(act("report " + w.key()));
  w.commit();
}

task<> await_each(job& w, Begin begin) {
  w.compensate(act("undo " + w.key()));
  for (const auto& child : start_children(w, begin.children()))
    co_await w.require(child);
}

task<> require_all(job& w, Begin begin) {
  w.compensate(act("undo " + w.key()));
  std::vector<task<Log>> children;
  for (const auto& child : start_children(w, begin.children()))
    children.push_back(w.require(child));
  for (const auto results = co_await w.all(children); const auto& result : results)
    note(w, '(' + result.text() + ')');
}

task<> race(job& w, Begin begin) {
  const auto children = start_children(w, begin.children());
  note(w, std::to_string((co_await w.any(children)).first));
  if (begin.script() == "race-and-leave")
    co_return;
  for (const auto& child : children)
    child.cancel();
  for (const auto results = co_await w.all(children); const auto& result : results)
    note(w, shown(result));
}

task<> detach(job& w, Begin begin) {
  const auto child = w.start_detached(child_of(w.key(), 0, "wait"));
  if (begin.script() == "detach-and-await")
    note(w, shown(co_await child));
  if (begin.script() == "detach-and-restart")
    co_return w.restart(make<Begin>({.key = w.key(), .script = "quick"}));
}

task<> start_twice(job& w, Begin begin) {
  for (int i = 0; i < 2; ++i)
    note(w, shown(co_await w.start(child_of(w.key(), 0, begin.children(0)))));
}

task<> start_others(job& w, Begin) {
  note(w, shown(co_await w.start(make<Begin>({.key = "stranger", .script = "wait"}))));
  note(w, shown(co_await w.start(make<Begin>({.script = "wait"}))));
  note(w, shown(co_await w.start(make<BeginErrand>({.key = "e"}))));
  co_await w.signal<Nudge>();
  co_await w.start(act("nothing"));
}

task<> send_on_errand(job& w, Begin) {
  note(w, shown(co_await w.start(make<BeginErrand>({.key = "e"}))));
  co_await w.require(act("post"));
}

task<> apologise(job& w, Begin) {
  w.send(act("sorry"));
  co_await w.signal<Nudge>();
  co_return w.fail(FORBIDDEN, "It was told to fail.");
}

/// It has a deadline of one hour, and is deleted half an hour after its end.
task<> run_errand(workflow_for<BeginErrand, Log>& w, BeginErrand errand) {
  w.answer(make<Receipt>({.text = "receipt"}));
  note(w, "errand");
  co_await w.all(start_children(w, errand.children()));
}

// -- compensations --------------------------------------------------------------------------------

task<> undo_early(job& w, Begin) {
  const auto first = w.compensate(act("undo a"));
  const auto second = w.compensate(act("undo b"));
  w.compensate(act("undo c"));
  second.dismiss();
  note(w, shown(co_await first.run()));
  if (w.key() == "twice")
    co_await first.run();
  co_await w.signal<Nudge>();
}

task<> stop_stranger(job& w, Begin) {
  w.compensate(make<Stop>({.key = "stranger"}));
  co_await w.signal<Nudge>();
}

// -- reruns ---------------------------------------------------------------------------------------

/// Steps 1 to 6.
task<> deliver(job& w, Begin begin) {
  const auto timer = w.sleep(10h);
  note(w, (co_await w.require(act("look"))).text());
  if (begin.script() == "deliver-with-undo")
    w.compensate(act("forget"));
  note(w, (co_await w.signal<Nudge>())->text());
  const auto label = w.call(act("label"));
  note(w, (co_await w.require(act(is_fixed() ? "post" : "psot"))).text());
  note(w, shown(co_await label));
  co_await timer;
  w.send(act("thank"));
}

task<> change_first_step(job& w, Begin) {
  if (is_fixed())
    co_await w.sleep(1s);
  co_await w.require(act("look"));
  co_await w.require(act("post"));
}

task<> draw(job& w, Begin begin) {
  note(w, w.uuid());
  note(w, w.uuid());
  std::set<int> faces;
  auto sum = 0.0;
  for (int i = 0; i < 1'000; ++i) {
    faces.insert(w.random(-2, 3));
    sum += w.random();
  }
  note(w, fmt::format("{} to {} in {}, mean {:.1f}", *faces.begin(), *faces.rbegin(), faces.size(),
                      sum / 1'000));
  co_await w.require(act("draw"));
  if (begin.children().empty())
    co_return w.restart(make<Begin>({.key = w.key(), .script = "draw", .children = {"again"}}));
}

task<> run_job(job& w, Begin begin) {
  static const std::map<std::string, task<> (*)(job&, Begin)> scripts{
    {"wait", book_and_wait},
    {"commit", book_and_wait},
    {"quick", finish_at_once},
    {"throw", throw_until_fixed},
    {"all", await_all},
    {"each", await_each},
    {"require", require_all},
    {"race", race},
    {"race-and-leave", race},
    {"detach", detach},
    {"detach-and-await", detach},
    {"detach-and-restart", detach},
    {"twice", start_twice},
    {"others", start_others},
    {"errand", send_on_errand},
    {"sorry", apologise},
    {"undo-early", undo_early},
    {"stop-stranger", stop_stranger},
    {"deliver", deliver},
    {"deliver-with-undo", deliver},
    {"change", change_first_step},
    {"draw", draw}};
  const auto script = scripts.find(begin.script());
  if (script == scripts.end())
    co_return w.fail(INVALID_ARGUMENT, "There is no such script.");
  co_await script->second(w, begin);
}

result_of_call<Act> never_run(const Act&, const effect_attempt&) {
  return refuse(UNSUPPORTED, "The effect has no fake.");
}

const application& family_application() {
  static const auto app
    = application{"family", family_messages()}
        .workflow<run_job>({.cancelled_by = number_of<Stop>, .cancel_timeout = 10min})
        .workflow<run_errand>({.deadline = 1h, .expire_after = 30min})
        .effect<Act>(never_run, {.longest_delay = 1min});
  return app;
}

} // namespace

bool& is_fixed() {
  static bool value = false;
  return value;
}

world::world(uint64_t seed) : simulation{family_application(), seed, {.faults = seed != 0}} {
  is_fixed() = false;
  fake<Act>([this](const Act& x, const effect_attempt& attempt) -> result_of_call<Act> {
    last_key = attempt.idempotency_key;
    if (failing.contains(x.what()))
      return try_again("The service is down.");
    if (refused.contains(x.what()))
      refused_keys_.insert(attempt.idempotency_key);
    if (refused_keys_.contains(attempt.idempotency_key))
      return refuse(CONFLICT, "No.");
    ++attempts[x.what()];
    if (keys_.insert(attempt.idempotency_key).second)
      acts += x.what() + ';';
    return make<Receipt>({.text = x.what()});
  });
}

void world::begin(const std::string& script, const std::vector<std::string>& children,
                  const std::string& key) {
  send(make<Begin>({.key = key, .script = script, .children = children}));
  while (stage(key) == "not started")
    run_for(1s);
  run_for(5min);
}

void world::nudge(const std::string& text, const std::string& key) {
  ask(make<Nudge>({.key = key, .text = text})).value();
  run_for(5min);
}

std::string world::stage(const std::string& key) {
  constexpr std::array names{"not started", "running",   "compensating", "completed",
                             "failed",      "cancelled", "expired"};
  const auto now = progress(key.contains('/') ? key : "job/" + key);
  if (!now.paused.empty())
    return "paused";
  return now.is_cancelling ? "cancelling" : names.at(static_cast<size_t>(now.stage));
}

std::string world::problems() {
  std::string all;
  // `finish` repeats earlier decisions, so it takes a fix for a lack of determinism.
  for (const auto& problem : finish())
    if (!is_fixed() || !problem.contains("is not deterministic"))
      all += problem + '\n';
  return all;
}

} // namespace family
