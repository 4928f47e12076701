#include "touchline/testing.hpp"

#include "actors/runtime/entities/record_parts.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/whole_stream.hpp"
#include "nodes/simulation/kit/test_cluster.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <fmt/format.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/text_format.h>
#include <spdlog/cfg/env.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <stdexcept>

namespace touchline::testing {

namespace {

struct first_text_error final : google::protobuf::io::ErrorCollector {
#if GOOGLE_PROTOBUF_VERSION >= 4022000
  void RecordError(int line, int column, absl::string_view message) override {
#else
  void AddError(int line, int column, const std::string& message) override {
#endif
    if (text.empty())
      text = fmt::format("line {}, column {}: {}", line + 1, column + 1, message);
  }

  std::string text;
};

constexpr uint32_t max_fake_repeats = 1'000;

bool is_valid_duration(std::chrono::milliseconds time) {
  return time.count() >= 0 && time <= std::chrono::years{1'000};
}

const message_info& checked_message(uint32_t number, const google::protobuf::Message& message) {
  const auto* info = catalogue_data::find(number);
  if (!info || info->descriptor != message.GetDescriptor())
    throw std::invalid_argument{std::string{message.GetTypeName()}
                                + " is not in the application's catalogue. Add its file to "
                                  "touchline_catalogue()."};
  return *info;
}

const message_info& checked_effect(uint32_t number) {
  const auto* info = catalogue_data::find(number);
  if (!info || !actors::find_effect(number))
    throw std::invalid_argument{
      fmt::format("{} is not an effect of the application. Register it with .effect<...>().",
                  info ? info->name : "The message")};
  return *info;
}

const actors::workflow_definition& checked_workflow(const std::string& address) {
  const auto* kind = actors::installed_kinds().find(kind_of(address));
  if (!kind || !kind->workflow || address.size() <= kind->name.size() + 1)
    throw std::invalid_argument{
      fmt::format(R"("{}" is not the address of a workflow. Use the form kind/key.)", address)};
  return *kind->workflow;
}

tl::expected<void, refusal> read_reply(uint32_t number, answer outcome,
                                       google::protobuf::Message& reply) {
  if (!outcome.ok())
    return refuse(outcome.code, std::move(outcome.text));
  if (!reply.ParseFromString(outcome.body))
    return refuse(HANDLER_FAILED,
                  fmt::format("The answer to {} is not a {}. Check the handler's `answer_with`.",
                              catalogue_data::find(number)->name, reply.GetTypeName()));
  return {};
}

WorkflowState stored_workflow(const storage::store& store, const std::string& address) {
  auto state = nodes::read_state_of<WorkflowState>(store, address);
  if (!state)
    throw std::runtime_error{state.error()};
  return std::move(*state);
}

/// A deleted entity keeps its records until its tombstone is written.
bool has_expired(const storage::store& store, const std::string& address) {
  Record last;
  const auto read
    = nodes::read_whole_stream(store, address, 1, [&last](uint64_t, std::string_view bytes) {
        return last.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
      });
  return (read && last.ends_entity())
         || store.read_tombstone(address).value_or(std::nullopt).has_value();
}

workflow_stage public_stage(WorkflowTurn::Stage stage) {
  switch (stage) {
    case WorkflowTurn::NOT_STARTED:
      return workflow_stage::not_started;
    case WorkflowTurn::COMPENSATING:
      return workflow_stage::compensating;
    case WorkflowTurn::COMPLETED:
      return workflow_stage::completed;
    case WorkflowTurn::FAILED:
      return workflow_stage::failed;
    case WorkflowTurn::CANCELLED:
      return workflow_stage::cancelled;
    default:
      return workflow_stage::running;
  }
}

} // namespace

std::vector<std::string> unclassified_fields(const application& app) {
  if (auto mistake = nodes::install(app))
    throw std::invalid_argument{*mistake};
  const auto fields = actors::unclassified_stored_fields();
  return {fields.begin(), fields.end()};
}

struct simulation::implementation : simulated::test_cluster {
  using test_cluster::test_cluster;
};

simulation::simulation(const application& app, uint64_t seed, simulation_options options) {
  if (options.nodes != 1 && options.nodes != 3 && options.nodes != 5)
    throw std::invalid_argument{
      fmt::format("A simulation cannot have {} nodes. Choose 1, 3 or 5.", options.nodes)};
  if (auto mistake = nodes::install(app))
    throw std::invalid_argument{*mistake};
  // The nodes log every injected fault. SPDLOG_LEVEL=info shows that log.
  spdlog::set_level(spdlog::level::off);
  spdlog::cfg::load_env_levels();
  implementation_ = std::make_unique<implementation>(seed, options);
}

simulation::simulation(simulation&&) noexcept = default;
simulation& simulation::operator=(simulation&&) noexcept = default;
simulation::~simulation() = default;

void simulation::run_for(std::chrono::milliseconds time) {
  if (!is_valid_duration(time))
    throw std::invalid_argument{
      fmt::format("run_for cannot run for {} ms. Choose 0 to 1,000 years.", time.count())};
  implementation_->run_for(time.count());
}

int64_t simulation::now_ms() const {
  return implementation_->now_ms();
}

std::vector<std::string> simulation::finish() {
  return implementation_->finish();
}

void simulation::settle() {
  implementation_->settled_store();
}

tl::expected<void, refusal> simulation::exchange(uint32_t number,
                                                 const google::protobuf::Message& message,
                                                 google::protobuf::Message& reply) {
  return read_reply(number, implementation_->ask(checked_message(number, message), message), reply);
}

uint64_t simulation::begin_request(uint32_t number, const google::protobuf::Message& message) {
  return implementation_->send(checked_message(number, message), message);
}

tl::expected<void, refusal> simulation::end_request(uint64_t request,
                                                    google::protobuf::Message& reply) {
  const auto number = implementation_->request_at(request).message.number;
  return read_reply(number, implementation_->wait(request), reply);
}

bool simulation::has_answer(uint64_t request) const {
  return implementation_->request_at(request).outcome.has_value();
}

void simulation::parse(std::string_view text, google::protobuf::Message& message) {
  first_text_error error;
  google::protobuf::TextFormat::Parser parser;
  parser.RecordErrorsTo(&error);
  if (!parser.ParseFromString(std::string{text}, &message))
    throw std::invalid_argument{
      fmt::format("The text is not a valid {}: {}", message.GetTypeName(), error.text)};
}

void simulation::read_state(std::string_view kind, const std::string& key,
                            google::protobuf::Message& result) {
  const auto* found = actors::installed_kinds().find(kind);
  if (!found || found->create()->state_message().GetDescriptor() != result.GetDescriptor())
    throw std::invalid_argument{fmt::format(
      R"(The application has no such entity type "{}". Register it with .entity<...>().)", kind)};
  const auto bytes
    = nodes::read_state(implementation_->settled_store(), fmt::format("{}/{}", kind, key));
  if (!bytes)
    throw std::runtime_error{bytes.error()};
  result.ParseFromString(*bytes);
}

// -- effects --------------------------------------------------------------------------------------

void simulation::set_fake(uint32_t number, detail::effect_definition::function function,
                          const fake_options& options) {
  const auto& info = checked_effect(number);
  if (!is_valid_duration(options.delay) || options.repeats > max_fake_repeats)
    throw std::invalid_argument{
      fmt::format("The fake of {} needs a `delay` of 0 to 1,000 years, and at most {} `repeats`.",
                  info.name, max_fake_repeats)};
  implementation_->effects().set_fake(number, std::move(function), options);
}

void simulation::setting(const std::string& name, std::string value) {
  if (std::ranges::count(nodes::installed_application().settings, name,
                         &detail::setting_definition::name)
      == 0)
    throw std::invalid_argument{fmt::format(
      R"(The application has no setting "{0}". Declare it with .setting("{0}").)", name)};
  implementation_->effects().set_setting(name, std::move(value));
}

void simulation::set_paused(uint32_t number, bool is_paused) {
  const auto text = fmt::format("effect: '{}'", checked_effect(number).name);
  if (const auto done = is_paused ? ask<EffectsPause>(text) : ask<EffectsResume>(text); !done)
    throw std::runtime_error{done.error().text};
  settle();
}

// -- workflows ------------------------------------------------------------------------------------

void simulation::read_status(const std::string& address, google::protobuf::Message& result) {
  if (const auto* type = checked_workflow(address).status->GetDescriptor();
      type != result.GetDescriptor())
    throw std::invalid_argument{fmt::format("The status of {} is a {}, not a {}.", address,
                                            type->full_name(), result.GetTypeName())};
  result.ParseFromString(
    stored_workflow(implementation_->settled_store(), address).status().body());
}

workflow_progress simulation::progress(const std::string& address) {
  checked_workflow(address);
  const auto& store = implementation_->settled_store();
  if (has_expired(store, address))
    return {workflow_stage::expired};
  const auto stored = stored_workflow(store, address);
  return {public_stage(stored.stage()), stored.paused(), stored.failure(), stored.is_cancelling()};
}

tl::expected<void, refusal> simulation::cancel(const std::string& address) {
  checked_workflow(address);
  google::protobuf::Empty reply;
  return exchange(number_of<WorkflowCancel>, addressed_to<WorkflowCancel>(address), reply);
}

tl::expected<void, refusal> simulation::rerun(const std::string& address, uint32_t step,
                                              bool despite_compensations) {
  checked_workflow(address);
  auto order = addressed_to<WorkflowRerun>(address);
  order.set_step(step);
  order.set_despite_compensations(despite_compensations);
  google::protobuf::Empty reply;
  return exchange(number_of<WorkflowRerun>, order, reply);
}

void simulation::unload() {
  implementation_->unload();
}

// -- crashes and diagnosis ------------------------------------------------------------------------

void simulation::crash(crash_plan plan) {
  if (!plan.entity.empty() && !actors::installed_kinds().find(kind_of(plan.entity)))
    throw std::invalid_argument{fmt::format(
      R"("{}" is neither a kind nor an address of the application. Change the plan's `entity`.)",
      plan.entity)};
  implementation_->crashes().set_plan(std::move(plan));
}

uint32_t simulation::crashes() const {
  return implementation_->crashes().count();
}

std::vector<dead_letter> simulation::dead_letters() {
  constexpr size_t page_size = 64;
  const auto& store = implementation_->settled_store();
  std::vector<dead_letter> all;
  for (;;) {
    const auto page = store.dead_letters(all.empty() ? "" : all.back().id, page_size).value();
    if (page.empty())
      return all;
    for (const auto& stored : page) {
      DeadLetter letter;
      letter.ParseFromString(stored.bytes);
      const auto* info = catalogue_data::find(letter.cause().message());
      all.push_back({stored.id, letter.to(), info ? info->name : "", letter.error()});
    }
  }
}

tl::expected<void, refusal> simulation::retry(const dead_letter& letter) {
  if (auto outcome = implementation_->retry(letter.id); !outcome.ok())
    return refuse(outcome.code, std::move(outcome.text));
  return {};
}

std::string simulation::trace(std::string_view containing) const {
  return implementation_->log().text(containing);
}

} // namespace touchline::testing
