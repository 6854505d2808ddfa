/** Vectors of transactions: bytes, identifier, sign bytes, required protocol version, and who may sign. */

import { equalBytes } from "../../../../agent/core/bytes.ts";
import { filteredBlockOf } from "../../../../agent/core/ledger/reports/filteredBlock.ts";
import { genesisState, ledgerContext } from "../../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  type SignedTransaction,
  signedTransaction,
  type Transaction,
  type TransactionContent,
  transactionId,
  transactionProtocolVersion,
  transactionSignBytes,
} from "../../../../agent/core/ledger/state/transaction.ts";
import { validateTransaction } from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { memberIdOf } from "../../../../agent/core/membership/address.ts";
import { height, microCoins } from "../../../../agent/core/units.ts";
import { EMPTY_BODY, HEADER } from "../samples/blocks.ts";
import { DEED, ENROLMENT, GENESIS_BODY } from "../samples/membership.ts";
import { ACCOUNTS } from "../samples/site.ts";
import { TRANSACTIONS } from "../samples/transactions.ts";
import { ANNA, BEN, CARA, CHAIN_ID, DAVID, EPOCH, keyFrom, signatureFrom } from "../samples/values.ts";
import { decodingWith, hex, vectorsOf } from "../vector.ts";

const MEMBER_KEY = ENROLMENT.body.publicKey;
const CASHIER_KEY = keyFrom(0xc1);

export const TRANSACTION_VECTORS = vectorsOf("transaction", TRANSACTIONS, {
  encode: encodeTransaction,
  decode: decodingWith(signedTransaction),
  facts: (signed) => ({
    id: transactionId(signed.transaction),
    signBytes: hex(transactionSignBytes(signed.transaction, CHAIN_ID, EPOCH)),
    needs: transactionProtocolVersion(signed),
    ...verdictsOn(signed.transaction.content),
    inExcerptOf: readersOf(signed),
  }),
});

/** Returns what `validateTransaction` says of this content for each key that could sign it. */
function verdictsOn(content: TransactionContent): Readonly<Record<string, string>> {
  const byMember = { signer: memberIdOf(MEMBER_KEY), sequence: 1, content };
  const byGridAdmin = { ...byMember, signer: GRID_ADMIN } as const;
  const withOtherKeys: Partial<LedgerState> = {
    accounts: { ...ACCOUNTS, cashier: { key: CASHIER_KEY, daily: microCoins(1n) } },
    successions: { "grid-admin": { line: [], named: DEED }, regulator: { line: [], named: null } },
  };
  return {
    byMember: verdictOn(byMember, MEMBER_KEY),
    byMemberAtVersion1: verdictOn(byMember, MEMBER_KEY, {
      rules: { inForce: { edition: 1, from: height(1) }, coming: null },
    }),
    byGridAdmin: verdictOn(byGridAdmin, GENESIS_BODY.gridAdminKey),
    bySuccessor: verdictOn(byGridAdmin, DEED.successor, withOtherKeys),
    byCashier: verdictOn(byGridAdmin, CASHIER_KEY, withOtherKeys),
  };
}

/** Validates a transaction whose signature is valid only under `signingKey`. Real signatures would only cost time. */
function verdictOn(
  transaction: Transaction,
  signingKey: Uint8Array,
  parts: Partial<LedgerState> = {},
): string {
  const signature = signatureFrom(0xc2);
  const context = ledgerContext({ body: GENESIS_BODY, signature }, (key) => equalBytes(key, signingKey));
  const verdict = validateTransaction(
    context,
    { ...genesisState(context), ...parts },
    { transaction, signature },
  );
  return verdict.kind === "accept" ? "accept" : `${verdict.kind} ${verdict.code}`;
}

/** Returns the names of the members whose part of a block keeps this transaction. */
function readersOf(signed: SignedTransaction): string {
  const block = { header: HEADER, body: { ...EMPTY_BODY, transactions: [{ signed, refusal: null }] } };
  return Object.entries({ anna: ANNA, ben: BEN, cara: CARA, david: DAVID })
    .filter(([, member]) => filteredBlockOf(block, new Set([member])).places.transactions.length > 0)
    .map(([name]) => name)
    .join(" ");
}
