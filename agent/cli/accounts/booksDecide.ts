/** `edso books decide`: decides the doubts for which bills wait. */

import { Command, Option } from "commander";
import { type DecisionRequest, planDecision } from "../../app/accounts/doubts/planDecision.ts";
import { EntryError } from "../../app/accounts/entryError.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { withSession } from "./accountsSession.ts";
import { doubtTable } from "./doubtText.ts";
import { amountOption, periodOptions, withSettledPeriod } from "./optionValues.ts";
import { type AccountsFlags, confirm, printLines, type Session } from "./session.ts";

type Flags = AccountsFlags &
  Readonly<Record<"from" | "to", string>> &
  Partial<Readonly<Record<"credit" | "charge", string>>> &
  Partial<Readonly<Record<"all" | "accept" | "keep" | "always" | "correct" | "replace", boolean>>>;

export function decideCommand(dependencies: CliDependencies): Command {
  return withSettledPeriod(withGateway(new Command("decide")))
    .description("decide the doubts for which bills wait")
    .argument("[doubts...]", "ids of doubts, as `edso bill` lists them")
    .option("--all", "decide every doubt of the period")
    .addOption(new Option("--accept", "accept the proposed amount").conflicts(["keep", "credit", "charge"]))
    .addOption(new Option("--keep", "keep the bill as it is").conflicts(["credit", "charge"]))
    .addOption(
      new Option("--credit <amount>", "credit this amount instead, including tax").conflicts("charge"),
    )
    .option("--charge <amount>", "charge this amount instead, including tax")
    .option("--always", "also decide the account's later doubts with this cause in the same way")
    .option("--correct", "the doubts are those of `edso bill --correct`")
    .option("--replace", "the doubts are those of `edso bill --replace`")
    .option("--yes", "do not ask for confirmation")
    .action((ids: readonly string[], flags: Flags) => {
      if (ids.length > 0 === (flags.all === true))
        throw usageError(
          "either doubts or --all is required, but not both",
          "list the doubts with `edso bill --draft`",
        );
      return withSession(flags, dependencies, (session) => decide(session, ids, flags));
    });
}

async function decide(session: Session, ids: readonly string[], flags: Flags): Promise<void> {
  const { correct = false, replace = false, always = false } = flags;
  const { preview, commit } = await planDecision(session.accounting, {
    order: { period: periodOptions(session, flags), corrects: correct || replace, replaces: replace },
    ids: flags.all ? undefined : ids,
    amount: amountOf(session, flags),
    isAlways: always,
  }).catch((error) => {
    throw error instanceof EntryError
      ? usageError(`${error.detail.why}`, "run `edso books decide --help`")
      : error;
  });

  printLines(session, [
    ...doubtTable(session, preview, "decided"),
    ...(always ? ["later doubts of these accounts with the same cause are decided in the same way"] : []),
  ]);
  await confirm(session, "Store this decision?");
  await commit();
  printLines(session, [
    "stored; `edso bill` now issues these bills, and `edso books undo` takes the decision back",
  ]);
}

function amountOf(session: Session, { accept, keep, credit, charge }: Flags): DecisionRequest["amount"] {
  if (accept || keep) return accept ? "accept" : "keep";
  const [option, typed] = credit === undefined ? ["--charge", charge] : ["--credit", credit];
  if (typed === undefined)
    throw usageError("the decision is missing", "add --accept, --keep, --credit or --charge");

  const amount = amountOption(session, option, typed);
  if (amount <= 0n) throw usageError(`${option} must be above 0`, "use --keep to change nothing");
  return credit === undefined ? amount : -amount;
}
