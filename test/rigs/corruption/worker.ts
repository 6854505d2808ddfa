/**
 * The process that applies the damage and observes the result. If LevelDB aborts it, that is the outcome of the case.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { cp, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { openGatewayDisk } from "../../support/storage/gatewayDisk.ts";
import { cheapDirectory } from "../rig.ts";
import { BuiltStreet } from "./builtStreet.ts";
import { type Classified, classifyOutcome, type Sound, votesWritten } from "./classifyOutcome.ts";
import { DAMAGES, type Damage, type Done, damageFile, type FileKind, KINDS } from "./damage.ts";
import { observe } from "./damagedGateway.ts";

/** The cases to run, passed as one JSON argument. */
export type WorkOrder = {
  /** The seed from which the street is built. */
  readonly streetSeed: number;
  readonly from: number;
  readonly count: number;
  readonly kind: FileKind | null;
  readonly damage: Damage | null;
};

/** The worker's messages. For each case it reports the damage first, and then the outcome. */
export type WorkReport =
  | { readonly kind: "built"; readonly text: string; readonly directory: string }
  | { readonly kind: "none"; readonly seed: number }
  | { readonly kind: "damaged"; readonly seed: number; readonly done: Done }
  | { readonly kind: "judged"; readonly judged: Classified };

const PROBE_MODULE = join(import.meta.dirname, "probe.ts");
/** The number of starts that a supervisor is expected to try. */
const MOST_STARTS = 3;

process.on("disconnect", () => process.exit(0));
await work(JSON.parse(process.argv[2] ?? "{}") as WorkOrder);
process.disconnect();

async function work(order: WorkOrder): Promise<void> {
  const directory = await cheapDirectory("corruption");
  const street = await BuiltStreet.build(join(directory, "street"), String(order.streetSeed));
  try {
    const sound = await soundOf(street, join(directory, "sound"));
    await refuseUnlessUnaffected(street, sound, join(directory, "undamaged"));
    const text = `${street.chain.length} blocks, ${sound.votes.size} votes, next reading ${sound.nextSequence}`;
    report({ kind: "built", text, directory });
    let done = 0;
    for (let seed = order.from; done < order.count; seed += 1)
      done += (await runCase(street, sound, join(directory, "case"), seed, order)) ? 1 : 0;
  } finally {
    await street.close();
    await rm(directory, { recursive: true, force: true });
  }
}

function report(message: WorkReport): void {
  process.send?.(message);
}

/** A gateway that is refused even without damage would make every case pass. */
async function refuseUnlessUnaffected(street: BuiltStreet, sound: Sound, copy: string): Promise<void> {
  await cp(street.directory, copy, { recursive: true });
  const { outcome, why } = classifyOutcome(sound, await observe(street, copy));
  if (outcome !== "unaffected") throw new Error(`without damage the outcome is "${outcome}": ${why}`);
}

/** Reads the undamaged state from a copy, so that the original directory stays unchanged. */
async function soundOf(street: BuiltStreet, copy: string): Promise<Sound> {
  await cp(street.directory, copy, { recursive: true });
  const closers: (() => Promise<void>)[] = [];
  const { context, chain } = street;
  try {
    const { store, outbox } = await openGatewayDisk(copy, closers);
    return {
      context,
      chain,
      config: loadConfig(join(copy, CONFIG_FILE_NAME), {}),
      height: (await store.head())?.height ?? 0,
      nextSequence: outbox.nextSequence(),
      pending: new Set(outbox.pending().map(({ sequence }) => sequence)),
      votes: votesWritten(await readFile(join(street.directory, "votes.journal")), context),
    };
  } finally {
    for (const close of closers.reverse()) await close();
  }
}

/** Runs one case. Kinds of file and damage rotate, so that every pair occurs equally often. Positions are random. */
async function runCase(
  street: BuiltStreet,
  sound: Sound,
  directory: string,
  seed: number,
  { kind, damage }: WorkOrder,
): Promise<boolean> {
  await rm(directory, { recursive: true, force: true });
  await cp(street.directory, directory, { recursive: true });
  const draw = seededRandom(seed, 9);
  const kindInTurn = KINDS[seed % KINDS.length];
  const damageInTurn = DAMAGES[Math.floor(seed / KINDS.length) % DAMAGES.length];
  const done = await damageFile(
    directory,
    kind ?? kindInTurn ?? "keys",
    damage ?? damageInTurn ?? "bit",
    draw,
  );
  if (done === null) {
    report({ kind: "none", seed });
    return false;
  }
  report({ kind: "damaged", seed, done });
  const ended = done.kind === "LevelDB table" ? await endedStarts(join(directory, "ledger")) : 0;
  const judged = classifyOutcome(sound, await observe(street, directory));
  report({
    kind: "judged",
    judged: ended === 0 ? judged : { ...judged, why: `${judged.why}, after ${ended} processes that ended` },
  });
  return true;
}

/** Retries the probe as a supervisor restarts a service. Returns how many processes a LevelDB assertion aborted. */
async function endedStarts(ledger: string): Promise<number> {
  for (let ended = 0; ended < MOST_STARTS; ended += 1) {
    const probe = spawn(process.execPath, ["--import", "tsx", PROBE_MODULE, ledger], { stdio: "ignore" });
    const [, signal] = (await once(probe, "exit")) as [number | null, string | null];
    if (signal === null) return ended;
  }
  return MOST_STARTS;
}
