/*
 * Delays each sync of a process by the milliseconds that the file SLOW_DISK holds as text. Without the file, there is no delay.
 * The delay comes first, so a power cut during it loses what was written. machine.sh loads this library with LD_PRELOAD.
 */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int sync_late(long call, int file) {
  const char *path = getenv("SLOW_DISK");
  FILE *setting = path == NULL ? NULL : fopen(path, "re");
  unsigned millis = 0;
  if (setting != NULL) {
    int is_set = fscanf(setting, "%u", &millis) == 1;
    fclose(setting);
    usleep(is_set ? millis * 1000 : 0);
  }
  return (int)syscall(call, file);
}

int fsync(int file) { return sync_late(SYS_fsync, file); }

int fdatasync(int file) { return sync_late(SYS_fdatasync, file); }
