/**
 * Counts what the household has paid, earned and saved, for Home Assistant's cumulative sensors. Home Assistant
 * books every change of such a sensor, so the totals cannot be recomputed from a ledger that gets pruned. They
 * are kept in a file instead. To spare the SD card, that file is written once a day and at a stop. After a power
 * cut, the blocks since then are counted again. The broker retains a copy, which shows when the file is out of date.
 *
 * @source docs/reference/home-assistant.md, "Money sensors"
 */
import type { AgentView } from "../../api/agentView.ts";
import type { StatusView } from "../../api/status.ts";
import type { TariffView } from "../../api/tariff.ts";
import { Turns } from "../../base/turns.ts";
import { type Block, readBlock } from "../../core/ledger/blocks/block.ts";
import { type FinalBlock, finalLines } from "../../core/ledger/reports/difference.ts";
import { periodMoney } from "../../core/ledger/reports/periodMoney.ts";
import type { StatementLine } from "../../core/ledger/reports/statementLine.ts";
import { addLine, openSums } from "../../core/ledger/reports/statementSums.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { height, microCoins } from "../../core/units.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

/** The file has about 200 bytes. */
const MAX_FILE_BYTES = 4_096;
/**
 * A day of quarter hours in one update, so that catching up does not delay the agent. The file is behind by fewer
 * blocks than this, so the first update after a power cut reaches all that were reported.
 */
const MAX_BLOCKS = 96;

const ZERO = { cost: 0n, compensation: 0n, saved: 0n, importedWh: 0n, exportedWh: 0n };

/** The household's money since the counter started, in micro-coins. A cost is positive. */
export type MoneyTotals = {
  /** The chain id of the street's genesis. */
  readonly street: string;
  readonly currency: string;
  /** When the totals were zero, in ISO 8601. */
  readonly since: string;
  /** The last block that is counted. */
  height: number;
  cost: bigint;
  compensation: bigint;
  saved: bigint;
  /** The energy that the amounts are for. */
  importedWh: bigint;
  exportedWh: bigint;
};

/** The ledger's blocks. `complete` adds the differences of the final settlement to one. */
export type CountedBlocks = Pick<AgentView, "block"> & { complete(block: Block): Promise<FinalBlock> };

/** The contents of the file. `isOpen` means that later totals may have been reported. */
type Stored = { readonly totals: MoneyTotals; readonly isOpen: boolean };

/** Owns the file of the totals. Only one update may run at a time. */
export class MoneyCounter {
  readonly #path: string;
  readonly #keys: ReadonlySet<MemberId>;
  readonly #view: CountedBlocks;
  readonly #writes = new Turns();
  #totals: MoneyTotals | null;
  #stored: Stored | null;
  /** True after a power cut, until the blocks that the file lacks are counted again. */
  #isRecounting: boolean;
  #isStopped = false;
  /** The totals that the broker has retained, until an update has compared them with the file. */
  #recalled: MoneyTotals | null = null;

  constructor(path: string, self: MemberId, view: CountedBlocks) {
    this.#path = path;
    this.#keys = new Set([self]);
    this.#view = view;
    this.#stored = storedIn(path);
    this.#totals = this.#stored?.totals ?? null;
    this.#isRecounting = this.#stored?.isOpen === true;
  }

  /** Takes the totals that the broker has retained. */
  recall(payload: string): void {
    this.#recalled = storedOf(payload)?.totals ?? null;
  }

