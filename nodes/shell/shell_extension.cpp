#include "nodes/shell/shell_extension.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_application.hpp"

namespace touchline::shell {

std::string shell_extension::example_kind() const {
  for (const auto& kind : nodes::installed_application().kinds)
    if (const auto* context = catalogue_data::context_of_kind(kind.name);
        context && !context->is_built_in)
      return kind.name;
  return "KIND";
}

const shell_extension& application_shell() {
  return nodes::extension<shell_extension>();
}

} // namespace touchline::shell
