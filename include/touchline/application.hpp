// An application: a name, a catalogue of messages, and the entities that handle them.
#pragma once

#include "touchline/detail/entity_adapter.hpp"
#include "touchline/entity.hpp"
#include "touchline/message.hpp"

#include <map>
#include <memory>
#include <string>
#include <typeindex>
#include <utility>
#include <vector>

namespace touchline {

struct effect_attempt;

/// At most so many attempts of an effect start in any period, in the whole cluster.
struct effect_rate {
  /// 0 is no limit.
  uint32_t attempts = 0;
  std::chrono::milliseconds period = std::chrono::seconds{1};
  /// Fields of the request, such as "{courier}". Each value then has the rate to itself.
  std::string_view key = {};
};

/// How an effect runs. Except for `rate`, the limits apply to each node.
struct effect_options {
  /// Attempts at the same time, each on a thread of its own: 1 to 1,024.
  uint32_t concurrency = 8;
  /// After this time an attempt is asked to stop, and counts as failed.
  std::chrono::milliseconds timeout = std::chrono::seconds{30};
  /// The delay after the first failed attempt. It doubles with each further one, up to the longest.
  std::chrono::milliseconds first_delay = std::chrono::seconds{1};
  std::chrono::milliseconds longest_delay = std::chrono::minutes{5};
  /// After so many attempts on one leader, the call ends with DEADLINE_EXCEEDED. 0 is no limit.
  uint32_t max_attempts = 0;
  /// While so many calls are pending, a new one is refused with OVERLOADED and does not run.
  uint32_t max_pending = 1'000'000;
  /// Whether it may run after a restore without an operator's consent.
  bool is_safe_to_repeat = false;
  /// Such as {5, 1s}. Calls wait for their turn, oldest first.
  effect_rate rate = {};
  /// Fields of the request, such as "{parcel}/{courier}". Calls with the same values get the same
  /// `idempotency_key`, whoever makes them and whenever. By default each call has its own.
  std::string_view key = {};
};

/// A setting that effects can read.
struct setting_options {
  /// Without a default, a node refuses to start unless the setting is given.
  std::optional<std::string> default_value = {};
  /// The value is never printed or logged.
  bool is_secret = false;
};

/// What a schedule does about runs that were due while the cluster was down.
enum class missed_runs : uint8_t { run_once, skip };

/// How long the cancellation of a `workflow_for` waits for open calls and children.
inline constexpr std::chrono::milliseconds default_cancel_timeout = std::chrono::seconds{30};

/// How a workflow ends.
struct workflow_options {
  /// It is cancelled when it has run for this long.
  std::chrono::milliseconds deadline = no_timeout;
  /// It is deleted this long after it has ended.
  std::chrono::milliseconds expire_after = no_timeout;
  /// The message that cancels it, as `number_of<Message>`. Operators can cancel any workflow.
  uint32_t cancelled_by = 0;
  /// How long a cancellation waits for open calls and children, before it abandons them. The
  /// default is `default_cancel_timeout` for a `workflow_for`, and `no_timeout` for a `workflow`.
  std::optional<std::chrono::milliseconds> cancel_timeout = {};
};

/// Threads with a queue, on each gateway. Give slow queries a pool of their own, so that they do
/// not delay the others.
struct query_pool {
  std::string_view name = "default";
  /// Queries that run at the same time: 1 to 256. Threads are started when they are needed.
  uint32_t threads = 8;
  /// While so many wait, another one is refused with OVERLOADED.
  uint32_t max_waiting = 4'096;
  /// A query that has run for this long is answered with DEADLINE_EXCEEDED, and its function is
  /// asked to stop. See `query_context::stop`.
  std::chrono::milliseconds timeout = std::chrono::seconds{20};
};

/// Defined in touchline/view.hpp.
template <class Row>
struct view;
template <class Row>
struct source_options;

/// Defined in touchline/query.hpp and touchline/route.hpp.
class query_context;
struct route_options;
struct route_request;
struct route_response;

/// Answers a request. It may block, and is called on several threads at once.
using route_function
  = std::function<tl::expected<route_response, refusal>(const route_request&, query_context&)>;

namespace detail {

struct route_definition;
struct view_source;
template <class Row>
struct view_adapter;

/// Defined in touchline/query.hpp.
struct query_definition;
template <class Message>
struct query_adapter;

/// An effect, with its reply as bytes.
struct effect_definition {
  using function = std::function<tl::expected<std::string, refusal>(
    const google::protobuf::Message&, const effect_attempt&)>;

