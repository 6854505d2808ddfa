/**
 * Reads and controls NetworkManager. Its state comes from D-Bus as numbers and bytes, and a command counts only by its
 * exit status, so nothing depends on the wording of a message.
 *
 * @source NetworkManager 1.52, src/libnm-core-public/nm-dbus-interface.h and nmcli(1)
 */
import { execFile } from "node:child_process";
import { uptime } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { VisibleNetwork } from "../../agent/core/installation/wifi.ts";

/** A Wi-Fi adapter. It is `addressing` once a network has admitted it, until it has an address. */
export type Adapter = {
  readonly name: string;
  readonly phase: "unavailable" | "disconnected" | "joining" | "addressing" | "connected";
  /** `nmcli device disconnect` turns this off. */
  readonly isAutomatic: boolean;
  /** The file of the profile that is in use. */
  readonly profile: string | null;
  /** One entry for each name, strongest first. */
  readonly networks: readonly VisibleNetwork[];
};

/** The state of all devices. */
export type Devices = {
  readonly isRadioOn: boolean;
  readonly adapter: Adapter | null;
  /** True if a cable has an address. */
  readonly hasCable: boolean;
  /** True if a device other than a Wi-Fi adapter leads to a router. */
  readonly hasOtherRouter: boolean;
};

/** What edso needs of NetworkManager, and the time in which it acts. */
export type NetworkManager = {
  read(): Promise<Devices>;
  /** Resolves when the search has ended. An adapter that cannot search now keeps its list. */
  scan(adapter: string): Promise<void>;
  /** Reads the profiles' files again. A connection ends when its profile has gone. */
  reload(): Promise<void>;
  /** Resolves with true once the profile is connected, or with false when it has failed. */
  activate(profile: string, adapter: string): Promise<boolean>;
  turnRadio(isOn: boolean): Promise<void>;
  pause(seconds: number): Promise<void>;
  /** Setting the clock does not change this time. */
  uptimeSeconds(): number;
};

type Properties = Readonly<Record<string, { readonly data: unknown } | undefined>>;
/** The properties of each interface of each object, as `busctl --json` prints them. */
export type BusObjects = Readonly<
  Record<string, Readonly<Record<string, Properties | undefined>> | undefined>
>;
/** Returns a property. `kind` is the end of its interface's name. */
type Lookup = <Value>(path: string, kind: string, name: string) => Value | undefined;

const SERVICE = "org.freedesktop.NetworkManager";
const DEVICE_TYPE = { ethernet: 1, wifi: 2 } as const;
const STATE = { unmanaged: 10, unavailable: 20, prepare: 40, ipConfig: 70, activated: 100 } as const;
const MODE = { infrastructure: 2, accessPoint: 3 } as const;
const FLAG = { privacy: 0x1, psk: 0x100, sae: 0x400 } as const;
/** NetworkManager allows 25 s for the association and 45 s for DHCP. */
const CONNECT_SECONDS = 80;
const COMMAND_LIMIT_MS = 100_000;
/** A block of flats has some hundred access points, of about 1 kB each. */
const MAX_OUTPUT_BYTES = 4_194_304;

/** The NetworkManager of the running system. */
export const systemNetworkManager: NetworkManager = {
  read: async () => {
    const call = [SERVICE, "/org/freedesktop", "org.freedesktop.DBus.ObjectManager", "GetManagedObjects"];
    return devicesIn(JSON.parse(await run("busctl", "--json=short", "call", ...call)).data[0]);
  },
  scan: async (adapter) =>
    void (await succeeds("device", "wifi", "list", "--rescan", "yes", "ifname", adapter)),
  reload: async () => void (await run("nmcli", "connection", "reload")),
  activate: (profile, adapter) =>
    succeeds("--wait", `${CONNECT_SECONDS}`, "connection", "up", "filename", profile, "ifname", adapter),
  turnRadio: async (isOn) => void (await run("nmcli", "radio", "wifi", isOn ? "on" : "off")),
  pause: (seconds) => sleep(seconds * 1_000),
  uptimeSeconds: () => Math.floor(uptime()),
};

