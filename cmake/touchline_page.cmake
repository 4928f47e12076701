# touchline_page(OUTPUT_VARIABLE FUNCTION NAME INDEX FILE [PACKED] FILES FILE...): generates a source that defines
# `std::span<const page_file> touchline::front::NAME()`. Files are relative to web/ and are served below /page/; INDEX is served at /.
# With PACKED, esbuild bundles the league's page. Without gzip or esbuild the files are served as they are.
find_program(TOUCHLINE_GZIP gzip)
find_program(TOUCHLINE_ESBUILD esbuild)

function(touchline_page output_variable)
  cmake_parse_arguments(page "PACKED" "FUNCTION;INDEX" "FILES" ${ARGN})
  set(folder ${PROJECT_SOURCE_DIR}/web)
  set(scripts ${PROJECT_SOURCE_DIR}/cmake)
  # Only the type check reads these.
  list(FILTER page_FILES EXCLUDE REGEX "\\.d\\.m?ts$|^tsconfig\\.json$")
  list(TRANSFORM page_FILES PREPEND ${folder}/ OUTPUT_VARIABLE sources)
  set(esbuild "")
  if(page_PACKED AND TOUCHLINE_ESBUILD)
    set(esbuild ${TOUCHLINE_ESBUILD})
  endif()
  if(page_PACKED)
    # The bundles and the version also depend on the modules that the files import.
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*)
    list(APPEND sources ${scripts}/pack_page.cmake ${scripts}/page_imports.cmake ${scripts}/version_page.cmake)
  endif()
  set(output ${CMAKE_CURRENT_BINARY_DIR}/${page_FUNCTION}.cpp)
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} -D FOLDER=${folder} -D OUTPUT=${output} -D "FILES=${page_FILES}" -D INDEX=${page_INDEX}
      -D FUNCTION=${page_FUNCTION} -D "ESBUILD=${esbuild}" -D "GZIP=$<$<BOOL:${TOUCHLINE_GZIP}>:${TOUCHLINE_GZIP}>"
      -P ${scripts}/embed_page.cmake
    DEPENDS ${sources} ${scripts}/embed_page.cmake ${scripts}/page_texts.cmake
    COMMENT "Embedding web/${page_INDEX} and its files" VERBATIM)
  set(${output_variable} ${output} PARENT_SCOPE)
endfunction()
