/** Sends the requests of simulated streets to a regional service. It throws if the service refuses one. */
import { setTimeout as sleep } from "node:timers/promises";
import { MINUTE_MS } from "../../../agent/core/units.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS } from "../../../agent/region/simulation/streetGenesis.ts";
import { delayMs, offsetMs, type Turn } from "../../../agent/services/region/schedule.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import type { ServiceProcess } from "../../support/region/serviceProcess.ts";
import { consumedIn } from "./population.ts";

/** The most requests that are under way at once. */
const CONNECTIONS = 8;
/** The length of a DSO's term in a street from the wizard. */
const TERM_BLOCKS = 96;
const SENDERS = { current: delayMs, released: releasedDelayMs } as const;

/** Whose schedule the gateways follow. */
export type Senders = keyof typeof SENDERS;

/** A request that is due `atMs` after the start. An upload has the street's next block, and a probe has none. */
export type Contact = {
  readonly kind: "upload" | "probe";
  readonly street: SimulatedStreet;
  readonly atMs: number;
};

/**
 * Returns the requests of a quarter hour in which every gateway runs the sender. Each street is at another place in
 * its term, and has followed the schedule for two terms before.
 */
export function contactsOfQuarterHour(
  streets: readonly SimulatedStreet[],
  senders: Senders,
): readonly Contact[] {
  const random = seededRandom(1);
  return streets
    .flatMap((street) => {
      const blocks = Math.floor((2 + random()) * TERM_BLOCKS);
      const fromMs = (blocks - 1) * QUARTER_HOUR_MS;
      return contactsOf(street, blocks, SENDERS[senders], random)
        .filter(({ atMs }) => atMs >= fromMs)
        .map((contact) => ({ ...contact, atMs: contact.atMs - fromMs }));
    })
    .sort((one, other) => one.atMs - other.atMs);
}

/** Plans as agent/services/region/sender.ts does: a block replaces a gateway's planned contact by an earlier one. */
function contactsOf(
  street: SimulatedStreet,
  blocks: number,
  delayOf: typeof delayMs,
  random: () => number,
): readonly Contact[] {
  const gateways = Array.from({ length: street.plan.gateways }, () => ({
    atMs: Infinity,
    hasUploaded: false,
  }));
  const contacts: Contact[] = [];
  for (let block = 0; block < blocks; block++) {
    const nowMs = block * QUARTER_HOUR_MS;
    // Each term has another order of the candidates.
    if (block % TERM_BLOCKS === 0)
      for (let left = gateways.length; left > 1; left--)
        gateways.push(...gateways.splice(Math.floor(random() * left), 1));
    for (const [rank, gateway] of gateways.entries()) {
      const turn = {
        chainId: street.chainId,
        intervalMs: QUARTER_HOUR_MS,
        rank,
        isSubstitute: gateway.hasUploaded,
      };
      const atMs = Math.min(gateway.atMs, nowMs + delayOf(turn, random()));
      gateway.atMs = atMs;
      if (atMs >= nowMs + QUARTER_HOUR_MS) continue;
      if (rank > 0 || !gateway.hasUploaded) contacts.push({ kind: "probe", street, atMs });
      if (rank === 0) contacts.push({ kind: "upload", street, atMs });
      Object.assign(gateway, { atMs: Infinity, hasUploaded: rank === 0 });
    }
  }
  return contacts;
}

/** The schedule of release 0.2.0, from agent/services/region/schedule.ts of commit c8f0e240. */
function releasedDelayMs(turn: Turn, chance: number): number {
  if (turn.rank === 0 || turn.isSubstitute) return delayMs(turn, chance);
  const minutes = turn.rank <= 2 ? 5 : Math.min(720, 15 * 2 ** (turn.rank - 3));
  return offsetMs(turn.chainId, turn.intervalMs) + Math.floor((minutes + chance) * MINUTE_MS);
}

/** Sends each request when it is due, and returns the consumed Wh in the new blocks. */
export async function send(service: ServiceProcess, contacts: readonly Contact[]): Promise<number> {
  const startMs = performance.now();
  const waiting = contacts.values();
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
