// GCC 12's std::stable_sort calls a function that its own library deprecates, and Clang reports it.
#pragma once

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
#include <algorithm>
#pragma GCC diagnostic pop
