# Drafts and rearrangements of whole leagues.
touchline_tests(scheduling_tests
  TESTS calendar_proposal_test mended_list_test rearrangement_test schedule_draft_test
  LINKS touchline_installed_league)

touchline_node_test(schedule_routes_test schedule_routes_test.mjs)
