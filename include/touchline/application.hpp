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

namespace detail {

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
};

} // namespace detail

/// The runtime revision of Touchline 0.3, the first version that is a library.
inline constexpr uint32_t touchline_0_3 = 3;

/// The runtime revision of Touchline 0.4.
inline constexpr uint32_t touchline_0_4 = 4;

/// Describes an application. A process runs one.
class application {
public:
  /// `name` is the program's name: 1 to 64 lower case letters, digits, hyphens and points. Data
  /// directories, backups and peers carry it, and those of other applications are rejected, so it
  /// can never change.
  application(std::string name, message_catalogue messages) : parts_{std::move(name), messages} {}

  /// Adds an entity type; see touchline/entity.hpp.
  template <class Entity>
  application& entity() {
    parts_.kinds.push_back(actors::kind_of_context<Entity>());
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
  /// Revision 1 needs no declaration. `runtime_revision` is that of the Touchline release which
  /// `first_version` was built with. If the last revision names an earlier release, the additions
  /// of this release are used at once, without waiting for `upgrade finish`.
  application& revision(uint32_t number, std::string first_version,
                        uint32_t runtime_revision = touchline_0_3) {
    parts_.revisions.push_back({number, std::move(first_version), runtime_revision});
    return *this;
  }

  /// Adds hand-written routes, commands, settings or access rules. The extension types are declared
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
