#include "actors/runtime/schedules/schedule_entity.hpp"

#include "actors/runtime/schedules/schedule_definitions.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/payload.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::actors {

namespace {

const std::string& schedule_name(const CronTable::Entry& x) {
  return x.status().name();
}

const CronTable::Entry* find_schedule(const CronTable& table, const std::string& name) {
  const auto at = std::ranges::find(table.entries(), name, schedule_name);
  return at == table.entries().end() ? nullptr : &*at;
}

bool is_stored_schedule(const CronTable& table, const CronDefinition& x) {
  const auto* known = find_schedule(table, x.name());
  return known && stable_bytes(known->definition()) == stable_bytes(x);
}

/// An event that changes no entry yet.
CronTable schedule_event(const CronTable& table, int64_t now_ms) {
  CronTable event;
  event.set_reached_ms(std::max(table.reached_ms(), now_ms));
  event.set_corrections(table.corrections());
  return event;
}

CronStatus& add_schedule_status(CronTable& event, const CronTable::Entry& known) {
  return *event.add_entries()->mutable_status() = known.status();
}

/// During an upgrade, this node may lack the zone of a stored schedule. It then tries again later.
void plan_next_run(const CronDefinition& x, int64_t after_ms, CronStatus& status) {
  const auto when = cron_expression::parse(x.cron(), x.time_zone());
  status.set_next_run_ms(when ? when->next_after(after_ms) : after_ms + max_run_delay_ms);
}

void add_changed_schedules(const CronTable& table, const CronUpdate& update, bool is_set_back,
                           CronTable& event) {
  for (const auto& x : update.definitions()) {
    if (is_stored_schedule(table, x))
      continue;
    auto& entry = *event.add_entries();
    *entry.mutable_definition() = x;
    auto& status = *entry.mutable_status();
    const auto* known = find_schedule(table, x.name());
    if (known)
      status = known->status();
    status.set_name(x.name());
    // A run that was due during the restart still counts if the new expression has it.
    plan_next_run(x,
                  known && !is_set_back ? std::min(event.reached_ms(), status.next_run_ms() - 1)
                                        : event.reached_ms(),
                  status);
  }
  for (const auto& known : table.entries())
    if (std::ranges::count(update.definitions(), schedule_name(known), &CronDefinition::name)
        == 0) {
      auto& entry = *event.add_entries();
      entry.mutable_status()->set_name(schedule_name(known));
      entry.set_is_removed(true);
    }
}

CronTable updated_schedules(const CronTable& table, const CronUpdate& update, const header& head) {
  auto event = schedule_event(table, head.plausible_ms());
  const auto is_set_back = table.reached_ms() - head.latest_ms() > max_clock_setback_ms;
  if (is_set_back) {
    event.set_reached_ms(head.latest_ms());
    event.set_corrections(table.corrections() + 1);
  }
  if (!update.is_upgrading())
    add_changed_schedules(table, update, is_set_back, event);
  for (const auto& known : table.entries())
    if (is_set_back && !find_schedule(event, schedule_name(known)))
      plan_next_run(known.definition(), event.reached_ms(), add_schedule_status(event, known));
  return event;
}

/// The message of the latest run that is due, or why it is skipped.
tl::expected<outgoing_message, std::string> start_due_run(const CronDefinition& x, int64_t now_ms,
                                                          const header& head, CronStatus& status) {
  const auto when = cron_expression::parse(x.cron(), x.time_zone());
  if (!when)
    return tl::unexpected{when.error()};
  const auto run_ms = when->last_since(status.next_run_ms(), now_ms);
  // After a jump or a very long outage, only the latest time shows the delay.
  if (x.skips_missed() && head.latest_ms() - run_ms > max_run_delay_ms)
    return tl::unexpected{fmt::format("The run of {} was missed.", when->local_text(run_ms))};
  if (status.pending() >= max_pending_runs)
    return tl::unexpected{fmt::format(
      "The run of {} was skipped, because {} earlier runs are pending. Check the effect.",
      when->local_text(run_ms), status.pending())};
  auto message = message_of_run(x.message(), *when, run_ms);
  if (!message)
    return message;
  if (catalogue_data::find(message->number)->is_effect) {
    message->call = std::make_shared<const call_options>(call_options{x.name()});
    status.set_pending(status.pending() + 1);
  }
  status.set_last_run_ms(run_ms);
  status.set_runs(status.runs() + 1);
  return message;
}

CronReport schedule_report(const CronTable& table) {
  CronReport report;
  for (const auto& x : table.entries()) {
    auto& row = *report.add_schedules();
    *row.mutable_status() = x.status();
    row.set_cron(x.definition().cron());
    row.set_time_zone(x.definition().time_zone());
    row.set_skips_missed(x.definition().skips_missed());
    if (const auto* info = catalogue_data::find(x.definition().message().number()))
      row.set_message(info->name);
  }
  const auto& declared = installed_schedules().definitions();
  report.set_awaits_upgrade(
    declared.size() != table.entries_size()
    || !std::ranges::all_of(declared, [&](const auto& x) { return is_stored_schedule(table, x); }));
  return report;
}

/// Not an ordinary entity type, because it takes the results of effects whose types it cannot name.
class schedule_entity final : public entity {
public:
  using result = tl::expected<encoded_decision, refusal>;

