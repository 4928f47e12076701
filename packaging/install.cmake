# Installs what has paths in it: `source` is the project, `program` the one that was built, and `compiler` and `strip` the
# programs that built it.
#
# Below /usr, configuration and data are in /etc and /var, else below the prefix.
set(prefix ${CMAKE_INSTALL_PREFIX})
set(above ${prefix})
if(prefix STREQUAL "/usr")
  set(above "")
endif()
set(bin ${prefix}/bin)
set(etc ${above}/etc/touchline)
set(var ${above}/var/lib/touchline)
set(examples ${prefix}/share/doc/touchline/examples)

# write(FILE TEXT): where it belongs, or in the folder in which a package is made.
function(write file text)
  message(STATUS "Installing: $ENV{DESTDIR}${file}")
  file(WRITE $ENV{DESTDIR}${file} "${text}")
  file(CHMOD $ENV{DESTDIR}${file} PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
endfunction()

file(MAKE_DIRECTORY $ENV{DESTDIR}${prefix}/lib/touchline)
foreach(name libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND ${compiler} -print-file-name=${name}
    OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(copy $ENV{DESTDIR}${prefix}/lib/touchline/${name})
  message(STATUS "Installing: ${copy}")
  # A running server must keep the file that it has loaded.
  file(REMOVE ${copy})
  execute_process(COMMAND ${strip} --strip-debug -o ${copy} ${library} COMMAND_ERROR_IS_FATAL ANY)
  file(CHMOD ${copy} PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
endforeach()

# What an administrator has changed stays; a package has rules of its own for it.
if(DEFINED ENV{DESTDIR} OR NOT EXISTS ${etc}/touchline.conf)
  file(READ ${source}/packaging/touchline.conf text)
  string(CONFIGURE "${text}" text @ONLY)
  write(${etc}/touchline.conf "${text}")
endif()
file(MAKE_DIRECTORY $ENV{DESTDIR}${var})

# One node, as the configuration says, or one of the nodes of a file that several hosts share.
file(READ ${source}/packaging/touchline.service unit)
set(node "")
set(title "Touchline football league server")
string(CONFIGURE "${unit}" text @ONLY)
write(${prefix}/lib/systemd/system/touchline.service "${text}")
set(node " --id %i")
set(title "Touchline football league server (node %i)")
string(CONFIGURE "${unit}" text @ONLY)
write(${prefix}/lib/systemd/system/touchline@.service "${text}")

file(READ ${source}/packaging/certbot-hook text)
string(CONFIGURE "${text}" text @ONLY)
write(${prefix}/share/touchline/certbot-hook "${text}")
file(CHMOD $ENV{DESTDIR}${prefix}/share/touchline/certbot-hook
  PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

# For "touchline run".
file(READ ${source}/config/default.conf text)
string(REPLACE "\"../" "\"" text "${text}")
write(${prefix}/share/touchline/default.conf "${text}")

# To be copied to where they are used: data are kept beside them.
file(GLOB names RELATIVE ${source}/config ${source}/config/*)
foreach(name IN LISTS names)
  file(READ ${source}/config/${name} text)
  string(REPLACE "\"../data/" "\"${prefix}/share/touchline/data/" text "${text}")
  string(REPLACE "\"../" "\"" text "${text}")
  write(${examples}/${name} "${text}")
endforeach()

execute_process(COMMAND ${source}/packaging/manual ${program} ${source}/config $ENV{DESTDIR}${prefix}/share/man
  COMMAND_ERROR_IS_FATAL ANY)
