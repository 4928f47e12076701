# Makes a C++ source of the library that simulated processes preload:
#
#   cmake -D LIBRARY=libtouchline_guest.so -D OUTPUT=guest_library.cpp -P embed_guest.cmake
file(SHA256 ${LIBRARY} guest_hash)
configure_file(${CMAKE_CURRENT_LIST_DIR}/../nodes/simulation/world/guest_library.cpp.in ${OUTPUT} @ONLY)
file(TOUCH ${OUTPUT})
