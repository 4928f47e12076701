# What is installed, and the Debian package of it. "cmake --install build --prefix PREFIX" and tools/package need the program alone.
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME server)
install(TARGETS touchline RUNTIME DESTINATION bin)
# The program needs its compiler's C++ library, which is newer than that of Debian 12. install.cmake puts it in this folder.
set_target_properties(touchline PROPERTIES INSTALL_RPATH $ORIGIN/../lib/touchline BUILD_WITH_INSTALL_RPATH ON)
install(FILES licences/gcc.txt DESTINATION share/doc/touchline)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/data DESTINATION share/touchline)
install(FILES touchline.bash DESTINATION share/bash-completion/completions RENAME touchline)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs/ DESTINATION share/doc/touchline)
install(FILES ${PROJECT_SOURCE_DIR}/CHANGELOG.md DESTINATION share/doc/touchline)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/touchline RENAME copyright)
# The rest has paths in it that follow from the prefix, which is known when it is installed.
install(CODE "
  set(source [[${PROJECT_SOURCE_DIR}]])
  set(compiler [[${CMAKE_CXX_COMPILER}]])
  set(strip [[${CMAKE_STRIP}]])
  set(program [[$<TARGET_FILE:touchline>]])")
install(SCRIPT install.cmake)

include(library.cmake)

set(CPACK_GENERATOR DEB)
set(CPACK_INSTALL_CMAKE_PROJECTS ${PROJECT_BINARY_DIR} touchline server /)
set(CPACK_PACKAGE_NAME touchline)
set(CPACK_PACKAGE_VENDOR Touchline)
set(CPACK_PACKAGE_CONTACT "Touchline <touchline@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "server for running football leagues")
set(CPACK_PACKAGE_DESCRIPTION "Manages fixtures, results, tables, transfers and finances, with a website
and an HTTP API. It runs as a single process, or as a cluster that keeps
working when a node fails.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# The user, the authorities of mail servers and buckets, the question before data are deleted, /bin/kill for "systemctl reload",
# and the time zones of leagues.
set(CPACK_DEBIAN_PACKAGE_DEPENDS "adduser, ca-certificates, debconf (>= 0.5) | debconf-2.0, procps, tzdata")
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/same_times.cmake)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA)
foreach(file conffiles postinst prerm postrm templates)
  list(APPEND CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_SOURCE_DIR}/debian/${file})
endforeach()
# Nobody needs the tests for a package.
set(CMAKE_SKIP_PACKAGE_ALL_DEPENDENCY ON)
include(CPack)
configure_file(CPackLibraryConfig.cmake.in ${PROJECT_BINARY_DIR}/CPackLibraryConfig.cmake @ONLY)
