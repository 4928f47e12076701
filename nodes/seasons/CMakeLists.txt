# nodes/seasons/: plays seasons and pyramids, and shows their tables.
touchline_room(seasons HEADERS actor OPTIMIZED little BATCH 25
  SOURCES
    drawn_result.cpp
    outcome_check.cpp
    pace.cpp
    play_off_list.cpp
    progress.cpp
    pyramid_model.cpp
    pyramid_player.cpp
    pyramid_report.cpp
    season_client.cpp
    season_importer.cpp
    season_messages.cpp
    season_plan.cpp
    season_player.cpp
    season_undo.cpp
    season_update.cpp
    simulated_league.cpp
    table_format.cpp
    update_text.cpp
    fixture_matching.cpp
    import_rules.cpp
    league_grounds.cpp
    local_times.cpp
    rules_update.cpp
    season_split.cpp
    wished_list.cpp
  LINKS touchline_access PkgConfig::xxhash)
