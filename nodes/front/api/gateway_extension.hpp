// What an application can change about its HTTP gateway. This class is the default. To change it,
// derive from it and pass an instance to application::extend<gateway_extension>.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/front/http/page_file.hpp"

#include <nlohmann/json_fwd.hpp>

#include <memory>
#include <span>
#include <string>
#include <string_view>

namespace touchline::front {

class gateway_hooks;
struct front_configuration;
struct gateway;

/// A query parameter of /v1/events that selects events.
struct event_parameter {
  enum class selects {
    /// Those of a kind of entity, or of the entity at an address.
    entity,
    /// Those that name a key: in the address, in the event, or as the receiver of a message.
    mention,
  };

  const char* name;
  const char* description;
  selects by;
};

/// Stateless and thread safe.
class gateway_extension {
public:
  gateway_extension() = default;
  gateway_extension(const gateway_extension&) = delete;
  gateway_extension& operator=(const gateway_extension&) = delete;
  virtual ~gateway_extension() = default;

  /// Creates the routes and access rules of one running gateway; null for the default ones.
  virtual std::shared_ptr<gateway_hooks> start(gateway& services) const;

  /// The files of the application's web page. The one at "/" replaces the operator's page.
  virtual std::span<const page_file> page() const { return {}; }

  /// Whether the route of a message is served with this configuration.
  virtual bool serves(const message_info& info, const front_configuration& config) const;

  /// Whether visitors can sign up, for GET /v1/first-account.
  virtual bool offers_sign_up(const front_configuration&) const { return false; }

  /// The filters of /v1/events besides `message`. The default is `entity`.
  virtual std::span<const event_parameter> event_parameters() const;

  /// The description of fields with this name that have no comment; empty for none.
  virtual std::string_view text_of_name(std::string_view name) const;

  /// Adds to the schema of a message's field.
  virtual void describe_field(const google::protobuf::FieldDescriptor& field,
                              nlohmann::json& schema) const;

  /// Makes last changes to the OpenAPI document.
  virtual void complete_document(nlohmann::json& document) const;
};

/// The extension of this process's application.
const gateway_extension& installed_gateway_extension();

} // namespace touchline::front
