/**
 * Reads the data for the Regulator's report. It reads only the period's blocks from a gateway, but all blocks
 * from an export.
 */

import { usageError } from "../../app/failures/appError.ts";
import { withLaterHouseholds } from "../../app/ledger/laterHouseholds.ts";
import { headerAt, heightReaching, readBlocks } from "../../app/ledger/reader/blocks.ts";
import { firstState, keptState, snapshotBefore } from "../../app/ledger/reader/states.ts";
import type { OpenLedger } from "../../app/ledger/source.ts";
import type { WantedPeriod } from "../../app/statements/householdLedger.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import type { BlockHeader } from "../../core/ledger/blocks/block.ts";
import { type PolicyWarning, policyWarning } from "../../core/ledger/reports/policyWarning.ts";
import {
  openStreetHistory,
  type StreetHistory,
  withBlock,
  withState,
} from "../../core/ledger/reports/streetHistory.ts";
import {
  addToReport,
  closeReport,
  openReport,
  type StreetReport,
  streetReport,
} from "../../core/ledger/reports/streetReport.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import { genesisState } from "../../core/ledger/state/context.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Currency } from "../../core/market/coins.ts";
import { newestTariff } from "../../core/market/policy.ts";
import { protocolVersionOf } from "../../core/membership/contracts.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { nextVersion } from "../../core/membership/validatePolicy.ts";
import { oldestOpen } from "../../core/metering/coverage.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { exportedChain } from "../ledger/exportedChain.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withProgressOver } from "../shared/terminal/progress.ts";

/** The report for a period, with the two notices that can accompany it. */
export type ReportedStreet = {
  readonly genesis: GenesisBody;
  readonly report: StreetReport;
  /** The first stored interval if the period starts before it, and otherwise null. */
  readonly prunedBefore: number | null;
  /** A warning about the policies as of the newest block, regardless of the period. */
  readonly warning: PolicyWarning | null;
  readonly currency: Currency;
};

type Flags = GatewayFlags & { readonly blocks?: string; readonly genesis?: string };
type PeriodIn = (genesis: GenesisBody) => WantedPeriod;

/**
 * Builds the report from the export that `--blocks` names, or else from the gateway's ledger.
 *
 * @param periodIn returns the period once the genesis is known
 * @throws AppError `CLI_USAGE`, `LEDGER_DAMAGED`
 */
export async function reportedStreet(
  flags: Flags,
  dependencies: CliDependencies,
  periodIn: PeriodIn,
): Promise<ReportedStreet> {
  if (flags.blocks !== undefined) return fromExport(flags.blocks, flags.genesis, dependencies, periodIn);
  let street: ReportedStreet | null = null;
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    street = await fromLedger({ source, context }, periodIn(context.genesis), dependencies);
  });
  if (street === null) throw new Error("the ledger was not read");
  return street;
}

async function fromLedger(
  ledger: OpenLedger,
  wanted: WantedPeriod,
  { terminal }: CliDependencies,
): Promise<ReportedStreet> {
  const { source, context } = ledger;
  const { genesis, epochs } = context;
  const head = await source.head();
  const first = await firstState(ledger, head);
  const opened = openStreetHistory(genesis, first, epochs);
  if (head === null || head.height === first.height)
    return {
      genesis,
      report: streetReport([], opened, genesis.intervalMs),
      prunedBefore: null,
      ...newestTerms(genesis, opened, null),
    };
  const { households } = await withLaterHouseholds(ledger, opened, first, head.height);
  const heightOf = async (interval: number) =>
    Math.min(await heightReaching(source, head, interval), head.height);
  const last = wanted.to === null ? head.height : await heightOf(wanted.to - 1);
  const begin = (await snapshotBefore(ledger, await heightOf(wanted.from ?? 0), first)) ?? first;
  const task = { label: "Reading", total: last - begin.height, unit: "blocks" };
  const report = openReport(genesis.intervalMs);
  let book = openStreetHistory(genesis, begin, epochs);
  for await (const { block } of withProgressOver(
    terminal,
    task,
    readBlocks(source, begin.height + 1, last),
  )) {
    book = withBlock(book, block);
    for (const settled of within(wanted, block.body.intervals))
      addToReport(report, settled, { households, policies: book.policies });
  }
  return {
    genesis,
    report: closeReport(report),
    prunedBefore: prunedBefore(genesis, wanted, first.nextInterval),
    ...newestTerms(
      genesis,
      await newestBook(ledger, first, head.height),
      await headerAt(source, head.height),
    ),
  };
}

