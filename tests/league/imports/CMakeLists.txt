touchline_node_test(import_inputs_test imports/inputs_test.mjs LABELS league)
touchline_node_test(saved_interpretation_test imports/saved_interpretation_test.mjs LABELS api)
touchline_node_test(import_interpretation_test imports/interpretation_test.mjs
  NEEDS /usr/bin/script
  LABELS league)
touchline_node_test(import_plan_check_test imports/plan_check_test.mjs LABELS league)
touchline_node_test(import_dialog_page_test imports/dialog_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(import_cell_values_test imports/cell_values_test.mjs LABELS league)
touchline_node_test(import_limits_test imports/limits_test.mjs LABELS api)
touchline_node_test(import_parts_test imports/parts_test.mjs LABELS league)
touchline_node_test(import_columns_test imports/columns_test.mjs LABELS league)
