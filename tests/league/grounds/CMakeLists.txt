# Clubs, grounds and double bookings.
touchline_tests(grounds_tests TESTS clashes_test clubs_and_grounds_test LINKS touchline_installed_league)

touchline_node_test(double_booking_test double_booking_test.mjs)
touchline_node_test(closed_pitch_test closed_pitch_test.mjs)