/** Describes the devices among NetworkManager's objects. Of several adapters, a connected one counts. */
export function devicesIn(objects: BusObjects): Devices {
  const get: Lookup = (path, kind, name) => objects[path]?.[`${SERVICE}${kind}`]?.[name]?.data as never;
  const typeOf = (path: string) => get<number>(path, ".Device", "DeviceType");
  const stateOf = (path: string) => get<number>(path, ".Device", "State");
  const hasRouter = (path: string) =>
    ["4", "6"].some((ip) => get(get(path, ".Device", `Ip${ip}Config`) ?? "", `.IP${ip}Config`, "Gateway"));

  const paths = Object.keys(objects).sort();
  const adapters = paths
    .filter((path) => typeOf(path) === DEVICE_TYPE.wifi && stateOf(path) !== STATE.unmanaged)
    .map((path) => adapterAt(path, get));

  return {
    isRadioOn: get("/org/freedesktop/NetworkManager", "", "WirelessEnabled") === true,
    adapter: adapters.find(({ phase }) => phase === "connected") ?? adapters[0] ?? null,
    hasCable: paths.some(
      (path) => typeOf(path) === DEVICE_TYPE.ethernet && stateOf(path) === STATE.activated,
    ),
    hasOtherRouter: paths.some((path) => typeOf(path) !== DEVICE_TYPE.wifi && hasRouter(path)),
  };
}

function adapterAt(path: string, get: Lookup): Adapter {
  const active = get<string>(path, ".Device", "ActiveConnection") ?? "";
  const profile = get<string>(active, ".Connection.Active", "Connection") ?? "";

  // An adapter that serves a network lists it among the others.
  const isServing = get(path, ".Device.Wireless", "Mode") === MODE.accessPoint;
  const own = isServing ? get<string>(path, ".Device.Wireless", "ActiveAccessPoint") : undefined;

  const all = (get<readonly string[]>(path, ".Device.Wireless", "AccessPoints") ?? [])
    .filter((point) => point !== own && get(point, ".AccessPoint", "Mode") === MODE.infrastructure)
    .map((point) => networkAt(point, get))
    // A hidden network has no name.
    .filter(({ name }) => name !== "")
    .sort((one, other) => other.signalPercent - one.signalPercent);
  const networks = all.filter((one) => one === all.find(({ name }) => name === one.name));

  return {
    name: get<string>(path, ".Device", "Interface") ?? "",
    phase: phaseOf(get<number>(path, ".Device", "State") ?? 0),
    isAutomatic: get(path, ".Device", "Autoconnect") === true,
    profile: get<string>(profile, ".Settings.Connection", "Filename") ?? null,
    networks,
  };
}

function phaseOf(state: number): Adapter["phase"] {
  if (state <= STATE.unavailable) return "unavailable";
  if (state === STATE.activated) return "connected";
  if (state < STATE.prepare || state > STATE.activated) return "disconnected";
  return state < STATE.ipConfig ? "joining" : "addressing";
}

function networkAt(point: string, get: Lookup): VisibleNetwork {
  const number = (name: string) => get<number>(point, ".AccessPoint", name) ?? 0;
  return {
    name: Buffer.from(get<readonly number[]>(point, ".AccessPoint", "Ssid") ?? []).toString("utf8"),
    signalPercent: number("Strength"),
    security: securityOf(number("WpaFlags") | number("RsnFlags"), number("Flags")),
  };
}

function securityOf(wpaFlags: number, flags: number): VisibleNetwork["security"] {
  if (wpaFlags & FLAG.psk) return "wpa2";
  if (wpaFlags & FLAG.sae) return "wpa3";
  return flags & FLAG.privacy ? "unsupported" : "open";
}

async function run(program: string, ...args: readonly string[]): Promise<string> {
  const options = { timeout: COMMAND_LIMIT_MS, maxBuffer: MAX_OUTPUT_BYTES };
  return (await promisify(execFile)(program, [...args], options)).stdout;
}

function succeeds(...args: readonly string[]): Promise<boolean> {
  return run("nmcli", ...args).then(
    () => true,
    () => false,
  );
}
