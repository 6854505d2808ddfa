/**
 * `edso site move`: records which account pays for a flat from a given time on, for one move or for a list of
 * moves.
 */

import type { Command } from "commander";
import { Option } from "commander";
import { parseMoveList } from "../../app/accounts/moves/moveList.ts";
import { planTenancies } from "../../app/accounts/moves/planMoves.ts";
import { type Move, type MoveTexts, typedMove } from "../../app/accounts/moves/typedMove.ts";
import { usageError } from "../../app/failures/appError.ts";
import { readList } from "../../input/listFile.ts";
import { type DateOrder, dateReader } from "../../input/valueParsers.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type EncodingFlag, encodingOption } from "../shared/options/encodingOption.ts";
import { print } from "../shared/terminal/print.ts";
import { printColumns } from "../shared/terminal/printColumns.ts";
import { textTable } from "../shared/terminal/text.ts";
import {
  type AccountsSession,
  accountsSubcommand,
  amountText,
  confirmAndSubmit,
  stepsView,
  withAccountsSession,
} from "./accountsSession.ts";
import { datesOption, optionOf } from "./optionValues.ts";
import { type AccountsFlags, confirm, partyText, printLines } from "./session.ts";
import { warnOfDifferences } from "./warnOfDifferences.ts";

type Flags = AccountsFlags &
  MoveTexts &
  EncodingFlag & { readonly file?: string; readonly dates?: DateOrder };

export function moveCommand(dependencies: CliDependencies): Command {
  return accountsSubcommand("move", "assign a flat to an account from a past or future day")
    .argument("[flat]", "name of the flat")
    .option("--to <account>", "account number (choose one for each person), or `vacant`")
    .option("--on <day>", "first day, or day and time: 2027-07-01, '2027-07-01 14:15'")
    .option("--name <name>", "tenant's name for the bills; stored only on this gateway")
    .option("--address <address>", "tenant's address for the bills; commas separate its lines")
    .option("--register <kWh>", "meter reading at the move, used if the move falls into an outage")
    .addOption(
      new Option(
        "--file <csv>",
        "CSV or xlsx file of moves with the columns flat, account, from, until, name, address, register",
      ).conflicts(["to", "on", "register", "name", "address"]),
    )
    .addOption(datesOption())
    .addOption(encodingOption())
    .action((flat: string | undefined, flags: Flags) =>
      withAccountsSession(flags, dependencies, async (session) => {
        if (flags.file !== undefined && flat === undefined)
          return move(session, await movesIn(session, flags.file, flags));
        if (flat === undefined || flags.to === undefined || flags.on === undefined)
          throw usageError(
            "a move needs a flat, an account and a day",
            "use FLAT --to 0031 --on 2027-07-01, or --file LIST.csv",
          );
        const typed = typedMove(session, { ...flags, flat }, optionOf, dateReader([], flags.dates));
        return move(session, typed === null ? [] : [typed]);
      }),
    );
}

async function move(session: AccountsSession, moves: readonly Move[]): Promise<void> {
  const planned = await planTenancies(session, moves);
  if (!("value" in planned)) throw usageError(planned.message, planned.fix);
  const plan = planned.value;
  const { rows, details, backdated } = plan.preview;
  const cells = rows.map(({ flat, from, until, before, account, name, address, registerWh }) => {
    const remarks = [
      address,
      registerWh !== null && `meter reading ${registerWh} Wh`,
      until && `until ${until}`,
    ];
    return [flat, from, partyText(session, before), `${account} ${name}`, remarks.filter(Boolean).join("; ")];
  });
  const headings = ["flat", `from (${session.siteAccounts.time.zone})`, "old account", "new account", ""];
  const shown = [
    ...(rows.length === 0 ? [] : textTable(headings, cells)),
    ...details.map(
      ({ account, name, address }) => `new details: ${account} ${[name, address].filter(Boolean).join(", ")}`,
    ),
    ...backdated.map(
      ({ account, amount }) =>
        `backdated: ${account} ${amount > 0n ? `is credited ${amountText(session, amount)}` : `is charged ${amountText(session, -amount)}`}`,
    ),
  ];
  if (plan.steps.length > 0 || details.length === 0) {
    await confirmAndSubmit(session, plan, shown);
    return warnOfDifferences(session, session.flags);
  }

  printLines(session, shown);
  await confirm(session, "Store these details?");
  await plan.commit(session.signer);
  const stored = "stored the details; the moves were already recorded, so nothing was signed\n";
  print(session.flags, session.dependencies, stepsView([], []), () => stored);
}

async function movesIn(
  session: AccountsSession,
  path: string,
  { dates, encoding }: Flags,
): Promise<readonly Move[]> {
  const list = await parseMoveList(session, path, await readList(path, encoding), dates);
  printColumns(session.dependencies.terminal, list);
  return list.moves;
}
