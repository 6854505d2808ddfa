/**
 * `npm run rig -- proofs` measures the size of proofs and of a light node's year in a street of 20, and tests 10,000
 * changes of one byte.
 */

import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { LightNode } from "../../../agent/app/proofs/lightNode.ts";
import { encodeCommitCertificate } from "../../../agent/core/consensus/certificateCodec.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { blockHash } from "../../../agent/core/ledger/blocks/block.ts";
import { readHeader } from "../../../agent/core/ledger/blocks/header.ts";
import { ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { cidOf } from "../../../agent/core/records/entry.ts";
import { height, term } from "../../../agent/core/units.ts";
import { assetText } from "../../../agent/web/shared/assets.ts";
import {
  atDeskOf,
  changedBytes,
  PROVEN_FIRST,
  provenStreet,
  RECORD_DIGEST,
} from "../../support/provenStreet.ts";
import { commitCertificate } from "../../support/testCertificates.ts";
import { optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";

const YEAR_BLOCKS = 365 * 96;

const { members, changes, blocks } = optionsOrExit({
  name: "proofs",
  usage: `npm run rig -- proofs [--members 20] [--changes 10000] [--blocks ${YEAR_BLOCKS}]`,
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { members: valueFlag(20), changes: valueFlag(10_000), blocks: valueFlag(YEAR_BLOCKS) },
    });
    return {
      members: whole("members", values.members, 4, 90),
      changes: whole("changes", values.changes, 1),
      blocks: whole("blocks", values.blocks, 1),
    };
  },
});
const street = await provenStreet({ members });
const at = (block: number) => String(PROVEN_FIRST + block - 1);

await atDeskOf(street, async ({ ask, prove, file }) => {
  const { lines } = (await ask("statement", "--json", "--from", at(2))).json();
  const subjects = {
    reading: ["reading", at(2)],
    trade: ["trade", (lines as { reference: string }[])[0]?.reference ?? ""],
    record: ["record", `${cidOf(RECORD_DIGEST)}`],
    "reading after two changes of the members": ["reading", at(12)],
    "statement of 12 intervals, with those changes": ["statement"],
  };
  for (const [name, args] of Object.entries(subjects))
    console.log(`${name}: ${(await prove(...args)).length} bytes`);
  const proof = await prove("statement", "--from", at(4), "--to", at(5));
  const outcomes = changedBytes(street.context, proof, changes);
  console.log(`${changes} changes of one of ${proof.length} bytes: ${outcomes.proven ?? 0} proven`, outcomes);
  if (outcomes.proven !== undefined) process.exitCode = 1;
  console.log(`light node after ${blocks} blocks: ${await lightYearBytes(`${file}.light`)} bytes`);
});
const plain = Buffer.from(assetText("/verify.js"));
console.log(`verify.js: ${plain.length} bytes, ${gzipSync(plain).length} gzipped`);

/**
 * Half a million signatures would take minutes to make, so every block reuses those of the first and they are not
 * verified.
 */
async function lightYearBytes(directory: string): Promise<number> {
  const context = ledgerContext(street.genesis, () => true);
  const node = await LightNode.open(directory, context);
  const votes = commitCertificate(context, height(1), ZERO_HASH);
  const second = readHeader(street.disk.blocks[1]?.block ?? new Uint8Array());
  if (second.kind !== "accept") throw new Error(second.code);
  let parentHash = ZERO_HASH;
  const year = Array.from({ length: blocks }, (_, before) => {
    const header = {
      ...second.value.header,
      height: height(before + 1),
      term: term(Math.floor(before / 96)),
      parentHash,
    };
    parentHash = blockHash(header);
    return {
      header,
      certificate: encodeCommitCertificate({ ...votes, blockHash: parentHash }, context.voters.voters),
    };
  });
  const refusal = await node.addHeaders(year);
  if (refusal !== null) throw new Error(refusal.code);
  const files = await Promise.all((await readdir(directory)).map((name) => stat(join(directory, name))));
  return files.reduce((sum, { size }) => sum + size, 0);
}
