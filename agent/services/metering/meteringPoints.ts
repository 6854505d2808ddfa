/**
 * Meters each metering point that the ledger assigns to this gateway, in the same way as a household,
 * starting with the block that lists it.
 */

import type { MemberId } from "../../core/membership/address.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import type { EnrolledMeter } from "../../core/membership/enrolment.ts";
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import { meteringPointsOf, type RosterMember } from "../../core/membership/roster.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { Logger } from "../../ports/logger.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { createMetering, type OwnMeteringModules } from "./createMetering.ts";
import { LineRound } from "./lineRound.ts";
import type { MeteringService } from "./metering.ts";
import type { MeteredMeter } from "./meterReader.ts";
import type { OwnReadings } from "./ownReadings.ts";

/** A configured meter of a metering point. */
export type MeteringPointMeter = MeteredMeter & {
  readonly point: string;
  readonly port: string;
  readonly ownSupplier?: boolean | undefined;
};

/** The dependencies of {@link MeteringPoints}. */
export type MeteringPointsModules = Omit<OwnMeteringModules, "meters" | "readings"> & {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "onHeight">;
  readonly pointMeters?: readonly MeteringPointMeter[];
  readonly readingsOf: (member: MemberId) => OwnReadings;
};

/** A metering point whose meters are being read. */
export type ActiveMeteringPoint = {
  readonly member: RosterMember;
  readonly meters: readonly MeteringPointMeter[];
  readonly metering: MeteringService;
};

/** Runs a metering service for each metering point of one gateway. */
export class MeteringPoints {
  readonly #modules: MeteringPointsModules;
  readonly #rounds = new Map<string, LineRound>();
  readonly #meters: readonly MeteringPointMeter[];
  readonly #points = new Map<MemberId, ActiveMeteringPoint>();
  #stopListening: () => void = () => {};

  constructor(modules: MeteringPointsModules) {
    const { clock, context, pointMeters = [] } = modules;
    this.#modules = modules;
    this.#meters = pointMeters.map((one) => {
      const round = this.#rounds.get(one.port) ?? new LineRound(clock, context.genesis.intervalMs);
      this.#rounds.set(one.port, round);
      return { ...one, meter: round.seat(one.meter, one.point === MAIN_NAME) };
    });
  }

  get metered(): ReadonlyMap<MemberId, ActiveMeteringPoint> {
    return this.#points;
  }

  start(): void {
    this.#stopListening = this.#modules.ledger.onHeight(() => this.#follow());
    this.#follow();
  }

  stop(): void {
    this.#stopListening();
    for (const { metering } of this.#points.values()) metering.stop();
    for (const round of this.#rounds.values()) round.stop();
  }

  #follow(): void {
    const { ledger, self } = this.#modules;
    const listed = meteringPointsOf(ledger.next.roster, self);
    for (const [id, { meters, metering }] of this.#points) {
      if (listed.some((member) => member.id === id && areMetersOf(member, meters, ledger))) continue;
      metering.stop();
      this.#points.delete(id);
    }
    for (const member of listed) if (!this.#points.has(member.id)) this.#begin(member);
  }

  #begin(member: RosterMember): void {
    const meters = this.#meters.filter(({ point }) => point === member.name);
    if (!areMetersOf(member, meters, this.#modules.ledger)) return;
    const { readingsOf, logger } = this.#modules;
    const own = { meters, readings: readingsOf(member.id), logger: about(member.name, logger) };
    const metering = createMetering({ ...this.#modules, ...own }, member);
    this.#points.set(member.id, { member, meters, metering });
    metering.start();
  }
}

/**
 * Returns true if the configured meters of a metering point match those on the ledger. A newly configured
 * meter that is not on the ledger yet must not continue from the old meter's registers.
 *
 * @param meters the configured meters, in order; after a swap they may have a former serial number
 */
export function areMetersOf(
  member: RosterMember,
  meters: readonly MeteredMeter[],
  { state, next }: Pick<LedgerService, "state" | "next">,
): boolean {
  const isSwapped = state.roster.meters.some((one) => one.member === member.id);
  const fits = ({ role, serial }: EnrolledMeter, place: number) =>
    meters[place]?.role === role &&
    (isSwapped || isSameSerial(meters[place].serial ?? "", resolveAliases(next.genesis, serial)));
  return member.meters.length === meters.length && member.meters.every(fits);
}

function about(point: string, logger: Logger): Logger {
  return {
    debug: (event, fields) => logger.debug(event, { point, ...fields }),
    info: (event, fields) => logger.info(event, { point, ...fields }),
    warn: (event, fields) => logger.warn(event, { point, ...fields }),
    error: (event, error, fields) => logger.error(event, error, { point, ...fields }),
  };
}
