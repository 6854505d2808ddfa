/**
 * A process that fills an outbox until it is killed. After each call to the outbox has returned, it prints an
 * acknowledgement: `boot N`, `kept N` or `freed N`. Its arguments are the path and the size of the file in bytes.
 */
import { writeSync } from "node:fs";
import { openOutbox } from "../../../../agent/adapters/journal/fileOutbox.ts";
import { hashOf } from "../../../../agent/core/hash.ts";
import { height } from "../../../../agent/core/units.ts";

const [path, capacityBytes] = process.argv.slice(2);
if (path === undefined) throw new Error("usage: outboxChild.ts PATH CAPACITY_BYTES");

const outbox = await openOutbox(path, { capacityBytes: Number(capacityBytes) });
tell(`boot ${outbox.boot}`);
/** A release is acknowledged with the next append. */
let released: number | null = null;
for (;;) {
  const sequence = outbox.nextSequence();
  await outbox.append({ sequence, bytes: new Uint8Array(300 + (sequence % 700)).fill(sequence % 251) });
  tell(`kept ${sequence}`);
  if (released !== null) tell(`freed ${released}`);
  const oldest = outbox.pending()[0];
  if (oldest === undefined || outbox.pending().length <= 10) continue;
  await outbox.release({
    sequence: oldest.sequence,
    height: height(oldest.sequence),
    blockHash: hashOf(oldest.bytes),
  });
  released = oldest.sequence;
}

function tell(promise: string): void {
  writeSync(1, `${promise}\n`);
}
