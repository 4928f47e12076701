# nodes/: the runtime's process. Each folder is a library that links only those above it here.
add_subdirectory(consensus)       # agreement on a log
add_subdirectory(application)     # the application that the process runs
add_subdirectory(configuration)   # what a file or an option can set
add_subdirectory(security)        # accounts, passwords, tokens, certificates
add_subdirectory(telemetry)       # metrics, traces
add_subdirectory(records)         # what is stored, read back
add_subdirectory(views)           # rows that are derived from states
add_subdirectory(cluster)         # one node among others
add_subdirectory(access)          # how a program reaches its entities
add_subdirectory(reports)         # the results of operators' commands
add_subdirectory(erasure)         # finding and erasing people
add_subdirectory(subscriptions)   # feeds for durable subscriptions
add_subdirectory(backup)          # backups and restores
add_subdirectory(tenants)         # one tenant as a file
add_subdirectory(simulation)      # whole clusters in one process, and the test kit
add_subdirectory(front)           # the HTTP gateway
add_subdirectory(shell)           # the admin shell
add_subdirectory(command_line)    # options and commands
