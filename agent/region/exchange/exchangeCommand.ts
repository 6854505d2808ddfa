/** `edso region exchange`: states the terms of the exchange between streets, and shows and recomputes its statements. */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { type CsvFlags, separatorOf, withCsv } from "../../cli/shared/options/csvOption.ts";
import { collect, wholeNumber } from "../../cli/shared/options/values.ts";
import { isConfirmed } from "../../cli/shared/terminal/confirm.ts";
import { writeNewFile } from "../../cli/shared/terminal/files.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { MONTH } from "../../config/policy/months.ts";
import { readPrice } from "../../input/writtenAmount.ts";
import { type ApiClient, type ApiFlags, apiClient, withApiOptions } from "../cli/apiClient.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import { areaName } from "../logins/areas.ts";
import type { SessionView } from "../logins/sessionApi.ts";
import { parseStreetId } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type {
  AreaStatementPage,
  MonthList,
  StatedTerms,
  StreetStatement,
  TermsList,
  TermsPreview,
  TermsRequest,
} from "./exchangeApi.ts";
import { areaCsv, streetCsv } from "./statementCsv.ts";
import { areaText, monthsText, streetText, textOf } from "./statementText.ts";
import { LAST_CLOSING_DAY } from "./terms.ts";
import { changesText, previewText, termsText } from "./termsText.ts";

type AreaFlags = ApiFlags & { readonly area: string };
type MonthFlags = AreaFlags & { readonly month: string };
type TermsFlags = AreaFlags &
  Readonly<Record<"price" | "closingDay", string>> &
  Readonly<Partial<Record<"from" | "networkCharge" | "supplierSells" | "supplierBuys", string>>> &
  Readonly<Partial<Record<"yes" | "dryRun", boolean>>>;
type StatementFlags = MonthFlags & CsvFlags & { readonly street?: string };
type FileFlags = MonthFlags & { readonly street: string; readonly out: string; readonly reason?: string };
type RecomputeFlags = { readonly statement: readonly string[]; readonly json?: boolean };

export function exchangeCommand(dependencies: RegionDependencies): Command {
  const exchange = new Command();
  const ofArea = (name: string, description: string) =>
    withApiOptions(
      exchange.command(name).description(description).requiredOption("--area <name>", "the area"),
    );
  const ofMonth = (name: string, description: string) =>
    ofArea(name, description).requiredOption("--month <month>", "the statement's month, such as 2027-03");
  withTermsOptions(ofArea("set-terms", "state an area's prices and closing day, as its Regulator")).action(
    (flags: TermsFlags) => setTerms(flags, dependencies),
  );
  ofArea("terms", "list an area's terms and their changes").action((flags: AreaFlags) =>
    showTerms(flags, dependencies),
  );
  ofArea("months", "list an area's statements with their totals").action(async (flags: AreaFlags) => {
    const api = await apiClient(flags, dependencies);
    print(flags, dependencies, await api.get<MonthList>(`${areaPath(flags)}/months`), monthsText);
  });
  withCsv(ofMonth("statement", "show the statement of an area or of one street"), "the lines")
    .option("--street <street>", "name or id of one street")
    .action((flags: StatementFlags) => showStatement(flags, dependencies));
  ofMonth("file", "save the file with which a street recomputes its statement")
    .requiredOption("--street <street>", "name or id of the street")
    .requiredOption("--out <file>", "the file to create")
    .option("--reason <text>", "why you ask, in 10 to 500 characters, for the access log")
    .action((flags: FileFlags) => saveFile(flags, dependencies));
  return exchange.addCommand(recomputeCommand(dependencies));
}

function withTermsOptions(command: Command): Command {
  return command
    .option(
      "--from <month>",
      "apply the terms to this whole month, such as 2027-03, also if it has begun (default: from the next quarter hour)",
    )
    .requiredOption("--price <price>", "price per kWh between streets")
    .option(
      "--network-charge <price>",
      "network charges and taxes that a street pays per kWh that it takes (default: 0)",
    )
    .option(
      "--supplier-sells <price>",
      "price per kWh at which the supplier sells to streets without signed prices",
    )
    .option(
      "--supplier-buys <price>",
      "price per kWh at which the supplier buys from streets without signed prices",
    )
    .requiredOption(
      "--closing-day <day>",
      `day of the next month on which a month closes, 1 to ${LAST_CLOSING_DAY}`,
    )
    .option("--dry-run", "only show the effect on the open months")
    .option("--yes", "do not ask");
}

function recomputeCommand(dependencies: RegionDependencies): Command {
  return new Command("recompute")
    .description("recompute an area's month from its streets' files, without the service")
    .argument("<files...>", "each street's genesis file and its upload files of the month")
    .requiredOption(
      "--statement <file>",
      "the area's statement as JSON; repeat for later ones that correct it",
      collect,
    )
    .option("--json", "print the result as JSON")
    .action(async (files: readonly string[], flags: RecomputeFlags) =>
      (await import("./recomputeMonth.ts")).recompute(files, flags, dependencies),
    );
}

