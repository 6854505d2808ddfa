/**
 * Measures what the copies of the backups and of the accounts cost a gateway in eight days. Real agents run in this
 * process, and four of them make and hold copies. The treasurer has real accounts for six homes.
 */
import { randomBytes } from "node:crypto";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { listAccountsFiles } from "../../../agent/config/stored/accountsFiles.ts";
import { DAY_MS, HOUR_MS, intervalIndex } from "../../../agent/core/units.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { rankedHolders } from "../../../agent/services/records/copyHolders.ts";
import { BilledStreet } from "../../support/accounts/billedStreet.ts";
import { MANDATE, SETTINGS } from "../../support/accounts/treasurers.ts";
import { MemoryCopies } from "../../support/fakes/memoryCopies.ts";
import { memoryStatements } from "../../support/fakes/memoryStatements.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
} from "../../support/ledger/paperLedger.ts";
import { writeIn } from "../../support/storage/copiedGateway.ts";
import { agedStreet } from "../../support/streets/agedStreet.ts";
import { idOf } from "../../support/streets/copyingStreet.ts";
import { cheapDirectory, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";
import { type Cost, Costs } from "./costs.ts";

type Options = { readonly homes: number; readonly months: number };

const NAMES = ["dep1", "dep2", "dep3", "dep4"];
const TREASURER = "dep1";
const BILLED_HOMES = 6;
const ARCHIVE_BLOCKS = 256;
/** The time of 256 quarter hours. Eight days have three archives. */
const ARCHIVE_HOURS = 64;
const STEP_HOURS = 8;
const DAYS = 8;
const KEPT_DAYS = 60;
/** A day without an archive. */
const BILLS_DAY = 3;
const LIMIT_BYTES = 1_000_000;

/** A street whose accounts have one run of bills for each day of its history. */
class CopiedStreet {
  readonly billed: BilledStreet;
  readonly copies: MemoryCopies = new MemoryCopies(() => this.billed.street);
  readonly #root: string;
  readonly #homes: number;
  readonly #multiplied = new Set<string>();
  #edso: Awaited<ReturnType<BilledStreet["serve"]>> | undefined;
  #runs = 0;
  #archives = 0;

  constructor(root: string, { homes, months }: Options) {
    this.#root = root;
    this.#homes = homes;
    this.billed = new BilledStreet({
      from: dayOf(0),
      until: dayOf(months + 1),
      moreModules: (name) => this.copies.of(name),
    });
  }

  async start(): Promise<void> {
    for (const name of NAMES) await this.copies.insertCard(name, join(this.#root, name));
    await this.billed.start();
    this.#edso = await this.billed.serve(join(this.#root, TREASURER));
    await writeIn(join(this.#root, TREASURER), "bill.yaml", SETTINGS);
    await mkdir(join(this.#root, TREASURER, "ledger"));
    await this.#command(MANDATE);
  }

  /** An archive is compressed, so random bytes stand for it. */
  async addArchives(bytes: number): Promise<void> {
    const first = this.#archives * ARCHIVE_BLOCKS + 1;
    const last = first + ARCHIVE_BLOCKS - 1;
    const path = `statements/${first}-${last}.${2_000_000 + first}-${2_000_001 + last}.cbor.gz`;
    this.#archives += 1;
    for (const name of NAMES) await writeIn(join(this.#root, name), path, randomBytes(bytes));
  }

  async issueBills(): Promise<void> {
    const period = `--from ${dayOf(this.#runs)} --to ${dayOf(this.#runs + 1)}`;
    this.#runs += 1;
    await this.#command(`bill --all ${period} --yes --out ${join(this.#root, `bills-${this.#runs}`)}`);
  }

  createDebits(): Promise<void> {
    return this.#command(`sepa debits --out ${join(this.#root, `debits-${this.#runs}`)}`);
  }

  /** Runs a command. For a larger street, each file that it writes gets siblings with other digits and hashes. */
  async #command(line: string): Promise<void> {
    const done = await this.#edso!(line.split(" "));
    if (done.exit !== 0) throw new Error(`${line}: ${done.error}`);

    const data = join(this.#root, TREASURER);
    for (const { path, version } of await listAccountsFiles(data)) {
      if (path.includes("/further/") || this.#multiplied.has(`${path} ${version}`)) continue;
      this.#multiplied.add(`${path} ${version}`);
      const text = await readFile(join(data, path), "utf8");
      for (let sibling = 1; sibling < this.#homes / BILLED_HOMES; sibling += 1)
        await writeIn(data, `accounts/further/${sibling}/${path.replace("accounts/", "")}`, scrambled(text));
    }
    await this.billed.nextBlock();
  }
}

function dayOf(day: number): string {
  return new Date(Date.UTC(2026, 3, 1) + day * DAY_MS).toISOString().slice(0, 10);
}

function scrambled(text: string): string {
  const others = new Map<string, string>();
  return text.replace(/[0-9a-f]{16,}|\d{3,}/g, (found) => {
    if (!others.has(found))
      others.set(found, randomBytes(found.length).toString("hex").slice(0, found.length));
    return others.get(found)!;
  });
}

/** Returns the size of a real statement archive of a home with a solar roof. */
async function archiveBytesOf(homes: number): Promise<number> {
  const { context } = agedStreet({ gateways: homes, newcomers: [] });
  const store = memoryStore(emptyStoreDisk());
  const ledger = await paperLedger(context, store);
  const households = new PaperHouseholds();
  while (ledger.state.height <= ARCHIVE_BLOCKS)
    await commitPaper(ledger, { intervals: [paperReadings(ledger, households)] });

  const statements = memoryStatements();
  const modules = { context, store, statements, enrolled: memberNamed(context, "dep1") };
  await pruneOldest(modules, ledger.state, intervalIndex(ledger.state.nextInterval + 10_000));
  return gzipSync((await statements.archive(1))!).length;
}

/** Returns the most copies that one gateway of a street holds. */
function mostHeld(homes: number): number {
  const ids = Array.from({ length: homes }, (_, at) => idOf(`dep${at + 1}`));
  const chosen = ids.flatMap((owner) => rankedHolders(owner, ids).slice(0, 3));
  return Math.max(...ids.map((id) => chosen.filter((one) => one === id).length));
}

/** Lets the days pass, and returns the costs of each. */
async function measure(street: CopiedStreet, archiveBytes: number): Promise<readonly Costs[]> {
  const { billed, copies } = street;
  const { clock } = billed.street;
  const days: Costs[] = [];
  for (let hour = 0; hour < DAYS * 24; hour += STEP_HOURS) {
    const startMs = clock.nowMs();
    if (hour % 24 === 0) days.push(new Costs(copies, billed.treasuries, NAMES));
    if (hour % ARCHIVE_HOURS === 0) await street.addArchives(archiveBytes);
    if (hour === BILLS_DAY * 24) {
      await street.issueBills();
      await street.createDebits();
    }
    clock.leapTo(startMs + (STEP_HOURS - 1) * HOUR_MS);
    await billed.nextBlock();
  }
  return days;
}

/** Prints a gateway's costs, and returns true if their means are within the limit. */
function report(role: string, days: readonly Cost[]): boolean {
  const means = (["written", "traffic"] as const).map((kind) => {
    const bytes = days.map((day) => day[kind]);
    const mean = bytes.reduce((sum, one) => sum + one) / DAYS;
    const [inMean, ...byDay] = [mean, ...bytes].map((one) => (one / 1e6).toFixed(2));
    console.log(`${role}, ${kind}: ${inMean} MB a day (${byDay.join(" ")})`);
    return mean;
  });
  return means.every((mean) => mean <= LIMIT_BYTES);
}

async function run(options: Options): Promise<Totals> {
  const { homes, months } = options;
  const archiveBytes = await archiveBytesOf(homes);
  const root = await cheapDirectory("copies");
  const street = new CopiedStreet(root, options);
  try {
    await street.start();
    for (let month = 1; month <= months; month += 1) {
      const pruned = (monthsOld: number) =>
        Math.max(0, Math.floor(((monthsOld * 30.4 - KEPT_DAYS) * 24) / ARCHIVE_HOURS));
      for (let archive = pruned(month - 1); archive < pruned(month); archive += 1)
        await street.addArchives(archiveBytes);
      await street.issueBills();
      await street.createDebits();
    }

    const days = await measure(street, archiveBytes);
    const views = NAMES.map((name) => street.billed.street.gateway(name).agent.copies.own());
    const isHeld = views.every(({ holders }) => holders.filter(({ isCurrent }) => isCurrent).length === 3);
    console.log(
      `an archive has ${archiveBytes} bytes, and the treasurer's copy has ${views[0]?.copy?.bytes}`,
    );
    console.log(`days 1, 3 and 6 have an archive, and day ${BILLS_DAY + 1} has bills and direct debits`);

    const most = mostHeld(homes);
    const within = [
      report(
        "the treasurer",
        days.map((day) => day.of(TREASURER)),
      ),
      report(
        "a holder of its copies",
        days.map((day) => day.ofHolder(3)),
      ),
      report(
        `the same with ${most} copies`,
        days.map((day) => day.ofHolder(most)),
      ),
    ];
    const checks = [isHeld, ...(homes === NAMES.length ? within : [])];
    return {
      passed: checks.filter(Boolean).length,
      failed: checks.filter((one) => !one).length,
      what: "checks",
    };
  } finally {
    await street.billed.stop();
    await rm(root, { recursive: true });
  }
}

function read(args: readonly string[]): Options {
  const { values } = parseFlags({ args: [...args], options: { homes: valueFlag(4), months: valueFlag(12) } });
  return { homes: whole("homes", values.homes, 4, 200), months: whole("months", values.months, 1, 120) };
}

const usage = "npm run rig -- copies [--homes 4] [--months 12]";
process.exitCode = await runRig({ name: "copies", usage, read, run });
