/**
 * Programs and units of Raspberry Pi OS Lite 13, by their package. Each package is installed by Debian's base system or
 * by stages 0 to 2 of pi-gen, directly or as a dependency. chrony and util-linux-extra, which has hwclock, are not.
 * Before you add a name, find it in the file list of such a package.
 *
 * @source RPi-Distro/pi-gen (commit 314262cb), the files `*-packages`; the file lists of Debian 13's packages for arm64
 */
export const CARD_PACKAGES: Readonly<Record<string, readonly string[]>> = {
  apt: ["apt", "apt-get"],
  "avahi-daemon": ["avahi-daemon.service"],
  coreutils: ["chmod", "chown", "date", "df", "ls", "rm"],
  curl: ["curl"],
  dpkg: ["dpkg"],
  iproute2: ["ip"],
  "network-manager": ["nmcli", "nmtui", "NetworkManager.service"],
  "openssh-server": ["ssh.service"],
  openssl: ["openssl"],
  sudo: ["sudo"],
  systemd: ["hostnamectl", "journalctl", "systemctl", "systemd-analyze", "timedatectl"],
  "systemd-sysv": ["reboot"],
  "systemd-timesyncd": ["systemd-timesyncd.service"],
  usbutils: ["lsusb"],
  "util-linux": ["dmesg"],
  wpasupplicant: ["wpa_supplicant.service", "wpa_supplicant@.service"],
};
