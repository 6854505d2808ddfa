/**
 * What Raspberry Pi Imager leaves on a card when its settings are accepted. The files are abridged, and their
 * secrets are made up.
 *
 * @source raspberrypi/rpi-imager v1.8.5, src/OptionsPopup.qml and src/downloadthread.cpp
 */

/** The text that Imager appends to cmdline.txt for the format `systemd`, with Wi-Fi in Germany. */
export const IMAGER_ARGUMENTS =
  "cfg80211.ieee80211_regdom=DE systemd.run=/boot/firstrun.sh systemd.run_success_action=reboot systemd.unit=kernel-command-line.target";

const PASSWORD_HASH = "$5$Zq1x7Lw3$9cVb2mN8kPq4Rt6Yw0sXe5Ua7Hd1Jf3Gi9Ko2Lz4Mn6";
const WIFI_KEY = "5f1c9e0b7a3d48e2a6c4b1d09f8e7a6b5c4d3e2f1a0b9c8d7e6f5a4b3c2d1e0f";

/** The secrets in {@link IMAGER_FILES}. */
export const IMAGER_SECRETS: readonly string[] = [PASSWORD_HASH, WIFI_KEY];

/** The contents of the files of all of Imager's formats, by name. */
export const IMAGER_FILES: Readonly<Record<string, string>> = {
  "firstrun.sh": `#!/bin/bash
echo from-imager >/etc/hostname
${"# The real script is longer than the note that replaces it.\n".repeat(20)}
echo 'pi:${PASSWORD_HASH}' | chpasswd -e
echo 'psk=${WIFI_KEY}' >/etc/wpa_supplicant/wpa_supplicant.conf
`,
  "user-data": `#cloud-config\nusers:\n- name: pi\n  passwd: ${PASSWORD_HASH}\n`,
  "network-config": `version: 2\nwifis:\n  wlan0:\n    access-points:\n      Home:\n        password: "${WIFI_KEY}"\n`,
  "rpi-preseed.toml": `[wlan]\nssid = "Home"\npassword = "${WIFI_KEY}"\n`,
};
