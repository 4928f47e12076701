# Makes one C++ source of the files of a web page; touchline_page() runs it:
#
#   cmake -D FOLDER=web -D OUTPUT=page.cpp -D FUNCTION=my_page_files -D FILES="index.html;app.js;..." -D INDEX=index.html
#     [-D GZIP=...] [-D ESBUILD=...] -P embed_page.cmake
#
# FILES are relative to FOLDER. The same files give the same source. With GZIP each file is there compressed as well, unless that
# saves nothing. With ESBUILD the page loads packed files; its sources are there to be read. A page with a service_worker.js can
# be installed: see version_page.cmake.
cmake_minimum_required(VERSION 3.25)

# The bytes of a file as a string literal, which compiles far faster than a list of numbers.
function(read_bytes file out_bytes out_size)
  file(SIZE ${file} size)
  file(READ ${file} bytes HEX)
  string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
  set(${out_bytes} "\"${bytes}\"" PARENT_SCOPE)
  set(${out_size} ${size} PARENT_SCOPE)
endfunction()

set(work ${OUTPUT}.page)
file(REMOVE_RECURSE ${work})
if(ESBUILD)
  include(${CMAKE_CURRENT_LIST_DIR}/pack_page.cmake)
  pack_page(${FOLDER} ${work})
  file(GLOB packed_files RELATIVE ${work} ${work}/packed/*)
  list(APPEND FILES ${packed_files})
endif()

# The files that the build writes, which are taken from the work folder.
set(written ${packed_files})
if(ESBUILD)
  list(APPEND written index.html embedded.html parents.html)
endif()
if(service_worker.js IN_LIST FILES)
  include(${CMAKE_CURRENT_LIST_DIR}/version_page.cmake)
  version_page(${FOLDER} ${work})
  list(APPEND FILES version.txt shell.html)
  list(APPEND written index.html shell.html service_worker.js version.txt)
endif()

set(arrays "")
set(table "")
set(number 0)
list(SORT FILES)
foreach(name IN LISTS FILES)
  set(file ${FOLDER}/${name})
  if(name IN_LIST written OR (ESBUILD AND name MATCHES "\\.css$"))
    set(file ${work}/${name})
  endif()
  file(SHA256 ${file} hash)
  string(SUBSTRING ${hash} 0 16 etag)
  read_bytes(${file} bytes size)
  string(APPEND arrays "const char plain_${number}[] = ${bytes};\n")
  set(compressed "{}")
  if(GZIP)
    # -n: neither name nor time, so that the same file gives the same bytes.
    execute_process(COMMAND ${GZIP} -9nc ${file} OUTPUT_FILE ${OUTPUT}.gz COMMAND_ERROR_IS_FATAL ANY)
    read_bytes(${OUTPUT}.gz packed packed_size)
    file(REMOVE ${OUTPUT}.gz)
    if(packed_size LESS size)
      string(APPEND arrays "const char packed_${number}[] = ${packed};\n")
      set(compressed "{packed_${number}, ${packed_size}}")
    endif()
  endif()
  set(path "/page/${name}")
  if(name STREQUAL INDEX)
    set(path "/")
  elseif(name STREQUAL service_worker.js)
    # A service worker controls only the addresses below its own folder.
    set(path "/${name}")
  endif()
  string(APPEND table "  {\"${path}\", {plain_${number}, ${size}}, ${compressed}, \"${etag}\"},\n")
  math(EXPR number "${number} + 1")
endforeach()

file(WRITE ${OUTPUT} "// Made of web by cmake/embed_page.cmake.
#include \"nodes/front/page_files.hpp\"

#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace touchline::front {

namespace {

${arrays}
} // namespace

std::span<const page_file> ${FUNCTION}() {
  static const page_file files[] = {
${table}  };
  return files;
}

} // namespace touchline::front
")
