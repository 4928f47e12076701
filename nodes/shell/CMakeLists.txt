# nodes/shell/: the terminal program.
touchline_room(shell HEADERS actor OPTIMIZED little BATCH 20
  SOURCES
    action_family.cpp
    actor_family.cpp
    cluster_family.cpp
    command.cpp
    completion.cpp
    flow_drawing.cpp
    help.cpp
    history_file.cpp
    league_family.cpp
    line_editor.cpp
    message_examples.cpp
    record_family.cpp
    report.cpp
    session.cpp
    shell.cpp
    shell_family.cpp
    terminal.cpp
    text_table.cpp
    words.cpp
  LINKS touchline_seasons)
target_link_libraries(touchline_shell PRIVATE PkgConfig::edit)
