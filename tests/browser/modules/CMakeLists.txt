# The web app's modules, styles and texts. These tests need no browser.
touchline_node_test(design_tokens_test design_tokens_test.mjs NEEDS page-test/node_modules/css-tree LABELS page)
touchline_node_test(old_browsers_test old_browsers_test.mjs NEEDS page-test/node_modules/css-tree /usr/bin/esbuild LABELS page)
touchline_node_test(page_layers_test page_layers_test.mjs LABELS page)
touchline_node_test(page_match_rules_test match_rules_test.mjs LABELS page)
touchline_node_test(page_texts_test texts_test.mjs LABELS page)
touchline_node_test(pasted_squad_test pasted_squad_test.mjs LABELS page)
touchline_node_test(pasted_teams_test pasted_teams_test.mjs LABELS page)
touchline_node_test(referee_plan_test referee_plan_test.mjs LABELS page)
