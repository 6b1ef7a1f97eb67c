/* A library for LD_PRELOAD that makes every sync take at least SYNC_NANOS, like a network volume. A sync is a call of
 * fsync or fdatasync, a synchronous msync, or a positional write to a descriptor that was opened with O_DSYNC.
 *
 *   cc -shared -fPIC -DSYNC_NANOS=2000000 -o slow-sync.so slow-sync.c */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

static const long NANOS_PER_SECOND = 1000000000;

static bool is_synchronous(int descriptor) {
  int flags = fcntl(descriptor, F_GETFL);
  return flags >= 0 && (flags & O_DSYNC) != 0;
}

static void finish_sync(struct timespec start) {
  long nanos = start.tv_nsec + SYNC_NANOS;
  struct timespec end = {start.tv_sec + nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND};
  while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {
  }
}

/* Defines a function that calls the C library's own. */
#define DELAY(type, name, parameters, arguments, is_sync) \
  type name parameters {                                  \
    static type(*_Atomic real) parameters;                \
    if (real == NULL) real = dlsym(RTLD_NEXT, #name);     \
    bool delays = is_sync;                                \
    struct timespec start;                                \
    clock_gettime(CLOCK_MONOTONIC, &start);               \
    type result = real arguments;                         \
    if (delays) finish_sync(start);                       \
    return result;                                        \
  }

DELAY(int, fsync, (int fd), (fd), true)
DELAY(int, fdatasync, (int fd), (fd), true)
DELAY(int, msync, (void *address, size_t size, int flags), (address, size, flags), (flags & MS_SYNC) != 0)
DELAY(ssize_t, pwrite, (int fd, const void *bytes, size_t size, off_t at), (fd, bytes, size, at), is_synchronous(fd))
DELAY(ssize_t, pwrite64, (int fd, const void *bytes, size_t size, off64_t at), (fd, bytes, size, at), is_synchronous(fd))
DELAY(ssize_t, pwritev, (int fd, const struct iovec *parts, int count, off_t at), (fd, parts, count, at), is_synchronous(fd))
