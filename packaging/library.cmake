# The component "library": the public headers, the runtime as one archive, and what find_package(Touchline) reads.
set(package_folder lib/cmake/Touchline)

install(DIRECTORY ${PROJECT_SOURCE_DIR}/include/touchline DESTINATION include COMPONENT library)
install(FILES ${touchline_generated}/touchline/errors.pb.h ${touchline_generated}/touchline/options.pb.h
  DESTINATION include/touchline COMPONENT library)
install(TARGETS touchline_catalogue_generator RUNTIME DESTINATION libexec/touchline COMPONENT library)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/examples DESTINATION share/doc/libtouchline-dev COMPONENT library)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/libtouchline-dev RENAME copyright COMPONENT library)

install(FILES $<TARGET_FILE:touchline_testing> $<TARGET_FILE:touchline_hot_runtime> DESTINATION lib COMPONENT library)
if(TOUCHLINE_LEAGUE)
  add_dependencies(touchline touchline_testing)
endif()
get_target_property(testing_link_options touchline_testing INTERFACE_LINK_OPTIONS)

include(CMakePackageConfigHelpers)
configure_file(${CMAKE_CURRENT_LIST_DIR}/TouchlineConfig.cmake.in TouchlineConfig.cmake @ONLY)
write_basic_package_version_file(TouchlineConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/TouchlineConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/TouchlineConfigVersion.cmake
  ${PROJECT_SOURCE_DIR}/cmake/touchline_catalogue.cmake DESTINATION ${package_folder} COMPONENT library)

# CAF and C-Raft go into the archive too, because Debian does not have the versions that the runtime needs. So does libbacktrace.
set(archives ${touchline_runtime_libraries})
list(REMOVE_ITEM archives touchline_testing)
list(TRANSFORM archives REPLACE ".+" "$<TARGET_FILE:\\0>")
list(APPEND archives ${backtrace_library})
install(CODE "
  set(ar [[${CMAKE_AR}]])
  set(archives [[${archives};$<TARGET_FILE:CAF::core>;$<TARGET_FILE:CAF::io>;$<TARGET_FILE:CAF::openssl>;$<TARGET_FILE:touchline_raft>]])"
  COMPONENT library)
install(SCRIPT ${CMAKE_CURRENT_LIST_DIR}/install_archive.cmake COMPONENT library)
