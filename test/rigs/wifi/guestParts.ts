/** Lists the Debian packages of the guest that has simulated radios. */
import { type DebianPart, KERNEL, SYSTEM } from "../emulated/recipe.ts";

/** The gateway has what Raspberry Pi OS Lite uses for Wi-Fi. The other packages are for its routers and its phone. */
export const WIFI_SYSTEM: DebianPart = {
  ...SYSTEM,
  name: "wifi-system",
  packages: [
    ...["systemd-sysv", "udev", "kmod", "dbus", "libstdc++6", "libatomic1"],
    ...["network-manager", "wpasupplicant", "dnsmasq-base", "wireless-regdb"],
    ...["hostapd", "iw", "iproute2", "curl", "busybox"],
  ],
};

/** Debian's kernel has mac80211_hwsim. */
export const WIFI_KERNEL: DebianPart = {
  ...KERNEL,
  name: "kernel-amd64",
  packages: ["linux-image-amd64", "busybox-static", "e2fsck-static"],
};
