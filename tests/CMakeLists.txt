set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_SOURCE_DIR}/memory_folder.cmake)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS costs.txt)

# The folders mirror the source tree.
add_subdirectory(support)
add_subdirectory(runtime)
add_subdirectory(league)
add_subdirectory(browser)
add_subdirectory(system)
