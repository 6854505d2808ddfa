/** Writes the readings into a stopped gateway's outbox that it would have signed during a standstill. */
import { join } from "node:path";
import { openOutbox } from "../../../../agent/adapters/journal/fileOutbox.ts";
import { openVoteJournal } from "../../../../agent/adapters/journal/fileVoteJournal.ts";
import { loadKeys } from "../../../../agent/adapters/signer/keyFiles.ts";
import type { Roster } from "../../../../agent/core/membership/roster.ts";
import { encodeReading, type Reading, readingSignBytes } from "../../../../agent/core/metering/reading.ts";
import { intervalIndex, wh } from "../../../../agent/core/units.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import type { Flow } from "../market.ts";

/**
 * Continues the gateway's last reading with one reading for each flow, signed with the gateway's key. The first meter
 * of the home counts its consumption, and the second its generation.
 */
export async function fillOutbox(
  directory: string,
  { chainId, epoch }: Roster,
  last: Reading,
  flows: readonly Flow[],
): Promise<void> {
  const keys = await loadKeys(join(directory, "keys"));

  // Both journals count how often they were opened. A gateway stops voting if its vote journal has the lower count.
  await (await openVoteJournal(join(directory, "votes.journal"))).close();
  const outbox = await openOutbox(join(directory, "outbox.journal"));
  try {
    let reading = last;
    for (const flow of flows) {
      reading = { ...nextReading(reading, flow), sequence: outbox.nextSequence(), boot: outbox.boot };
      const signature = signMessage(keys.ledger, readingSignBytes(reading, chainId, epoch));
      await outbox.append({ sequence: reading.sequence, bytes: encodeReading({ reading, signature }) });
    }
  } finally {
    await outbox.close();
  }
}

function nextReading(last: Reading, { generatedWh, consumedWh }: Flow): Reading {
  if (last.content.kind !== "measured") throw new Error(`the last reading is ${last.content.kind}`);

  const meters = last.content.meters.map((meter) => {
    const countedWh = BigInt(meter.meter === 0 ? consumedWh : generatedWh);
    return { ...meter, start: meter.end, end: meter.end.map((register) => wh(register + countedWh)) };
  });
  const content = {
    ...last.content,
    meters,
    generated: wh(BigInt(generatedWh)),
    consumed: wh(BigInt(consumedWh)),
    position: wh(BigInt(generatedWh - consumedWh)),
  };
  return { ...last, interval: intervalIndex(last.interval + 1), content };
}
