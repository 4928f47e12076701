touchline_tests(league_tests
  PREFIX league_
  TESTS cell_values_test
    counter_draw_test fixture_list_test forecast_test generator_test located_json_test match_model_test match_table_test official_tables_test
    rules_test season_file_test season_label_test season_outlook_test season_parts_test season_reader_test season_rules_test squad_life_test table_test team_matching_test
    team_names_test text_encoding_test workbook_test written_values_test timetable_test wishes_test club_fortunes_test
    file_layouts_test club_wishes_test
    file_seasons_test
    stage_roles_test
    plan_check_test
  LINKS touchline_league
  LABELS league)
