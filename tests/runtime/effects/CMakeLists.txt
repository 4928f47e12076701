# Effects on real nodes, with the application in shop.cpp.
touchline_catalogue(shop_messages shop.proto)
add_executable(effects_shop shop.cpp)
target_link_libraries(effects_shop PRIVATE shop_messages)
foreach(target shop_messages effects_shop)
  target_compile_options(${target} PRIVATE -O0)
endforeach()

touchline_node_test(effect_settings_test settings_test.mjs NEEDS effects_shop)
touchline_node_test(many_targets_test many_targets_test.mjs NEEDS effects_shop LABELS cluster)
touchline_node_test(running_effects_test running_test.mjs NEEDS effects_shop LABELS cluster)
touchline_node_test(sent_replies_test sent_replies_test.mjs NEEDS effects_shop)
touchline_node_test(stored_effects_test stored_test.mjs NEEDS effects_shop LABELS cluster)
touchline_node_test(real_rates_test rates_test.mjs NEEDS effects_shop LABELS cluster)

# Rates and keys on simulated clusters.
touchline_catalogue(rates_messages rates.proto)
touchline_tests(rate_tests TESTS effect_keys_test effect_rates_test rate_leaders_test
  SOURCES rates_application.cpp LINKS rates_messages touchline_testing)
