# nodes/shell/: the terminal program.
touchline_library(shell HEADERS actor LEVEL cold
  LINKS touchline_reports touchline_subscriptions)
target_link_libraries(touchline_shell PRIVATE PkgConfig::edit)
