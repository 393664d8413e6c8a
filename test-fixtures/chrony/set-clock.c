/* Lets a program set the clock that hosts.d/clock.c shows it, in place of the machine's. A step changes the seconds in
   the file that CLOCK_OFFSET names. Slewing does nothing: it would gain five seconds a minute at most. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timex.h>
#include <time.h>
#include <unistd.h>

int settimeofday(const struct timeval *wanted, const struct timezone *zone) {
  (void)zone;
  struct timespec real;
  FILE *file = fopen(getenv("CLOCK_OFFSET"), "we");
  if (!file || syscall(SYS_clock_gettime, CLOCK_REALTIME, &real) != 0) return -1;
  fprintf(file, "%.0f\n", (wanted->tv_sec - real.tv_sec) + (wanted->tv_usec / 1e6 - real.tv_nsec / 1e9));
  return fclose(file);
}

int adjtimex(struct timex *change) {
  return change->modes == 0 ? syscall(SYS_adjtimex, change) : TIME_OK;
}

int ntp_adjtime(struct timex *change) {
  return adjtimex(change);
}
