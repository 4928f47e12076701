# Each library of the runtime with all of its objects, and with nothing but the libraries that it names: a call into a higher layer or
# into the league does not link. Only that is tested: the programs are never run.
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/links_alone.cpp "int main() {}\n")
foreach(library IN LISTS touchline_runtime_libraries)
  add_executable(${library}_links_alone ${CMAKE_CURRENT_BINARY_DIR}/links_alone.cpp)
  set_target_properties(${library}_links_alone PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_link_libraries(${library}_links_alone PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,${library}>)
endforeach()
