/**
 * Refuses bills from doubtful values, unless the treasurer has accepted the doubt.
 *
 * @source docs/reference/community.md, "Checks"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../api/printed/bills.ts";
import type { Doubt } from "../../api/printed/community.ts";
import { msg } from "../../input/message.ts";
import type { Drafts, Run, RunBill, RunRequest } from "../accounts/bills/planRun.ts";
import { issuedPart, type Part } from "../accounts/bills/runParts.ts";
import { type Community, INTERVAL_MS } from "./community.ts";
import { CommunityError } from "./communityError.ts";
import { spanText } from "./days.ts";
import { daysOfPart } from "./draftMemberBill.ts";
import type { AllEnergy } from "./memberEnergy.ts";

/** The values of a part that a new bill charges, wholly or as a difference. */
type Source = { readonly part: Part; readonly origin: Bill["operator"] };

/**
 * Returns the bills of a run. One that makes up for an earlier bill also states that time's files and doubts.
 *
 * @throws CommunityError `COMMUNITY_DOUBTFUL`
 */
export async function withAcceptedDoubts(
  community: Community,
  { bills, drafted }: Run<Drafts & { allIn(part: Part): AllEnergy }>,
  accepted: readonly Doubt[],
  { corrects, cancels }: RunRequest,
): Promise<readonly RunBill[]> {
  const stated = [] as RunBill[];
  const open = new Map<string, Doubt>();
  for (const one of bills) {
    const sources = one.standing === "new" ? await sourcesOf(community, one, drafted) : [];
    const repeated = cancels === undefined ? null : await chargedBill(community, one.part);
    for (const { part, origin } of sources.filter((source) => needsAcceptance(source, one, repeated)))
      for (const [kind, text] of drafted.allIn(part).doubts)
        if (origin?.doubts.includes(kind) && !accepted.includes(kind))
          open.set(`${text} ${spanText(daysOfPart(community, part))}`, kind);
    stated.push(sources.length > 1 ? { ...one, bill: withSources(one.bill, sources) } : one);
  }
  const kinds = [...new Set(open.values())];
  if (kinds.length === 0) return stated;
  throw new CommunityError("COMMUNITY_DOUBTFUL", {
    why: [...open.keys()].join("; "),
    fix:
      cancels === undefined
        ? msg`import a corrected file; or add ${kinds.map((kind) => `--accept ${kind}`).join(" ")}, which the bills then state`
        : msg`import a corrected file first`,
    // The web UI repeats the request with these.
    doubts: [...accepted, ...kinds].join(" "),
    corrects,
  });
}

/**
 * A cancelled period charges nothing.
 *
 * @param repeated the bill whose values were accepted before, if a cancellation or its undoing repeats it
 */
function needsAcceptance({ part, origin }: Source, own: RunBill, repeated: Bill | null): boolean {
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
