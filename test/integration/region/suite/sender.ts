/** A gateway's own uploads against the real service, across a recovery of its street. */
import * as assert from "uvu/assert";
import { systemClock } from "../../../../agent/adapters/clock/systemClock.ts";
import { chainContext } from "../../../../agent/core/ledger/state/context.ts";
import { readState } from "../../../../agent/core/ledger/state/state.ts";
import { openGenesisFile } from "../../../../agent/core/membership/genesisFile.ts";
import { publicGenesisFile } from "../../../../agent/core/region/upload.ts";
import { reject } from "../../../../agent/core/verdict.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import type { Region } from "../../../../agent/region/region.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import { AnswerIntake } from "../../../../agent/services/region/answerIntake.ts";
import { contact } from "../../../../agent/services/region/contact.ts";
import { UploadBuilder } from "../../../../agent/services/region/uploadBuilder.ts";
import { memoryStore, type StoreDisk } from "../../../support/memoryStore.ts";
import { signerOf } from "../../../support/memoryStreet.ts";
import { recoveredStreet } from "../../../support/recoveredStreet.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { withTemporaryDirectory } from "../../../support/temporaryDirectory.ts";

/** Has dep1 upload its ledger, and returns the failure with the service's epoch and height. */
async function upload(region: Region, genesis: Uint8Array, disk: StoreDisk) {
  const [file, state] = [openGenesisFile(genesis, region.verify), readState(disk.state)];
  assert.ok(file.kind === "accept" && state.kind === "accept");
  const modules = { context: chainContext(file.value, region.verify), logger: region.log };
  const builder = new UploadBuilder({
    ...{ ...modules, ledger: { state: state.value }, store: memoryStore(disk), signer: signerOf("dep1") },
    clock: systemClock({ trust: "assume" }),
    region: { publicGenesis: async () => publicGenesisFile(file.value) },
    stopped: new AbortController().signal,
  });
  const intake = new AnswerIntake({ ...modules, submit: () => reject("UNEXPECTED") });
  const post = async (bytes: Uint8Array) =>
    ({ kind: "answered", answer: await receiveUpload(region, bytes) }) as const;
  const plan = { due: disk.blocks.length, wanted: null, maySkip: false };
  const { failure, wanted } = await contact({ ...modules, builder, intake, post }, plan);
  return [failure?.code ?? null, wanted?.epoch, (wanted?.next ?? 0) - 1];
}

export function senderTests(test: RegionTest): void {
  test("a gateway brings the genesis of a recovery by itself, and one that lacks it is told so", (region) =>
    withTemporaryDirectory(async (directory) => {
      const { old, next, before, disk, base } = await recoveredStreet(directory);
      region.clock.nowMs = Date.UTC(2026, 0, 1, 1);
      await addStreet(region, { genesis: old, area: "north" });
      assert.equal(await upload(region, old, before), [null, 0, base]);
      assert.ok(disk.blocks.length > base);
      assert.equal(await upload(region, next, disk), [null, 1, disk.blocks.length]);
      assert.is((await upload(region, old, before))[0], "SENDER_REFUSED");
    }));
}
