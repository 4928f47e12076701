# Divides changed C++ files into units for clang-tidy, and writes their compile commands to FOLDER/compile_commands.json.
#
#   awk -v root=ROOT -v folder=FOLDER -f tools/style/lint_units.awk CHANGED build/compile_commands.json
#
# CHANGED has a path from ROOT on each line. Each line of the output is a unit: the file to lint, then the changed files that it
# covers, separated by tabs. Most of the time goes to headers, so the changed sources of one batch of the build form one unit.
# A changed header that no unit includes is a unit of its own, and clang-tidy takes its command from a source nearby.

function write_command(file) {
  # The command ends with the path of its source.
  printf "%s{\n%s\n%s%s\",\n  \"file\": \"%s\"\n}", commands++ ? ",\n" : "[\n", directory,
    substr(command, 1, length(command) - length(source) - 2), file, file >(folder "/compile_commands.json")
}

function from_root(path) {
  return index(path, root "/") == 1 ? substr(path, length(root) + 2) : path
}

# The path in a line that includes a file of the project, or "".
function included(line) {
  return gsub(/^#include "|".*$/, "", line) == 2 ? from_root(line) : ""
}

function read_includes(file,   line, path, beside) {
  includes[file] = ""
  beside = file
  sub(/[^\/]*$/, "", beside)
  while ((getline line <(root "/" file)) > 0)
    if ((path = included(line)) != "")
      includes[file] = includes[file] path "\ninclude/" path "\n" beside path "\n"
  close(root "/" file)
}

# The changed files among a file and everything that it includes, each after a tab.
function cover(file,   count, i, paths, found) {
  if (seen_in[file] == units)
    return ""
  seen_in[file] = units
  if (!(file in includes))
    read_includes(file)
  if (file in changed) {
    covered[file]
    found = "\t" file
  }
  count = split(includes[file], paths, "\n")
  for (i = 1; i < count; i++)
    found = found cover(paths[i])
  return found
}

function add_single(file) {
  units++
  print root "/" file cover(file)
}

# Copies a batch without its unchanged sources. The analyzer reads included sources only in a file named UnifiedSource.
function add_batch(   line, path, text, count, sources, i, copy, found) {
  while ((getline line <source) > 0) {
    path = included(line)
    if (path ~ /\.cpp$/) {
      write_command(root "/" path)
      if (!(path in changed) || path in taken)
        continue
      taken[path]
      sources[++count] = path
    }
    text = text line "\n"
  }
  close(source)
  if (count == 1)
    add_single(sources[1])
  if (count <= 1)
    return
  copy = folder "/UnifiedSource" ++units ".cpp"
  printf "%s", text >copy
  close(copy)
  write_command(copy)
  for (i = 1; i <= count; i++)
    found = found cover(sources[i])
  print copy found
}

NR == FNR { changed[$0]; order[++files] = $0; next }
/^ *"directory":/ {
  build = directory = $0
  gsub(/^ *"directory": "|",$/, "", build)
}
# clang-tidy is not the build's compiler, so it cannot use the build's precompiled headers, warnings or tuning.
/^ *"command":/ {
  command = $0
  gsub(/ -include [^ ]*cmake_pch[^ ]*| -fpch-[^ ]*/, "", command)
  gsub(/ -W[^ ]*| --param=[^ ]*| -munroll-only-small-loops/, "", command)
}
# Generated sources have no include path into the project.
/^ *"file":/ && command ~ / -I/ {
  source = $0
  gsub(/^ *"file": "|",?$/, "", source)
  if (source ~ /\/Unity\/unity_[a-z_0-9]+_cxx\.cxx$|_tests_[0-9]+\.cpp$/)
    add_batch()
  else if (index(source, build "/") != 1)
    write_command(source)
}
END {
  print commands ? "\n]" : "[]" >(folder "/compile_commands.json")
  for (i = 1; i <= files; i++)
    if (order[i] ~ /\.cpp$/ && !(order[i] in covered))
      add_single(order[i])
  for (i = 1; i <= files; i++)
    if (!(order[i] in covered))
      add_single(order[i])
}
