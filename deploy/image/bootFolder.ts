/**
 * Assembles the contents of the boot partition, which the Raspberry Pi's firmware reads and any PC can open.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ROOT_LABEL } from "./partitions.ts";

const REPOSITORY = resolve(import.meta.dirname, "../..");
const FIRMWARE_CONFIG = join(REPOSITORY, "firmware-config/boot");
/** The template of edso.toml. Every value is empty, and a comment explains each line to the installer. */
const HOUSEHOLD = join(REPOSITORY, "deploy/firstBoot/files/edso.toml");
/** Reboots this many seconds after a kernel panic, because no watchdog is active before systemd starts. */
const AFTER_PANIC = "panic=10";

/** The folders that the kernel and the firmware were unpacked to, and the kernel's version. */
export type BootParts = { readonly kernel: string; readonly firmware: string; readonly version: string };

/**
 * Copies the kernel, the firmware and the configuration files into `folder`. Call this after `initrd` has
 * been written there.
 */
export function fillBootFolder({ kernel, firmware, version }: BootParts, folder: string): void {
  cpSync(join(kernel, `boot/vmlinuz-${version}`), join(folder, "vmlinuz"));
  copyNamed(join(kernel, `usr/lib/linux-image-${version}/broadcom`), /\.dtb$/, folder);
  const raspi = join(firmware, "usr/lib/raspi-firmware");
  copyNamed(raspi, /^(bootcode\.bin|start4?\.elf|fixup4?\.dat)$/, folder);
  copyNamed(join(raspi, "overlays"), /\.dtbo$/, join(folder, "overlays"));
  cpSync(
    join(firmware, "usr/share/doc/raspi-firmware/copyright"),
    join(folder, "LICENCE.raspi-firmware.txt"),
  );
  const config = [join(FIRMWARE_CONFIG, "config.txt"), join(import.meta.dirname, "boot/config.txt")];
  writeFileSync(join(folder, "config.txt"), config.map((path) => readFileSync(path, "utf8")).join(""));
  const parameters = readFileSync(join(FIRMWARE_CONFIG, "cmdline.txt"), "utf8");
  writeFileSync(
    join(folder, "cmdline.txt"),
    parameters.replace(/\broot=\S+/, `root=LABEL=${ROOT_LABEL} ${AFTER_PANIC}`),
  );
  cpSync(HOUSEHOLD, join(folder, "edso.toml"));
  // A board that cannot start the image leaves this text unchanged, so the text explains that case.
  const status = readFileSync(join(import.meta.dirname, "boot/status.txt"), "utf8");
  writeFileSync(join(folder, "status.txt"), status.replaceAll("\n", "\r\n"));
}

function copyNamed(from: string, names: RegExp, to: string): void {
  for (const name of readdirSync(from)) if (names.test(name)) cpSync(join(from, name), join(to, name));
}
