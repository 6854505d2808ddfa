/**
 * `edso site move`: records which account pays for a flat from a given time on, for one move or for a list of
 * moves.
 */

import { randomBytes } from "node:crypto";
import type { Command } from "commander";
import { Option } from "commander";
import { localText, pointName, withSteps } from "../../../billing/accounts/siteAccounts.ts";
import { intervalOf, parseTenantText } from "../../../billing/accounts/typedValues.ts";
import { flatsOf } from "../../../billing/bills/overview.ts";
import { cellUnwrapper } from "../../../billing/payments/paymentFile.ts";
import {
  amountReader,
  type DateOrder,
  dateReader,
  type Parsed,
} from "../../../billing/payments/valueParsers.ts";
import { planMoves } from "../../../billing/planMoves.ts";
import { changeTenants, type Tenant } from "../../../config/stored/tenantsFile.ts";
import { ConfigError, type ConfigFault } from "../../../config/text/configError.ts";
import { readTable, tableFault } from "../../../config/text/tableFile.ts";
import { HOUSE, readSiteAccount, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { labelOf } from "../../../core/membership/label.ts";
import { bookingPostings } from "../../../core/site/accountSteps.ts";
import { holderAt, type Tenancy } from "../../../core/site/tenancy.ts";
import { type Wh, wh } from "../../../core/units.ts";
import type { CliDependencies } from "../../dependencies.ts";
import { usageError } from "../../failures/cliError.ts";
import { textTable } from "../../terminal/text.ts";
import {
  type AccountsFlags,
  type AccountsSession,
  accountsSubcommand,
  amountText,
  confirmAndSubmit,
  partyText,
  withAccountsSession,
} from "./accountsSession.ts";
import { datesOption, optionOf } from "./optionValues.ts";

const HEADINGS = {
  flat: ["point", "pitch", "berth", "wohnung", "platz"],
  to: ["account", "konto"],
  on: ["from", "date", "since", "ab", "datum", "einzug"],
  register: ["reading", "zählerstand"],
  name: ["tenant", "mieter"],
  address: ["adresse", "anschrift"],
};
type Cells = Readonly<Partial<Record<keyof typeof HEADINGS, string>>>;
type Flags = AccountsFlags & Cells & { readonly file?: string; readonly dates?: DateOrder };
type Move = Tenancy & { readonly tenant: Partial<Tenant> };

const VACANT = /^(vacant|leer|house)$/i;
const MILLIONTHS_PER_WH = 1_000n;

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
        "CSV file of moves with the columns flat, account, from, name, address, register",
      ).conflicts(Object.keys(HEADINGS)),
    )
    .addOption(datesOption())
    .action((flat: string | undefined, flags: Flags) =>
      withAccountsSession(flags, dependencies, async (session) => {
        if (flags.file !== undefined && flat === undefined)
          return move(session, await movesIn(session, flags.file, flags.dates));
        if (flat === undefined || flags.to === undefined || flags.on === undefined)
          throw usageError(
            "a move needs a flat, an account and a day",
            "use FLAT --to 0031 --on 2027-07-01, or --file LIST.csv",
          );
        return move(session, moveOf(session, { ...flags, flat }, optionOf, dateReader([], flags.dates)));
      }),
    );
}

