// The log as a precompiled header has it. Version 9 of fmt would compile all its formatting again
// in every source that logs; cmake/formatting.cpp does it once.
#pragma once

#include <spdlog/spdlog.h>

#if FMT_VERSION / 10000 == 9
extern template void fmt::detail::vformat_to<char>(fmt::detail::buffer<char>&, fmt::string_view,
                                                   fmt::format_args, fmt::detail::locale_ref);
#endif
