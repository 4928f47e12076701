# The new lines of C++ in a diff without context, a file on each line, as clang-tidy's --line-filter has them. A line that includes
# a file, a comment or an empty line is nothing to read.
function finish() {
  if (ranges != "") printf "{\"name\":\"%s\",\"lines\":[%s]}\n", file, ranges
  file = ranges = range = ""
}

/^diff --git / { finish() }
/^\+\+\+ b\// && file == "" { file = substr($0, 7); next }
/^@@ / && file ~ /\.(cpp|hpp)$/ {
  lines = split(substr($3, 2), added, ",") == 2 ? added[2] : 1
  range = "[" added[1] "," (added[1] + lines - 1) "]"
}
range != "" && /^\+/ && !/^\+ *(\/\/|#include|#pragma once|$)/ {
  ranges = ranges (ranges == "" ? "" : ",") range
  range = ""
}
END { finish() }
