/** Matches the configured meters to those in the enrolment, by role and serial number. */
import { readState } from "../../core/ledger/state/state.ts";
import { knownPlainName, resolveAliases, type WithDirectory } from "../../core/membership/aliases.ts";
import { type EnrolledMeter, enrolledMember, type MeterRole } from "../../core/membership/enrolment.ts";
import { isConfiguredAs } from "../../core/membership/moreMeters.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { ServiceError } from "../base/serviceError.ts";

/** The settings of a configured meter that are used for matching. */
type Configured = { readonly role: MeterRole; readonly serial: string; readonly point?: string | undefined };
type ConfiguredLine<Meter, Line> = {
  readonly config: { readonly meters: readonly Meter[] };
  readonly line: Line;
};

/**
 * Returns each enrolled meter with its bus, in enrolment order. After a swap, the configuration may give
 * either the old serial number or the new one. An added meter that no list in `others` has may be missing.
 *
 * @param store the ledger store, not verified yet; only the swaps of this gateway's meters are read from it
 * @param street supplies the plaintext names for aliases
 * @param others earlier or requested lists of the same meters, whose roles and serial numbers match too
 * @throws ServiceError `METER_NOT_CONFIGURED`
 */
export async function matchEnrolledMeters<Meter extends Configured, Line>(
  self: RosterMember,
  store: Pick<LedgerStore, "head">,
  lines: readonly ConfiguredLine<Meter, Line>[],
  street: WithDirectory = {},
  others: readonly (readonly (EnrolledMeter | undefined)[])[] = [self.meters],
): Promise<readonly ({ readonly meter: Meter; readonly line: Line } | null)[]> {
  const serials = await presentSerials(self, store, street);
  const configured = lines.flatMap(({ config, line }) =>
    config.meters.filter(({ point }) => point === undefined).map((meter) => ({ meter, line })),
  );

  // The order of the configuration means nothing, so meters are matched by role and by any serial number that they
  // have had.
  const found = self.meters.map((enrolled, meterIndex) => {
    const swapped = (serials?.[meterIndex] ?? []).map((serial) => ({ ...enrolled, serial }));
    const known = [enrolled, ...swapped, ...others.flatMap((meters) => meters[meterIndex] ?? [])];
    return configured.find(({ meter }) => isConfiguredAs(meter, known));
  });

  return self.meters.map(({ serial, role }, meterIndex) => {
    // If the ledger cannot tell the present serial numbers, a meter that is left over is matched by its role.
    if (serials === null)
      found[meterIndex] ??= configured.find((one) => one.meter.role === role && !found.includes(one));
    const placed = found[meterIndex];
    if (placed === undefined && others.every((meters) => meters[meterIndex] === undefined)) return null;
    if (placed === undefined) throw new ServiceError("METER_NOT_CONFIGURED", { serial, role });
    return placed;
  });
}

/**
 * Returns the serial numbers that the ledger has for each meter, or null if the ledger or the directory cannot be read.
 * They are then about to be fetched again, and a swapped meter is matched by its role alone.
 */
async function presentSerials(
  self: RosterMember,
  store: Pick<LedgerStore, "head">,
  street: WithDirectory,
): Promise<readonly (readonly string[])[] | null> {
  const head = await store.head().catch(() => undefined);
  const read = head === undefined || head === null ? null : readState(head.state);
  if (head === undefined || read?.kind === "reject" || read?.kind === "ignore") return null;
  const swapped = read?.value.roster.meters ?? [];
  if (swapped.some(({ member, serial }) => member === self.id && knownPlainName(street, serial) === null))
    return null;
  const enrolled = read?.value.roster.added.find(({ body }) => enrolledMember(body) === self.id)?.body.meters;
  return self.meters.map((_, meterIndex) => {
    const own = swapped.find(({ member, meter }) => member === self.id && meter === meterIndex);
    return [enrolled?.[meterIndex], own].flatMap((one) => (one ? resolveAliases(street, one.serial) : []));
  });
}
