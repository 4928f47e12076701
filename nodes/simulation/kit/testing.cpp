#include "touchline/testing.hpp"

#include "actors/runtime/entities/record_parts.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/simulation/kit/test_cluster.hpp"

#include <fmt/format.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/text_format.h>
#include <spdlog/cfg/env.h>
#include <spdlog/spdlog.h>

#include <stdexcept>

namespace touchline::testing {

namespace {

struct first_text_error final : google::protobuf::io::ErrorCollector {
  void AddError(int line, int column, const std::string& message) override {
    if (text.empty())
      text = fmt::format("line {}, column {}: {}", line + 1, column + 1, message);
  }

  std::string text;
};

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
  if (time.count() < 0 || time > std::chrono::years{1'000})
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

tl::expected<void, refusal> simulation::exchange(uint32_t number,
                                                 const google::protobuf::Message& message,
                                                 google::protobuf::Message& reply) {
  const auto* info = catalogue_data::find(number);
  if (!info || info->descriptor != message.GetDescriptor())
    throw std::invalid_argument{message.GetTypeName()
                                + " is not in the application's catalogue. Add its file to "
                                  "touchline_catalogue()."};
  auto outcome = implementation_->ask(*info, message);
  if (!outcome.ok())
    return refuse(outcome.code, std::move(outcome.text));
  if (!reply.ParseFromString(outcome.body))
    return refuse(HANDLER_FAILED,
                  fmt::format("The answer to {} is not a {}. Check the handler's `answer_with`.",
                              info->name, reply.GetTypeName()));
  return {};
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

} // namespace touchline::testing
