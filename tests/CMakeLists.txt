# The folders mirror the source tree.
add_subdirectory(support)
add_subdirectory(runtime)
add_subdirectory(league)
add_subdirectory(browser)
add_subdirectory(system)
