/** The initrd's archive, and the drivers in it. */
import { execFileSync } from "node:child_process";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { cpioArchive } from "../../../rigs/emulated/cpio.ts";
import { modulesFor } from "../../../rigs/emulated/kernelModules.ts";

const DEPENDENCIES = `kernel/fs/ext4/ext4.ko.xz: kernel/fs/mbcache.ko.xz kernel/fs/jbd2/jbd2.ko.xz
kernel/fs/jbd2/jbd2.ko.xz:
kernel/fs/mbcache.ko.xz:
kernel/fs/xfs/xfs.ko.xz: kernel/lib/libcrc32c.ko.xz
kernel/drivers/usb/storage/usb-storage.ko.xz: kernel/drivers/usb/core/usbcore.ko.xz
`;

const test = suite("initrd");

test("cpio reads its archive", () => {
  const archive = cpioArchive([
    { name: "usr", kind: "folder" },
    { name: "usr/init", kind: "file", content: "#!/bin/sh\n" },
    { name: "sbin", kind: "link", content: "usr" },
  ]);
  const listed = execFileSync("cpio", ["--list", "--verbose", "--numeric-uid-gid", "--quiet"], {
    input: archive,
  });
  // Mode, links, user, group, size, three words of a date, name.
  const lines = listed.toString().trimEnd().split("\n");
  const told = lines
    .map((line) => line.split(/ +/))
    .map(([mode, , user, group, size, , , , ...name]) => [mode, user, group, size, ...name].join(" "));
  assert.equal(told, ["drwxr-xr-x 0 0 0 usr", "-rwxr-xr-x 0 0 10 usr/init", "lrwxrwxrwx 0 0 3 sbin -> usr"]);
});

test("a driver brings along what it depends on, and no other", () => {
  assert.equal(modulesFor(DEPENDENCIES, ["ext4", "usb_storage", "built_into_the_kernel"]), [
    "kernel/drivers/usb/core/usbcore.ko.xz",
    "kernel/drivers/usb/storage/usb-storage.ko.xz",
    "kernel/fs/ext4/ext4.ko.xz",
    "kernel/fs/jbd2/jbd2.ko.xz",
    "kernel/fs/mbcache.ko.xz",
  ]);
});

test.run();
