/** The water heater of the showcase, which a home without generation runs on its neighbours' surplus. */
import type { StatusView } from "../../api/status.ts";
import { surplusConsentFile } from "../../config/stored/surplusConsentFile.ts";
import type { GatewayPlace } from "./setup.ts";

/**
 * Lets the home with the heater claim power, and the first home share its live power. These are the owners'
 * choices and not settings, so that a user can change them on both dashboards.
 */
export async function turnSignalOn(places: readonly GatewayPlace[]): Promise<void> {
  const roof = places[0];
  const heated = places.find(({ household }) => household.heater !== undefined);
  if (roof === undefined || heated === undefined) return;
  await surplusConsentFile(roof.directory).keep({ claims: false, sharesPower: true });
  await surplusConsentFile(heated.directory).keep({ claims: true, sharesPower: false });
}

/** Returns the line that says what the heater does now, or an empty string if its gateway does not report it. */
export function heaterLine({
  name,
  boostRelay,
  surplus,
}: Pick<StatusView, "name" | "boostRelay" | "surplus">): string {
  if (boostRelay === undefined) return "";
  return `  heater  the ${boostRelay.ratedW} W water heater of ${name} ${stateText(boostRelay)}; ${streetText(surplus)}\n`;
}

function stateText({ isClosed, waitsFor }: NonNullable<StatusView["boostRelay"]>): string {
  if (isClosed) return waitsFor === null ? "runs on its neighbours' surplus" : "is about to stop";
  return waitsFor === "start-delay" ? "is about to start" : "waits";
}

function streetText({ consent, streetSpareW, reason }: NonNullable<StatusView["surplus"]>): string {
  if (!consent.claims) return "its household has turned the surplus signal off";
  if (streetSpareW === null) return `the surplus signal has no figure (${reason})`;
  return streetSpareW < 0 ? `the street lacks ${-streetSpareW} W` : `${streetSpareW} W are spare`;
}
