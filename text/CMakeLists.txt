# text/: helpers for text that both the runtime and the league's rules use.
touchline_library(text HEADERS standard OPTIMIZED little LINKS tl::expected PkgConfig::icu)
