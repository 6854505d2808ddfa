/**
 * `edso admin records`: sets who may store encrypted load profiles (records), and which of them the Regulator
 * may read. `edso admin genesis` takes the same options.
 */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { INQUIRY_NOTICE_DAYS } from "../../core/ledger/transactions/applyRecords.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import {
  DEFAULT_COPIES,
  MAX_COPIES,
  MAX_KEEPERS,
  RECORD_DAYS,
  type RecordTerms,
} from "../../core/membership/recordTerms.ts";
import { termsText } from "../../core/records/act.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { hasOneKey } from "../shared/options/authority.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { type AdminFlags, adminOf, memberOf, signDecision, withSigning } from "./signing.ts";

/** The option that enables records in a new street. */
export const RECORDS_OPTION = ["--records", "let every member store encrypted load profiles"] as const;

/** What a command that creates a street says if no option about records was given. */
export const NO_RECORDS =
  "Each home's load profile stays on its own gateway. `edso admin records` can later let the neighbours keep encrypted copies, and give a separate Regulator a right of inquiry.";

/** Options that {@link withRecordTerms} adds. */
export type RecordTermsFlags = { readonly copies?: string; readonly inquiryDays?: string };

export function withRecordTerms(command: Command): Command {
  return command
    .option("--copies <n>", `number of other gateways that store each record (default: ${DEFAULT_COPIES})`)
    .option(
      "--inquiry-days <days>",
      "how many days back the Regulator may read records without a grant (default: 0)",
    );
}

/**
 * Returns the `records` field of a genesis. The field is omitted unless an option about records was given.
 *
 * @throws AppError `CLI_USAGE`
 */
export function recordsInGenesis(
  flags: RecordTermsFlags & { readonly records?: boolean; readonly regulator?: string },
): Pick<GenesisBody, "records"> {
  if ((flags.records ?? flags.copies ?? flags.inquiryDays) === undefined) return {};
  return { records: termsOf(flags, null, flags.regulator !== undefined) };
}

export function recordTermsCommand(dependencies: CliDependencies): Command {
  const command = withRecordTerms(new Command("records"))
    .description("set who may store encrypted load profiles")
    .argument(
      "[members...]",
      "names or addresses; replaces the earlier list (default: all current and future members)",
    )
    .option("--nobody", "stop creating records; existing records are kept");
  return withSigning(command).action(
    async (
      named: readonly string[],
      flags: AdminFlags & RecordTermsFlags & { readonly nobody?: boolean },
    ) => {
      if (named.length > (flags.nobody ? 0 : MAX_KEEPERS))
        throw usageError(
          "too many members were given",
          `list at most ${MAX_KEEPERS} members, or none with --nobody`,
        );
      const signing = await adminOf(flags, dependencies);
      const { charter } = signing;
      const keepers = named.length === 0 && !flags.nobody ? null : named.map((one) => memberOf(charter, one));
      const terms = termsOf(flags, keepers?.map(({ id }) => id) ?? null, !hasOneKey(charter));
      await signDecision(signing, {
        content: { kind: "records", act: { kind: "terms", terms } },
        what: "terms for records",
        shown: [termsText({ ...terms, keepers: keepers?.map(({ shown }) => shown) ?? null })],
        outcome:
          terms.inquiryDays === 0
            ? "records are then added to the ledger automatically"
            : `if the Regulator gains more access, it applies only to days after a notice period of ${INQUIRY_NOTICE_DAYS} days`,
      });
    },
  );
}

function termsOf(
  flags: RecordTermsFlags,
  keepers: RecordTerms["keepers"],
  hasRegulator: boolean,
): RecordTerms {
  const inquiryDays = wholeNumber("--inquiry-days", flags.inquiryDays ?? "0", 0, RECORD_DAYS);
  if (inquiryDays > 0 && !hasRegulator)
    throw usageError(
      "--inquiry-days needs a Regulator with a separate key, because the GridAdmin may not read records",
      "set a separate Regulator key, or omit the option",
    );
  return {
    keepers,
    copies: wholeNumber("--copies", flags.copies ?? `${DEFAULT_COPIES}`, 0, MAX_COPIES),
    inquiryDays,
  };
}
