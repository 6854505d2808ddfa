/** The routers, the phone and the passing of time in the guest. A household uses only the phone. */
import * as assert from "uvu/assert";
import { HOTSPOT_ADDRESS } from "../../../agent/core/installation/wifi.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { OFFLINE_SECONDS } from "../../../deploy/wifi/checkWifi.ts";
import type { ConsoleGuest } from "../emulated/consoleGuest.ts";

export type Network = { readonly name: string; readonly password: string };
export type Router = Network & {
  readonly number: 1 | 2;
  readonly isWpa3?: boolean;
  readonly lacksDhcp?: boolean;
};

const STATE = "/run/edso-wifi/state.json";

const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;
const hex = (text: string) => Buffer.from(text).toString("hex");

/** The gateway gets this address from a router. */
export const addressAt = ({ number }: Router) => `192.168.${number}.50`;

export class Home {
  readonly guest: ConsoleGuest;
  /** The address at which the phone has opened the web UI. */
  #origin = "";

  constructor(guest: ConsoleGuest) {
    this.guest = guest;
  }

  /** Starts hostapd, and dnsmasq for DHCP, in place of the router that had this number. */
  async startRouter(router: Router): Promise<void> {
    const { number, name, password, isWpa3, lacksDhcp } = router;
    const net = `192.168.${number}`;
    const settings = [
      ...[`interface=wlan${number}`, `ssid2=${hex(name)}`, "hw_mode=g", `channel=${number === 1 ? 1 : 11}`],
      ...["wpa=2", "rsn_pairwise=CCMP", `wpa_passphrase=${password}`],
      ...(isWpa3 ? ["wpa_key_mgmt=SAE", "ieee80211w=2"] : ["wpa_key_mgmt=WPA-PSK"]),
    ];
    const dhcp = `--port=0 --no-ping --leasefile-ro --pid-file= --dhcp-range=${net}.100,${net}.200 --dhcp-host=oak-1,${net}.50`;
    await this.stop(`router${number}`);
    await this.guest.run(`printf '%s\\n' ${settings.map(quoted).join(" ")} >/run/router${number}.conf
ip netns exec router${number} sh -ec 'hostapd -B /run/router${number}.conf
ip address replace ${net}.1/24 dev wlan${number}
${lacksDhcp ? "" : `dnsmasq ${dhcp}`}'`);
  }

  /** Ends the programs of a router or the phone. */
  async stop(place: string): Promise<void> {
    await this.guest.run(`ip netns pids ${place} | xargs -r busybox kill
while [ -n "$(ip netns pids ${place})" ]; do sleep 0.2; done`);
  }

  /** Runs the check that edso-wifi.timer starts every two minutes. */
  async check(): Promise<void> {
    await this.guest.run("systemctl start edso-wifi.service");
  }

  /** Runs the check that notices the loss of the network, and the one that follows some minutes later. */
  async waitMinutes(): Promise<void> {
    await this.check();
    assert.not.ok((await this.state()).isHotspotOpen, "the hotspot has opened at once");
    await this.guest.run(`sed -i -E 's/("offlineSinceSeconds":)[0-9]+/\\1-${OFFLINE_SECONDS}/' ${STATE}`);
    await this.check();
  }

  async state() {
    return JSON.parse(await this.guest.run(`cat ${STATE}`));
  }

  /** Returns status.txt. edso-status.path is off, because an emulated update after each change takes too long. */
  status(): Promise<string> {
    return this.guest.run("systemctl start edso-status.service; cat /boot/firmware/status.txt");
  }

  /** Connects the phone to a network, and signs in to the web UI at an address in it. */
  async visit({ name, password }: Network, address: string, code: string): Promise<void> {
    const settings = `network={\nssid=${hex(name)}\npsk="${password}"\nkey_mgmt=WPA-PSK SAE\nieee80211w=1\nscan_freq=2412 2437 2462\n}`;
    await this.stop("phone");
    await this.guest.run(`printf '%s\\n' ${quoted(settings)} >/run/phone.conf
ip netns exec phone sh -ec 'ip address flush wlan3
wpa_supplicant -B -i wlan3 -c /run/phone.conf
busybox udhcpc -i wlan3 -q -n -t 40 -T 2 -s /usr/local/bin/rig-address'`);

    this.#origin = address === HOTSPOT_ADDRESS ? `http://${address}` : `https://${address}:80`;
    const { wordKey } = await this.ask("owner");
    await this.ask("session", sealRequest("/page/v1/session", {}, { code }, wordKey));
  }

  /** Runs a command on the phone. */
  onPhone(command: string): Promise<string> {
    return this.guest.run(`ip netns exec phone ${command}`);
  }

  /** Sends a request as the phone's browser does. */
  async ask(route: string, body?: object) {
    const headers = `-H 'origin: ${this.#origin}' -H 'content-type: application/json'`;
    const data = body === undefined ? "" : `--data-raw ${quoted(JSON.stringify(body))}`;
    const options =
      "--insecure --silent --show-error --fail-with-body --max-time 120 -b /run/cookies -c /run/cookies";
    return JSON.parse(
      await this.onPhone(`curl ${options} ${headers} ${data} ${this.#origin}/page/v1/${route}`),
    );
  }

  /** Chooses a network on the phone. */
  async choose({ name, password }: Network): Promise<void> {
    const { wordKey } = await this.ask("owner");
    await this.ask("wifi/join", sealRequest("/page/v1/wifi/join", { name }, { password }, wordKey));
  }

  /** Waits until the change has ended. The phone may be unable to ask, so this reads the gateway's file. */
  async outcome(): Promise<string> {
    await this.guest.run("flock /run/edso-wifi/lock true");
    return (await this.state()).change.outcome;
  }
}