  uint32_t number = 0;
  function run;
  /// Its two keys are empty, because their text may not outlive the registration.
  effect_options options;
  std::string key = {};
  std::string rate_key = {};
};

template <class Message, class Function>
effect_definition::function erase_effect_type(Function function) {
  using result = result_of_call<Message>;
  constexpr bool fits
    = std::is_invocable_r_v<result, const Function&, const Message&, const effect_attempt&>;
  static_assert(fits, "An effect must be a function, or a lambda that is not mutable, of the form: "
                      "result_of_call<Message>(const Message&, const effect_attempt&)");
  if constexpr (fits)
    return [run = std::move(function)](const google::protobuf::Message& body,
                                       const effect_attempt& current) {
      return result{run(static_cast<const Message&>(body), current)}.map(stable_bytes);
    };
  else
    return {};
}

struct setting_definition {
  std::string name;
  setting_options options;
};

struct schedule_definition {
  std::string name;
  outgoing_message message;
  std::string cron;
  std::string time_zone;
  missed_runs missed = missed_runs::run_once;
};

/// Defined in touchline/service.hpp.
template <class Entity>
struct service_adapter;

/// Defined in touchline/workflow.hpp.
template <class Function>
struct workflow_adapter;

/// A revision of an application's messages, events and states.
struct application_revision {
  uint32_t number = 0;
  std::string first_version;
  uint32_t runtime_revision = 0;
};

/// Everything that was declared about an application.
struct application_parts {
  std::string name;
  message_catalogue catalogue;
  std::string version = {};
  std::vector<actors::entity_kind> kinds = {};
  std::vector<application_revision> revisions = {};
  std::map<std::type_index, std::shared_ptr<const void>> extensions = {};
  std::vector<effect_definition> effects = {};
  std::vector<setting_definition> settings = {};
  std::vector<schedule_definition> schedules = {};
  std::vector<std::shared_ptr<const view_source>> views = {};
  std::vector<std::shared_ptr<const query_definition>> queries = {};
  std::vector<std::shared_ptr<const route_definition>> routes = {};
};

} // namespace detail

/// The runtime revision of Touchline 0.3, the first version that is a library.
inline constexpr uint32_t touchline_0_3 = 3;

/// The runtime revision of Touchline 0.4.
inline constexpr uint32_t touchline_0_4 = 4;

/// The runtime revision of Touchline 0.5.
inline constexpr uint32_t touchline_0_5 = 5;

/// Describes an application. A process runs one.
class application {
public:
  /// `name` is the program's name: 1 to 64 lower case letters, digits, hyphens and points. Data
  /// directories, backups and peers carry it, and those of other applications are rejected, so it
  /// can never change.
  application(std::string name, message_catalogue messages) : parts_{std::move(name), messages} {}

  /// Adds an entity type; see touchline/service.hpp, and touchline/entity.hpp for the long form.
  template <class Entity>
  application& entity() {
    if constexpr (requires { typename Entity::touchline_service; })
      parts_.kinds.push_back(detail::service_adapter<Entity>::kind());
    else
      parts_.kinds.push_back(actors::kind_of_context<Entity>());
    return *this;
  }

  /// Adds a workflow, whose entities have the addresses `kind/key`; see touchline/workflow.hpp.
  template <auto Function>
  application& workflow(std::string kind, const workflow_options& options = {}) {
    parts_.kinds.push_back(
      detail::workflow_adapter<decltype(Function)>::kind(Function, std::move(kind), options));
    return *this;
  }

  /// The same, with the kind that receives the workflow's first message.
  template <auto Function>
  application& workflow(const workflow_options& options = {}) {
    return workflow<Function>(std::string{}, options);
  }