  /**
   * Counts the blocks that are new, and returns the totals once a restart would arrive at them again. Returns null
   * while the street has no currency, if a new counter has to wait for the clock, or while the totals may be lower
   * than those that were reported before a power cut.
   *
   * @throws Error if the file cannot be written
   */
  async update(status: StatusView, { currency, intervalMs }: TariffView): Promise<MoneyTotals | null> {
    await this.#takeRecalled(status);
    const before = currency === null ? null : this.#totalsFor(status, currency);
    if (before === null) return null;
    const totals = { ...before };
    const { height: head, base } = status.ledger;
    // A ledger that is being downloaded again is below the counted height, and is not counted twice.
    const first = Math.max(before.height + 1, base);
    for (let at = first; at <= Math.min(head, first + MAX_BLOCKS - 1); at += 1) {
      const stored = await this.#view.block(height(at));
      const read = stored && readBlock(stored.block);
      const lines =
        read?.kind === "accept" ? finalLines(await this.#view.complete(read.value), this.#keys) : [];
      // A restored gateway catches up on intervals that its former counter has already reported.
      add(
        totals,
        lines.filter(({ booked }) => (booked + 1) * intervalMs > Date.parse(totals.since)),
      );
      totals.height = at;
    }
    const isChanged = (Object.keys(ZERO) as (keyof typeof ZERO)[]).some(
      (name) => totals[name] !== before[name],
    );
    if (this.#isStopped) return null;
    const isNew = before !== this.#totals;
    const behindBy = totals.height - (this.#stored?.totals.height ?? 0);
    const isDue = this.#stored?.isOpen ? behindBy >= MAX_BLOCKS || first > before.height + 1 : isChanged;
    if (isNew || isDue) await this.#store({ totals, isOpen: true });
    this.#totals = totals;
    if (isNew || isCurrent(status, totals)) this.#isRecounting = false;
    return this.#isRecounting || this.#isStopped ? null : totals;
  }

  /** Stores the last totals, so that the next start needs none of their blocks. It never fails. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#writes.ended();
    const totals = this.#totals;
    if (totals !== null && this.#stored?.isOpen && !this.#isRecounting)
      await this.#store({ totals, isOpen: false }).catch(() => {});
  }

  /**
   * Gives up totals that are older than the broker's, as on an old image of the SD card. A ledger that lacks the counted
   * blocks may settle the same energy again at other heights, so the count then starts again.
   */
  async #takeRecalled({ ledger }: StatusView): Promise<void> {
    const recalled = this.#recalled;
    if (recalled !== null && !this.#isStopped && isNewer(recalled, this.#totals)) {
      if (ledger.height < recalled.height) this.#totals = null;
      else await this.#store({ totals: recalled, isOpen: true });
      this.#isRecounting = true;
    }
    this.#recalled = null;
  }

  /**
   * Returns the totals to continue from. They start again in another street or currency, after a clock error, or if
   * blocks that must be counted again are gone.
   */
  #totalsFor({ microgrid, clock, now, ledger }: StatusView, currency: string): MoneyTotals | null {
    const totals = this.#totals;
    const street = microgrid.chainId;
    const isLost = this.#isRecounting && totals !== null && ledger.base > totals.height + 1;
    const isOwn = totals?.street === street && totals.currency === currency && !isLost;
    if (clock === "unsynchronised") return isOwn ? totals : null;
    if (isOwn && Date.parse(totals.since) <= Date.parse(now)) return totals;
    return { street, currency, since: now, height: ledger.height, ...ZERO };
  }

  #store(stored: Stored): Promise<void> {
    const text = totalsText({ ...stored.totals, isOpen: stored.isOpen });
    return this.#writes.take(async () => {
      await replaceDurably(this.#path, `${text}\n`, { temporary: `${this.#path}.new` });
      this.#stored = stored;
      this.#totals = stored.totals;
    });
  }
}

/** Returns the totals as the file and the broker hold them. */
export function totalsText(totals: MoneyTotals & { readonly isOpen?: boolean }): string {
  return JSON.stringify(totals, (_, value) => (typeof value === "bigint" ? String(value) : value));
}

function isNewer(one: MoneyTotals, other: MoneyTotals | null): boolean {
  return other === null || (one.since === other.since ? one.height > other.height : one.since > other.since);
}

/** Returns false while the ledger is being downloaded again, when it may lack blocks that were counted before. */
function isCurrent({ ledger, sync }: StatusView, totals: MoneyTotals): boolean {
  return ledger.height >= totals.height && sync.behindBy === 0;
}

/** Adds the lines of one block. */
function add(totals: MoneyTotals, lines: readonly StatementLine[]): void {
  const sums = openSums();
  for (const line of lines) addLine(sums, line.isUnregistered ? withSupplierAlone(line) : line);
  const { earned, paid } = periodMoney(sums.money, sums.offLedger, sums.lateSold);
  totals.compensation += earned;
  totals.cost += paid;
  totals.saved += sums.offLedger.get("saved") ?? 0n;

  for (const [kind, received] of sums.received) {
    // A reward is for energy that another line has counted. A correction has the gross energy of both directions.
    const netWh = kind === "call-reward" ? 0n : received - (sums.given.get(kind) ?? 0n);
    const isExport = kind === "correction" ? netWh < 0n : kind === "sold" || kind === "supplier-fed-in";
    if (isExport) totals.exportedWh -= netWh;
    else totals.importedWh += netWh;
  }
}

/** While a street is not registered, the supplier bills all energy, and nobody pays what the ledger has charged. */
function withSupplierAlone({ alone, direct: _, ...line }: StatementLine): StatementLine {
  const none = microCoins(0n);
  return { ...line, amount: alone ?? none, fee: none, carbon: none };
}

/** Reads the file. A missing or damaged file gives null, and the counter starts again. */
function storedIn(path: string): Stored | null {
  try {
    return storedOf(new TextDecoder().decode(readSmallFile(path, MAX_FILE_BYTES) ?? undefined));
  } catch {
    return null;
  }
}

function storedOf(text: string): Stored | null {
  if (text.length > MAX_FILE_BYTES) return null;
  try {
    const stored = JSON.parse(text);
    if (!Number.isSafeInteger(stored.height)) return null;
    const totals = {
      street: String(stored.street),
      currency: String(stored.currency),
      since: new Date(stored.since).toISOString(),
      height: stored.height,
      cost: BigInt(stored.cost),
      compensation: BigInt(stored.compensation),
      saved: BigInt(stored.saved),
      importedWh: BigInt(stored.importedWh ?? 0),
      exportedWh: BigInt(stored.exportedWh ?? 0),
    };
    return { totals, isOpen: stored.isOpen === true };
  } catch {
    return null;
  }
}
