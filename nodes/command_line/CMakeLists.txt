# nodes/command_line/: the program: its options, and one file for each family of commands.
touchline_room(command_line HEADERS actor OPTIMIZED little BATCH 18
  SOURCES
    account_command_line.cpp
    account_commands.cpp
    audit_command.cpp
    cluster_commands.cpp
    command_line.cpp
    config_check.cpp
    dead_letter_commands.cpp
    end_signals.cpp
    event_export.cpp
    flow_commands.cpp
    front_command.cpp
    inspection_command_line.cpp
    launcher.cpp
    marked_output.cpp
    membership_command_line.cpp
    membership_commands.cpp
    message_commands.cpp
    program.cpp
    pyramid_commands.cpp
    run_node.cpp
    season_command_line.cpp
    season_commands.cpp
    shell_command_line.cpp
    simulation_command.cpp
    terminal_page.cpp
    backup_commands.cpp
    fixtures_command.cpp
    forecast_command.cpp
    installed_file.cpp
    reading_options.cpp
    server_setup.cpp
    service_notice.cpp
    setup_command.cpp
    upgrade_command.cpp
    file_check.cpp
    page_setup.cpp
    service_user.cpp
    settings_text.cpp
  LINKS touchline_backup touchline_front touchline_shell touchline_simulation CLI11::CLI11)

add_executable(touchline main.cpp)
target_link_libraries(touchline PRIVATE touchline_command_line touchline_allocator touchline_warnings)
# Its symbols are two thirds of it, and nothing reads them: whoever needs them builds the debug preset.
target_link_options(touchline PRIVATE $<$<CONFIG:Release>:-s>)