  /// Adds the function for a message whose mode is EFFECT; see touchline/effect.hpp.
  template <class Message, class Function>
  application& effect(Function function, const effect_options& options = {}) {
    parts_.effects.push_back({number_of<Message>,
                              detail::erase_effect_type<Message>(std::move(function)), options,
                              std::string{options.key}, std::string{options.rate.key}});
    auto& stored = parts_.effects.back().options;
    stored.key = stored.rate.key = {};
    return *this;
  }

  /// Fills a view from the entities or workflows of a kind, with a pure function of the form
  /// `rows<Row>(const std::string& key, const State&)`; see touchline/view.hpp. A view can have
  /// several kinds.
  template <class Row, class Function>
  application& view(const touchline::view<Row>& of, std::string kind, Function function,
                    const source_options<Row>& options = {}) {
    parts_.views.push_back(
      detail::view_adapter<Row>::source(of, std::move(kind), std::move(function), options));
    return *this;
  }

  /// Like `extend`, this form is not kept compatible between releases.
  application& view(std::shared_ptr<const detail::view_source> source) {
    parts_.views.push_back(std::move(source));
    return *this;
  }

  /// Adds the function for a READ whose receiver is { context: "front" }; see touchline/query.hpp.
  template <class Message, class Function>
  application& query(Function function, const query_pool& pool = {}) {
    parts_.queries.push_back(detail::query_adapter<Message>::query(std::move(function), pool));
    return *this;
  }

  /// Answers such a read from a view, without a function. The message's fields select the rows; see
  /// docs/developer/views.md.
  template <class Message, class Row>
  application& list(const touchline::view<Row>& of, const query_pool& pool = {}) {
    parts_.queries.push_back(detail::query_adapter<Message>::list(of.name, pool));
    return *this;
  }

  /// Adds an HTTP route for a file, a stream or HTML, such as "GET /v1/shops/{shop}/orders.csv";
  /// see touchline/route.hpp. The method is GET, which answers HEAD too, POST or DELETE.
  application& route(std::string_view http, route_function function, const route_options& options);

  /// Declares a setting or credential for `effect_attempt::setting`. Its value is never stored.
  application& setting(std::string name, setting_options options = {}) {
    parts_.settings.push_back({std::move(name), std::move(options)});
    return *this;
  }

  /// Sends a message, once per cluster, whenever a cron expression such as "0 6 * * *" matches the
  /// time in a zone such as "Europe/London". In its string fields, {date}, {time} and {timestamp}
  /// stand for the time of the run; see docs/developer/schedules.md.
  template <class Message>
  application& schedule(std::string name, Message message, std::string cron,
                        std::string time_zone = "UTC", missed_runs missed = missed_runs::run_once) {
    parts_.schedules.push_back(
      {std::move(name),
       {number_of<Message>, std::make_shared<const Message>(std::move(message))},
       std::move(cron),
       std::move(time_zone),
       missed});
    return *this;
  }

  /// Sets the program's version, as "1.4.2". The default is the first version of the last revision,
  /// or "0.1.0".
  application& version(std::string text) {
    parts_.version = std::move(text);
    return *this;
  }

  /// Declares that `first_version` introduced what the .proto files mark with `since: number`. A
  /// cluster uses a revision only after `upgrade finish`, so an upgrade can be rolled back.
  /// Revision 1 needs no declaration. Leave out `runtime_revision`, because the cluster records
  /// which features of the runtime it uses. If given, it promises that `first_version` was built
  /// with at least that Touchline release.
  application& revision(uint32_t number, std::string first_version,
                        uint32_t runtime_revision = touchline_0_3) {
    parts_.revisions.push_back({number, std::move(first_version), runtime_revision});
    return *this;
  }

  /// Adds commands, configuration sections or access rules. The extension types are declared
  /// in Touchline's source tree, and are not kept compatible between releases.
  template <class Extension>
  application& extend(std::shared_ptr<const Extension> extension) {
    parts_.extensions[typeid(Extension)] = std::move(extension);
    return *this;
  }

  /// For the runtime.
  const detail::application_parts& parts() const noexcept { return parts_; }

private:
  detail::application_parts parts_;
};

/// The whole program, for `main`: runs the command that the arguments name (`node`, `cluster`,
/// `shell`, `backup` and so on) and returns the exit status. If the application is inconsistent it
/// prints why and returns 2.
int run(const application& app, int argc, char** argv);

} // namespace touchline
