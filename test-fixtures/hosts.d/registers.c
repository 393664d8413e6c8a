/* Lets Debian 12's user-mode Linux run on a processor with AMX. Linux sets the extended registers of a process only
   from a buffer of their full size, and user-mode Linux has a fixed one that is too small there. This pads it with
   zeros. Nothing is lost, since no program under user-mode Linux may use AMX. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <elf.h>
#include <linux/ptrace.h>
#include <string.h>
#include <sys/types.h>
#include <sys/uio.h>

static long (*real_ptrace)(int request, pid_t process, void *address, void *data);

/* The kernel's threads have small stacks, and only one of them runs at a time. Linux reads only what it needs. */
static char padded[65536];

__attribute__((constructor)) static void find_ptrace(void) {
  real_ptrace = dlsym(RTLD_NEXT, "ptrace");
}

long ptrace(int request, pid_t process, void *address, void *data) {
  if (request != PTRACE_SETREGSET || address != (void *)NT_X86_XSTATE) {
    return real_ptrace(request, process, address, data);
  }
  const struct iovec *given = data;
  struct iovec whole = {padded, sizeof padded};
  memcpy(padded, given->iov_base, given->iov_len);
  return real_ptrace(request, process, address, &whole);
}
