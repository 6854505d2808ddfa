/**
 * Finds the doubts about a community's new bills.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../api/printed/bills.ts";
import { greatest } from "../../core/integers.ts";
import { isOwnLine } from "../accounts/bills/lineOrigin.ts";
import { amountOf } from "../accounts/bills/ownLines.ts";
import type { Drafts, RunBill, RunRequest } from "../accounts/bills/planRun.ts";
import { issuedPart, type Part } from "../accounts/bills/runParts.ts";
import { addFinding, type Findings } from "../accounts/doubts/findings.ts";
import { type Community, INTERVAL_MS } from "./community.ts";

/** The values of a part that a new bill charges, wholly or as a difference. */
type Source = { readonly part: Part; readonly origin: Bill["operator"] };

export async function communityFindings(
  community: Community,
  { bills, drafted }: { readonly bills: readonly RunBill[]; readonly drafted: Drafts },
  { cancels }: RunRequest,
): Promise<Findings> {
  const findings: Findings = new Map();
  for (const one of bills.filter(({ standing }) => standing === "new")) {
    const repeated = cancels === undefined ? null : await chargedBill(community, one.part);
    const sources = await sourcesOf(community, one, drafted);

    for (const { part, origin } of sources.filter((source) => needsDecision(source, one, repeated))) {
      const wh = BigInt(origin?.points.reduce((sum, point) => sum + point.wh, 0) ?? 0);
      const figures = { wh, stake: stakeOf(one, part), proposed: 0n };
      for (const cause of origin?.doubts ?? [])
        addFinding(findings, one.part, { from: part.from, to: part.to, cause, ...figures });
    }
  }
  return findings;
}

/** Returns the bills of a run. One that makes up for an earlier bill also states that time's files and doubts. */
export async function withEarlierSources(
  community: Community,
  { bills, drafted }: { readonly bills: readonly RunBill[]; readonly drafted: Drafts },
): Promise<readonly RunBill[]> {
  const stated = [] as RunBill[];
  for (const one of bills) {
    const sources = one.standing === "new" ? await sourcesOf(community, one, drafted) : [];
    stated.push(sources.length > 1 ? { ...one, bill: withSources(one.bill, sources) } : one);
  }
  return stated;
}

/**
 * The true values are not known, so all that a bill charges or pays for the energy of a part is at stake. A later bill
 * settles corrected values, so the stake is positive and nothing is credited now. A value of 0 says nothing about the size.
 */
function stakeOf({ part: own, bill }: RunBill, part: Part): bigint | null {
  const number = part === own ? undefined : part.issued?.number;
  const lines = bill.figures.lines.filter((line) => line.forBill === number && !isOwnLine(line));
  const sizeOf = (isSale: boolean) => {
    const amount = amountOf(lines.filter((line) => (line.isSale ?? false) === isSale));
    return greatest(amount, -amount);
  };
  return sizeOf(false) + sizeOf(true) || null;
}

/**
 * A cancelled period charges nothing.
 *
 * @param repeated the bill whose values were accepted before, if a cancellation or its undoing repeats it
 */
function needsDecision({ part, origin }: Source, own: RunBill, repeated: Bill | null): boolean {
  if (part !== own.part) return part.kept?.cancels === undefined;
  return own.bill.cancels === undefined && !(repeated && isDeepStrictEqual(repeated.operator, origin));
}

/** Returns the last bill that has charged a part. */
async function chargedBill({ issued }: Community, { kept }: Part): Promise<Bill | null> {
  const cancelled = issued.numbered(kept?.cancels);
  return cancelled === undefined ? (kept ?? null) : issued.load(cancelled);
}

async function sourcesOf(community: Community, { part, bill }: RunBill, drafted: Drafts): Promise<Source[]> {
  const changed = new Set(bill.figures.lines.map(({ forBill, wh }) => wh !== 0 && forBill));
  const sources: Source[] = [{ part, origin: bill.operator }];
  for (const entry of [...changed]
    .flatMap((number) => (number ? (community.issued.numbered(number) ?? []) : []))
    .sort((one, other) => one.number - other.number)) {
    const earlier = await issuedPart({ ...community, genesis: { intervalMs: INTERVAL_MS } }, entry);
    sources.push({ part: earlier, origin: drafted.redraft?.(earlier)?.operator });
  }
  return sources;
}

function withSources(bill: Bill, sources: readonly Source[]): Bill {
  const origins = sources.flatMap(({ origin }) => origin ?? []);
  const files = new Map(origins.flatMap((one) => one.files).map((file) => [file.hash, file]));
  const doubts = [...new Set(origins.flatMap((one) => one.doubts))];
  return { ...bill, operator: { points: bill.operator?.points ?? [], files: [...files.values()], doubts } };
}
