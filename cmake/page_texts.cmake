# Prepares the page's texts for browsers. embed_page.cmake includes it, and tests run it:
#
#   cmake -D FOLDER=web -D OUTPUT=copy -P page_texts.cmake
cmake_minimum_required(VERSION 4.4)

# Sets OUT to the text of FILE. Fails unless it is a JSON object.
function(read_texts file out)
  file(READ ${file} text)
  string(JSON type ERROR_VARIABLE error TYPE "${text}")
  # CMake accepts a comma after the last text, and browsers do not.
  if(NOT error AND text MATCHES ",[ \r]*\n[ \t\r\n]*[]}]")
    set(error "Remove the comma after the last text of a group.")
  endif()
  if(error OR NOT type STREQUAL OBJECT)
    message(FATAL_ERROR "${file} is not a JSON object. ${error}")
  endif()
  string(REGEX REPLACE "\n *" "" text "${text}")
  set(${out} "${text}" PARENT_SCOPE)
endfunction()

# Sets OUT to the string that FILE has under KEY, in quotes.
function(read_setting file key out)
  if(EXISTS ${file})
    read_texts(${file} text)
  endif()
  if(NOT text MATCHES "\"${key}\": *(\"[^\"]+\")")
    message(FATAL_ERROR "A language needs \"${key}\" in ${file}. See \"Add a language\" in docs/developer/web.md.")
  endif()
  set(${out} "${CMAKE_MATCH_1}" PARENT_SCOPE)
endfunction()

# Joins the files in the folders public/ and signed_in/ of SOURCE to TARGET/public.json and TARGET/signed_in.json.
function(join_translation source target)
  read_setting(${source}/server.json @and and)
  foreach(audience public signed_in)
    set(joined "{\"@and\":${and}")
    file(GLOB parts RELATIVE ${source} ${source}/${audience}/*.json)
    foreach(part IN LISTS parts)
      read_texts(${source}/${part} patterns)
      cmake_path(REMOVE_EXTENSION part)
      string(APPEND joined ",\n\"${part}\":${patterns}")
    endforeach()
    file(REMOVE_RECURSE ${target}/${audience})
    file(WRITE ${target}/${audience}.json "${joined}}\n")
  endforeach()
endfunction()

# Copies the page from SOURCE to COPY, with these changes, which it also makes to the list FILES:
#
# - Each English NAME.json becomes the module NAME.json.js, because Safari 15 cannot import JSON.
# - Each other folder in texts/ is a language. Its files are joined, and it is listed in texts/translations.js.
function(prepare_page_texts source copy)
  file(REMOVE_RECURSE ${copy})
  file(COPY ${source}/ DESTINATION ${copy} NO_SOURCE_PERMISSIONS)

  file(GLOB_RECURSE names RELATIVE ${source} ${source}/*.js ${source}/*.json)
  list(FILTER names INCLUDE REGEX "(^|/)texts/.*\\.js$|^(components/texts|texts/english)/|^components/language\\.js$")
  foreach(name IN LISTS names)
    if(name MATCHES "\\.json$")
      read_texts(${source}/${name} content)
      file(WRITE ${copy}/${name}.js "export default ${content};\n")
      file(REMOVE ${copy}/${name})
    else()
      file(READ ${source}/${name} content)
      string(REPLACE ".json' with { type: 'json' }" ".json.js'" content "${content}")
      file(WRITE ${copy}/${name} "${content}")
    endif()
  endforeach()
  list(TRANSFORM FILES APPEND .js REGEX "^(components/texts|texts/english)/.*\\.json$")

  # The operator's page is in English only.
  if(texts/translations.js IN_LIST FILES)
    set(languages "")
    file(GLOB folders RELATIVE ${source} ${source}/texts/*)
    list(FILTER folders EXCLUDE REGEX "\\.|/english$")
    foreach(folder IN LISTS folders)
      read_setting(${source}/${folder}/server.json @language tag)
      read_setting(${source}/${folder}/public/common.json name name)
      if(NOT tag MATCHES "^\"[a-z][a-z]\"$" OR "\"en\": ${languages}" MATCHES "${tag}:")
        message(FATAL_ERROR "Set \"@language\" in ${folder}/server.json to a two-letter tag that no other language has.")
      endif()
      string(APPEND languages "${tag}: { name: ${name}, folder: '/page/${folder}' },")
      join_translation(${source}/${folder} ${copy}/${folder})
      list(FILTER FILES EXCLUDE REGEX "^${folder}/(public|signed_in)/")
      list(APPEND FILES ${folder}/public.json ${folder}/signed_in.json)
    endforeach()
    file(READ ${copy}/texts/translations.js content)
    string(REPLACE "// @page_languages@" "${languages}" content "${content}")
    file(WRITE ${copy}/texts/translations.js "${content}")
  endif()
  set(FILES ${FILES} PARENT_SCOPE)
endfunction()

if(CMAKE_SCRIPT_MODE_FILE STREQUAL CMAKE_CURRENT_LIST_FILE)
  cmake_path(ABSOLUTE_PATH FOLDER)
  set(FILES texts/translations.js)
  prepare_page_texts(${FOLDER} ${OUTPUT})
endif()
