# The build's compile commands as clang-tidy can use them: precompiled headers and warnings are left out, and sources that
# are compiled some at a time have a command each. It takes a header's from a source nearby, so that those without the project's
# headers, which generated sources have, are left out.
#
#   awk [-v batches=FOLDER] -f tools/style/compile_commands.awk build/compile_commands.json
#
# With a FOLDER they stay together, in copies there: the analyzer reads the sources that a file includes if it is a UnifiedSource.
function entry(source, file) {
  line = command
  # The only places with the path are the end and, but for its suffix, the object's.
  if (file != source)
    line = substr(line, 1, length(line) - length(source) - 2) file "\","
  printf "%s{\n%s\n%s\n  \"file\": \"%s\"\n}", count++ ? ",\n" : "[\n", directory, line, file
}

/^ *"directory":/ {
  build = directory = $0
  gsub(/^ *"directory": "|",$/, "", build)
}
/^ *"command":/ {
  command = $0
  gsub(/( -Xclang)? -include(-pch)?( -Xclang)? [^ ]*cmake_pch[^ ]*| -W[^ ]*| -fpch-preprocess| --param=[^ ]*| -mllvm [^ ]*/, "", command)
}
/^ *"file":/ && command ~ / -I/ {
  source = $0
  gsub(/^ *"file": "|",?$/, "", source)
  if (source !~ /\/Unity\/unity_[a-z_0-9]+_cxx\.cxx$|_tests_[0-9]+\.cpp$/) {
    # What the build writes is nobody's to read.
    if (index(source, build "/") != 1)
      entry(source, source)
  } else if (batches != "") {
    copy = batches "/UnifiedSource" (count + 0) ".cpp"
    while ((getline part < source) > 0)
      print part >copy
    close(copy)
    entry(source, copy)
  } else
    while ((getline part < source) > 0)
      if (part ~ /^#include "\//) {
        gsub(/^#include "|"$/, "", part)
        entry(source, part)
      }
}
END { print count ? "\n]" : "[]" }