  result decide(const header& head, uint32_t number,
                const google::protobuf::Message& body) override {
    if (number == number_of<DeadlinePassed>)
      return run_due(head, dynamic_cast<const DeadlinePassed&>(body).deadline_ms());
    if (number == number_of<CronUpdate>) {
      decided_ = updated_schedules(table_, dynamic_cast<const CronUpdate&>(body), head);
      return decided_.entries().empty() ? refuse(CONFLICT, "The schedules are up to date.")
                                        : recorded({});
    }
    encoded_decision listed;
    listed.reply = stable_bytes(schedule_report(table_));
    listed.reply_type = CronReport::descriptor();
    return listed;
  }

  result fire(const header&, const timer_fired&) override {
    return refuse(UNSUPPORTED, "This entity does not handle timers.");
  }

  result take_reply(const header&, const call_result& ended) override {
    const auto* known = find_schedule(table_, ended.tag);
    if (!known || known->status().pending() == 0)
      return encoded_decision{};
    decided_ = schedule_event(table_, 0);
    auto& status = add_schedule_status(decided_, *known);
    status.set_pending(status.pending() - 1);
    if (ended.outcome.code != OK)
      status.set_problem(storable_text("The effect was refused: " + ended.outcome.text.text()));
    return recorded({});
  }

  void apply_decided() override {
    table_.set_reached_ms(decided_.reached_ms());
    table_.set_corrections(decided_.corrections());
    auto& entries = *table_.mutable_entries();
    for (const auto& x : decided_.entries()) {
      const auto at = std::ranges::find(entries, schedule_name(x), schedule_name);
      if (at == entries.end())
        *entries.Add() = x;
      else if (x.is_removed())
        entries.erase(at);
      else if (x.has_definition())
        *at = x;
      else
        *at->mutable_status() = x.status();
    }
    std::sort(entries.pointer_begin(), entries.pointer_end(),
              [](const auto* a, const auto* b) { return schedule_name(*a) < schedule_name(*b); });
    decided_.clear_entries();
  }

  bool apply(std::string_view event) override {
    if (!parse(event, decided_))
      return false;
    apply_decided();
    return true;
  }

  /// A deadline is also the id of its command. The added milliseconds keep it from being taken for
  /// a repeat when the clock reaches the same time again.
  int64_t deadline_ms() const override {
    int64_t next_ms = INT64_MAX;
    for (const auto& x : table_.entries())
      next_ms = std::min(next_ms, x.status().next_run_ms());
    return table_.entries().empty() ? 0 : next_ms + (table_.corrections() % 1'000);
  }

  const google::protobuf::Message& state_message() const override { return table_; }

  std::unique_ptr<google::protobuf::Message> event_message(std::string_view event) const override {
    auto x = std::make_unique<CronTable>();
    return parse(event, *x) ? std::move(x) : nullptr;
  }

  std::string save() const override { return stable_bytes(table_); }
  bool load(std::string_view bytes) override { return parse(bytes, table_); }

private:
  static bool parse(std::string_view bytes, CronTable& into) {
    return into.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
  }

  result recorded(std::vector<outgoing_message> messages) const {
    encoded_decision out;
    out.events.push_back(stable_bytes(decided_));
    out.messages = std::move(messages);
    return out;
  }

  result run_due(const header& head, int64_t passed_ms) {
    if (passed_ms != deadline_ms())
      return refuse(CONFLICT, "The schedules have changed since this deadline was set.");
    decided_ = schedule_event(table_, std::max(passed_ms, head.plausible_ms()));
    const auto now_ms = decided_.reached_ms();
    std::vector<outgoing_message> messages;
    for (const auto& x : table_.entries()) {
      if (x.status().next_run_ms() > now_ms)
        continue;
      auto& status = add_schedule_status(decided_, x);
      auto message = start_due_run(x.definition(), now_ms, head, status);
      status.set_problem(message ? "" : message.error());
      if (message)
        messages.push_back(std::move(*message));
      plan_next_run(x.definition(), now_ms, status);
    }
    return recorded(std::move(messages));
  }

  CronTable table_;
  CronTable decided_;
};

} // namespace

entity_kind schedule_kind(std::span<const detail::effect_definition> effects) {
  entity_kind kind{std::string{kind_of(schedules_address)},
                   {number_of<CronList>, number_of<CronUpdate>, number_of<DeadlinePassed>},
                   [] { return std::make_unique<schedule_entity>(); }};
  // Its stream grows with every run, so it is not replayed for each new build.
  kind.state_revision = 1;
  for (const auto& effect : effects)
    kind.calls.push_back(effect.number);
  return kind;
}

} // namespace touchline::actors
