/**
 * Checks what status.txt says about a failing network. Wi-Fi runs on two radios of the kernel's simulator,
 * mac80211_hwsim. The second radio is an access point, for which the guest's wpa_supplicant is used.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { Home } from "./home.ts";
import type { Notes } from "./notes.ts";
import type { Shell } from "./shell.ts";

const STATUS = "/boot/firmware/status.txt";
const LIMIT_MS = 300_000;
const LOOK_EVERY_MS = 2_000;
const SSID = "Café 1";
const accessPoint = (password: string) =>
  `network={\nssid=${Buffer.from(SSID).toString("hex")}\nmode=2\nfrequency=2412\nproto=RSN\nkey_mgmt=WPA-PSK\npsk="${password}"\n}\n`;

/** Waits until a line of status.txt matches a pattern of grep, and returns the file. */
export async function statusSays(shell: Shell, pattern: string): Promise<string> {
  const command = `sudo grep -q "${pattern}" ${STATUS} && sudo cat ${STATUS}`;
  return (await shell.until(`status.txt says ${pattern}`, command, LIMIT_MS)).replaceAll("\r\n", "\n");
}

/** Checks a running home whose edso.toml has no Wi-Fi yet. */
export async function checkNetworkFaults(home: Home, notes: Notes): Promise<void> {
  await notes.test("status.txt reports a pulled cable, and its return", () => pullCable(home, notes));
  const { shell } = home;
  const wifi = `[wifi]\nssid = "${SSID}"\npassword = "correct horse"\ncountry = "DE"\n`;
  const startAccessPoint = (password: string) =>
    `echo '${accessPoint(password)}' >/tmp/ap.conf && sudo systemd-run --unit access-point wpa_supplicant -i wlan1 -c /tmp/ap.conf`;
  const steps: readonly (readonly [says: string, cause: string])[] = [
    [
      "no Wi-Fi adapter was found",
      `echo '${wifi}' | sudo tee -a /boot/firmware/edso.toml && sudo systemctl restart edso-firstboot`,
    ],
    ["the network was not found", "sudo modprobe mac80211_hwsim radios=2"],
    ["it refused the gateway's key", startAccessPoint("another password")],
    [
      "has joined the network, but was not assigned",
      `sudo systemctl stop access-point && ${startAccessPoint("correct horse")} && sudo systemctl restart wpa_supplicant@wlan0`,
    ],
  ];
  for (const [says, cause] of steps)
    await notes.test(`status.txt says: ${says}`, async () => {
      // A real gateway meets these faults at boot, when the status is written anyway.
      await shell.run(`${cause} && sudo systemctl restart --no-block edso-status`, LIMIT_MS);
      await statusSays(shell, says);
    });
}

async function pullCable({ guest, shell, parts }: Home, notes: Notes): Promise<void> {
  const monitor = await guest.monitor();
  await shell.hangUp();
  const startedMs = Date.now();
  await monitor.ask("set_link", { name: "net", up: false });
  try {
    while (!`${await parts.card.read("status.txt")}`.includes("no network cable is connected")) {
      if (Date.now() - startedMs > LIMIT_MS) throw new Error("status.txt does not report the cable");
      await pause(LOOK_EVERY_MS);
    }
    notes.figure("pulled cable in status.txt, s", (Date.now() - startedMs) / 1000);
  } finally {
    await monitor.ask("set_link", { name: "net", up: true });
  }
  await shell.opens(LIMIT_MS);
  await statusSays(shell, "Address *10");
}
