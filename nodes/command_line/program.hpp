// The program: reads the command line and runs what it says.
#pragma once

namespace touchline::nodes {

/// Takes the arguments of `main` and returns its exit status.
int run_program(int argc, char** argv);

} // namespace touchline::nodes
