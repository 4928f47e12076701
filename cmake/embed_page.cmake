# Makes one C++ source of the files of a web page; touchline_page() runs it:
#
#   cmake -D FOLDER=web -D OUTPUT=page.cpp -D FUNCTION=my_page_files -D FILES="index.html;app.js;..." -D INDEX=index.html
#     [-D GZIP=...] [-D ESBUILD=...] -P embed_page.cmake
#
# FILES are relative to FOLDER. The same files give the same source. With GZIP each file is there compressed as well, unless that
# saves nothing. With ESBUILD the page loads packed files; its sources are there to be read. A page with a service_worker.js can
# be installed: see version_page.cmake.
cmake_minimum_required(VERSION 4.4)

# Sets OUT to the declaration of SYMBOL, which holds the bytes of FILE. The assembler reads the file, because CMake needs many
# seconds to write megabytes as literals.
function(included_file symbol file out)
  string(REGEX REPLACE "[\"\\]" "\\\\\\0" quoted "${file}")
  set(${out} "extern \"C\" [[gnu::visibility(\"hidden\")]] const char ${symbol}[];
asm(R\"page(.pushsection .rodata; .globl ${symbol}; ${symbol}: .incbin \"${quoted}\"; .byte 0; .popsection)page\");
" PARENT_SCOPE)
endfunction()

include(${CMAKE_CURRENT_LIST_DIR}/page_texts.cmake)
prepare_page_texts(${FOLDER} ${OUTPUT}.source)
set(FOLDER ${OUTPUT}.source)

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

# Copies, so that the sizes and hashes stay right if a source changes before the compiler runs.
set(served ${OUTPUT}.files)
file(REMOVE_RECURSE ${served})
file(MAKE_DIRECTORY ${served})
set(number 0)
list(SORT FILES)
foreach(name IN LISTS FILES)
  set(file ${FOLDER}/${name})
  if(name IN_LIST written OR (ESBUILD AND name MATCHES "\\.css$"))
    set(file ${work}/${name})
  endif()
  file(COPY_FILE ${file} ${served}/${number})
  math(EXPR number "${number} + 1")
endforeach()
if(GZIP)
  # -n leaves out the name and the time, so that the same file gives the same bytes.
  execute_process(COMMAND ${GZIP} -9nkr ${served} COMMAND_ERROR_IS_FATAL ANY)
endif()

set(arrays "")
set(table "")
set(number 0)
foreach(name IN LISTS FILES)
  set(file ${served}/${number})
  set(symbol ${FUNCTION}_${number})
  file(SHA256 ${file} hash)
  string(SUBSTRING ${hash} 0 16 etag)
  file(SIZE ${file} size)
  included_file(${symbol} ${file} declaration)
  string(APPEND arrays "${declaration}")
  set(compressed "{}")
  if(GZIP)
    file(SIZE ${file}.gz packed_size)
    if(packed_size LESS size)
      included_file(${symbol}_gzip ${file}.gz declaration)
      string(APPEND arrays "${declaration}")
      set(compressed "{${symbol}_gzip, ${packed_size}}")
    endif()
  endif()
  set(path "/page/${name}")
  if(name STREQUAL INDEX)
    set(path "/")
  elseif(name STREQUAL service_worker.js)
    # A service worker controls only the addresses below its own folder.
    set(path "/${name}")
  endif()
  string(APPEND table "  {\"${path}\", {${symbol}, ${size}}, ${compressed}, \"${etag}\"},\n")
  math(EXPR number "${number} + 1")
endforeach()

file(WRITE ${OUTPUT} "// Made of web by cmake/embed_page.cmake.
#include \"nodes/front/page_files.hpp\"

${arrays}
namespace touchline::front {

std::span<const page_file> ${FUNCTION}() {
  static const page_file files[] = {
${table}  };
  return files;
}

} // namespace touchline::front
")
