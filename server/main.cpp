// Nothing but this stands outside of the library, where CLI11 would be compiled once more.
#include "nodes/command_line/program.hpp"

int main(int argc, char** argv) {
  return touchline::nodes::run_program(argc, argv);
}
