/** Writes an initrd that starts the system on an ordinary ext4 file system. */
import { readFileSync, writeFileSync } from "node:fs";
import { cpioArchive } from "../emulated/cpio.ts";
import { type InitrdSource, writeInitrd } from "../emulated/initrd.ts";

/** Returns the script that mounts `device` and starts its system. */
export function plainInit(device: string): string {
  return `#!/bin/sh
export PATH=/usr/bin:/usr/sbin
mount -t proc proc /proc
mount -t devtmpfs dev /dev
for module in virtio_blk crc32c_generic ext4; do modprobe -q $module; done
until [ -b ${device} ]; do sleep 1; done
mount -t ext4 ${device} /whole
umount /proc
mount --move /dev /whole/dev
exec switch_root /whole /sbin/init
`;
}

/** Writes the initrd to `path`, with `init` added to it. */
export async function writePlainInitrd(source: InitrdSource, init: string, path: string): Promise<void> {
  await writeInitrd(source, path);
  // The kernel unpacks one archive after another. busybox's switch_root refuses an initrd without /init.
  const added = cpioArchive([{ name: "init", kind: "file", content: init }]);
  writeFileSync(path, Buffer.concat([added, readFileSync(path)]));
}
