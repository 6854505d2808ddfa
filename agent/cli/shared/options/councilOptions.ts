/** The options of member voting: the required majority, and how long a proposal stays open. */

import { usageError } from "../../../app/failures/appError.ts";
import { type Constitution, isMajority, periodRange } from "../../../core/membership/constitution.ts";
import { durationSeconds } from "./values.ts";

export const MAJORITY_HELP =
  "share of households needed to approve a proposal: 1/2 (more than half), 2/3 or 75%, for example";
export const MAJORITY_OPTION = [
  "--majority <fraction>",
  `${MAJORITY_HELP}; without it, the GridAdmin decides alone`,
] as const;
export const OPEN_FOR_OPTION = [
  "--open-for <time>",
  "how long a proposal stays open, such as 36h (default: 7d)",
] as const;

/** The member voting options of a command that creates a street. */
export type CouncilFlags = { readonly majority?: string; readonly openFor?: string };

/**
 * Parses the required majority and the voting period.
 *
 * @throws AppError `CLI_USAGE`
 */
export function constitutionOption(
  share: string,
  openFor: string | undefined,
  intervalMs: number,
): Constitution {
  const [, numerator, denominator = "100"] = /^(\d{1,3})(?:\/(\d{1,3})| ?%)$/.exec(share) ?? [];
  const fraction = [Number(numerator), Number(denominator)] as const;
  if (!isMajority(fraction))
    throw usageError(
      `invalid majority ${JSON.stringify(share)}`,
      "use 1/2 to 1/1, as a simple fraction or a whole percentage, such as 2/3 or 75%",
    );
  const { least, usual, most } = periodRange(intervalMs);
  const period = openFor === undefined ? usual : Math.floor((durationSeconds(openFor) * 1_000) / intervalMs);
  if (period >= least && period <= most) return { share: fraction, period };
  throw usageError(
    `invalid --open-for ${JSON.stringify(openFor)}`,
    `use a whole number with s, m, h or d, from ${least} intervals to 30d`,
  );
}

/**
 * Returns the member voting part of a new street's genesis, which is empty without `--majority`.
 *
 * @throws AppError `CLI_USAGE`
 */
export function councilInGenesis(
  { majority, openFor }: CouncilFlags,
  intervalMs: number,
): { readonly constitution?: Constitution } {
  if (majority !== undefined) return { constitution: constitutionOption(majority, openFor, intervalMs) };
  if (openFor === undefined) return {};
  throw usageError(
    "--open-for needs --majority",
    "add the majority that approves a proposal, such as --majority 2/3",
  );
}
