# Batches: sources that are compiled together, at one level of optimisation (docs/adr/0085-build-time.md).
#
#   hot    -O2. Whatever handles each message, request or simulated match, and the solvers
#   warm   -O1. Work that somebody waits for now and then, such as an import
#   cold   -Og. Code that only passes things on or waits, such as commands and settings
#
# Most of a source's time goes to headers and templates that its neighbours need too. The price is that private names must differ
# within a batch, and that an edit compiles its whole batch: keep each one below a minute (tools/build-times).

# All levels use the same precompiled headers, which Clang refuses. It optimises everything.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND (CMAKE_BUILD_TYPE STREQUAL Release OR TOUCHLINE_SANITIZE))
  set(touchline_warm_options -O1)
  set(touchline_cold_options -Og)
  # -O2 implies these, and GCC ignores a header that was precompiled with other machine options.
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    add_compile_options(-munroll-only-small-loops -mvzeroupper)
  endif()
endif()

# touchline_level(TARGET LEVEL): compiles all sources of a target at a level.
function(touchline_level target level)
  list(JOIN touchline_${level}_options " " options)
  target_compile_options(${target} PRIVATE "SHELL:${options}")
endfunction()

# touchline_batch_source(OUT NAME SOURCE...): writes the file NAME, which includes the sources. They are named by their paths from the
# project's root or the generated folder, so that the compiler cache finds the result from any checkout.
function(touchline_batch_source out name)
  set(content "")
  foreach(source IN LISTS ARGN)
    if(source MATCHES "\\.pb\\.cc$")
      # protoc gives two arrays the same names in every file.
      string(MAKE_C_IDENTIFIER ${source} id)
      string(APPEND content "#define schemas schemas_${id}\n#define file_default_instances instances_${id}\n"
        "#include \"${source}\"\n#undef schemas\n#undef file_default_instances\n")
    else()
      cmake_path(ABSOLUTE_PATH source NORMALIZE)
      file(RELATIVE_PATH source ${PROJECT_SOURCE_DIR} ${source})
      string(APPEND content "#include \"${source}\"\n")
    endif()
  endforeach()
  set(${out} ${CMAKE_CURRENT_BINARY_DIR}/Unity/${name} PARENT_SCOPE)
  file(CONFIGURE OUTPUT Unity/${name} CONTENT "${content}" @ONLY)
endfunction()

# touchline_joined(TARGET...): the sources of each target are compiled as one batch.
function(touchline_joined)
  foreach(target IN LISTS ARGN)
    get_target_property(sources ${target} SOURCES)
    set(others ${sources})
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(FILTER others EXCLUDE REGEX "\\.cpp$")
    touchline_batch_source(batch unity_${target}_cxx.cxx ${sources})
    set_property(TARGET ${target} PROPERTY SOURCES ${batch} ${others})
  endforeach()
endfunction()

# touchline_batch(LEVEL PATH...): declares a batch of the next library. A PATH is a source without its extension, or a folder, which
# stands for the sources directly in it that no earlier batch has. Both are relative to the current folder.
function(touchline_batch level)
  list(JOIN ARGN " " paths)
  set(touchline_batches ${touchline_batches} "${level} ${paths}" PARENT_SCOPE)
endfunction()

# touchline_make_batches(OUT LIBRARY LEVEL SOURCE...): OUT gets the files to compile: the declared batches, and one at LEVEL for each
# folder with sources that are in none of these.
function(touchline_make_batches out library default_level)
  set(left ${ARGN})
  list(SORT left)
  list(TRANSFORM left REPLACE "^[^/]+$" "./" OUTPUT_VARIABLE folders)
  list(TRANSFORM folders REPLACE "/[^/]*$" "")
  list(REMOVE_DUPLICATES folders)
  set(made)
  set(cold_files)
  set(names)
  foreach(batch IN LISTS touchline_batches folders)
    string(REPLACE " " ";" paths ${batch})
    set(level ${default_level})
    if(batch MATCHES " ")
      list(POP_FRONT paths level)
    endif()
    set(sources)
    foreach(path IN LISTS paths)
      string(REGEX REPLACE "^\\./" "" folder ${path}/)
      set(found ${left})
      if(path IN_LIST folders)
        list(FILTER found INCLUDE REGEX "^${folder}[^/]+$")
      else()
        list(FILTER found INCLUDE REGEX "^${path}\\.(cpp|pb\\.cc)$")
      endif()
      if(found)
        list(REMOVE_ITEM left ${found})
        list(APPEND sources ${found})
      elseif(batch MATCHES " ")
        message(FATAL_ERROR "A batch of ${library} names ${path}, which has no source, or none that is not in an earlier batch.")
      endif()
    endforeach()
    if(NOT sources)
      continue()
    endif()
    list(GET paths 0 first)
    string(REGEX REPLACE "^\\.$" "top" first ${first})
    string(MAKE_C_IDENTIFIER ${level}_${library}_${first} name)
    # Two batches must not write the same file, as those of the library's own folder and of a folder top/ would.
    while(name IN_LIST names)
      string(APPEND name _next)
    endwhile()
    list(APPEND names ${name})
    if(sources MATCHES "\\.pb\\.cc$")
      touchline_batch_source(file protos_${name}.cxx ${sources})
      list(TRANSFORM sources PREPEND ${touchline_generated}/)
      set_source_files_properties(${sources} PROPERTIES HEADER_FILE_ONLY ON)
      list(APPEND made ${sources})
    else()
      touchline_batch_source(file unity_${name}_cxx.cxx ${sources})
    endif()
    set_source_files_properties(${file} PROPERTIES COMPILE_OPTIONS "${touchline_${level}_options}")
    if(level STREQUAL cold)
      list(APPEND cold_files ${file})
    else()
      list(APPEND made ${file})
    endif()
  endforeach()
  # The linker keeps the first copy of a template, so the unoptimised ones come last.
  set(${out} ${made} ${cold_files} PARENT_SCOPE)
endfunction()

# touchline_hot_archive(NAME LIBRARY...): the hot objects of these libraries once more, to be linked whole and before anything else.
# Many objects have a copy of the same template or inline function, and the linker keeps the first. Without this, hot code would
# call copies that are not optimised.
function(touchline_hot_archive name)
  list(TRANSFORM ARGN REPLACE ".+" "$<FILTER:$<TARGET_OBJECTS:\\0>,INCLUDE,/Unity/[a-z]+_hot_>" OUTPUT_VARIABLE objects)
  add_library(${name} STATIC ${objects})
  set_target_properties(${name} PROPERTIES LINKER_LANGUAGE CXX)
endfunction()
