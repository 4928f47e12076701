# version_page(SOURCE WORK): gives the page a version, which is a hash of all its files, and writes these files to WORK:
#
#   index.html, shell.html   the page, with the version in place of @page_version@; the server adds no content to the second
#   version.txt              the version, for open pages that look for an update
#   service_worker.js        the worker, with the version and the files to cache in place of @page_version@ and @page_files@
#
# If pack_page() has filled WORK, the worker caches the bundles instead of the modules.

include(${CMAKE_CURRENT_LIST_DIR}/page_imports.cmake)

# Visitors do not download these files in advance, nor those that only they lead to.
set(signed_in_entries app/admin/pages.js app/office.js rules/ties.js signed_in/ officials/ operator/
  "texts/[a-z]+/(parts|server)\\." vendor/uplot)
list(JOIN signed_in_entries | signed_in_entries)

# Sets OUT to the files that the page may load, relative to FOLDER, and OUT_SIGNED_IN to those among them that visitors skip.
function(list_page_files source folder out out_signed_in)
  file(GLOB_RECURSE names RELATIVE ${folder} ${folder}/*)
  list(FILTER names INCLUDE REGEX "\\.(m?js|css|json|svg)$")
  list(FILTER names EXCLUDE REGEX "^(service_worker\\.js|(bundles|tsconfig)\\.json)$|^(packed/)?(embedded|parents)[-.]")
  set(bundles "{}")
  if(EXISTS ${folder}/bundles.json)
    file(READ ${folder}/bundles.json bundles)
    string(JSON bundles GET "${bundles}" outputs)
  endif()
  reachable_page_files(${source} index.html "(['\"])((\\.\\.?|/page)/[^'\"]+)" "^(${signed_in_entries})" public)
  set(all "")
  set(signed_in "")
  foreach(name IN LISTS names)
    if(EXISTS ${folder}/bundles.json AND name MATCHES "\\.m?js$|(^|/)(style|print|tokens)\\.css$" AND NOT name MATCHES "^packed/")
      continue()
    endif()
    list(APPEND all ${name})
    string(JSON bundle ERROR_VARIABLE is_no_bundle GET "${bundles}" ${name})
    if(is_no_bundle)
      set(inputs ${name})
    else()
      string(REGEX MATCHALL "[^\"]+\\.m?js" inputs "${bundle}")
    endif()
    list(FILTER inputs EXCLUDE REGEX "^packed/")
    list(REMOVE_ITEM inputs ${public})
    if(inputs)
      list(APPEND signed_in ${name})
    endif()
  endforeach()
  set(${out} ${all} PARENT_SCOPE)
  set(${out_signed_in} ${signed_in} PARENT_SCOPE)
endfunction()

function(version_page source work)
  if(NOT EXISTS ${work})
    file(COPY ${source}/ DESTINATION ${work})
  endif()
  list_page_files(${source} ${work} names signed_in)
  set(entries "")
  foreach(name IN LISTS names)
    set(folder ${source})
    if(name MATCHES "^packed/|\\.css$")
      set(folder ${work})
    endif()
    file(SHA256 ${folder}/${name} hash)
    string(SUBSTRING ${hash} 0 16 hash)
    set(is_public true)
    if(name IN_LIST signed_in)
      set(is_public false)
    endif()
    list(APPEND entries "[\"/page/${name}\",\"${hash}\",${is_public}]")
  endforeach()
  list(JOIN entries , files)

  file(READ ${work}/index.html html)
  file(READ ${source}/service_worker.js worker)
  string(SHA256 version "${files}${html}${worker}")
  string(SUBSTRING ${version} 0 16 version)

  string(REPLACE @page_version@ ${version} html "${html}")
  string(REPLACE @page_version@ ${version} worker "${worker}")
  string(REPLACE @page_files@ "[${files}]" worker "${worker}")
  file(WRITE ${work}/index.html "${html}")
  file(WRITE ${work}/shell.html "${html}")
  file(WRITE ${work}/service_worker.js "${worker}")
  file(WRITE ${work}/version.txt ${version})
endfunction()
