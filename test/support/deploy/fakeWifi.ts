/**
 * A gateway's files, with a stand-in for NetworkManager and the routers around it. The rig `wifi` runs the real ones.
 *
 * @source NetworkManager 1.52: nm-settings-keyfile(5) for the profiles, and src/core/devices/wifi/nm-device-wifi.c
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { networkFacts } from "../../../deploy/bootPartition/networkFacts.ts";
import { answerRequest } from "../../../deploy/wifi/answerRequest.ts";
import { applyCardWifi } from "../../../deploy/wifi/cardWifi.ts";
import { checkWifi } from "../../../deploy/wifi/checkWifi.ts";
import type { Devices, NetworkManager } from "../../../deploy/wifi/networkManager.ts";
import { preparedCardNetworkProblems } from "../../../deploy/wifi/problems.ts";
import { readState } from "../../../deploy/wifi/storedFiles.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";

export type Router = { password: string | null; security?: string; isHidden?: boolean; lacksDhcp?: boolean };

export const STORED = "etc/NetworkManager/system-connections";
const FOLDERS = [STORED, "run/NetworkManager/system-connections"];
/** The period of edso-wifi.timer. */
const CHECK_SECONDS = 120;

export class PowerCut extends Error {}

/** Runs `use` with a prepared card whose installation has finished. */
export function withFakeWifi(use: (gateway: FakeWifi) => Promise<void>): Promise<void> {
  return withTemporaryDirectory((root) => use(new FakeWifi(root)));
}

/** It never connects by itself, as after a failed authentication, so every connection is edso's work. */
export class FakeWifi implements NetworkManager {
  readonly routers = new Map<string, Router>();
  readonly system;
  cable: "none" | "meter" | "router" = "none";
  isRadioOn = true;
  isAutomatic = true;
  /** The power fails at this call of NetworkManager, counted from now. */
  callsUntilCut = Number.POSITIVE_INFINITY;
  seconds = 0;
  #loaded = new Map<string, Record<string, string>>();
  #active: { uuid: string; phase: string } | null = null;

  constructor(root: string) {
    this.system = { root, manager: this, log: () => {} };
    for (const name of ["begun", "installed"]) this.put(`var/lib/edso-card/${name}`, "");
    this.put("etc/hostname", "oak-1\n");
    this.put("boot/firmware/cmdline.txt", "rootwait");
    this.restart();
  }

  /** The network that the radio is in or serves, or null. */
  get network(): string | null {
    const { ssid, mode } = this.#loaded.get(this.#activePath() ?? "") ?? {};
    return this.#active?.phase === "connected" ? `${mode === "ap" ? "own " : ""}${ssid}` : null;
  }

  get state() {
    return readState(this.system.root);
  }

  /** The lines of status.txt's problems. */
  get problems(): string {
    const addresses = this.cable === "router" || /^(?!own )./.test(this.network ?? "") ? ["192.0.2.7"] : [];
    const facts = { ...networkFacts(this.system.root), addresses };
    return preparedCardNetworkProblems(this.system.root, facts).flatMap(Object.values).join("\n");
  }

