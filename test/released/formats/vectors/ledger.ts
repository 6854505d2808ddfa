/** Vectors of the ledger state, intervals, blocks and a household's inclusion proofs. */

import { encode } from "../../../../agent/core/codec.ts";
import {
  type Block,
  type BlockHeader,
  blockHash,
  cborHeader,
  encodeBlock,
  readBlock,
} from "../../../../agent/core/ledger/blocks/block.ts";
import { blockProtocolVersion } from "../../../../agent/core/ledger/blocks/blockProtocolVersion.ts";
import { bodyRoot } from "../../../../agent/core/ledger/blocks/bodyTree.ts";
import { decodeHeader } from "../../../../agent/core/ledger/blocks/header.ts";
import { filteredBlockLeaves } from "../../../../agent/core/ledger/reports/filteredBlock.ts";
import {
  encodeInclusionProof,
  inclusionProofOf,
  readInclusionProof,
} from "../../../../agent/core/ledger/reports/inclusionProof.ts";
import {
  cborInterval,
  intervalBytesAtMost,
  intervalDecoder,
  intervalLeaves,
} from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import { encodeState, readState, stateLeaves, stateRoot } from "../../../../agent/core/ledger/state/state.ts";
import { BLOCKS, EMPTY_BODY, FULL_BLOCK, HEADER, HEADERS } from "../samples/blocks.ts";
import { INTERVALS } from "../samples/interval.ts";
import { STATES } from "../samples/state.ts";
import { ANNA } from "../samples/values.ts";
import { accepted, decodingWith, leafText, sha256Hex, shortLeafText, vectorsOf } from "../vector.ts";

/** Protocol version 4 salts the leaves of households; the versions before it do not. */
const VERSIONS = { unsalted: 3, salted: 4 };

export const LEDGER_VECTORS = {
  ...vectorsOf("state", STATES, {
    encode: encodeState,
    decode: (encoded) => accepted(readState(encoded)),
    facts: (state) => ({ leaves: stateLeaves(state).map(leafText), root: stateRoot(state) }),
  }),
  ...vectorsOf("interval", INTERVALS, {
    encode: (settled) => encode(cborInterval(settled)),
    decode: decodingWith(intervalDecoder),
    facts: (settled) => ({
      leaves: intervalLeaves(settled).map(leafText),
      bytesAtMost: intervalBytesAtMost(settled),
      ...blockFacts({ header: HEADER, body: { ...EMPTY_BODY, intervals: [settled] } }),
    }),
  }),
  ...vectorsOf<BlockHeader>("header", HEADERS, {
    encode: (header) => encode(cborHeader(header)),
    decode: (encoded) => accepted(decodeHeader(encoded)).header,
    facts: (header) => ({
      hash: blockHash(header),
      needs: blockProtocolVersion({ header, body: EMPTY_BODY }),
    }),
  }),
  ...vectorsOf("block", BLOCKS, {
    encode: encodeBlock,
    decode: (encoded) => accepted(readBlock(encoded)),
    facts: (block) => ({ hash: blockHash(block.header), ...blockFacts(block) }),
  }),
  ...vectorsOf(
    "excerpt",
    { "of a household": inclusionProofOf(FULL_BLOCK, new Set([ANNA])) },
    { encode: encodeInclusionProof, decode: (encoded) => accepted(readInclusionProof(encoded)) },
  ),
};

function blockFacts(block: Block): Readonly<Record<string, unknown>> {
  const excerpt = inclusionProofOf(block, new Set([ANNA]));
  return {
    needs: blockProtocolVersion(block),
    bodyRoot: bodyRoot(block.body, VERSIONS.unsalted),
    saltedBodyRoot: bodyRoot(block.body, VERSIONS.salted),
    excerptLeaves: filteredBlockLeaves(excerpt).map(shortLeafText),
    excerptPlaces: excerpt.places,
    excerptDigest: sha256Hex(encodeInclusionProof(excerpt)),
  };
}
