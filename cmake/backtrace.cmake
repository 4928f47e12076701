# touchline_backtrace: libbacktrace, which gives stack traces their function names. Debian's GCC comes with it, but not every
# other build of GCC does. Without it, stack traces have offsets for addr2line.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libbacktrace.a
  OUTPUT_VARIABLE backtrace_library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
if(NOT IS_ABSOLUTE ${backtrace_library})
  set(backtrace_library /usr/lib/gcc/${CMAKE_LIBRARY_ARCHITECTURE}/12/libbacktrace.a)
endif()
cmake_path(NORMAL_PATH backtrace_library)
cmake_path(GET backtrace_library PARENT_PATH backtrace_folder)

if(EXISTS ${backtrace_library} AND EXISTS ${backtrace_folder}/include/backtrace.h)
  # The header is copied, because the others in its folder belong to one compiler.
  configure_file(${backtrace_folder}/include/backtrace.h ${PROJECT_BINARY_DIR}/backtrace/backtrace.h COPYONLY)
  add_library(touchline_backtrace STATIC IMPORTED GLOBAL)
  set_target_properties(touchline_backtrace PROPERTIES
    IMPORTED_LOCATION ${backtrace_library} INTERFACE_INCLUDE_DIRECTORIES ${PROJECT_BINARY_DIR}/backtrace)
else()
  message(STATUS "The compiler has no libbacktrace, so stack traces will have offsets instead of function names")
  unset(backtrace_library)
  add_library(touchline_backtrace INTERFACE)
  target_compile_definitions(touchline_backtrace INTERFACE TOUCHLINE_NO_LIBBACKTRACE)
endif()
