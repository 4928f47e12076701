# nodes/reports/: one function for each operator's command, shared by the command line, the shell and the HTTP gateway.
touchline_library(reports HEADERS actor LEVEL cold LINKS touchline_access)
