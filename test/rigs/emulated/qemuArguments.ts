/**
 * Defines the virtual machine that emulates a gateway's board, with an ARM core, a disk, a network card and a USB
 * adapter.
 */
import type { BootFiles } from "./bootFiles.ts";
import type { Port } from "./network.ts";

/** The hardware of one guest. */
export type Machine = {
  readonly boot: BootFiles;
  /** The path of the disk's file. */
  readonly disk: string;
  readonly port: Port;
  /** The loopback TCP port or the device of the meters' bus, or null if no adapter is plugged in. */
  readonly linePort: number | string | null;
  readonly monitorSocket: string;
};

/** The adapter's id on the monitor. */
export const ADAPTER = "adapter";
const LINE = "line";
/** The memory of a Raspberry Pi Zero 2 W, the smallest board. */
const MEMORY_MIB = 512;
const FOR_THE_EMULATOR = [
  // These features are cheap on a board but slow in qemu, and they are not part of edso.
  "kpti=0 init_on_alloc=0 norandmaps systemd.show_status=0",
  "systemd.mask=user@1000.service systemd.mask=getty@tty1.service",
  // The timeouts for a real board are too short when several guests run.
  "systemd.watchdog_sec=300 systemd.default_timeout_start_sec=600 systemd.default_device_timeout_sec=600",
].join(" ");

/** Returns the arguments of qemu-system-aarch64, with the console on stdin and stdout. */
export function qemuArguments({ boot, disk, port, linePort, monitorSocket }: Machine): readonly string[] {
  return [
    ...["-M", "virt", "-cpu", "cortex-a53", "-m", String(MEMORY_MIB)],
    ...["-accel", "tcg,thread=single", "-display", "none", "-monitor", "none", "-serial", "stdio"],
    ...["-kernel", boot.kernel, "-initrd", boot.initrd, "-append", `${boot.append} ${FOR_THE_EMULATOR}`],
    ...[
      "-drive",
      `if=none,id=card,format=raw,file=${disk},cache=writethrough`,
      "-device",
      "virtio-blk-pci,drive=card",
    ],
    ...["-netdev", `tap,id=net,ifname=${port.tap},script=no,downscript=no`],
    ...["-device", `virtio-net-pci,netdev=net,mac=${port.mac},romfile=`],
    ...["-device", "virtio-rng-pci", "-device", "i6300esb", "-action", "watchdog=reset"],
    ...["-qmp", `unix:${monitorSocket},server=on,wait=off`],
    ...["-device", "qemu-xhci,id=usb"],
    ...(linePort === null ? [] : lineArguments(linePort)),
  ];
}

/** Returns the arguments with which the monitor's `device_add` plugs the adapter in. */
export function adapterDevice(): Readonly<Record<string, string>> {
  // qemu derives the serial number from the USB port, so on another port this would be a different adapter.
  return { driver: "usb-serial", id: ADAPTER, chardev: LINE, bus: "usb.0", port: "1" };
}

function lineArguments(port: number | string): readonly string[] {
  const { driver, ...properties } = adapterDevice();
  const device = [driver, ...Object.entries(properties).map(([name, value]) => `${name}=${value}`)].join(",");
  const line =
    typeof port === "string"
      ? `serial,id=${LINE},path=${port}`
      : `socket,id=${LINE},host=127.0.0.1,port=${port}`;
  return ["-chardev", line, "-device", device];
}
