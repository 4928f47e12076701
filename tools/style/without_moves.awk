# Removes the traces of moved files from a diff without context (git diff -U0 -M), and leaves out deleted files.
#
# A hunk is dropped if it changes only the folders of paths, or the order of includes and imports. Git takes a small moved file
# for a new one, so a new file is compared with the deleted files of the same name.

function without_folders(line,   found, rest) {
  if (line ~ /^[ \t]*(\/\/|\/?\*|# )/) {
    gsub(/[A-Za-z0-9_.-]+\//, "", line)
    return line
  }
  # In code, only the path of a file counts: "/v1/leagues" is a route.
  for (rest = ""; match(line, /([A-Za-z0-9_.-]+\/)+[A-Za-z0-9_-]+\.[a-z]/); line = substr(line, RSTART + RLENGTH)) {
    found = substr(line, RSTART, RLENGTH)
    sub(/.*\//, "", found)
    rest = rest substr(line, 1, RSTART - 1) found
  }
  return rest line
}

function name_of(path) {
  sub(/.*\//, "", path)
  return path
}

# Whether one of the lines is missing from the includes on the other side of the diff.
function has_unmatched(list, file_name, others,   count, i, lines) {
  count = split(list, lines, "\n")
  for (i = 1; i < count; i++)
    if (!((file_name, lines[i]) in others))
      return 1
  return 0
}

function is_move(hunk,   file) {
  file = file_of[hunk]
  if (has_unmatched(added_includes[hunk], name[file], was_included) ||
      has_unmatched(removed_includes[hunk], name[file], is_included))
    return 0
  return file in is_new ? (name[file], added[hunk]) in deleted_text : added[hunk] == removed[hunk]
}

/^diff --git / { header[++files] = $0; name[files] = name_of($0); in_hunk = 0; next }
!in_hunk && /^new file/ { is_new[files] }
!in_hunk && /^deleted file/ { is_deleted[files] }
!in_hunk && /^\+\+\+ / { header[files] = header[files] "\n" $0 }
/^@@ / { file_of[++hunks] = files; text[hunks] = $0; in_hunk = 1; next }
in_hunk && /^[+-]/ {
  line = without_folders(substr($0, 2))
  if (/^\+/)
    text[hunks] = text[hunks] "\n" $0
  if (line !~ /^(#include |import .*;$)/) {
    if (/^\+/) added[hunks] = added[hunks] line "\n"
    else removed[hunks] = removed[hunks] line "\n"
  } else if (/^\+/) {
    added_includes[hunks] = added_includes[hunks] line "\n"
    is_included[name[files], line]
  } else {
    removed_includes[hunks] = removed_includes[hunks] line "\n"
    was_included[name[files], line]
  }
}
END {
  for (hunk = 1; hunk <= hunks; hunk++)
    if (file_of[hunk] in is_deleted)
      deleted_text[name[file_of[hunk]], removed[hunk]]
  for (hunk = 1; hunk <= hunks; hunk++) {
    file = file_of[hunk]
    if (file in is_deleted || is_move(hunk))
      continue
    if (file != printed)
      print header[file]
    printed = file
    print text[hunk]
  }
}
