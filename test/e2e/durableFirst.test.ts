/**
 * Traces the system calls of real gateways to show that a gateway sends none of its own messages before they are
 * durable. The transport is unchanged except that its cipher is removed, so that the test can read the frames.
 */
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../agent/adapters/http/client.ts";
import type { StatusView } from "../../agent/api/status.ts";
import { PowercutStreet } from "../rigs/powercut/powercutStreet.ts";
import { buildProgram, PRODUCT, type Replacement } from "../rigs/powercut/program.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { readTrace, TRACED_CALLS } from "../support/processes/straceTrace.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { type DurableFirst, durableFirst } from "./durableFirst.ts";

/** The longest string that strace prints. It is long enough for any frame. */
const STRING_BYTES = 1_048_576;
const BLOCKS = 4;
const MOST_BLOCKS = 40;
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
      // A gateway that is slow or starts late sends nothing for some blocks, so the street runs until all have sent enough.
      let height = BLOCKS;
      const seen = await traceStreet(PRODUCT, async (statuses, soFar) => {
        if (!haveHeight(statuses, height)) return false;
        height += 1;
        return height > MOST_BLOCKS || (await soFar()).every((gateway) => lackedBy(gateway).length === 0);
      });
      for (const gateway of seen) {
        assert.equal(gateway.early, [], gateway.name);
        assert.equal(lackedBy(gateway), [], gateway.name);
      }
    },
  );

  traced("a vote that is published while its record is still being written is detected", async () => {
    const seen = await traceStreet(
      "vote-before-durable",
      (statuses) => haveHeight(statuses, 1) || statuses.some(takesItselfForCloned),
    );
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

/** The status of every gateway, or null for one that does not answer. */
type Statuses = readonly (StatusView | null)[];

type Seen = readonly (DurableFirst & { readonly name: string })[];
type IsEnough = (statuses: Statuses, soFar: () => Promise<Seen>) => boolean | Promise<boolean>;

/** Returns the kinds of message of which the gateway has sent too few for a meaningful test. */
function lackedBy({ frames }: DurableFirst): readonly string[] {
  return ["prepare", "commit", "reading"].filter((kind) => (frames[kind] ?? 0) < BLOCKS);
}

function haveHeight(statuses: Statuses, height: number): boolean {
  return statuses.every((status) => (status?.ledger.height ?? 0) >= height);
}

/** A vote that comes back before its record is written looks like one of another gateway with the same key. */
function takesItselfForCloned(status: StatusView | null): boolean {
  return status?.hindrances.some(({ code }) => code === "KEY_CLONED") ?? false;
}

async function traceStreet(plant: string, isEnough: IsEnough): Promise<Seen> {
  const program = await buildProgram(plant, NO_CIPHER);
  try {
    return await withTemporaryDirectory((directory) => traceOnce(directory, program.path, isEnough));
  } finally {
    await program.remove();
  }
}

async function traceOnce(directory: string, program: string, isEnough: IsEnough) {
  const traceOf = (name: string) => join(directory, `${name}.strace`);
  const street = await PowercutStreet.layOut({
    dataDir: join(directory, "street"),
    logs: join(directory, "logs"),
    seed: "strace",
    intervalSeconds: 3,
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
      ...["-o", traceOf(name), process.execPath, program],
    ],
  });
  const soFar = () =>
    Promise.all(
      street.gateways.map(async ({ place, member }) => {
        const { name } = place.household;
        const events = readTrace(await readFile(traceOf(name), "utf8"));
        return { name, ...durableFirst(events, street.context, member) };
      }),
    );
  try {
    street.start();
    await untilSeen(street, (statuses) => isEnough(statuses, soFar));
  } finally {
    await street.close();
  }
  return soFar();
}

/** Waits as long as every gateway runs; the runner's time limit bounds the wait. */
async function untilSeen(
  street: PowercutStreet,
  isEnough: (statuses: Statuses) => ReturnType<IsEnough>,
): Promise<void> {
  for (;;) {
    const statuses = await Promise.all(
      street.gateways.map(({ place }) =>
        agentClient(place.socketPath)
          .status()
          .catch(() => null),
      ),
    );
    if (await isEnough(statuses)) return;
    if (street.ends().length > 0) {
      const heights = statuses.map((status) => status?.ledger.height ?? "silent").join(", ");
      throw new Error(`a gateway ended at heights ${heights}:\n${street.lastWords().join("\n")}`);
    }
    await pause(200);
  }
}
