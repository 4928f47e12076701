# Each folder of nodes/ with all of its objects, and with nothing but the libraries that it names: a call of what stands above
# it does not link. Only that is tested: the programs are never run.
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/links_alone.cpp "int main() {}\n")
foreach(folder consensus configuration security telemetry records forecasts cluster access backup simulation seasons mail front shell
    command_line)
  add_executable(${folder}_links_alone ${CMAKE_CURRENT_BINARY_DIR}/links_alone.cpp)
  set_target_properties(${folder}_links_alone PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_link_libraries(${folder}_links_alone PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,touchline_${folder}>)
endforeach()