/** Returns a `StreetHistory` that has the most recently started policy and all future ones. */
async function newestBook(ledger: OpenLedger, first: LedgerState, newest: number): Promise<StreetHistory> {
  const { genesis, epochs } = ledger.context;
  // The head's state is no longer available if another block was committed in the meantime.
  const kept = (await keptState(ledger, newest)) ?? (await snapshotBefore(ledger, newest, first));
  const begin = kept !== null && hasCurrentPolicy(genesis, kept) ? kept : first;
  let book = openStreetHistory(genesis, begin, epochs);
  for await (const { block } of readBlocks(ledger.source, begin.height + 1, newest))
    book = withBlock(book, block);
  return book;
}

/**
 * Checks that a state still has the most recently started policy. Before the rule `policiesRunOn`, the state
 * dropped a policy 35 days after its end, even if no other policy had started.
 */
function hasCurrentPolicy(genesis: GenesisBody, state: LedgerState): boolean {
  const { policies, nextInterval } = state;
  const forgottenUpTo = isInForce("policiesRunOn", genesis, state)
    ? 0
    : oldestOpen(nextInterval, genesis.intervalMs);
  const hasAll = nextVersion(policies) === policies.length + 1;
  return hasAll || policies.some(({ policy }) => policy.from <= nextInterval && policy.to > forgottenUpTo);
}

/**
 * Builds the report from an export. The file is untrusted, so every block is recomputed and every signature
 * is checked.
 */
async function fromExport(
  blocks: string,
  genesisFile: string | undefined,
  { verify, terminal }: CliDependencies,
  periodIn: PeriodIn,
): Promise<ReportedStreet> {
  if (genesisFile === undefined)
    throw usageError("--blocks needs --genesis", "add --genesis with the street's genesis.cbor");
  const context = await readGenesisFile(genesisFile, verify);
  const { genesis, epochs } = context;
  const wanted = periodIn(genesis);
  let book = openStreetHistory(genesis, genesisState(context), epochs);
  const intervals: SettledInterval[] = [];
  let oldest: BlockHeader | undefined;
  let newest: BlockHeader | undefined;
  for await (const { state, block } of exportedChain(context, blocks, "LEDGER_DAMAGED", terminal)) {
    book = block === null ? withState(book, state) : withBlock(book, block);
    [oldest, newest] = [oldest ?? block?.header, block?.header ?? newest];
    intervals.push(...within(wanted, block?.body.intervals ?? []));
  }
  return {
    genesis,
    report: streetReport(intervals, book, genesis.intervalMs),
    prunedBefore: prunedBefore(genesis, wanted, oldest?.from ?? 0),
    ...newestTerms(genesis, book, newest ?? null),
  };
}

function within(
  { from, to }: WantedPeriod,
  intervals: readonly SettledInterval[],
): readonly SettledInterval[] {
  return intervals.filter(({ interval }) => interval >= (from ?? 0) && (to === null || interval < to));
}

function prunedBefore({ firstInterval }: GenesisBody, { from }: WantedPeriod, first: number): number | null {
  return Math.max(from ?? 0, firstInterval) < first ? first : null;
}

function newestTerms(
  genesis: GenesisBody,
  { policies }: StreetHistory,
  newest: BlockHeader | null,
): Pick<ReportedStreet, "warning" | "currency"> {
  const deployed = [...policies.values()].map((policy) => ({ policy }));
  const next = laterInterval(newest?.to ?? genesis.firstInterval, 1);
  const warning = policyWarning(deployed, next, {
    ...genesis,
    edition: newest?.rules ?? protocolVersionOf(genesis.contracts),
  });
  return { warning, currency: newestTariff(policies.values())?.currency ?? null };
}
