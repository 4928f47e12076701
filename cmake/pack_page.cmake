# pack_page(SOURCE WORK): copies the page to the folder WORK, joins its modules to a few files in WORK/packed, and lets its HTML
# name those. A browser asks for six files at a time, so twenty modules cost a phone four round trips. The names have a hash of
# the content. Needs ESBUILD, the program.
include(${CMAKE_CURRENT_LIST_DIR}/page_imports.cmake)

function(pack_page source work)
  file(REMOVE_RECURSE ${work})
  file(COPY ${source}/ DESTINATION ${work})
  set(esbuild ${ESBUILD} --bundle --minify --format=esm --charset=utf8 --log-level=error --outdir=packed
    --entry-names=[name]-[hash])
  execute_process(COMMAND ${esbuild} embedded.js parents.js first.js style.css WORKING_DIRECTORY ${work}
    COMMAND_ERROR_IS_FATAL ANY)

  # Style sheets that are loaded on demand keep their addresses. The runtime's are embedded separately, as they are.
  file(GLOB_RECURSE sheets RELATIVE ${source} ${source}/*.css)
  list(FILTER sheets EXCLUDE REGEX "^(components|operator|vendor)/|^(style|first_view|print)\\.css$")
  execute_process(COMMAND ${ESBUILD} --minify --charset=utf8 --log-level=error --outbase=. --outdir=${work} ${sheets}
    WORKING_DIRECTORY ${source} COMMAND_ERROR_IS_FATAL ANY)

  # esbuild makes a file of each set of modules that the same pages need. When every page that is loaded later needs all of the
  # first view, that is one file.
  reachable_page_files(${source} app.js "[\n ](import|from) '(\\.[^']+)'" "^(components|texts)/" modules)
  foreach(module IN LISTS modules)
    page_references(${source} ${module} "(import)\\('([^']+)'" later)
    foreach(page IN LISTS later)
      file(APPEND ${work}/${page} "\nimport \"${work}/app.js\";\n")
    endforeach()
  endforeach()
  execute_process(COMMAND ${esbuild} --splitting --chunk-names=[hash] --metafile=bundles.json app.js WORKING_DIRECTORY ${work}
    COMMAND_ERROR_IS_FATAL ANY)
  # What is left of app.js only imports that file.
  file(GLOB app ${work}/packed/app-*.js)
  file(READ ${app} text)
  if(NOT text MATCHES "^import\"\\./([^\"]+)\";\n$")
    message(FATAL_ERROR "esbuild made more than one file of the page's first view: ${text}")
  endif()
  set(first_view ${CMAKE_MATCH_1})
  file(REMOVE ${app})

  foreach(html index.html embedded.html parents.html)
    file(READ ${work}/${html} text)
    string(REPLACE /page/app.js /page/packed/${first_view} text "${text}")
    foreach(name embedded.js parents.js first.js style.css)
      string(REPLACE . -*. pattern ${name})
      file(GLOB packed RELATIVE ${work} ${work}/packed/${pattern})
      string(REPLACE /page/${name} /page/${packed} text "${text}")
    endforeach()
    file(WRITE ${work}/${html} "${text}")
  endforeach()
endfunction()
