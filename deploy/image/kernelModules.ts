/** Which drivers the initrd needs to reach the card, with all that they depend on. */

/** By module name: file systems, then the ways to a card, a stick, or qemu's disk. */
const WANTED = [
  ...["ext4", "overlay", "crc32c_generic", "vfat", "nls_cp437", "nls_ascii"],
  ...["virtio_blk", "virtio_mmio", "virtio_scsi", "sd_mod", "nvme"],
  ...["sdhci_iproc", "bcm2835", "reset_raspberrypi", "fixed", "gpio_regulator"],
  ...["xhci_pci", "xhci_plat_hcd", "ehci_pci", "ehci_platform", "ohci_platform", "dwc2"],
  ...["phy_generic", "usb_storage", "uas"],
  // Watchdogs, for systemd to find at its start; a Pi also restarts by its own.
  ...["bcm2835_wdt", "i6300esb"],
];

/**
 * @param dependencies text of `modules.dep`: a module's path, a colon, paths of what it needs
 * @param wanted names of modules; one that is built into the kernel is in no line and needs no file
 * @returns paths of the modules and of everything below them, sorted
 */
export function modulesFor(dependencies: string, wanted: readonly string[] = WANTED): readonly string[] {
  const names = new Set(wanted);
  const lines = dependencies
    .split("\n")
    .map((line) => line.split(/:? /).map((path) => path.replace(/:$/, "")));
  const found = lines.filter(([path = ""]) => names.has(moduleName(path)));
  return [...new Set(found.flat())].filter((path) => path !== "").sort();
}

/** `kernel/fs/ext4/ext4.ko.xz` is ext4; the kernel takes - and _ for the same. */
function moduleName(path: string): string {
  return (path.split("/").at(-1) ?? "").replace(/\.ko(\..*)?$/, "").replaceAll("-", "_");
}
