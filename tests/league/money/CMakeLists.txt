# Club accounts, fines and reminders, on real servers.
touchline_node_test(bank_statements_test bank_statements_test.mjs LABELS api)
touchline_node_test(currency_decimals_test currency_decimals_test.mjs LABELS api)
touchline_node_test(club_accounts_test club_accounts_test.mjs LABELS api)
touchline_node_test(money_corrections_test money_corrections_test.mjs LABELS api)
touchline_node_test(closed_years_test closed_years_test.mjs LABELS api)
touchline_node_test(fine_tariff_test fine_tariff_test.mjs LABELS api)
touchline_node_test(payment_reminders_test payment_reminders_test.mjs LABELS api)
touchline_node_test(undone_charges_test undone_charges_test.mjs LABELS api)

# The treasury and its teams, without actors.
touchline_test(fine_identity_test SOURCES fine_identity_test.cpp LINKS touchline_installed_league)
