#include "text/program_name.hpp"

#include <utility>

namespace touchline {

namespace {

std::string& name_of_process() {
  static std::string name = "touchline";
  return name;
}

} // namespace

const std::string& program_name() {
  return name_of_process();
}

void set_program_name(std::string name) {
  name_of_process() = std::move(name);
}

} // namespace touchline
