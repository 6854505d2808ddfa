/** `edso admin records`, and the same terms in a genesis: who may keep records, and what the Regulator may read. */
import { Command } from "commander";
import { INQUIRY_NOTICE_DAYS } from "../../core/ledger/transactions/applyRecords.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { MAX_COPIES, MAX_KEEPERS, RECORD_DAYS, type RecordTerms } from "../../core/membership/recordTerms.ts";
import { termsText } from "../../core/records/act.ts";
import type { CliDependencies } from "../dependencies.ts";
import { usageError } from "../failures/cliError.ts";
import { wholeNumber } from "../options/values.ts";
import { type AdminFlags, adminOf, memberOf, signDecision, withSigning } from "./signing.ts";

const USUAL_COPIES = "3";

/** Options that {@link withRecordTerms} adds. */
export type RecordTermsFlags = { readonly copies?: string; readonly inquiryDays?: string };

export function withRecordTerms(command: Command): Command {
  return command
    .option("--copies <n>", `how many other gateways hold each record (default: ${USUAL_COPIES})`)
    .option(
      "--inquiry-days <days>",
      "how far back the Regulator may read records without a grant (default: 0)",
    );
}

/** @returns what a genesis says of records: nothing, unless an option is about them @throws CliError `CLI_USAGE` */
export function recordsInGenesis(
  flags: RecordTermsFlags & { readonly records?: boolean; readonly regulator?: string },
): Pick<GenesisBody, "records"> {
  if ((flags.records ?? flags.copies ?? flags.inquiryDays) === undefined) return {};
  return { records: termsOf(flags, null, flags.regulator !== undefined) };
}

export function recordTermsCommand(dependencies: CliDependencies): Command {
  return withRecordTerms(withSigning(new Command("records")))
    .description("say who may keep records; this takes the place of earlier terms")
    .argument("[members...]", "names or addresses (default: every member, also those to come)")
    .option("--nobody", "no more records are made; those that there are stay")
    .action(
      async (
        named: readonly string[],
        flags: AdminFlags & RecordTermsFlags & { readonly nobody?: boolean },
      ) => {
        if (named.length > (flags.nobody ? 0 : MAX_KEEPERS))
          throw usageError(
            "too many members are named",
            `name ${MAX_KEEPERS} at most, and none with --nobody`,
          );
        const signing = await adminOf(flags, dependencies);
        const { charter } = signing;
        const keepers =
          named.length === 0 && !flags.nobody ? null : named.map((one) => memberOf(charter, one));
        const terms = termsOf(
          flags,
          keepers?.map(({ id }) => id) ?? null,
          charter.keys.regulator.key !== charter.keys["grid-admin"].key,
        );
        await signDecision(signing, {
          content: { kind: "records", act: { kind: "terms", terms } },
          what: "terms for records",
          shown: [termsText({ ...terms, keepers: keepers?.map(({ shown }) => shown) ?? null })],
          outcome:
            terms.inquiryDays === 0
              ? "records then come to the ledger without you"
              : `where the Regulator may read more than before, that begins with the days after a notice of ${INQUIRY_NOTICE_DAYS}`,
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
      "--inquiry-days needs a Regulator with a key of its own: the GridAdmin reads no records",
      "name one, or leave the option out",
    );
  return {
    keepers,
    copies: wholeNumber("--copies", flags.copies ?? USUAL_COPIES, 0, MAX_COPIES),
    inquiryDays,
  };
}