async function move(session: AccountsSession, moves: readonly Move[]): Promise<void> {
  const { siteAccounts, keeper, tenants } = session;
  const steps = await planMoves(keeper, siteAccounts, moves);
  const { tenancies } = withSteps(siteAccounts, steps);
  const named = new Map<SiteAccount, Partial<Tenant>>();
  const rows = moves.map(({ point, account, from, register, tenant }) => {
    const known = named.get(account)?.name ?? tenants[account]?.name;
    if (known && tenant.name && known !== tenant.name)
      throw usageError(
        `account ${account} belongs to ${known}, not to ${tenant.name}`,
        "give each person their own account number; to change a name, use `edso site tenant`",
      );
    if (account !== HOUSE) named.set(account, { ...named.get(account), ...tenant });
    const next = tenancies.find((one) => one.point === point && one.from > from);
    const remarks = [
      tenant.address,
      register !== null && `meter reading ${register} Wh`,
      next && `until ${localText(siteAccounts, next.from)}`,
    ];
    return [
      pointName(siteAccounts, point),
      localText(siteAccounts, from),
      partyText(session, holderAt(tenancies, point, from - 1)),
      `${account} ${tenant.name ?? known ?? ""}`,
      remarks.filter(Boolean).join("; "),
    ];
  });
  const late = steps
    .flatMap((step) => (step.kind === "book" ? bookingPostings(step) : []))
    .filter(({ account }) => account !== HOUSE)
    .map(
      ({ account, amount }) =>
        `backdated: ${account} ${amount > 0n ? `is credited ${amountText(session, amount)}` : `is charged ${amountText(session, -amount)}`}`,
    );
  const shown = [
    ...textTable(["flat", `from (${siteAccounts.time.zone})`, "old account", "new account", ""], rows),
    ...late,
  ];
  await confirmAndSubmit(session, steps, shown, () =>
    changeTenants(keeper.place.dataDirectory, named, randomBytes),
  );
}

async function movesIn(
  session: AccountsSession,
  path: string,
  order: DateOrder | undefined,
): Promise<readonly Move[]> {
  const { rows: table } = await readTable(path, HEADINGS, ["flat", "to", "on"]);
  const readDate = dateReader(
    table.map(({ cells }) => cells.on),
    order,
  );
  const faults: ConfigFault[] = [];
  const moves: Move[] = [];
  for (const { line, cells } of table) {
    for (const one of moveOf(session, cells, cellUnwrapper(faults, line), readDate)) {
      if (moves.some(({ point, from }) => point === one.point && from === one.from))
        faults.push(
          tableFault(
            line,
            "flat",
            `${cells.flat} has another move at the same time`,
            "keep only the row of the tenant who moves in",
          ),
        );
      moves.push(one);
    }
  }
  if (faults.length > 0) throw new ConfigError("TABLE_INVALID", path, faults);
  return moves;
}

/** Parses one move. Returns an empty list if the flat, the account or the day is invalid. */
function moveOf(
  { siteAccounts }: AccountsSession,
  cells: Cells,
  take: ReturnType<typeof cellUnwrapper>,
  readDate: ReturnType<typeof dateReader>,
): readonly Move[] {
  const { flat = "", to = "", on = "" } = cells;
  const [found, number] = [
    flatsOf(siteAccounts).get(labelOf(flat)),
    VACANT.test(to) ? HOUSE : readSiteAccount(to),
  ];
  const point = take(
    "flat",
    found
      ? { value: found }
      : { message: `the site has no flat ${flat}`, fix: "`edso site accounts` lists the flats" },
  );
  const account = take(
    "account",
    number
      ? { value: number }
      : { message: `"${to}" is not an account number`, fix: "use a number from 1 to 999999, or vacant" },
  );
  const from = take("day", intervalOf(siteAccounts, on, readDate));
  const register = cells.register ? take("register", registerOf(cells.register)) : null;
  const [name, address] = (["name", "address"] as const).map((column) =>
    take(column, parseTenantText(cells[column] ?? "")),
  );
  const tenant = { ...(name && { name }), ...(address && { address }) };
  return point === null || account === null || from === null
    ? []
    : [{ point, account, from, register, tenant }];
}

function registerOf(text: string): Parsed<Wh> {
  const read = amountReader([], null)(text);
  if (!("value" in read)) return read;
  return read.value < 0n
    ? { message: `${text} is negative`, fix: "enter the meter reading in kWh" }
    : { value: wh(read.value / MILLIONTHS_PER_WH) };
}
