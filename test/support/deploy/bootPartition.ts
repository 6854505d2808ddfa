/** Writes a boot partition with the layout of Raspberry Pi OS. Its files were written for these tests. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Like Raspberry Pi OS's file, it has general settings, sections for single models, and `[all]` at its end. */
export const CONFIG_TXT = `# Settings for the firmware.
#dtparam=i2c_arm=on
dtparam=audio=on
dtoverlay=vc4-kms-v3d
arm_64bit=1

[cm4]
otg_mode=1

[all]
`;
/** Raspberry Pi OS puts a console on the serial port. */
export const CMDLINE_TXT = "console=serial0,115200 console=tty1 root=PARTUUID=0a1b2c3d-02 rootwait\n";
const OVERLAYS = [
  "disable-bt",
  "i2c-rtc",
  "miniuart-bt",
  "sc16is752-spi1",
  "uart0",
  "uart0-pi5",
  "vc4-kms-v3d",
];

/** Fills `folder` with the two files, and with an empty file for each overlay. */
export function writeBootPartition(folder: string, config = CONFIG_TXT, cmdline = CMDLINE_TXT): void {
  mkdirSync(join(folder, "overlays"), { recursive: true });
  writeFileSync(join(folder, "config.txt"), config, "latin1");
  writeFileSync(join(folder, "cmdline.txt"), cmdline, "latin1");
  for (const name of OVERLAYS) writeFileSync(join(folder, `overlays/${name}.dtbo`), "");
}
