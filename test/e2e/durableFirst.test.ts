/**
 * Traces the system calls of real gateways to show that a gateway sends none of its own messages before they are
 * durable. The transport is unchanged except that its cipher is removed, so that the test can read the frames.
 */
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StatusView } from "../../agent/api/status.ts";
import { PowercutStreet } from "../rigs/powercut/powercutStreet.ts";
import { buildProgram, PRODUCT, type Replacement } from "../rigs/powercut/program.ts";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { agentAt, nextBlock, passBoundary, type RunningGateway } from "../support/processes/nextBlock.ts";
import { FOLLOW_CLOCK, type SteppedClock, withSteppedClock } from "../support/processes/steppedClock.ts";
import { readTrace, TRACED_CALLS } from "../support/processes/straceTrace.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { type DurableFirst, durableFirst } from "./durableFirst.ts";

/** The longest string that strace prints. It is long enough for any frame. */
const STRING_BYTES = 1_048_576;
const BLOCKS = 4;
/** Replacements for Noise's encryption and decryption, which keep the space for the authentication tag. */
const NO_CIPHER: readonly Replacement[] = [
  [
    /(chaCha20Poly1305Encrypt\((plaintext\w*), \w+, \w+, \w+\) \{\s+)(?=const cipher)/g,
    "$1{ const open = new Uint8Array($2.byteLength + 16); open.set($2.subarray()); return open; }\n",
  ],
  [
    /(chaCha20Poly1305Decrypt\((ciphertext\w*), \w+, \w+, \w+, \w+\) \{\s+)(?=const authTag)/g,
    "$1return $2.subarray().slice(0, -16);\n",
  ],
];

const traced = suite("durable first");

if (canTrace()) {
  traced(
    "every vote, reading and transaction on a socket was fdatasynced before, on each of three gateways",
    async () => {
      const seen = await traceStreet(PRODUCT, async (clock, gateways) => {
        for (let boundary = 0; boundary <= BLOCKS; boundary++) await nextBlock(clock, gateways);
      });
      for (const gateway of seen) {
        assert.equal(gateway.early, [], gateway.name);
        assert.equal(lackedBy(gateway), [], gateway.name);
      }
    },
  );

  traced("a vote that is published while its record is still being written is detected", async () => {
    const seen = await traceStreet("vote-before-durable", async (clock, gateways) => {
      await nextBlock(clock, gateways);
      await passBoundary(clock, gateways);
      await eventually("the gateways have voted", async () => {
        const statuses = await Promise.all(gateways.map(({ directory }) => agentAt(directory).status()));
        return statuses.every(({ ledger }) => ledger.height > 0) || statuses.some(takesItselfForCloned);
      });
    });
    const early = seen.flatMap((gateway) => gateway.early);
    assert.ok(early.length > 0, "the trace shows the planted fault");
  });
} else {
  leaveOut("the order of system calls", "strace cannot trace here: apt-get install strace, and allow ptrace");
  traced("is left out", () => {});
}

traced.run();

function canTrace(): boolean {
  try {
    execFileSync("strace", ["--output", "/dev/null", "true"], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

type Seen = readonly (DurableFirst & { readonly name: string })[];
type Run = (clock: SteppedClock, gateways: readonly RunningGateway[]) => Promise<void>;

/** Returns the kinds of message of which the gateway has sent too few for a meaningful test. */
function lackedBy({ frames }: DurableFirst): readonly string[] {
  return ["prepare", "commit", "reading"].filter((kind) => (frames[kind] ?? 0) < BLOCKS);
}

/** A vote that comes back before its record is written looks like one of another gateway with the same key. */
function takesItselfForCloned({ hindrances }: StatusView): boolean {
  return hindrances.some(({ code }) => code === "KEY_CLONED");
}

async function traceStreet(plant: string, run: Run): Promise<Seen> {
  const program = await buildProgram(plant, NO_CIPHER);
  try {
    return await withTemporaryDirectory((directory) => traceOnce(directory, program.path, run));
  } finally {
    await program.remove();
  }
}

async function traceOnce(directory: string, program: string, run: Run) {
  const traceOf = (name: string) => join(directory, `${name}.strace`);
  const street = await PowercutStreet.layOut({
    dataDir: join(directory, "street"),
    logs: join(directory, "logs"),
    seed: "strace",
    intervalSeconds: 900,
    // The tracer is the grandchild, so that the process that is started and ended is the gateway.
    command: (name) => [
      ...[
        "strace",
        "-D",
        "-f",
        "-y",
        "-xx",
        "-s",
        String(STRING_BYTES),
        "-e",
        `trace=${TRACED_CALLS.join(",")}`,
      ],
      ...["-o", traceOf(name), process.execPath, ...FOLLOW_CLOCK, program],
    ],
  });
  const gateways = street.gateways.map(({ place }) => place);
  // The street begins at the next boundary of the real clock, and the stepped clock starts 14 minutes before it.
  const startMs = street.context.genesis.firstInterval * QUARTER_MS - 14 * 60_000;
  try {
    for (const { directory } of gateways) await waitLongerForMeters(directory);
    await withSteppedClock((clock) => {
      street.start();
      return run(clock, gateways);
    }, startMs);
    assert.equal(street.ends(), []);
  } finally {
    await street.close();
  }
  return Promise.all(
    street.gateways.map(async ({ place, member }) => {
      const { name } = place.household;
      const events = readTrace(await readFile(traceOf(name), "utf8"));
      return { name, ...durableFirst(events, street.context, member) };
    }),
  );
}
