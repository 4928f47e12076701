# Entry forms, applications, and clubs' answers for next season.
touchline_node_test(entry_applications_test applications_test.mjs LABELS api)
touchline_node_test(entry_approval_test approval_test.mjs LABELS api)
touchline_node_test(entry_places_test places_test.mjs LABELS api)
touchline_node_test(entry_cancellation_test cancellation_test.mjs LABELS api)
