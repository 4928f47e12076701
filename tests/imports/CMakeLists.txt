touchline_node_test(import_inputs_test imports/inputs_test.mjs LABELS league)
