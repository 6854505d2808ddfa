/** Sends the requests of simulated streets to a regional service. It throws if the service refuses one. */
import { setTimeout as sleep } from "node:timers/promises";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS } from "../../../agent/region/simulation/streetGenesis.ts";
import { delayMs } from "../../../agent/services/region/schedule.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import type { ServiceProcess } from "../../support/region/serviceProcess.ts";
import { consumedIn } from "./population.ts";

/** The most requests that are under way at once. */
const CONNECTIONS = 8;

/** A request that is due `atMs` after the start. An upload has the street's next block, and a probe has none. */
export type Contact = {
  readonly kind: "upload" | "probe";
  readonly street: SimulatedStreet;
  readonly atMs: number;
};

/** Returns the requests of a quarter hour in which every gateway has the sender turned on, by its own schedule. */
export function contactsOfQuarterHour(streets: readonly SimulatedStreet[]): readonly Contact[] {
  const random = seededRandom(1);
  const contactsOf = (street: SimulatedStreet, rank: number): Contact[] => {
    const turn = { chainId: street.chainId, intervalMs: QUARTER_HOUR_MS, rank, isSubstitute: false };
    const waitMs = delayMs(turn, random());
    // A gateway plans no further contact while it waits, so it contacts the service only after some of the blocks.
    if (random() * Math.ceil(waitMs / QUARTER_HOUR_MS) >= 1) return [];
    return [{ kind: rank === 0 ? "upload" : "probe", street, atMs: waitMs % QUARTER_HOUR_MS }];
  };
  return streets
    .flatMap((street) =>
      Array.from({ length: street.plan.gateways }, (_, rank) => contactsOf(street, rank)).flat(),
    )
    .sort((one, other) => one.atMs - other.atMs);
}

/** Sends each request when it is due, and returns the consumed Wh in the new blocks. */
export async function send(service: ServiceProcess, contacts: readonly Contact[]): Promise<number> {
  const [startMs, waiting] = [performance.now(), contacts.values()];
  let consumedWh = 0;
  const sendInTurn = async () => {
    for (const { kind, street, atMs } of waiting) {
      await sleep(Math.max(0, startMs + atMs - performance.now()));
      const from = street.state.height + 1;
      if (kind === "upload") {
        street.settleUntil((street.state.nextInterval + 1) * QUARTER_HOUR_MS);
        consumedWh += consumedIn(street.blocks.slice(-1));
      }
      const { refusal } = await service.post(await street.sign(await street.uploadFrom(from)));
      if (refusal !== null) throw new Error(`${street.plan.name} was refused: ${refusal.code}`);
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, sendInTurn));
  return consumedWh;
}
