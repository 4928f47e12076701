# nodes/command_line/: the program: its options, and one file for each family of commands.
touchline_library(command_line HEADERS actor
  LINKS touchline_backup touchline_front touchline_shell touchline_simulation touchline_tenants CLI11::CLI11)
