/** `edso region exchange`: states the terms of the exchange between streets, and shows and recomputes its statements. */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { type CsvFlags, separatorOf, withCsv } from "../../cli/shared/options/csvOption.ts";
import { collect, wholeNumber } from "../../cli/shared/options/values.ts";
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
  StreetStatement,
  TermsList,
  TermsRequest,
} from "./exchangeApi.ts";
import { areaCsv, streetCsv } from "./statementCsv.ts";
import { areaText, monthsText, streetText, termsText } from "./statementText.ts";
import { LAST_CLOSING_DAY } from "./terms.ts";

type AreaFlags = ApiFlags & { readonly area: string };
type MonthFlags = AreaFlags & { readonly month: string };
type TermsFlags = AreaFlags &
  Readonly<Record<"from" | "price" | "supplierSells" | "supplierBuys" | "closingDay", string>>;
type StatementFlags = MonthFlags & CsvFlags & { readonly street?: string };
type FileFlags = MonthFlags & { readonly street: string; readonly out: string };
type RecomputeFlags = { readonly statement: readonly string[]; readonly json?: boolean };

export function exchangeCommand(dependencies: RegionDependencies): Command {
  const exchange = new Command();
  const ofArea = (name: string, description: string) =>
    withApiOptions(
      exchange.command(name).description(description).requiredOption("--area <name>", "the area"),
    );
  const ofMonth = (name: string, description: string) =>
    ofArea(name, description).requiredOption("--month <month>", "the statement's month, such as 2027-03");
  ofArea("set-terms", "state an area's prices and closing day, as its Regulator")
    .requiredOption("--from <month>", "first month of the terms, such as 2027-03")
    .requiredOption("--price <price>", "price per kWh between streets")
    .requiredOption("--supplier-sells <price>", "price per kWh at which the supplier sells")
    .requiredOption("--supplier-buys <price>", "price per kWh at which the supplier buys")
    .requiredOption(
      "--closing-day <day>",
      `day of the next month on which a month closes, 1 to ${LAST_CLOSING_DAY}`,
    )
    .action((flags: TermsFlags) => setTerms(flags, dependencies));
  ofArea("terms", "list an area's terms").action((flags: AreaFlags) => showTerms(flags, dependencies));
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
    .action((flags: FileFlags) => saveFile(flags, dependencies));
  return exchange.addCommand(recomputeCommand(dependencies));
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
  const path = `${areaPath(flags)}/terms`;
  const fromMonth = monthOption("--from", flags.from);
  const closingDay = wholeNumber("--closing-day", flags.closingDay, 1, LAST_CLOSING_DAY);
  const api = await apiClient(flags, dependencies);
  const { currency } = (await api.get<SessionView>("/session")).region;
  const request: TermsRequest = {
    fromMonth,
    exchangeMicroCoinsPerKwh: priceOption("--price", flags.price, currency),
    supplierSellsMicroCoinsPerKwh: priceOption("--supplier-sells", flags.supplierSells, currency),
    supplierBuysMicroCoinsPerKwh: priceOption("--supplier-buys", flags.supplierBuys, currency),
    closingDay,
  };
  print(flags, dependencies, await api.post<TermsList>(path, request), (view) => termsText(view, currency));
}

async function showTerms(flags: AreaFlags, dependencies: RegionDependencies): Promise<void> {
  const api = await apiClient(flags, dependencies);
  const terms = await api.get<TermsList>(`${areaPath(flags)}/terms`);
  const { currency } = (await api.get<SessionView>("/session")).region;
  print(flags, dependencies, terms, (view) => termsText(view, currency));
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
  await writeNewFile(flags.out, await api.bytes(`${await streetPath(api, flags, flags.street)}/file`));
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
