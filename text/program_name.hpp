// The name of the running application, for messages that tell the user what to type.
#pragma once

#include <string>

namespace touchline {

/// "touchline" until an application is installed.
const std::string& program_name();

/// Before any thread starts. `install` in nodes/application/ calls this.
void set_program_name(std::string name);

} // namespace touchline
