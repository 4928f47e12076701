# nodes/command_line/: the program: its options, and one file for each family of commands.
# Every start defines the options of all commands, with the first copy of CLI11's functions that the linker finds.
touchline_batch(hot command_line)
touchline_batch(cold . commands)
touchline_batch(cold serving setup)
touchline_batch(warm embedding)
touchline_library(command_line HEADERS actor LEVEL cold
  LINKS touchline_backup touchline_front touchline_shell touchline_tenants touchline_world CLI11::CLI11)
