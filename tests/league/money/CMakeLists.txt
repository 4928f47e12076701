# Club accounts, fines and reminders, on real servers.
touchline_node_test(club_accounts_test club_accounts_test.mjs LABELS api)
touchline_node_test(fine_tariff_test fine_tariff_test.mjs LABELS api)
touchline_node_test(payment_reminders_test payment_reminders_test.mjs LABELS api)
