/**
 * Adds a meter to a home, or turns its consumption meters into grid meters. The configuration changes at once, and
 * the agent goes on reading the meters that are in force until the GridAdmin's approval has taken effect.
 *
 * @source docs/guides/meters.md, "Add solar panels or another meter"
 */

import { encode } from "../../core/codec.ts";
import { cborEnrolment, type EnrolledMeter, isRoleSet } from "../../core/membership/enrolment.ts";
import { arrangementFaults, isUtilityMeter } from "../../core/membership/meterArrangement.ts";
import { signEnrolment } from "../founding/renewEnrolment.ts";
import { approvalOf, moreMetersChange } from "./approveMeters.ts";
import { type Home, hasRequest, isSwapWaiting, type MeterGateway, readHome } from "./homeMeters.ts";
import { MeterChangeError } from "./meterChangeError.ts";
import { distinctSerial } from "./replaceMeter.ts";
import { bodyWith, type ConnectedMeter, planMeters } from "./saveMeters.ts";

export type Addition = {
  readonly revision: string;
  /** Null if the new generator gets no meter of its own. */
  readonly meter: (ConnectedMeter & Omit<EnrolledMeter, "serial">) | null;
  /**
   * Where a new generator feeds in, in a home with consumption meters. If it is `behind` them, they measure the grid
   * connection and become grid meters.
   */
  readonly feedIn: "behind" | "separate" | null;
};

/** @throws MeterChangeError, and the errors of {@link planMeters} */
export async function addMeter(access: MeterGateway, { revision, meter, feedIn }: Addition): Promise<void> {
  const home = await readHome(access);
  if (home.meters.length === 0 || home.meters.some(isSwapWaiting))
    throw new MeterChangeError("METER_CHANGE_NOT_NOW", { why: "swap-waiting" });

  // A generator beside a consumption meter needs the answer to where it feeds in, because that decides what the meter
  // measures. No other addition has that question.
  const hasConsumption = home.meters.some(({ role }) => role === "consumption");
  const isGenerator = meter === null || meter.role === "generation";
  if ((feedIn !== null) !== (hasConsumption && isGenerator)) throw arrangementError("feed-in");

  const meters = [
    ...home.meters.map((one) => arranged(one, feedIn)),
    ...(meter === null ? [] : [{ ...meter, serial: distinctSerial(home, meter), ...factsOf(meter) }]),
  ];

  // The arrangement is judged as a whole, because a new meter can change the role of an existing one.
  if (!isRoleSet(meters.map(({ role }) => role))) throw arrangementError("roles");
  const [fault] = arrangementFaults(meters);
  if (fault !== undefined) throw arrangementError(fault);
  if (feedIn === "behind" && meters.every((one) => one.role !== "grid" || one.countsExport === false))
    throw arrangementError("METER_NO_EXPORT");

  // The request is signed once only to check it, so that the configuration never changes for a request that the
  // ledger would refuse.
  const identity = await access.gateway.identity();
  moreMetersChange(home, await signEnrolment(identity, bodyWith(home, meters)));
  await planMeters(access, home, {
    revision,
    meters,
    connected: meter === null ? undefined : { place: home.meters.length, meter },
  })();
}

/** Returns the request for the GridAdmin. It is the home's signed enrolment, with the meters that it wants. */
export async function meterRequest(access: MeterGateway): Promise<{ name: string; bytes: Uint8Array }> {
  const home = await readHome(access);
  if (!hasRequest(home)) throw new MeterChangeError("METER_CHANGE_NOT_NOW", { why: "no-request" });
  const signed = await signEnrolment(await access.gateway.identity(), bodyWith(home, home.meters));
  return { name: signed.body.name, bytes: encode(cborEnrolment(signed)) };
}

/** Returns the configuration to the meters that are in force, unless the GridAdmin has signed the request. */
export async function withdrawRequest(access: MeterGateway, revision: string): Promise<void> {
  const home = await readHome(access);
  if (!hasRequest(home) || approvalOf(home, home.member.id, await access.agent().charter()) !== null)
    throw new MeterChangeError("METER_CHANGE_NOT_NOW", { why: "no-request" });
  const meters = home.meters.flatMap(({ inForce, serial }) =>
    inForce === null ? [] : { ...inForce, serial },
  );
  await planMeters(access, home, { revision, meters })();
}

function arranged({ serial, role, fuel, entry, live }: Home["meters"][number], feedIn: Addition["feedIn"]) {
  const isUtility = isUtilityMeter(entry?.meter.definition);
  const countsExport = typeof live?.importWh === "number" ? live.exportWh !== null : undefined;
  const meter = {
    serial,
    role,
    fuel,
    isUtility,
    countsExport,
    generationBehind: entry?.meter.generationBehind,
  };
  if (role !== "consumption" || feedIn === null) return meter;
  if (feedIn === "separate") return { ...meter, generationBehind: false };
  return { ...meter, role: "grid" as const, generationBehind: undefined };
}

function factsOf({ definition, importWh, exportWh }: ConnectedMeter) {
  return {
    isUtility: isUtilityMeter(definition),
    countsExport: importWh === null ? undefined : exportWh !== null,
  };
}

function arrangementError(why: string): MeterChangeError {
  return new MeterChangeError("METER_CHANGE_ARRANGEMENT", { why });
}
