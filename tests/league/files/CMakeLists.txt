# Reading season files and spreadsheets.
touchline_tests(league_files_tests BATCH 6
  PREFIX league_
  TESTS cell_values_test file_formats_test file_layouts_test file_seasons_test located_json_test match_table_test plan_check_test
    season_file_test season_label_test season_parts_test season_reader_test stage_roles_test team_matching_test team_names_test
    text_encoding_test workbook_test written_values_test
  LINKS touchline_league
  LABELS league)
