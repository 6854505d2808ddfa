/** The facts about this gateway that its owner sees at `#/gateway` and on the handover sheet. */

import {
  readDisplayNames,
  readOwnDisplayName,
  readStreetName,
} from "../../config/stored/displayNameFiles.ts";
import { readOwnEnrolment } from "../../config/stored/ownEnrolment.ts";
import { localName } from "../../config/stored/ownNames.ts";
import type { Hotspot } from "../../core/installation/wifi.ts";
import { showShortCode } from "../../core/membership/shortCode.ts";
import { PageError } from "../pageError.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { ClockState } from "../pageState.ts";
import type { KeyFileKind } from "../pageStore.ts";

export type GatewayView = {
  readonly name: string;
  /** Empty if the home has none. */
  readonly displayName: string;
  readonly street: string;
  /** The name that leads to this gateway under `.local`. */
  readonly hostname: string;
  /** The gateway's IPv4 addresses on the local network. */
  readonly addresses: readonly string[];
  /** The address of the HTTPS proxy, or null if there is none. */
  readonly origin: string | null;
  /** The SHA-256 fingerprint of the certificate for HTTPS, or null if the gateway could not store one. */
  readonly fingerprint: string | null;
  readonly setupCode: string;
  /** Null once the household has set its password. */
  readonly ownerCode: string | null;
  readonly meters: readonly { readonly role: string; readonly serial: string }[];
  /** How to reach the installer. Empty if nobody has entered it. */
  readonly contact: string;
  readonly clock: ClockState;
  readonly keyFiles: readonly KeyFileKind[];
  /** The gateway's own Wi-Fi network, or null if it has none. */
  readonly hotspot: Hotspot | null;
};

/**
 * Collects the view. It works without the agent, because the sheet is also for a gateway with a fault.
 *
 * @throws PageError `PAGE_NOT_NOW` before the gateway is in a street
 */
export async function gatewayView({ modules, memory, certificate }: PageParts): Promise<GatewayView> {
  const { dataDirectory, clock } = modules;
  const place = await membership(modules);
  const agent = await modules.agentState();
  // After a meter was replaced, only the agent knows the new serial number.
  const running = (agent?.meters ?? []).flatMap(({ role, serial }) => (serial ? [{ role, serial }] : []));
  const meters = running.length > 0 ? running : ((await readOwnEnrolment(dataDirectory))?.body.meters ?? []);
  const known = new Map(Object.entries(readDisplayNames(dataDirectory)));
  return {
    name: place.name,
    displayName: readOwnDisplayName(dataDirectory) ?? known.get(place.name) ?? "",
    street: readStreetName(dataDirectory, place.microgridId) ?? place.microgridId,
    hostname: localName(modules.hostname),
    addresses: modules.addresses(),
    origin: modules.proxy?.origin ?? null,
    fingerprint: (await certificate().catch(() => null))?.server.fingerprint256 ?? null,
    setupCode: place.code,
    ownerCode: await modules.household.files.firstCode().catch(() => null),
    meters: meters.map(({ role, serial }) => ({ role, serial })),
    contact: memory.contact,
    keyFiles: memory.keyFiles,
    hotspot: await modules.wifi.hotspot(),
    clock: { nowMs: clock.nowMs(), isSet: (await clock.isSet()) && agent?.isClockSet !== false },
  };
}

async function membership(modules: PageModules): Promise<Record<"name" | "microgridId" | "code", string>> {
  const place = await modules.founding.own();
  if (place.kind === "member") return place;
  if (!modules.household.isInStreet()) throw new PageError("PAGE_NOT_NOW", { place: place.kind });
  // A gateway can be in a street without an enrolment file, as the demo's gateways are.
  const { name } = (await import("../recovery/recoveryView.ts")).ownConfig(modules).config;
  const { microgridId } = (await modules.prices.street()).genesis;
  return { name, microgridId, code: showShortCode(await modules.claimCode()) };
}
