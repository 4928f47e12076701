# Read by CAF's own project() call when setup/caf configures it: dozens of CAF's sources are compiled as one, so that its headers
# are read a few times only. These define a name that an earlier source of the same batch defines as well.
cmake_language(DEFER CALL set_source_files_properties
  ${CMAKE_SOURCE_DIR}/libcaf_core/src/binary_serializer.cpp ${CMAKE_SOURCE_DIR}/libcaf_core/src/json_reader.cpp
  TARGET_DIRECTORY libcaf_core PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
cmake_language(DEFER CALL set_source_files_properties
  ${CMAKE_SOURCE_DIR}/libcaf_io/src/io/network/native_socket.cpp
  TARGET_DIRECTORY libcaf_io PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# It is built after the core, and would leave a processor idle as one batch.
cmake_language(DEFER CALL set_target_properties libcaf_io PROPERTIES UNITY_BUILD_BATCH_SIZE 16)
