/** The devices on the local network that the wizard offers, and the result of contacting those that the user chose. */

import {
  type AnnouncedDevice,
  findDevices,
  namedPortOf,
  stablePortOf,
} from "../app/meters/networkDevices.ts";
import { isHttpAddress } from "../config/settings/lineAddress.ts";
import { isDeviceSecret } from "../config/settings/meterKeyFile.ts";
import type { NetworkSearch } from "../ports/announcements.ts";
import type { DeviceLogin, HttpIdentity } from "../ports/commissioning.ts";
import type { Logger } from "../ports/logger.ts";
import type { ScanHit } from "./distinctMeters.ts";
import { PageError } from "./pageError.ts";
import type { DeviceState, NetworkDevice } from "./pageState.ts";
import { NETWORK_SETTINGS } from "./scanRange.ts";

export type NetworkTools = {
  search(): Promise<NetworkSearch>;
  identify(address: string, login: DeviceLogin | undefined): Promise<HttpIdentity>;
  /** Returns the login with which a running gateway already reads the device at a bus address. */
  storedLogin?(port: string): DeviceLogin | undefined;
};

/** The last contact with a device. `announced` is missing for an address that was typed. */
type Contact = { readonly identity: HttpIdentity; readonly announced: AnnouncedDevice | undefined };

/** The pause between two searches while a browser shows the list. */
const SEARCH_EVERY_MS = 10_000;
const MAX_CONTACTS = 16;

export class NetworkDevices {
  readonly #tools: NetworkTools;
  readonly #logger: Logger;
  /** The results of the last two searches, so that a lost packet does not take a device off the list. */
  #searches: readonly (readonly AnnouncedDevice[])[] = [];
  #searchAtMs = 0;
  #stopping = new AbortController();
  /** By the id under which the device is listed. */
  readonly #contacts = new Map<string, Contact>();
  /** By bus address. They are kept in memory until the meter is saved. */
  readonly #logins = new Map<string, DeviceLogin>();

  constructor(tools: NetworkTools, logger: Logger) {
    this.#tools = tools;
    this.#logger = logger;
  }

