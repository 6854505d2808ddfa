/** Today's code opens the ledgers that b4f8edfa stored, replays them to the same roots, and gives the same answers. */

import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../../../agent/adapters/store/statementFiles.ts";
import type { Block } from "../../../../../agent/core/ledger/blocks/block.ts";
import type { SettledInterval } from "../../../../../agent/core/ledger/settlement/settledInterval.ts";
import { encodeState, stateRoot } from "../../../../../agent/core/ledger/state/state.ts";
import type { TransactionContent } from "../../../../../agent/core/ledger/state/transaction.ts";
import { meteringPointIdOf } from "../../../../../agent/core/membership/meteringPoints.ts";
import {
  type Replay,
  releasedAnswers,
  replayLedger,
  type StoredLedgerName,
  unpackLedger,
} from "../../../../released/formats/storedLedger.ts";
import { hex } from "../../../../released/formats/vector.ts";
import { notHeld } from "../../../../released/heldAnswer.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { readerOf } from "../../../../support/commands/cliStreet.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import { verify } from "../../../../support/ledger/chainBuilder.ts";

const NAMES = ["disconnection", "dispatch"] as const;

const replays = new Map<StoredLedgerName, Promise<Replay>>();
const test = suite("the stored ledgers of b4f8edfa");

for (const name of NAMES) {
  const released = releasedAnswers(name);

  test(`${name}: every block replays to its state root, and the last state has the stored bytes`, async () => {
    const { state, storedState } = await replayOf(name);
    assert.equal(
      [state.height, state.head, stateRoot(state)],
      [released.height, released.head, released.stateRoot],
    );
    assert.is(hex(encodeState(state)), hex(storedState));
  });

  test(`${name}: the commands still say what the release said`, () =>
    withTemporaryDirectory(async (data) => {
      unpackLedger(name, data);
      const openLedger = async () =>
        readerOf(await openStore(join(data, "ledger")), statementFiles(join(data, "statements")));
      for (const [command, answer] of Object.entries(released.answers)) {
        const run = await edso([...command.split(" "), "--data", data, "--json"], { verify, openLedger });
        assert.is(run.exit, 0, `${command}: ${run.error}`);
        assert.equal(notHeld(answer, run.json()), [], command);
      }
    }));
}

test("the site's blocks hold a disconnection from the warning to the reconnection", async () => {
  const { blocks, state } = await replayOf("disconnection");
  const acts = effectiveContents(blocks).flatMap((content) =>
    content.kind === "cut" ? [content.act.kind] : [],
  );
  assert.equal([...new Set(acts)], ["protect", "cut", "acknowledge"]);
  const events = intervalsOf(blocks)
    .flatMap(({ cuts = [] }) => cuts)
    .filter(({ point }) => point === meteringPointIdOf("flat-1"))
    .map((event) =>
      event.kind === "stage" ? event.stage : event.kind === "outcome" ? event.result : event.kind,
    );
  assert.equal([...new Set(events)], ["sound", "warned", "order", "complied", "lifted"]);
  assert.equal(state.cuts?.protectedPoints, [meteringPointIdOf("flat-2")]);
  assert.is(state.cuts?.watched.length, 2);
});

test("the street's blocks hold a dispatch of a battery, its delivery, and its reward", async () => {
  const records = intervalsOf((await replayOf("dispatch")).blocks).flatMap(({ grid }) => grid ?? []);
  const [dispatch] = records.flatMap(({ dispatches }) => dispatches);
  assert.equal([dispatch?.action, dispatch?.fuel, dispatch?.wh], ["discharge", "battery", 600n]);
  const deliveries = records.flatMap((record) => record.deliveries);
  assert.equal(
    deliveries.map(({ member, delivered, result }) => [member, delivered, result]),
    [[dispatch?.member, 600n, "kept"]],
  );
  // 600 Wh at the requested price of 0.35 coins a kWh, less the 0.08 that the supplier pays anyway.
  const reward = records.flatMap(({ rewards }) => rewards).find(({ member }) => member === dispatch?.member);
  assert.is(reward?.amount, 162_000n);
});

test("each of the 18 transaction kinds takes effect in a stored block", async () => {
  const blocks = (await Promise.all(NAMES.map(replayOf))).flatMap((replay) => replay.blocks);
  assert.is(new Set(effectiveContents(blocks).map(({ kind }) => kind)).size, 18);
});

test.run();

function replayOf(name: StoredLedgerName): Promise<Replay> {
  const replay =
    replays.get(name) ??
    withTemporaryDirectory((data) => {
      unpackLedger(name, data);
      return replayLedger(data);
    });
  replays.set(name, replay);
  return replay;
}

function intervalsOf(blocks: readonly Block[]): readonly SettledInterval[] {
  return blocks.flatMap(({ body }) => body.intervals);
}

function effectiveContents(blocks: readonly Block[]): readonly TransactionContent[] {
  return blocks
    .flatMap(({ body }) => body.transactions)
    .flatMap(({ signed, refusal }) => (refusal === null ? [signed.transaction.content] : []));
}
