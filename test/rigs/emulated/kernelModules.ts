/** Selects the kernel modules that the initrd needs to access the SD card, including their dependencies. */

/** The module names: first the file systems, then the drivers for an SD card, a USB stick or qemu's disk. */
const WANTED = [
  ...["ext4", "overlay", "crc32c_generic", "vfat", "nls_cp437", "nls_ascii"],
  ...["virtio_blk", "virtio_mmio", "virtio_scsi", "sd_mod", "nvme"],
  ...["sdhci_iproc", "bcm2835", "reset_raspberrypi", "fixed", "gpio_regulator"],
  ...["xhci_pci", "xhci_plat_hcd", "ehci_pci", "ehci_platform", "ohci_platform", "dwc2"],
  ...["phy_generic", "usb_storage", "uas"],
  // Watchdog drivers, so that systemd finds them when it starts. A Raspberry Pi also needs its watchdog
  // driver to reboot.
  ...["bcm2835_wdt", "i6300esb"],
];

/**
 * Returns the sorted paths of the wanted modules and all their dependencies.
 *
 * @param dependencies the text of `modules.dep`, in which each line has a module's path, a colon and the
 *   paths of its dependencies
 * @param wanted module names; a module that is built into the kernel is not listed and needs no file
 */
export function modulesFor(dependencies: string, wanted: readonly string[] = WANTED): readonly string[] {
  const names = new Set(wanted);
  const lines = dependencies
    .split("\n")
    .map((line) => line.split(/:? /).map((path) => path.replace(/:$/, "")));
  const found = lines.filter(([path = ""]) => names.has(moduleName(path)));
  return [...new Set(found.flat())].filter((path) => path !== "").sort();
}

/**
 * Returns a module's name, such as ext4 for `kernel/fs/ext4/ext4.ko.xz`. The kernel treats - and _ as
 * equivalent.
 */
function moduleName(path: string): string {
  return (path.split("/").at(-1) ?? "").replace(/\.ko(\..*)?$/, "").replaceAll("-", "_");
}
