# Who may see which data about people.
touchline_tests(privacy_tests TESTS disclosure_test export_html_test people_test visibility_test LINKS touchline_installed_league)
