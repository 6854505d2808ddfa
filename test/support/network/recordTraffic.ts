/** Records the traffic of a test's own network namespace, and searches it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import * as assert from "uvu/assert";

export const PYTHON = "/usr/bin/python3";

/** The bytes that each flow has carried, by its protocol, source port and destination port, such as "tcp 40312 80". */
export type Recording = ReadonlyMap<string, Buffer>;
/** The values to search for, by their kind. */
export type Planted = Readonly<Record<string, readonly (string | Uint8Array)[]>>;

/** A shorter text could occur in encrypted data by chance. */
const MIN_BYTES = 5;

/** Returns every packet that was sent on any interface during `act`. Call it only in a namespace of the test's own. */
export async function recordTraffic(act: () => Promise<void>): Promise<Recording> {
  const recorder = spawn(PYTHON, [join(import.meta.dirname, "recordTraffic.py")], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const closed = once(recorder, "close");
  const lines = createInterface({ input: recorder.stdout })[Symbol.asyncIterator]();
  assert.is((await lines.next()).value, "recording");

  await act().finally(() => recorder.stdin.end());

  const { dropped, flows } = JSON.parse((await lines.next()).value);
  await closed;
  assert.is(dropped, 0, "the recording is complete");
  return new Map(Object.entries<string>(flows).map(([flow, data]) => [flow, Buffer.from(data, "base64")]));
}

/** Returns the kinds of which a value occurs in one of the flows, as it is, or in hexadecimal or base64. */
export function kindsIn(flows: readonly Buffer[], planted: Planted): readonly string[] {
  const occurs = (form: Buffer) => flows.some((flow) => flow.includes(form));
  return Object.keys(planted).filter((kind) => planted[kind]!.flatMap(formsOf).some(occurs));
}

function formsOf(value: string | Uint8Array): readonly Buffer[] {
  const bytes = Buffer.from(value);
  assert.ok(bytes.length >= MIN_BYTES, `"${value}" is too short`);

  // Base64 encodes groups of three bytes, and the value can begin anywhere in a group.
  const groups = [0, 1, 2].map((start) => bytes.subarray(start, bytes.length - ((bytes.length - start) % 3)));
  const texts = [
    bytes.toString("hex"),
    ...groups.filter(({ length }) => length >= MIN_BYTES).map((group) => group.toString("base64")),
  ];
  return [bytes, ...texts.map((text) => Buffer.from(text))];
}
