# Alerts that reach the operator by email, from the server itself and through Alertmanager.
touchline_tests(alert_tests TESTS alert_book_test LINKS touchline_installed_league)

touchline_node_test(alert_emails_test alert_emails_test.mjs LABELS cluster)
touchline_node_test(alertmanager_test alertmanager_test.mjs NEEDS /usr/bin/prometheus /usr/bin/prometheus-alertmanager LABELS cluster)
