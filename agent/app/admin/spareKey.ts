/**
 * Replaces a lost admin key with the help of the spare key.
 *
 * The ledger only lets a named successor take over, and a block checks its transactions with the keys from before
 * it. The spare key must not stay the admin key, because its words are on paper and have now been typed. The
 * replacement therefore takes four blocks:
 *
 * 1. The spare key takes over.
 * 2. It names the new admin key.
 * 3. The new admin key takes over.
 * 4. It names the next spare key.
 *
 * All steps are signed at once, and the agent's queue sends each when its block is next. The user has stored the
 * new key file and the new words before that. If the queue is lost, either the used words can start again, or the
 * new key file is already the admin key.
 *
 * @source docs/guides/keys.md, "Replace a lost admin key"
 */

import type { LocalApi } from "../../api/endpoints.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { toHex } from "../../core/bytes.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { readSpareWords, SPARE_WORD_COUNT, spareSecretsOf } from "../../core/membership/spareWords.ts";
import type { Identity } from "../../ports/signer.ts";
import { confirmTreasurer } from "../accounts/treasury/confirmTreasurer.ts";
import { AppError } from "../failures/appError.ts";
import type { AdminSecrets } from "./sealedAdminKey.ts";
import { type SuccessionStreet, settledInfo, stepsOf, submitSteps } from "./succession.ts";

export type ReplacingStreet = SuccessionStreet & {
  readonly agent: Pick<LocalApi, "treasurer">;
  readonly dataDirectory: string;
};

export type Replacement = {
  readonly spare: Identity;
  /** The new admin key, whose file the user has saved. */
  readonly admin: Identity;
  /** The public key of the new words, which the user has kept. */
  readonly nextSpare: Uint8Array;
};

/** @throws AppError `SPARE_KEY_WORDS` */
export function secretsOfWords(typed: string): AdminSecrets {
  const read = readSpareWords(typed);
  switch (read.kind) {
    case "words":
      return spareSecretsOf(read.words);
    case "count":
      throw wrongWords(`there are ${read.count} words instead of ${SPARE_WORD_COUNT}`);
    case "unknown-word":
      throw wrongWords(`word ${read.position} is misspelt`);
    case "checksum":
      throw wrongWords("a word is wrong, or the words are in the wrong order");
    default:
      return read satisfies never;
  }
}

/**
 * Checks that a key can replace the admin key now. It may have taken over already, in an attempt that was cut short.
 *
 * @throws AppError `SPARE_KEY_OTHER`, `SPARE_KEY_WAITING`
 */
export async function checkSpareKey(street: SuccessionStreet, spare: Identity): Promise<StreetInfoView> {
  const info = await settledInfo(street);
  if ([info.gridAdmin.successor, info.gridAdmin.key].includes(toHex(spare.publicKey))) return info;
  throw new AppError("SPARE_KEY_OTHER");
}

/** @throws the errors of {@link checkSpareKey} and {@link submitSteps} */
export async function replaceAdminKey(
  street: ReplacingStreet,
  { spare, admin, nextSpare }: Replacement,
): Promise<void> {
  const info = await checkSpareKey(street, spare);
  const { self, treasurer, isConfirmed } = await street.agent.treasurer();

  await submitSteps(street, info, stepsOf(info, [spare, admin], nextSpare));

  // A takeover voids the treasurer's confirmation, because a thief may have signed it. The user has chosen this
  // gateway to type the words, and so trusts it. A treasurer on another gateway must be confirmed there.
  if (treasurer?.gateway === self && isConfirmed === true) {
    const accounts = { directory: street.dataDirectory, chainId: chainIdOf(street.context.genesis) };
    await confirmTreasurer(accounts, self as MemberId, admin);
  }
}

function wrongWords(why: string): AppError {
  return new AppError("SPARE_KEY_WORDS", { why });
}
