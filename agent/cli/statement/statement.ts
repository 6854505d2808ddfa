/** `edso statement`: where a household's energy came from and went to, what it cost, and the proof of each line. */
import { Command, Option } from "commander";
import { statementOf } from "../../core/ledger/reports/statement.ts";
import type { CliDependencies } from "../dependencies.ts";
import { withLedger } from "../ledger/ledger.ts";
import { type GatewayFlags, nameOf, withGateway } from "../options/gatewayOption.ts";
import { intervalOption } from "../options/values.ts";
import { householdLedger } from "./householdLedger.ts";
import { statementCsv, statementText } from "./text.ts";
import { statementView } from "./view.ts";

type Flags = GatewayFlags & {
  readonly member?: string;
  readonly from?: string;
  readonly to?: string;
  readonly csv?: boolean;
  readonly json?: boolean;
};

export function statementCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("statement"))
    .description("print a household's energy, prices and coins, each line with its place in the ledger")
    .option("--member <name>", "whose (default: this gateway's)")
    .option(
      "--from <time>",
      "day, instant in UTC, or interval that it begins with (default: the first settled)",
    )
    .option(
      "--to <time>",
      "day, instant in UTC, or interval that it ends before (default: after the last settled)",
    )
    .addOption(new Option("--csv", "print the lines as CSV, with units in the header").conflicts("json"))
    .option("--json", "print it as JSON")
    .action((flags: Flags) => print(flags, dependencies));
}

async function print(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const member = flags.member ?? nameOf(flags, dependencies);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const { intervalMs } = context.genesis;
    const bound = (option: "from" | "to") => {
      const text = flags[option];
      return text === undefined ? null : intervalOption(`--${option}`, text, intervalMs);
    };
    const household = await householdLedger({ source, context }, member, {
      from: bound("from"),
      to: bound("to"),
    });
    const view = statementView(statementOf(household), member, household.book, intervalMs);
    if (household.isCut)
      terminal.error(
        `edso: stated is only ${view.from} to ${view.to}: the blocks next to that are not here, nor the lines of ${member} in them\n`,
      );
    if (flags.json === true) terminal.out(`${JSON.stringify(view)}\n`);
    else if (flags.csv === true) await terminal.write(statementCsv(view));
    else terminal.out(statementText(view));
  });
}