  /** Returns the devices that are not among the scan's meters. The search repeats while this method is called. */
  watch(portsWithMeters: readonly string[]): readonly NetworkDevice[] {
    if (performance.now() >= this.#searchAtMs) void this.#search();
    const announced = this.#announced();
    const ids = new Set([...announced.map(({ port }) => port), ...this.#contacts.keys()]);
    return [...ids].flatMap((id) => {
      const contact = this.#contacts.get(id);
      const device = announced.find(({ port }) => port === id) ?? contact?.announced;
      const identity = contact?.identity;
      if (
        [id, identity?.port, device && namedPortOf(device)].some((port) =>
          portsWithMeters.includes(port ?? ""),
        )
      )
        return [];
      const maker = device?.maker ?? (identity && "maker" in identity ? identity.maker : null);
      const address = device?.address ?? id.replace(/^.*\/\//, "");
      return { id, maker, name: device?.name ?? null, address, state: stateOf(identity, device) };
    });
  }

  /** Returns true for an address at which only HTTP need be tried. */
  has(address: string): boolean {
    return isHttpAddress(address) || this.#announced().some((one) => one.address === address);
  }

  /** Asks the device at an address what it is, with the login that it was last given. */
  async identify(address: string): Promise<HttpIdentity> {
    const announced = this.#announced().find((one) => one.port === address || one.address === address);
    const port = announced ? await stablePortOf(announced, await this.#tools.search()) : address;
    let login = this.#logins.get(port) ?? this.#tools.storedLogin?.(port);
    let identity = await this.#tools.identify(port, login);
    // A device with a new certificate gets its secret only if the user enters it again.
    const hasNewCertificate = identity.kind === "unknown" && Boolean(login?.certificate);
    // The user can enter a new token only while the device asks for one, so it asks once.
    const hasAsked = [...this.#contacts.values()].some(
      (one) => one.identity.port === identity.port && one.identity.kind === "needs-login",
    );
    const needsNewToken = identity.kind === "found" && identity.tokenExpiresOn !== undefined && !hasAsked;
    if (hasNewCertificate || needsNewToken) {
      login = undefined;
      identity = await this.#tools.identify(port, login);
    }
    const { certificate } = identity;
    // The configuration pins the certificate of a device with HTTPS even if it needs no secret.
    if (identity.kind === "found" && (login !== undefined || certificate !== null))
      this.#logins.set(identity.port, login ?? { user: null, secret: null, certificate });
    const before = [...this.#contacts].find(([, one]) => one.identity.port === identity.port);
    const listed = announced ?? this.#announced().find((one) => namedPortOf(one) === identity.port);
    const id = listed?.port ?? before?.[0] ?? identity.port;
    if (before !== undefined) this.#contacts.delete(before[0]);
    // The scan reports an address without a protocol at which nothing was recognised.
    if (this.has(address) || !["unknown", "unreachable"].includes(identity.kind))
      this.#contacts.set(id, { identity, announced: listed ?? before?.[1].announced });
    for (const old of [...this.#contacts.keys()].slice(0, -MAX_CONTACTS)) this.#contacts.delete(old);
    return identity;
  }

  /**
   * Takes the password or token for a device that has asked for one, and returns the device's bus address.
   *
   * @throws PageError `PAGE_METERS_CHANGED`, `PAGE_METER_KEY`
   */
  logIn(id: string, secret: string): string {
    const identity = this.#contacts.get(id)?.identity;
    if (identity?.kind !== "needs-login") throw new PageError("PAGE_METERS_CHANGED", { id });
    if (!isDeviceSecret(secret)) throw new PageError("PAGE_METER_KEY", { id });
    this.#logins.set(identity.port, { user: null, secret, certificate: identity.certificate });
    return identity.port;
  }

  loginOf(port: string): DeviceLogin | undefined {
    return this.#logins.get(port);
  }

  /** Ends a running search, and keeps the earlier results. */
  stop(): void {
    this.#stopping.abort();
    this.#stopping = new AbortController();
  }

  #announced(): readonly AnnouncedDevice[] {
    const [last = [], earlier = []] = this.#searches;
    const isSame = (one: AnnouncedDevice, other: AnnouncedDevice) =>
      one.port === other.port || one.name === other.name;
    return [...last, ...earlier.filter((old) => !last.some((one) => isSame(one, old)))];
  }

  async #search(): Promise<void> {
    const { signal } = this.#stopping;
    this.#searchAtMs = Number.POSITIVE_INFINITY;
    try {
      const found = await findDevices(await this.#tools.search(), signal);
      if (!signal.aborted) this.#searches = [found, ...this.#searches.slice(0, 1)];
    } catch (error) {
      this.#logger.error("page.meters.failed", error);
    }
    this.#searchAtMs = signal.aborted ? 0 : performance.now() + SEARCH_EVERY_MS;
  }
}

/** Returns the meters of a device as a scan lists them. */
export function hitsOf(identity: HttpIdentity): readonly ScanHit[] {
  if (identity.kind !== "found") return [];
  const { port, model, meters } = identity;
  return meters.map(({ definition, unitId, meterSerial }) => ({
    port,
    device: {
      settings: NETWORK_SETTINGS,
      unitId,
      definitions: [definition],
      model,
      meterSerial,
      by: "model-register",
    },
  }));
}

function stateOf(identity: HttpIdentity | undefined, device: AnnouncedDevice | undefined): DeviceState {
  if (identity === undefined || identity.kind === "found")
    return device?.isApiOff ? "api-disabled" : "announced";
  if (identity.kind === "needs-login") return `${identity.isRefused ? "wrong" : "needs"}-${identity.secret}`;
  return identity.kind === "unusable" ? identity.cause : identity.kind;
}
