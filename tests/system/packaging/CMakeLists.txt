# The installed program, used as on another machine.
foreach(suite install server_files setup upgrade)
  touchline_node_test(packaging_${suite}_test ${suite}_test.mjs LABELS install)
endforeach()

# The label "packaging" is for tests that build a package or a bare system.
foreach(suite manual package)
  touchline_node_test(packaging_${suite}_test ${suite}_test.mjs LABELS packaging)
endforeach()
touchline_add_test(packaging_bare_root_test ${CMAKE_CURRENT_SOURCE_DIR}/bare_root_test ${CMAKE_BINARY_DIR})
touchline_test_properties(packaging_bare_root_test 900 packaging)
set_tests_properties(packaging_bare_root_test PROPERTIES SKIP_RETURN_CODE 77)

# The files of tools/release.
set(archive_needs /lib/ld-musl-x86_64.so.1 page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell)
set(image_needs /usr/bin/umoci)
set(compose_needs /usr/bin/umoci /usr/bin/caddy /usr/bin/pebble release-tools/bin/docker-compose)
foreach(suite archive image compose)
  touchline_add_test(packaging_${suite}_test ${CMAKE_CURRENT_SOURCE_DIR}/own_network ${PROJECT_SOURCE_DIR}/tests/run_node_test
    system/packaging/${suite}_test.mjs /lib64/ld-linux-x86-64.so.2 /usr/sbin/dnsmasq ${${suite}_needs})
  touchline_test_properties(packaging_${suite}_test 900 packaging)
  set_tests_properties(packaging_${suite}_test PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "TOUCHLINE_BINARY_DIR=${CMAKE_BINARY_DIR}")
  # A sanitizer's library must be loaded first, and needs its options from the environment.
  if(TOUCHLINE_SANITIZE)
    set_tests_properties(packaging_${suite}_test PROPERTIES DISABLED ON)
  endif()
endforeach()
