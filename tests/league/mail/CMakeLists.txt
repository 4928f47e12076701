# Emails, and their delivery to a real mail server.
touchline_tests(mail_tests TESTS league_mail_test letter_test smtp_connection_test LINKS touchline_installed_league)

touchline_tests(served_mail_tests TESTS league_effects_test mail_test week_of_mail_test
  LINKS touchline_installed_league touchline_http_client LABELS front)

touchline_test(mail_cluster_test SOURCES mail_cluster_test.cpp LINKS touchline_served_cluster LABELS cluster TIMEOUT 600)
add_dependencies(mail_cluster_test touchline)
