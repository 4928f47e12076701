# nodes/: the process. Each folder is a library that links only those above it here.
add_subdirectory(consensus)       # agreement on a log
add_subdirectory(configuration)   # what a file or an option can set
add_subdirectory(security)        # accounts, passwords, tokens, certificates
add_subdirectory(telemetry)       # metrics, traces
add_subdirectory(records)         # what is stored, read back
add_subdirectory(forecasts)       # how seasons will end
add_subdirectory(cluster)         # one node among others
add_subdirectory(access)          # the way from a program to a league
add_subdirectory(backup)          # backups, and leagues made of them
add_subdirectory(simulation)      # whole clusters in one process
add_subdirectory(seasons)         # plays seasons, shows tables
add_subdirectory(mail)            # letters to people
add_subdirectory(front)           # the league over HTTP, and its page
add_subdirectory(shell)           # the terminal program
add_subdirectory(command_line)    # main, options, commands
