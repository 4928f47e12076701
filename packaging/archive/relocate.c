// The archive's librelocate.so, which the launcher preloads. Debian's libraries have Debian's paths
// compiled in. This points them at the archive's own data, and stops them from loading the host's
// plug-ins, which were built for another C library (docs/adr/0107-release-artefacts.md).
#include <openssl/crypto.h>

#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <locale.h>
#include <nss.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/// The C library's version of a function that this file replaces.
#define ORIGINAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

/// Anything longer than PATH_MAX is rejected by the kernel, so truncation cannot name another file.
typedef char path_buffer[2 * PATH_MAX];

/// The folder into which the archive was unpacked.
static char prefix[PATH_MAX];
static locale_t utf8;

static const char* bundled(path_buffer buffer, const char* name) {
  snprintf(buffer, sizeof(path_buffer), "%s/share/touchline/system/%s", prefix, name);
  return buffer;
}

static const char* const host_authorities[] = {
  "/etc/ssl/certs/ca-certificates.crt",                // Debian, Ubuntu, Arch, NixOS
  "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Fedora, RHEL
  "/etc/pki/tls/certs/ca-bundle.crt",                  // their older versions
  "/etc/ssl/ca-bundle.pem",                            // SUSE
  "/etc/ssl/cert.pem",                                 // Alpine
};

/// The host decides whom to trust. The bundled authorities are for a host that has none.
static const char* authorities(path_buffer buffer) {
  for (size_t i = 0; i < sizeof host_authorities / sizeof *host_authorities; ++i)
    if (ORIGINAL(access)(host_authorities[i], F_OK) == 0)
      return host_authorities[i];
  return bundled(buffer, "ca-certificates.crt");
}

static int is_within(const char* path, const char* folder) {
  const size_t length = strlen(folder);
  return strncmp(path, folder, length) == 0 && (path[length] == '/' || path[length] == '\0');
}

static const char* relocated(path_buffer buffer, const char* path) {
  if (strcmp(path, host_authorities[0]) == 0)
    return authorities(buffer);
  // Never the host's: libdate-tz misses summer time in zone files of the "slim" format.
  if (is_within(path, "/usr/share/zoneinfo"))
    return bundled(buffer, path + strlen("/usr/share/"));
  // ncurses also searches the host's /etc/terminfo and /usr/share/terminfo.
  if (is_within(path, "/lib/terminfo"))
    return bundled(buffer, path + strlen("/lib/"));
  return path;
}

FILE* fopen(const char* path, const char* mode) {
  path_buffer buffer;
  return ORIGINAL(fopen)(relocated(buffer, path), mode);
}

FILE* fopen64(const char* path, const char* mode) {
  return fopen(path, mode);
}

DIR* opendir(const char* path) {
  path_buffer buffer;
  return ORIGINAL(opendir)(relocated(buffer, path));
}

int stat(const char* path, struct stat* about) {
  path_buffer buffer;
  return fstatat(AT_FDCWD, relocated(buffer, path), about, 0);
}

int access(const char* path, int mode) {
  path_buffer buffer;
  return ORIGINAL(access)(relocated(buffer, path), mode);
}

/// /proc/self/exe is the loader, but the program needs the launcher to find its files and to start
/// further nodes. jemalloc calls this while it initialises, so it must not allocate.
ssize_t readlink(const char* path, char* target, size_t size) {
  if (strcmp(path, "/proc/self/exe") != 0)
    return readlinkat(AT_FDCWD, path, target, size);
  path_buffer launcher;
  snprintf(launcher, sizeof launcher, "%s/bin/touchline", prefix);
  const size_t length = strnlen(launcher, size);
  memcpy(target, launcher, length);
  return (ssize_t)length;
}

/// The shell's line editor asks for C.UTF-8, which a host without glibc's locales does not have.
char* setlocale(int category, const char* name) {
  char* set = ORIGINAL(setlocale)(category, name);
  if (set || !utf8 || category != LC_CTYPE || strcmp(name, "C.UTF-8") != 0)
    return set;
  uselocale(utf8);
  return "C.UTF-8";
}

static void find_prefix(void) {
  Dl_info self;
  if (!dladdr(prefix, &self) || !realpath(self.dli_fname, prefix)) {
    perror("touchline: cannot find the folder of the archive");
    _exit(127);
  }
  // Removes "/lib/touchline/librelocate.so".
  for (int level = 0; level < 3 && prefix[0] != '\0'; ++level)
    *strrchr(prefix, '/') = '\0';
}

/// Changes the environment for a moment, so it must run before any thread starts.
static void load_utf8(void) {
  path_buffer buffer;
  const char* before = getenv("LOCPATH");
  // LOCPATH is split at colons, which the folder's own path may contain.
  const int folder = open(bundled(buffer, "locale"), O_PATH | O_CLOEXEC);
  if (folder < 0)
    return;
  snprintf(buffer, sizeof buffer, "/proc/self/fd/%d", folder);
  setenv("LOCPATH", buffer, 1);
  utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", NULL);
  close(folder);
  if (before)
    setenv("LOCPATH", before, 1);
  else
    unsetenv("LOCPATH");
}

/// "files" and "dns" are built into glibc. Any other source in nsswitch.conf is a plug-in.
static void use_built_in_name_services(void) {
  __nss_configure_lookup("hosts", "files dns");
  const char* const others[] = {"passwd", "group", "initgroups", "services", "protocols"};
  for (size_t i = 0; i < sizeof others / sizeof *others; ++i)
    __nss_configure_lookup(others[i], "files");
}

__attribute__((constructor)) static void relocate(void) {
  find_prefix();
  load_utf8();
  use_built_in_name_services();
  // The host's openssl.cnf may name providers and algorithms that this OpenSSL does not have.
  OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
}
