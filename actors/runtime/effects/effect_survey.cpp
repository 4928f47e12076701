// The part of the dispatcher that answers operators. The leader of effect-control/cluster passes a
// question on to every partition's leader, and adds up their answers.
#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/effects/effect_dispatcher.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

constexpr int64_t survey_timeout_ms = 3'000;
constexpr uint32_t default_listed_calls = 100;
constexpr uint32_t max_calls_per_page = 1'000;

/// A retry is answered with the first page.
EffectsList page_of(const caf::message& question) {
  const auto* body = body_of_message(question);
  EffectsList page;
  if (const auto* retry = dynamic_cast<const EffectsRetry*>(body))
    page.set_effect(retry->effect());
  else if (body)
    page.CopyFrom(*body);
  page.set_limit(page.limit() == 0 ? default_listed_calls
                                   : std::min(page.limit(), max_calls_per_page));
  return page;
}

void keep_first_calls(EffectsReport& report, uint32_t limit) {
  auto& calls = *report.mutable_calls();
  std::sort(calls.pointer_begin(), calls.pointer_end(),
            [](auto* a, auto* b) { return a->id() < b->id(); });
  if (const auto kept = static_cast<int>(limit); calls.size() > kept)
    calls.DeleteSubrange(kept, calls.size() - kept);
}

void add_report(const EffectsReport& part, EffectsReport& sum) {
  for (auto& total : *sum.mutable_effects())
    for (const auto& x : part.effects())
      if (x.effect() == total.effect()) {
        total.set_pending(total.pending() + x.pending());
        total.set_running(total.running() + x.running());
        total.set_failing(total.failing() + x.failing());
        total.set_held(total.held() + x.held());
        total.set_waiting_for_rate(total.waiting_for_rate() + x.waiting_for_rate());
      }
  sum.mutable_calls()->MergeFrom(part.calls());
  sum.mutable_missing_partitions()->MergeFrom(part.missing_partitions());
  sum.set_retried(sum.retried() + part.retried());
}

} // namespace

struct effect_dispatcher::survey {
  caf::message question;
  caf::response_promise promise;
  EffectsList page;
  EffectsReport report = {};
  uint32_t unanswered = 0;

  void reply(const refusal& outcome = {OK, {}}) {
    const auto& head = question.get_as<header>(0);
    promise.deliver(answer{head.id, outcome.code, outcome.text,
                           outcome.code == OK ? report.SerializeAsString() : "", 0, false,
                           head.request});
  }

  void finish() {
    if (std::cmp_greater(report.calls_size(), page.limit())) {
      keep_first_calls(report, page.limit());
      report.set_next(report.calls().rbegin()->id());
    }
    auto& missing = *report.mutable_missing_partitions();
    std::sort(missing.begin(), missing.end());
    const auto* retry = dynamic_cast<const EffectsRetry*>(body_of_message(question));
    if (retry && !retry->id().empty() && report.retried() == 0 && missing.empty())
      return reply({NOT_FOUND, "The call " + excerpt(retry->id())
                                 + " is not waiting. It may be running, or have ended."});
    reply();
  }
};

void effect_dispatcher::take_question(const effects_question& question,
                                      caf::response_promise promise) {
  const auto job = std::make_shared<survey>(
    survey{question.content, std::move(promise), page_of(question.content)});
  // Leaders that run the previous release could not read the question.
  if (!has_runtime_0_4(around_.node->routes->revisions()))
    return job->reply(needs_finished_upgrade("the list of effects"));
  const auto effects = effects_named(job->page.effect());
  if (!effects)
    return job->reply(effects.error());
  if (question.content.get_as<header>(0).to != effect_control_address) {
    job->report = answer_for_partition(question, *effects);
    return job->reply();
  }
  if (surveys_ >= max_effects_questions)
    return job->reply(
      {OVERLOADED, "Too many lists of effects are being made. Retry in a few seconds."});
  ++surveys_;
  around_.ask(std::string{effect_control_address},
              {number_of<PausedEffectsGet>, std::make_shared<const PausedEffectsGet>()},
              survey_timeout_ms, [this, job, numbers = *effects](const answer& x) {
                if (!x.ok()) {
                  --surveys_;
                  return job->reply({x.code, x.text});
                }
                PausedEffects pauses;
                pauses.ParseFromString(x.body);
                for (const auto number : numbers) {
                  auto& summary = *job->report.add_effects();
                  const auto* pause = find_pause(pauses, number);
                  summary.set_effect(catalogue_data::find(number)->name);
                  summary.set_paused(pause != nullptr);
                  summary.set_paused_by_restore(pause && pause->by_restore());
                }
                begin_survey(job);
              });
}

/// One call more than a page tells whether there is another page.
EffectsReport effect_dispatcher::answer_for_partition(const effects_question& question,
                                                      const std::vector<uint32_t>& effects) {
  const auto* retry = dynamic_cast<const EffectsRetry*>(body_of_message(question.content));
  const auto page = page_of(question.content);
  EffectsReport report;
  for (const auto number : effects) {
    auto& queue = queues_.at(number);
    if (retry)
      report.set_retried(report.retried() + queue.retry(question.partition, retry->id()));
    queue.describe(question.partition, page.after(), page.limit() + 1, report);
  }
  keep_first_calls(report, page.limit() + 1);
  if (!question.is_complete)
    report.add_missing_partitions(question.partition);
  return report;
}

void effect_dispatcher::begin_survey(const std::shared_ptr<survey>& job) {
  const auto partitions = job->unanswered = around_.node->routes->partitions();
  const outgoing_message question{number_of_message(job->question),
                                  {job, body_of_message(job->question)}};
  for (uint32_t i = 0; i < partitions; ++i)
    around_.ask(address_in_partition(effect_control::kind, i, partitions), question,
                survey_timeout_ms, [this, job, i](const answer& x) {
                  if (EffectsReport part; x.ok() && part.ParseFromString(x.body))
                    add_report(part, job->report);
                  else
                    job->report.add_missing_partitions(i);
                  keep_first_calls(job->report, job->page.limit() + 1);
                  if (--job->unanswered > 0)
                    return;
                  --surveys_;
                  job->finish();
                });
}

} // namespace touchline::actors
