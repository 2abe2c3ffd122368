// An LD_PRELOAD library for PowerCutTests. At each fsync, it records what has become durable: the bytes of a
// file as $SYNCED/<inode>, or each entry of a directory as the empty file $SYNCED/<inode>-<name>.
#define _GNU_SOURCE
#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

static int create(ino_t inode, const char *separator, const char *name) {
    char path[4096];
    snprintf(path, sizeof path, "%s/%lu%s%s", getenv("SYNCED"), (unsigned long)inode, separator, name);
    return creat(path, 0600);
}

static void record_directory(int descriptor, ino_t inode) {
    DIR *directory = fdopendir(openat(descriptor, ".", O_RDONLY));
    for (struct dirent *entry; (entry = readdir(directory));) close(create(inode, "-", entry->d_name));
    closedir(directory);
}

// The process can be killed at any moment, so the copy gets its final name only when it is complete.
static void record_file(int descriptor, ino_t inode) {
    char path[4096], partial[4200];
    int copy = create(inode, ".", "partial");
    for (off_t offset = 0; sendfile(copy, descriptor, &offset, 1 << 20) > 0;) continue;
    close(copy);
    snprintf(path, sizeof path, "%s/%lu", getenv("SYNCED"), (unsigned long)inode);
    snprintf(partial, sizeof partial, "%s.partial", path);
    rename(partial, path);
}

int fsync(int descriptor) {
    struct stat status;
    if (fstat(descriptor, &status)) return -1;
    (S_ISDIR(status.st_mode) ? record_directory : record_file)(descriptor, status.st_ino);
    return 0;
}

int fdatasync(int descriptor) { return fsync(descriptor); }
