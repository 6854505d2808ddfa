/** Keys and vote journal as real files, for commands that make or move them. */
import { join } from "node:path";
import { createVoteJournal } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import {
  createKeys,
  type GatewayKeys,
  loadKeys,
  recordsPublicKey,
} from "../../../agent/adapters/signer/keyFiles.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import type { CliDependencies } from "../../../agent/cli/shared/dependencies.ts";
import { readerOf } from "../../../agent/core/membership/sealedDirectory.ts";
import { isSecretKey } from "../../../agent/core/signature.ts";
import type { Identity } from "../../../agent/ports/signer.ts";

/** The same functions that the agent uses. */
export const REAL_DISK: Pick<CliDependencies, "createKeys" | "loadIdentity" | "createVoteJournal"> = {
  createVoteJournal: (directory, key) => createVoteJournal(join(directory, "votes.journal"), key),
  createKeys: async (directory) => identityOf(await createKeys(directory)),
  loadIdentity: async (directory) => identityOf(await loadKeys(directory)),
};

/** Returns the identity that signs with the keys of a gateway or a GridAdmin. */
export function identityOf({ ledger, transport, records }: GatewayKeys): Identity {
  const signer = openSigner(ledger);
  const recordsKey = recordsPublicKey(records);
  return {
    ...readerOf(ledger),
    ...signer,
    ...(isSecretKey(transport) && { formerKey: readerOf(transport) }),
    sign: (message) => signer.sign(message),
    peerId: peerIdOf(transport),
    recordsKey,
  };
}
