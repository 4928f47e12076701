#include "tests/runtime/workflows/steps_application.hpp"

#include "touchline/workflow.hpp"

#include <map>
#include <stdexcept>

namespace steps {

using namespace std::chrono_literals;
using namespace touchline;

namespace {

decision<Peer> logging(const std::string& line, const std::string& deferred = {}) {
  Peer event;
  event.set_log(line);
  event.set_deferred(deferred);
  return decision<Peer>{}.record(event);
}

void throw_until_fixed() {
  if (!current_release().is_fixed)
    throw std::runtime_error{"a bug"};
}

Ask asking(const std::string& key, const std::string& how) {
  Ask message;
  message.set_key(key);
  message.set_how(how);
  return message;
}

using job = workflow<Text>;

void note(job& w, const std::string& line) {
  w.status().mutable_text()->append(line + ';');
}

task<std::string> ask_after(job& w, std::chrono::hours delay, std::string how) {
  co_await w.sleep(delay);
  co_return shown(co_await w.call(asking("a", how)));
}

task<> every_step(job& w, Begin) {
  note(w, shown(co_await w.call(asking("a", "first"))));
  const auto before_ms = w.now_ms();
  const auto [slow, paid, fast]
    = co_await w.all(ask_after(w, 2h, "slow"), w.call(Pay{}), ask_after(w, 1h, "fast"));
  note(w, slow + ' ' + shown(paid) + ' ' + fast + ' '
            + std::to_string((w.now_ms() - before_ms) / 3'600'000));
  const auto poke = co_await w.signal<Poke>(5h);
  note(w, poke ? poke->text() : "nobody");
  w.send(asking("a", "sent"));
}

task<> race(job& w, Begin) {
  co_await w.sleep(1h);
  const auto closing = w.sleep(3h);
  for (;;) {
    const auto first = co_await w.any(closing, w.signal<Poke>(), w.signal<Nudge>());
    if (first.index() == 0)
      co_return note(w, "closed");
    if (first.index() == 2) {
      note(w, std::get<2>(first)->text());
    } else if (const auto& poke = std::get<1>(first); poke->text().empty()) {
      poke.refuse(INVALID_ARGUMENT, "It is empty.");
    } else {
      note(w, poke->text());
      poke.answer(text_of("thanks"));
    }
  }
}

task<> fan_out(job& w, Begin begin) {
  std::vector<task<std::string>> tasks;
  for (auto i = begin.count(); i > 0; --i)
    tasks.push_back(ask_after(w, std::chrono::hours{i}, std::to_string(i)));
  note(w, "winner " + std::to_string((co_await w.any(tasks)).first));
  const auto results = co_await w.all(tasks);
  for (const auto& result : results)
    note(w, result);
}

task<> saga(job& w, Begin begin) {
  w.on_failure([](Text& status, const refusal& why) { status.set_text(ErrorCode_Name(why.code)); });
  w.compensate(asking("a", "release"));
  co_await w.call(asking("a", "reserve"));
  const auto paid = co_await w.call(Pay{});
  if (!paid)
    co_return w.fail(paid.error());
  w.compensate(asking("a", begin.script() == "stubborn" ? "stubborn" : "refund"));
  if (begin.script() == "commit")
    w.commit();
  co_await w.call(asking("a", "sell"));
  co_await w.signal<Poke>();
}

task<> pay_with_refund(job& w) {
  co_await w.call(Pay{});
  w.compensate(asking("a", "refund"));
  note(w, "paid");
  w.send(asking("a", "ticket"));
}

task<> fail_after_nudge(job& w) {
  co_await w.signal<Nudge>();
  note(w, "nudged");
  w.fail(CONFLICT, "No.");
}

task<> branches(job& w, Begin) {
  const auto payment = pay_with_refund(w);
  co_await w.all(payment, fail_after_nudge(w));
  w.compensate(asking("a", "never"));
}

task<> unprint(job& w, Begin) {
  w.compensate(Print{});
  co_await w.signal<Poke>();
}

task<> versions(job& w, Begin) {
  co_await w.signal<Nudge>();
  const auto version = current_release().version;
  if (version == 2 || (version == 3 && w.since(1)))
    note(w, shown(co_await w.call(asking("a", "new"))));
  for (int i = 0; i < 2; ++i) {
    const auto nudge = co_await w.signal<Nudge>();
    if (nudge->text() == "throw")
      throw_until_fixed();
    note(w, nudge->text());
  }
}

task<> loop(job& w, Begin begin) {
  co_await w.sleep(1h);
  const auto nudge = co_await w.signal<Nudge>();
  note(w, std::to_string(begin.count()) + nudge->text());
  begin.set_count(begin.count() + 1);
  w.restart(begin);
}

task<> spin(job& w, Begin begin) {
  co_return w.restart(begin);
}

task<> endless(job& w, Begin) {
  co_await w.sleep(1h);
  for (size_t i = 0; i < max_workflow_steps; ++i)
    static_cast<void>(w.signal<Poke>());
  co_await w.sleep(1h);
}

/// Starts a child, and each then waits for the other.
task<> cycle(job& w, Begin begin) {
  Poke poke;
  poke.set_key(w.key() == "j" ? "child" : "j");
  begin.set_key("child");
  if (w.key() == "j")
    co_await w.call(begin);
  note(w, shown(co_await w.call(poke)));
  co_await w.sleep(1h);
}

task<> farewell(job& w, Begin) {
  co_await w.call(asking("a", "x"));
  w.send(Pay{});
}

task<> run_job(job& w, Begin begin) {
  static const std::map<std::string, task<> (*)(job&, Begin)> scripts{
    {"every", every_step},  {"race", race},       {"fan", fan_out},       {"saga", saga},
    {"stubborn", saga},     {"commit", saga},     {"versions", versions}, {"loop", loop},
    {"spin", spin},         {"endless", endless}, {"cycle", cycle},       {"farewell", farewell},
    {"branches", branches}, {"unprint", unprint}};
  const auto script = scripts.find(begin.script());
  if (script == scripts.end())
    co_return w.fail(INVALID_ARGUMENT, "There is no such script.");
  w.answer(text_of("begun"));
  co_await script->second(w, begin);
}

template <class Message>
result_of_call<Message> succeed(const Message&, const effect_attempt&) {
  return text_of("done");
}

} // namespace

release& current_release() {
  static release current;
  return current;
}

Text text_of(const std::string& text) {
  Text out;
  out.set_text(text);
  return out;
}

std::string shown(const tl::expected<Text, refusal>& result) {
  return result ? result->text() : ErrorCode_Name(result.error().code);
}

peer::outcome peer::decide(const Peer&, const Dial& dial, const header&) {
  call_options options{dial.how()};
  if (dial.timeout_minutes() != 0)
    options.timeout
      = dial.timeout_minutes() < 0 ? no_timeout : std::chrono::minutes{dial.timeout_minutes()};
  Peek peek;
  peek.set_key(dial.to());
  decision<Peer> out;
  for (uint32_t i = 0; i <= dial.extra(); ++i)
    if (dial.how() == "peek")
      out.call(peek, options);
    else if (dial.how() == "pay")
      out.call(Pay{}, options);
    else if (dial.how() == "print")
      out.call(Print{}, options);
    else if (dial.how() == "undeclared")
      out.call(Look{});
    else if (dial.how() == "mixed")
      out.call(asking(dial.to(), "x"), options).send(asking(dial.to(), "y"));
    else
      out.call(asking(dial.to(), dial.how()), options);
  return out;
}

peer::outcome peer::decide(const Peer& now, const Ask& ask, const header& head) {
  const auto& how = ask.how();
  if (how == "throw")
    throw_until_fixed();
  if (how == "refuse" || (how == "stubborn" && !current_release().is_fixed))
    return refuse(CONFLICT, "No.");
  if (how == "defer")
    return logging(how, head.id).defer();
  if (how == "back")
    return logging(how, head.id).defer().call(asking("a", "inner"), {"relay"});
  auto out = logging(how).answer_with(text_of(how));
  if (how == "answer")
    out.answer_later(now.deferred(), text_of("late"));
  if (how == "delete")
    out.delete_entity();
  return out;
}

peer::outcome peer::decide(const Peer& now, const Peek&, const header&) {
  return decision<Peer>{}.answer_with(text_of(now.log()));
}

template <class Message>
peer::outcome peer::decide(const Peer& now, const replied<Message>& reply, const header&) {
  if (reply.tag == "fragile")
    throw_until_fixed();
  auto out = logging(reply.tag + '=' + shown(reply.result));
  if (reply.tag == "relay")
    out.answer_later(now.deferred(), *reply.result);
  return out;
}

void peer::apply(Peer& now, const Peer& added) {
  now.mutable_log()->append(added.log() + ';');
  if (!added.deferred().empty())
    now.set_deferred(added.deferred());
}

const application& steps_application() {
  static const auto app
    = application{"steps", steps_messages()}
        .entity<peer>()
        .workflow<run_job>("job",
                           {.deadline = 48h, .expire_after = 100h, .cancelled_by = number_of<Stop>})
        .effect<Pay>(succeed<Pay>, {.timeout = 1'000h, .first_delay = 1min, .longest_delay = 4min})
        .effect<Print>(succeed<Print>,
                       {.concurrency = 1, .timeout = 1h, .max_attempts = 2, .max_pending = 2});
  return app;
}

world::world(uint64_t seed) : simulation{steps_application(), seed, {.faults = seed != 0}} {
  current_release() = {};
  fake<Pay>(succeed<Pay>);
  fake<Print>(succeed<Print>);
}

std::string world::problems() {
  std::string all;
  for (const auto& problem : finish())
    all += problem + '\n';
  return all;
}

void world::deploy(release next) {
  unload();
  current_release() = next;
}

} // namespace steps
