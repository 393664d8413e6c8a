// slow-card IMAGE FIGURES - covers the file IMAGE with a slow view of itself, until that is unmounted.
// The view answers one request at a time, as an SD card does. The file FIGURES is read twice a second, and has the six
// numbers of `hosts slow-card`.
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/uio.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { LARGEST = 512 << 10 };

static struct {
    double write_rate, read_rate;    // MB/s
    double least_flush, most_flush;  // ms
    double stall, between_stalls;    // s
} card = {.write_rate = 1000, .read_rate = 1000};

static char request[LARGEST + 4096], data[LARGEST];
static struct fuse_in_header *const header = (void *)request;
static double busy_until, next_stall;
static int kernel, image;

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

// Short waits are added up, since a sleep is never that exact.
static void spend(double seconds) {
    double began = now();
    busy_until = (busy_until > began - 0.002 ? busy_until : began) + seconds;
    if (busy_until > began + 0.002) usleep((busy_until - began) * 1e6);
}

static void read_figures(const char *path) {
    static double last;
    FILE *file;
    if (now() < last + 0.5 || !(file = fopen(path, "r"))) return;
    int count = fscanf(file, "%lf %lf %lf %lf %lf %lf", &card.write_rate, &card.read_rate, &card.least_flush,
                       &card.most_flush, &card.stall, &card.between_stalls);
    if (count == 6) last = now();
    fclose(file);
}

static void flush(void) {
    spend((card.least_flush + (card.most_flush - card.least_flush) * drand48()) / 1000);
    if (card.stall <= 0) next_stall = 0;
    if (card.stall <= 0 || now() < next_stall) return;
    if (next_stall) spend(card.stall);
    next_stall = now() + card.between_stalls * (0.5 + drand48());
}

static void reply(int error, const void *body, size_t size) {
    struct fuse_out_header out = {sizeof out + size, -error, header->unique};
    struct iovec parts[] = {{&out, sizeof out}, {(void *)body, size}};
    if (writev(kernel, parts, 2) < 0 && errno != ENOENT) perror("reply");
}
#define REPLY(type, ...) reply(0, &(struct type){__VA_ARGS__}, sizeof(struct type))

static void serve_read(const struct fuse_read_in *from) {
    spend(0.0003 + from->size / card.read_rate / 1e6);
    ssize_t done = pread(image, data, from->size, from->offset);
    if (done < 0) reply(EIO, NULL, 0);
    else reply(0, data, done);
}

static void serve_write(const struct fuse_write_in *to) {
    spend(0.001 + to->size / card.write_rate / 1e6);
    ssize_t done = pwrite(image, to + 1, to->size, to->offset);
    if (done < 0) reply(EIO, NULL, 0);
    else REPLY(fuse_write_out, .size = done);
}

static void serve(off_t size) {
    switch (header->opcode) {
    case FUSE_INIT:
        REPLY(fuse_init_out, .major = 7, .minor = 31, .flags = FUSE_BIG_WRITES | FUSE_MAX_PAGES, .max_write = LARGEST,
              .max_pages = LARGEST / 4096);
        break;
    case FUSE_GETATTR:
        REPLY(fuse_attr_out, .attr_valid = 3600, .attr = {.ino = 1, .size = size, .mode = S_IFREG | 0600, .nlink = 1});
        break;
    case FUSE_OPEN: REPLY(fuse_open_out, .open_flags = FOPEN_DIRECT_IO); break;
    case FUSE_STATFS: REPLY(fuse_statfs_out, .st = {.bsize = 4096, .namelen = 255}); break;
    case FUSE_READ: serve_read((void *)(header + 1)); break;
    case FUSE_WRITE: serve_write((void *)(header + 1)); break;
    case FUSE_FSYNC: flush(); reply(0, NULL, 0); break;
    case FUSE_FLUSH: case FUSE_RELEASE: reply(0, NULL, 0); break;
    case FUSE_FORGET: case FUSE_BATCH_FORGET: case FUSE_INTERRUPT: break;
    default: reply(ENOSYS, NULL, 0);
    }
}

int main(int count, char **arguments) {
    char options[100];
    if (count != 3) return 2;
    image = open(arguments[1], O_RDWR);
    kernel = open("/dev/fuse", O_RDWR);
    snprintf(options, sizeof options, "fd=%d,rootmode=100000,user_id=0,group_id=0,allow_other,max_read=%d", kernel, LARGEST);
    if (image < 0 || kernel < 0 || mount("slow-card", arguments[1], "fuse", 0, options) || daemon(1, 0)) {
        perror("slow-card");
        return 1;
    }
    srand48(getpid());
    off_t size = lseek(image, 0, SEEK_END);
    for (;;) {
        if (read(kernel, request, sizeof request) >= 0) {
            read_figures(arguments[2]);
            serve(size);
        } else if (errno != EINTR && errno != ENOENT) {
            return 0;
        }
    }
}
