# The long run itself is tools/soak.mjs.
touchline_node_test(soak_test soak_test.mjs LABELS cluster)
