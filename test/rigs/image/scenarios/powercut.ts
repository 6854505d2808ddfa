/**
 * Cuts the power at random moments, starting with the first second of a new SD card. A cut loses, keeps or tears the
 * writes in the card's cache. After each cut, the gateway must boot and resume settling automatically, with everything
 * that its ledger held before.
 */
import { stat } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import * as assert from "uvu/assert";
import { seededRandom } from "../../../../drivers/simulator/seededRandom.ts";
import { firstEvent, hasReading } from "../events.ts";
import type { Home } from "../home.ts";
import { type Lab, newHome } from "../lab.ts";
import { foundByFiles } from "../streetByFiles.ts";
import { VolatileCard } from "../volatileCard.ts";

/** An emulated board takes about this long to set up its household or start its agent. */
const SECONDS_OF_BOOT = 100;
/** The length of an interval in this street. */
const SECONDS_SETTLED = 30;
/** The share of cuts of a running gateway that are followed by another cut during the next boot. */
const SHARE_AGAIN = 0.2;
/** The share of all cuts that happen during the first start of a card. */
const SHARE_NEW = 0.15;
const SETTLED_LIMIT_MS = 600_000;
/** Compiling system call filters takes much of each start and writes nothing. All other scenarios keep the filters. */
const WITHOUT_FILTERS = "SYSTEMD_SECCOMP=0";
const NOTHING: Seen = { height: 0, head: "" };

/** The newest block that a gateway has reported. Its hash covers all earlier blocks. */
type Seen = { readonly height: number; readonly head: string };
type Victim = { readonly home: Home; readonly card: VolatileCard; readonly draw: () => number };

/** Runs the scenario. */
export async function powercut(lab: Lab): Promise<void> {
  const { notes, seed, cuts, directory } = lab;
  const draw = seededRandom(seed);
  const cards = Math.ceil(cuts * SHARE_NEW);
  notes.figure("seed", seed);
  for (let nth = 1; nth <= cards; nth += 1) {
    const home = await newHome(lab, `cut${nth}`);
    const { path } = home.parts.card;
    const card = await VolatileCard.insert(path, (await stat(path)).size, `${path}.nbd`);
    const victim = { home, card, draw };
    try {
      await switchOn(victim);
      // Each card is cut in a different part of the start.
      const told = await cutAfter(
        victim,
        ((nth - draw()) / cards) * SECONDS_OF_BOOT,
        "into a card's first start",
      );
      const seen = await notes.test(`cut ${nth}, ${told}`, async () => {
        await switchOn(victim);
        await home.opens();
        await foundByFiles(home, directory);
        return nextBlock(home, NOTHING);
      });
      if (seen !== null && nth === cards) await cutSettled(victim, lab, seen, nth + 1);
    } finally {
      await home.end();
      await card.remove();
    }
  }
}

async function cutSettled(
  victim: Victim,
  { notes, cuts }: Lab,
  first: Seen,
  firstCut: number,
): Promise<void> {
  const { home, draw } = victim;
  let seen = first;
  for (let cut = firstCut; cut <= cuts; cut += 1) {
    const told = [await cutAfter(victim, draw() * SECONDS_SETTLED, "after it had settled")];
    if (draw() < SHARE_AGAIN) {
      await switchOn(victim);
      told.push(await cutAfter(victim, draw() * SECONDS_OF_BOOT, "after power on"));
    }
    const startedMs = performance.now();
    const next = await notes.test(`cut ${cut}, ${told.join("; again ")}`, async () => {
      await switchOn(victim);
      await home.opens();
      return nextBlock(home, seen);
    });
    if (next === null) return;
    seen = next;
    notes.figure(`cut ${cut} to settled, s`, (performance.now() - startedMs) / 1000);
  }
  await notes.test("the whole ledger is valid, and contains the last block that was reported", async () => {
    assert.is((await home.held()).blocks.get(seen.height), seen.head);
  });
}

async function switchOn({ home, card }: Victim): Promise<void> {
  await home.start({ append: WITHOUT_FILTERS, disk: { kind: "served", socket: card.socket } });
}

/** Cuts the power after a delay, and describes when that was and what the card lost. */
async function cutAfter({ home, card, draw }: Victim, seconds: number, since: string): Promise<string> {
  await pause(seconds * 1000);
  await home.cut();
  const { model, unflushedWrites } = card.cut(draw);
  return `${seconds.toFixed(1)} s ${since}, ${unflushedWrites} writes unflushed: ${model}`;
}

/**
 * Checks that the ledger opened with all blocks seen before, and returns the next block that it commits with a reading.
 */
async function nextBlock(home: Home, before: Seen): Promise<Seen> {
  const opened = await firstEvent(home, "ledger.opened", SETTLED_LIMIT_MS);
  const height = opened.height ?? 0;
  assert.ok(height >= before.height, `the ledger ended with block ${before.height}, now with ${height}`);
  if (height === before.height && height > 0) assert.is(opened.head, before.head);
  const block = await firstEvent(home, "block.committed", SETTLED_LIMIT_MS, hasReading);
  return { height: block.height ?? 0, head: block.head ?? "" };
}
