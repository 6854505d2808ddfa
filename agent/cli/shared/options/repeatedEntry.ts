/** Keeps a command that is run twice from changing an account twice. */

import { AppError } from "../../../app/failures/appError.ts";

export const AGAIN_OPTION = ["--again", "record it although the account has an equal one"] as const;

/**
 * @param repeated describes the equal entry that the account already has, if there is one
 * @throws AppError `SIGNING_REPEATED`
 */
export function refuseRepeatedEntry(repeated: string | false, flags: { readonly again?: boolean }): void {
  if (repeated !== false && flags.again !== true)
    throw new AppError("SIGNING_REPEATED", { why: repeated, fix: "if this is a second one, add --again" });
}
