/** Vectors of the files that a gateway signs, stores or hands to somebody else. */

import { decodeOutboxRecord, encodeOutboxRecord } from "../../../../agent/adapters/journal/outboxRecord.ts";
import { decodeVoteRecord, encodeVoteRecord } from "../../../../agent/adapters/journal/voteRecord.ts";
import { encode } from "../../../../agent/core/codec.ts";
import type { OwnVote } from "../../../../agent/core/consensus/ownVote.ts";
import { decodeOwnVote, encodeOwnVote } from "../../../../agent/core/consensus/ownVoteCodec.ts";
import { encodeBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import {
  cborCertifiedState,
  certifiedStateDecoder,
} from "../../../../agent/core/ledger/chain/certifiedState.ts";
import {
  encodeReport,
  readReport,
  reportSignBytes,
} from "../../../../agent/core/ledger/chain/recoveryReport.ts";
import {
  readRosterHistoryEntry,
  rosterHistoryEntry,
} from "../../../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import { encodeHeaderRun, readHeaderRun } from "../../../../agent/core/ledger/proofs/headerRun.ts";
import { encodeProof, readProof } from "../../../../agent/core/ledger/proofs/proofFile.ts";
import { encodeArchive } from "../../../../agent/core/ledger/reports/archive.ts";
import {
  cborDifferences,
  differencesDecoder,
} from "../../../../agent/core/ledger/reports/differenceCodec.ts";
import { ledgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { type PendingChange, withScheduled } from "../../../../agent/core/ledger/state/pendingChange.ts";
import { emptyState } from "../../../../agent/core/ledger/state/state.ts";
import {
  cborEnrolment,
  enrolledMember,
  enrolment,
  enrolmentSignBytes,
} from "../../../../agent/core/membership/enrolment.ts";
import {
  cborRecovery,
  epochOf,
  recoveryDecoder,
  recoverySignBytes,
} from "../../../../agent/core/membership/epoch.ts";
import { chainIdOf, encodeGenesis, genesisSignBytes } from "../../../../agent/core/membership/genesis.ts";
import { encodeGenesisFile, openGenesisFile } from "../../../../agent/core/membership/genesisFile.ts";
import { readGenesis } from "../../../../agent/core/membership/readGenesis.ts";
import type { RosterChange } from "../../../../agent/core/membership/rosterDelta.ts";
import { EMPTY_BODY, HEADER } from "../samples/blocks.ts";
import { ELECTORS, OWN_VOTES } from "../samples/consensus.ts";
import { BLOCK_DIFFERENCES, DIFFERENCES_HEIGHT } from "../samples/differences.ts";
import {
  CERTIFIED_STATE,
  GENESES,
  GENESIS_FILES,
  PROOF,
  RECOVERIES,
  RECOVERY_REPORTS,
  STATEMENT_ARCHIVES,
} from "../samples/files.ts";
import { JOURNAL_VOTERS, OUTBOX_RECORDS, VOTE_RECORDS } from "../samples/journals.ts";
import { ALIASED_ENROLMENT, ENROLMENT, GENESIS_BODY, ROSTER_CHANGES } from "../samples/membership.ts";
import { bytesFrom, signatureFrom } from "../samples/values.ts";
import { accepted, decodingWith, hex, vectorsOf } from "../vector.ts";

/** The samples carry no real signatures, so the readers of signed files are told that every signature is valid. */
const trusting = () => true;

const ROSTER_HISTORY = {
  header: HEADER,
  certificate: bytesFrom(0x3c, 5),
  number: 17,
  changes: [ROSTER_CHANGES.revoke] as readonly RosterChange[],
};

export const FILE_VECTORS = {
  ...vectorsOf(
    "enrolment",
    { plain: ENROLMENT, "with an alias": ALIASED_ENROLMENT },
    {
      encode: (enrolled) => encode(cborEnrolment(enrolled)),
      decode: decodingWith(enrolment),
      facts: ({ body }) => ({ signBytes: hex(enrolmentSignBytes(body)), member: enrolledMember(body) }),
    },
  ),
  ...vectorsOf("genesis", GENESES, {
    encode: encodeGenesis,
    decode: (encoded) => accepted(readGenesis(encoded, trusting)),
    facts: ({ body }) => ({ chainId: chainIdOf(body), signBytes: hex(genesisSignBytes(body)) }),
  }),
  ...vectorsOf("recovery", RECOVERIES, {
    encode: (recovery) => encode(cborRecovery(recovery)),
    decode: decodingWith(recoveryDecoder),
    facts: (recovery) => ({
      chainId: epochOf(recovery).chainId,
      signBytes: hex(recoverySignBytes(recovery)),
    }),
  }),
  ...vectorsOf("genesis file", GENESIS_FILES, {
    encode: encodeGenesisFile,
    decode: (encoded) => accepted(openGenesisFile(encoded, trusting)),
  }),
  ...vectorsOf("recovery report", RECOVERY_REPORTS, {
    encode: encodeReport,
    decode: (encoded) => accepted(readReport(encoded)),
    facts: ({ report }) => ({ signBytes: hex(reportSignBytes(report)) }),
  }),
  ...vectorsOf(
    "proof",
    { plain: PROOF },
    {
      encode: (proof) =>
        encodeProof(ledgerContext({ body: GENESIS_BODY, signature: signatureFrom(0) }, trusting), proof),
      decode: (encoded) => accepted(readProof(encoded)),
    },
  ),
  ...vectorsOf(
    "header run",
    { plain: [{ header: HEADER, certificate: bytesFrom(0x3d, 5) }] },
    { encode: encodeHeaderRun, decode: (encoded) => accepted(readHeaderRun(encoded)) },
  ),
  ...vectorsOf(
    "certified state",
    { plain: CERTIFIED_STATE },
    { encode: (state) => encode(cborCertifiedState(state)), decode: decodingWith(certifiedStateDecoder) },
  ),
  // The reader of an archive verifies real blocks. The test of prunedLedger.tar.gz covers it.
  ...vectorsOf("statement archive", STATEMENT_ARCHIVES, { encode: encodeArchive, decode: null }),
  ...vectorsOf(
    "differences",
    { "all fields": BLOCK_DIFFERENCES },
    {
      encode: (final) => encode(cborDifferences(final)),
      decode: decodingWith(differencesDecoder(DIFFERENCES_HEIGHT)),
    },
  ),
  ...vectorsOf(
    "trail entry",
    {
      plain: ROSTER_HISTORY,
      "with a joint admission": {
        ...ROSTER_HISTORY,
        header: { ...HEADER, rules: 6 },
        changes: [ROSTER_CHANGES.revoke, ROSTER_CHANGES.admit],
      },
    },
    {
      encode: trailEntryOf,
      decode: (encoded) => {
        const { header, certificate, number, changes } = accepted(readRosterHistoryEntry(encoded));
        return { header, certificate, number, changes };
      },
    },
  ),
  ...vectorsOf<OwnVote>("own vote", OWN_VOTES, {
    encode: (vote) => encodeOwnVote(vote, ELECTORS),
    decode: (encoded) => accepted(decodeOwnVote(encoded, () => ELECTORS)),
  }),
  ...vectorsOf("vote journal", VOTE_RECORDS, {
    encode: (record) => encodeVoteRecord(record, JOURNAL_VOTERS),
    decode: (encoded) => accepted(decodeVoteRecord(encoded, JOURNAL_VOTERS)),
  }),
  ...vectorsOf("outbox", OUTBOX_RECORDS, {
    encode: encodeOutboxRecord,
    decode: (encoded) => accepted(decodeOutboxRecord(encoded)),
  }),
};

function trailEntryOf({ header, certificate, number, changes }: typeof ROSTER_HISTORY): Uint8Array {
  const state = {
    ...emptyState([], header.to),
    height: header.height,
    rosterChanges: number,
    pendingChange: changes.reduce<PendingChange | null>(
      (pending, change) => withScheduled(pending, change, header.height, header.rules),
      null,
    ),
  };
  return (
    rosterHistoryEntry(encodeBlock({ header, body: EMPTY_BODY }), certificate, state) ?? new Uint8Array()
  );
}
