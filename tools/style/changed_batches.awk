# Picks what clang-tidy reads: each batch of the build with a changed source, and the changed files that none of these includes.
#
#   awk -v root=FOLDER -f tools/style/changed_batches.awk CHANGED BATCHES
#
# CHANGED has paths below FOLDER and BATCHES full paths, one on each line. A batch is a source, or includes sources by full path.

# Notes that a file is read, and with it everything that it includes.
function cover(file,   line, folder) {
  if (file in covered)
    return
  covered[file]
  folder = file
  sub(/\/[^\/]*$/, "", folder)
  while ((getline line <file) > 0)
    if (gsub(/^#include "|".*$/, "", line) == 2) {
      cover(line ~ /^\// ? line : root "/" line)
      cover(root "/include/" line)
      cover(folder "/" line)
    }
  close(file)
}

function has_change(batch,   line, found) {
  found = batch in changed
  while ((getline line <batch) > 0)
    if (gsub(/^#include "|".*$/, "", line) == 2 && line in changed)
      found = 1
  close(batch)
  return found
}

NR == FNR { changed[root "/" $0]; next }
has_change($0) { print; cover($0) }
END {
  for (file in changed)
    if (!(file in covered))
      print file
}
