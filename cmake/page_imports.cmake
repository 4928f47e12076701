# Follows the references between the page's files. Paths are relative to the page's folder.
include_guard()

# Sets OUT to the files that FILE names in the second group of PATTERN, by a relative path or by an address below /page/.
function(page_references folder file pattern out)
  file(READ ${folder}/${file} text)
  # A type annotation may import a module too.
  string(REGEX REPLACE "/\\*\\*[^*]*\\*+([^*/][^*]*\\*+)*/" "" text "${text}")
  string(REGEX MATCHALL "${pattern}" found "${text}")
  list(TRANSFORM found REPLACE "${pattern}" "\\2")
  cmake_path(GET file PARENT_PATH parent)
  set(names "")
  foreach(name IN LISTS found)
    cmake_path(ABSOLUTE_PATH name BASE_DIRECTORY /page/${parent} NORMALIZE)
    cmake_path(RELATIVE_PATH name BASE_DIRECTORY /page)
    list(APPEND names ${name})
  endforeach()
  set(${out} ${names} PARENT_SCOPE)
endfunction()

# Sets OUT to START and the files that it leads to by references that match PATTERN. Files that match SKIPPED are not followed.
function(reachable_page_files folder start pattern skipped out)
  set(reached "")
  set(pending ${start})
  while(pending)
    list(POP_FRONT pending file)
    if(NOT file IN_LIST reached AND NOT file MATCHES "${skipped}" AND EXISTS ${folder}/${file}
        AND NOT IS_DIRECTORY ${folder}/${file})
      list(APPEND reached ${file})
      page_references(${folder} ${file} "${pattern}" names)
      list(APPEND pending ${names})
    endif()
  endwhile()
  set(${out} ${reached} PARENT_SCOPE)
endfunction()
