// The archive's bin/touchline. It is linked statically, and starts the real program with the
// dynamic loader and the libraries in lib/touchline, so that it needs nothing from the host.
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

static int fail(const char* path) {
  fprintf(stderr,
          "touchline: cannot start %s: %s. Keep the unpacked folder together. To put touchline on "
          "your PATH, use a symbolic link instead of a copy.\n",
          path, strerror(errno));
  return 127;
}

int main(int argc, char** argv) {
  char prefix[PATH_MAX];
  const char* self = (const char*)getauxval(AT_EXECFN);
  if (!realpath("/proc/self/exe", prefix) && !realpath(self, prefix))
    return fail(self);
  for (int level = 0; level < 2 && prefix[0] != '\0'; ++level)
    *strrchr(prefix, '/') = '\0';

  // The kernel names a process after the file that it executes, hence this link to the loader.
  char* loader = NULL;
  char* program = NULL;
  if (asprintf(&loader, "%s/lib/touchline/loader/touchline", prefix) < 0
      || asprintf(&program, "%s/lib/touchline/touchline", prefix) < 0)
    return fail(self);

  // Options, unlike variables, do not reach the host's programs that Touchline starts. $ORIGIN,
  // unlike a path, cannot contain the characters at which the loader splits its lists.
  char* const start[] = {
    loader, "--inhibit-cache", "--library-path", "$ORIGIN", "--preload", "librelocate.so", program,
  };
  const size_t count = sizeof start / sizeof *start;
  char** words = calloc(count + (size_t)argc + 1, sizeof *words);
  if (!words)
    return fail(self);
  memcpy(words, start, sizeof start);
  memcpy(words + count, argv + 1, (size_t)argc * sizeof *words);

  // These name libraries that were built for the host's C library.
  unsetenv("LD_PRELOAD");
  unsetenv("LD_AUDIT");
  execv(loader, words);
  return fail(loader);
}
