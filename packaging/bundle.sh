# shellcheck shell=bash
# Functions for the scripts that pack the archive and the image. Both bundle this Debian's libraries unchanged, and the compiler's.
# shellcheck source=setup/common.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/../setup/common.sh"

# The packed bytes must not depend on the caller's locale, umask or clock.
export LC_ALL=C
umask 022
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$touchline_root" log -1 --format=%ct 2>/dev/null || echo 0)}
export SOURCE_DATE_EPOCH

[ "$(dpkg --print-architecture 2>/dev/null)" = amd64 ] || fail "releases can be packed only on Debian for x86-64."

work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT

compiler_libraries='/lib(stdc\+\+|gcc_s)\.so\.[0-9]+$'

# libraries_of PROGRAM: the paths of its dynamic loader and all its shared libraries.
libraries_of() {
  local found
  found=$(env -u LD_PRELOAD -u LD_LIBRARY_PATH ldd -- "$1") || fail "$1 is not a dynamically linked program."
  ! grep 'not found' <<<"$found" >&2 || fail "$1 needs libraries that are not installed. Run setup/packages."
  grep -o '/[^ ]*' <<<"$found" | sort
}

# packages_owning FILE...: dpkg knows some files of /usr/lib only by their path under /lib.
packages_owning() {
  local owners
  owners=$(readlink -f -- "$@" | sed 'p; s,^/usr,,' | xargs -d '\n' dpkg-query --search 2>/dev/null) || true
  [ "$(grep -c . <<<"$owners")" -eq $# ] || fail "only files from Debian packages can be bundled. Check these: $*"
  cut -d : -f 1 <<<"$owners" | sort -u
}

# bundled_packages PROGRAM: the Debian packages from which copy_libraries and copy_system_data take files.
bundled_packages() {
  local libraries
  mapfile -t libraries < <(libraries_of "$1" | grep -vE "$compiler_libraries")
  packages_owning "${libraries[@]}"
  printf '%s\n' ca-certificates libc-bin ncurses-base tzdata
}

# copy_libraries PROGRAM FOLDER
copy_libraries() {
  libraries_of "$1" | xargs -d '\n' install -D -m 644 -t "$2"
  find "$2" -maxdepth 1 | grep -E "$compiler_libraries" | xargs -d '\n' strip --strip-debug
  chmod 755 "$2/ld-linux-x86-64.so.2"
}

# copy_system_data FOLDER: time zones, terminal descriptions, the UTF-8 locale and Mozilla's certificate authorities.
copy_system_data() {
  mkdir -p -- "$1/zoneinfo"
  tar -c -C /usr/share/zoneinfo --exclude ./posix --exclude ./right --exclude ./localtime . | tar -x -C "$1/zoneinfo"
  cp -R /lib/terminfo "$1/"
  install -D -m 644 -t "$1/locale/C.utf8" /usr/lib/locale/C.utf8/LC_CTYPE
  # The bundle in /etc may also hold this machine's private authorities.
  dpkg-query --listfiles ca-certificates | grep '/mozilla/.*\.crt$' | sort | xargs -d '\n' awk 1 >"$1/ca-certificates.crt"
}

# reproducible_tar OPTION...: tar with a fixed order, time, owner and modes.
reproducible_tar() {
  tar --format=gnu --sort=name --mtime="@$SOURCE_DATE_EPOCH" --numeric-owner --owner=0 --group=0 --mode=a=rX,u+w,a-s "$@"
}

# Tests lower the level to save time.
compress() { gzip --no-name "-${TOUCHLINE_GZIP_LEVEL:-6}"; }
