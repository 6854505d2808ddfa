/**
 * `edso proof`: writes a file with which anyone who has the genesis can verify that a fact is on the street's
 * ledger.
 */

import { Command } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { findRecord } from "../../app/proofs/findRecord.ts";
import { gatherProof } from "../../app/proofs/gatherProof.ts";
import { householdLedger, type Reader, type WantedPeriod } from "../../app/statements/householdLedger.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { checkProofIn } from "../../core/ledger/proofs/checkProof.ts";
import { readProof } from "../../core/ledger/proofs/proofFile.ts";
import type { Subject } from "../../core/ledger/proofs/shownFacts.ts";
import { isTrade, parseLineRef } from "../../core/ledger/reports/lineRef.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { withLedger } from "../ledger/ledger.ts";
import { streetTerms } from "../ledger/streetTerms.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { configuredName, placesOf } from "../shared/options/gatewayOption.ts";
import {
  intervalOption,
  type PeriodFlags,
  timeOf,
  wantedPeriod,
  withPeriod,
} from "../shared/options/period.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { checkedJson, factsText } from "./factsText.ts";
import { ocmfCommand } from "./ocmf.ts";

type Flags = GatewayFlags &
  PeriodFlags & { readonly member?: string; readonly out: string; readonly json?: boolean };

/**
 * The period to search and the subject to prove. Without a subject, the proof covers the statement for that
 * period.
 */
type Wanted = WantedPeriod & { readonly subject?: Subject };

/** Only the owner may read the file, because a proof reveals a household's daily routine. */
const PROOF_MODE = 0o600;

/** Declares every block as known, so that only the household's keys are read and not all statement archives. */
const ONLY_KEYS: Reader = {
  alreadySummed: async ({ head, period }) => [{ ...period, first: 0, last: head.height + 1 }],
  onRun: async () => {},
};

export function proofCommand(dependencies: MeterDependencies): Command {
  const { nowMs } = dependencies;
  const reading = proofSubcommand("reading", "prove the signed reading of one interval")
    .argument("<time>", "start time or number of the interval")
    .action((time: string, flags: Flags) =>
      write(flags, dependencies, (genesis, zone) => {
        const interval = intervalOption(
          "the time",
          time,
          timeOf(flags, dependencies, "UTC", zone),
          genesis,
          nowMs(),
        );
        return { from: interval, to: laterInterval(interval, 1), subject: { kind: "reading", interval } };
      }),
    );
  const trade = proofSubcommand("trade", "prove one trade and its price")
    .argument("<reference>", "reference of the trade's line in `edso statement`")
    .action((reference: string, flags: Flags) => write(flags, dependencies, () => wantedTrade(reference)));
  const statement = withPeriod(
    proofSubcommand("statement", "prove the readings and statement lines of a period"),
  ).action((flags: Flags) =>
    write(flags, dependencies, (genesis, zone) =>
      wantedPeriod(flags, timeOf(flags, dependencies, "UTC", zone), genesis, nowMs()),
    ),
  );
  const record = proofSubcommand("record", "prove that a record exists, without revealing its content")
    .argument("<cid>", "CID of the record, from `edso records list`")
    .action((cid: string, flags: Flags) =>
      write(flags, dependencies, () => ({ from: null, to: null, subject: { kind: "record", cid } })),
    );
  const page = new Command("page")
    .description("write a web page that checks proofs offline")
    .requiredOption("--out <file>", "file to write, such as verify.html")
    .action(async ({ out }: Flags) => writeNewFile(out, await dependencies.verifierPage()));
  return [reading, trade, statement, record, ocmfCommand(dependencies), page].reduce(
    (group, command) => group.addCommand(command),
    new Command(),
  );
}

function proofSubcommand(name: string, description: string): Command {
  return withGateway(new Command(name))
    .description(description)
    .requiredOption("--out <file>", "proof file to write")
    .option("--member <name>", "household or metering point (default: this gateway's household)")
    .option("--json", "print the proven facts as JSON");
}

function wantedTrade(reference: string): Wanted {
  const ref = parseLineRef(reference);
  if (ref === null || !isTrade(ref))
    throw usageError(
      `${reference} is not a reference to a trade`,
      "use a reference with t or r from `edso statement`; to prove other lines, use `edso proof statement`",
    );
  return { from: ref.interval, to: laterInterval(ref.interval, 1), subject: { kind: "trade", ref } };
}

async function write(
  flags: Flags,
  dependencies: MeterDependencies,
  want: (genesis: GenesisBody, streetZone: string | null) => Wanted,
): Promise<void> {
  const { terminal } = dependencies;
  const member = flags.member ?? configuredName(flags, dependencies);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const ledger = { source, context };
    const { currency, timeZone, state } = await streetTerms(ledger, terminal);
    const wanted = want(context.genesis, timeZone);
    const reader = wanted.subject?.kind === "record" ? ONLY_KEYS : undefined;
    const { keys, period, isPartial } = await householdLedger(ledger, member, wanted, reader);
    const subject = wanted.subject ?? { kind: "statement", period };
    let from: number | null = period.from;
    if (subject.kind === "record") {
      const totals = new TotalsFiles(placesOf(flags, dependencies).dataDirectory);
      // A street that has no terms for records has never had a record.
      from = state?.records === null ? null : await findRecord(ledger, totals, keys, subject.cid);
    }
    const proof = from === null ? null : await gatherProof(ledger, keys, subject, from);
    if (proof === null)
      throw new AppError("PROOF_NO_FACT", { why: `this gateway has no such ${subject.kind} for ${member}` });
    const checked = checkProofIn(context, proof);
    if (!checked.isProven)
      throw new AppError("LEDGER_DAMAGED", { reason: checked.code, why: `${checked.code}: ${checked.why}` });
    await writeNewFile(flags.out, proof, PROOF_MODE);
    terminal.out(
      flags.json === true
        ? checkedJson(checked)
        : wrapped(
            `${factsText({ ...checked, ...(currency !== null && { currency }) })}\nWrote ${flags.out} (${proof.length} bytes). Anyone who has this file can see the data above.\n`,
            terminal.columns,
          ),
    );
    if (isPartial && subject.kind === "statement")
      terminal.error(
        "edso: the proof covers only part of that period, because this gateway does not have the other blocks\n",
      );
    if (isUnsalted(proof))
      terminal.error(
        `edso: these blocks predate protocol version ${SINCE.records}, so a neighbour's trades can be guessed from the hashes in the file\n`,
      );
  });
}

function isUnsalted(proof: Uint8Array): boolean {
  const read = readProof(proof);
  return (
    read.kind === "accept" &&
    read.value.inclusionProofs.some(({ block }) => block.header.rules < SINCE.records)
  );
}
