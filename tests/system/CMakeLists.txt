# Many features and faults together, on real processes.
touchline_node_test(ledger_test system/ledger_test.mjs LABELS cluster)
touchline_busy_tests(ledger_test)