async function setTerms(flags: TermsFlags, dependencies: RegionDependencies): Promise<void> {
  const { terminal } = dependencies;
  const path = `${areaPath(flags)}/terms`;
  const fromMonth = flags.from === undefined ? undefined : monthOption("--from", flags.from);
  const closingDay = wholeNumber("--closing-day", flags.closingDay, 1, LAST_CLOSING_DAY);
  const api = await apiClient(flags, dependencies);
  const { region } = await api.get<SessionView>("/session");
  const optional = (option: string, text: string | undefined) =>
    text === undefined ? null : priceOption(option, text, region.currency);
  const request: TermsRequest = {
    fromMonth,
    closingDay,
    exchangeMicroCoinsPerKwh: priceOption("--price", flags.price, region.currency),
    networkChargeMicroCoinsPerKwh: optional("--network-charge", flags.networkCharge) ?? "0",
    supplierSellsMicroCoinsPerKwh: optional("--supplier-sells", flags.supplierSells),
    supplierBuysMicroCoinsPerKwh: optional("--supplier-buys", flags.supplierBuys),
  };
  const preview = await api.post<TermsPreview>(`${path}/preview`, request);
  if (flags.json !== true || flags.dryRun === true)
    print(flags, dependencies, preview, (view) => previewText(view, region));
  for (const warning of preview.warnings) terminal.error(textOf([`warning: ${warning}`]));
  if (flags.dryRun === true) return;
  const isAsked = terminal.isAttended && flags.json !== true;
  if (isAsked && !(await isConfirmed(terminal, "Store these terms?", flags)))
    throw usageError("the terms were not confirmed, so nothing has changed", "answer yes, or add --yes");
  const stated = { ...(await api.post<StatedTerms>(path, request)), effect: preview.months };
  print(flags, dependencies, stated, (view) => termsText(view, region));
}

async function showTerms(flags: AreaFlags, dependencies: RegionDependencies): Promise<void> {
  const api = await apiClient(flags, dependencies);
  const terms = await api.get<TermsList>(`${areaPath(flags)}/terms`);
  const { region } = await api.get<SessionView>("/session");
  print(flags, dependencies, terms, (view) => termsText(view, region) + changesText(view.changes, region));
}

async function showStatement(flags: StatementFlags, dependencies: RegionDependencies): Promise<void> {
  const { terminal } = dependencies;
  const api = await apiClient(flags, dependencies);
  if (flags.street === undefined) {
    const statement = await api.get<AreaStatementPage>(monthPath(flags));
    if (flags.csv === true) await terminal.write(areaCsv(statement, separatorOf(flags)));
    else print(flags, dependencies, statement, areaText);
    return;
  }
  const statement = await api.get<StreetStatement>(await streetPath(api, flags, flags.street));
  if (flags.csv === true) await terminal.write(streetCsv(statement, separatorOf(flags)));
  else print(flags, dependencies, statement, streetText);
}

async function saveFile(flags: FileFlags, dependencies: RegionDependencies): Promise<void> {
  const api = await apiClient(flags, dependencies);
  const path = `${await streetPath(api, flags, flags.street)}/file`;
  const { reason } = flags;
  if (reason === undefined)
    dependencies.terminal.error(
      "warning: the file has the street's every quarter hour, and the access log has no reason for it; add --reason\n",
    );
  const file = await (reason === undefined ? api.get(path) : api.post(path, { reason }));
  await writeNewFile(flags.out, Buffer.from(`${JSON.stringify(file)}\n`));
  print(
    flags,
    dependencies,
    { path: flags.out },
    ({ path }) =>
      `wrote ${path}\nnext: on a gateway of the street, run \`edso street check-exchange FILE\`\n`,
  );
}

/** The statement resolves the name, because it still lists a street that has moved or was removed. */
async function streetPath(api: ApiClient, flags: MonthFlags, street: string): Promise<string> {
  const path = monthPath(flags);
  if (parseStreetId(street) !== null) return `${path}/streets/${street}`;
  const { streets } = await api.get<AreaStatementPage>(path, { name: street });
  if (streets.length > 1)
    throw usageError(
      `${streets.length} streets are named ${street}`,
      `give one of their ids: ${streets.map(({ streetId }) => streetId).join(", ")}`,
    );
  if (streets[0] !== undefined) return `${path}/streets/${encodeURIComponent(streets[0].streetId)}`;
  throw new RegionError("EXCHANGE_NO_STATEMENT", {
    why: `the statement of ${flags.area} for ${flags.month} has no street named ${JSON.stringify(street)}`,
    fix: "leave out --street to list its streets; an islanded street takes no part",
  });
}

function areaPath({ area }: AreaFlags): string {
  if (areaName.safeParse(area).success) return `/exchange/areas/${area}`;
  throw usageError(`invalid --area ${JSON.stringify(area)}`, "use lower-case letters, digits and hyphens");
}

function monthPath(flags: MonthFlags): string {
  return `${areaPath(flags)}/months/${monthOption("--month", flags.month)}`;
}

function monthOption(option: string, text: string): string {
  if (MONTH.test(text)) return text;
  throw usageError(`invalid ${option} ${JSON.stringify(text)}`, "use a month such as 2027-03");
}

function priceOption(option: string, text: string, currency: string): string {
  const read = readPrice(text, currency);
  if (read.kind === "read") return String(read.micro);
  throw usageError(`invalid ${option}: ${read.says}`, "use a price per kWh, such as 0.18 or 18ct");
}
