/** Signing the readings of several metering points at once. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NEWEST_PROTOCOL_VERSION } from "../../../../../agent/core/membership/contracts.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import type { Outbox } from "../../../../../agent/ports/outbox.ts";
import { ownReadings } from "../../../../../agent/services/metering/ownReadings.ts";
import { emptyOutboxDisk, memoryOutbox } from "../../../../support/fakes/memoryOutbox.ts";
import { nothingHeard } from "../../../../support/fakes/nothingHeard.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const street = await new MeteredStreet({ a: ["consumption"] }).start();

/** Asks for three readings at once, and returns the sequence number or the error code of each. */
function signThree(outbox: Outbox) {
  const readings = ownReadings({
    releases: { own: NEWEST_PROTOCOL_VERSION },
    context: street.context,
    self: street.home("a").member.id,
    outbox,
    signer: { publicKey: new Uint8Array(32), sign: async () => new Uint8Array(64) },
    heard: nothingHeard(),
  });
  const content = { kind: "missing", reason: "meter-timeout" } as const;
  return Promise.all(
    [0, 1, 2].map((later) =>
      readings.sign({ interval: intervalIndex(FIRST_INTERVAL + later), time: "synchronised", content }).then(
        (signed) => signed?.reading.sequence,
        ({ code }) => code,
      ),
    ),
  );
}

const test = suite("own readings");

test("simultaneous readings reach the outbox together, and none is returned before it is stored", async () => {
  const outbox = memoryOutbox();
  const events = [] as string[];
  const append: Outbox["append"] = async (entry) => {
    events.push("append");
    await new Promise(setImmediate);
    await outbox.append(entry);
    events.push("stored");
  };
  assert.equal(await signThree({ ...outbox, append }), [1, 2, 3]);
  assert.equal(events, ["append", "append", "append", "stored", "stored", "stored"]);
});

test("each reading that does not fit is refused because the outbox is full", async () => {
  assert.equal(await signThree(memoryOutbox(emptyOutboxDisk(), 1)), [1, "JOURNAL_FULL", "JOURNAL_FULL"]);
});

test.run();
