/** Keys and vote journal as real files, for commands that make or move them. */

import { join } from "node:path";
import { createVoteJournal } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { createKeys, loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import type { CliDependencies } from "../../../agent/cli/shared/dependencies.ts";
import { identityOf } from "../../../agent/composition/identity.ts";

/** The same functions that the agent uses. */
export const REAL_DISK: Pick<CliDependencies, "createKeys" | "loadIdentity" | "createVoteJournal"> = {
  createVoteJournal: (directory, key) => createVoteJournal(join(directory, "votes.journal"), key),
  createKeys: async (directory) => identityOf(await createKeys(directory)),
  loadIdentity: async (directory) => identityOf(await loadKeys(directory)),
};

export { identityOf };
