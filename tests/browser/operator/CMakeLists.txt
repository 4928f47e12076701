# The web app on a real cluster, and the operator's pages.
touchline_browser_test(demo_cluster_page_test demo_page_test.mjs LABELS cluster)
touchline_browser_test(effects_page_test effects_test.mjs NEEDS effects_shop LABELS cluster)
touchline_browser_test(inspection_page_test inspection_test.mjs NEEDS effects_shop LABELS cluster)
touchline_browser_test(operator_page_test operator_test.mjs NEEDS bank LABELS cluster)
touchline_browser_test(page_test page_test.mjs LABELS cluster)
touchline_browser_test(sandbox_page_test sandbox_page_test.mjs LABELS cluster)
touchline_browser_test(top_page_test top_page_test.mjs NEEDS bank LABELS cluster)
touchline_browser_test(upgrade_page_test upgrade_test.mjs LABELS cluster)
touchline_browser_test(workflows_page_test workflows_test.mjs NEEDS faulty_trips LABELS cluster)
touchline_browser_test(zones_page_test zones_page_test.mjs LABELS cluster)
# The stored cluster has fixed ports, and other tests start it too.
set_tests_properties(upgrade_page_test PROPERTIES RESOURCE_LOCK stored_cluster_ports)