  /** The name and the password of each profile on the SD card. */
  get stored(): readonly string[] {
    return [...this.#profilesIn([STORED]).values()].map(({ ssid, psk }) => `${ssid}: ${psk}`).sort();
  }

  put(name: string, text: string | Buffer): void {
    mkdirSync(dirname(join(this.system.root, name)), { recursive: true });
    writeFileSync(join(this.system.root, name), text, { mode: 0o600 });
  }

  text(name: string): string | null {
    return existsSync(join(this.system.root, name))
      ? readFileSync(join(this.system.root, name), "utf8")
      : null;
  }

  /** Adds a profile as netplan writes it. */
  know(name: string, password: string): void {
    const text = `[connection]\nuuid=${name}\ntype=wifi\n\n[wifi]\nssid=${name}\n\n[wifi-security]\nkey-mgmt=wpa-psk\npsk=${password}\n`;
    this.put(`${STORED}/${name}.nmconnection`, text);
    this.#loaded = this.#profilesIn(FOLDERS);
  }

  restart(): void {
    for (const name of ["run", "proc"])
      rmSync(join(this.system.root, name), { recursive: true, force: true });
    this.put("run/edso-wifi-request.sock", "");
    this.#active = null;
    this.#loaded = this.#profilesIn(FOLDERS);
    this.seconds = 30;
    this.callsUntilCut = Number.POSITIVE_INFINITY;
  }

  /** Runs the timer's service now, and then every two minutes for this long. Returns true if it was idle at last. */
  async run(minutes = 0): Promise<boolean> {
    for (const end = this.seconds + minutes * 60; ; this.seconds += CHECK_SECONDS) {
      await applyCardWifi(this.system);
      const isIdle = await checkWifi(this.system);
      if (this.seconds + CHECK_SECONDS > end) return isIdle;
    }
  }

  /** Sends a request of the web UI, and returns the answer. */
  async request(request: unknown): Promise<string> {
    let answer = "";
    await answerRequest(this.system, JSON.stringify(request), (word) => {
      answer = word;
    });
    return answer;
  }

  /** Changes the network, and returns the outcome. */
  async join(name: string, password: string | null) {
    await this.request({ kind: "join", name, password });
    return this.state.change?.outcome;
  }

  joinWithPhone(): void {
    this.put(
      "proc/net/arp",
      "IP address HW type Flags HW address Mask Device\n10.42.0.77 0x1 0x2 02:00:00:00:03:00 * wlan0\n",
    );
  }

  async read(): Promise<Devices> {
    this.#count();
    const profile = this.#loaded.get(this.#activePath() ?? "");
    if (this.#active?.phase === "connected" && profile?.mode !== "ap" && !this.#admits(profile)) this.#end();

    const networks = [...this.routers]
      .filter(([, { isHidden }]) => !isHidden && this.isRadioOn && profile?.mode !== "ap")
      .map(([name, { password, security }]) => ({
        name,
        signalPercent: 70,
        security: security ?? (password === null ? "open" : "wpa2"),
      }));
    const phase = this.isRadioOn ? (this.#active?.phase ?? "disconnected") : "unavailable";
    const adapter = {
      name: "wlan0",
      phase,
      isAutomatic: this.isAutomatic,
      profile: this.#activePath(),
      networks,
    };
    return {
      isRadioOn: this.isRadioOn,
      adapter,
      hasCable: this.cable !== "none",
      hasOtherRouter: this.cable === "router",
    };
  }

  async scan(): Promise<void> {
    this.#count();
  }

  async reload(): Promise<void> {
    this.#count();
    this.#loaded = this.#profilesIn(FOLDERS);
    if (this.#activePath() === null) this.#end();
  }

  async activate(path: string): Promise<boolean> {
    const profile = this.#loaded.get(path);
    if (profile === undefined || !this.isRadioOn) return false;
    this.#end();
    if (profile.mode !== "ap" && !this.#admits(profile)) return false;

    this.#active = { uuid: profile.uuid, phase: "addressing" };
    await new Promise(setImmediate);
    if (this.#active === null) return false;
    this.#active = this.routers.get(profile.ssid)?.lacksDhcp ? null : { ...this.#active, phase: "connected" };
    return this.#active !== null;
  }

  async turnRadio(isOn: boolean): Promise<void> {
    this.isRadioOn = isOn;
  }

  async pause(): Promise<void> {
    await new Promise(setImmediate);
  }

  uptimeSeconds(): number {
    return this.seconds;
  }

  #count(): void {
    this.callsUntilCut -= 1;
    if (this.callsUntilCut <= 0) throw new PowerCut();
  }

  #end(): void {
    this.#active = null;
    rmSync(join(this.system.root, "proc/net/arp"), { force: true });
  }

  #admits(profile: Record<string, string> | undefined): boolean {
    const router = this.routers.get(profile?.ssid ?? "");
    if (router === undefined || router.security === "unsupported") return false;
    if (router.isHidden && profile.hidden !== "true") return false;
    if (router.security === "wpa3" && profile["key-mgmt"] !== "sae") return false;
    return router.password === (profile.psk ?? null);
  }

  #activePath(): string | null {
    return [...this.#loaded].findLast(([, { uuid }]) => uuid === this.#active?.uuid)?.[0] ?? null;
  }

  #profilesIn(folders: readonly string[]): Map<string, Record<string, string>> {
    const paths = folders
      .map((folder) => join(this.system.root, folder))
      .flatMap((folder) => (existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : []));

    // NetworkManager ignores a profile that other users can open.
    const loaded = paths.filter((path) => (statSync(path).mode & 0o077) === 0);
    return new Map(loaded.map((path) => [path, parsed(readFileSync(path, "utf8"))]));
  }
}

function parsed(text: string): Record<string, string> {
  const pairs = [...text.matchAll(/^([\w-]+)= *(.*)$/gm)];
  const values = Object.fromEntries(
    pairs.map(([, key, value]) => [
      key,
      value.replace(/\\(.)/g, (_, letter) => (letter === "s" ? " " : letter)),
    ]),
  );
  const bytes = /^(\d+;)+$/.test(values.ssid) ? values.ssid.match(/\d+/g).map(Number) : null;
  return bytes === null ? values : { ...values, ssid: Buffer.from(bytes).toString() };
}
