/** Derives the dashboard's health report, which is meant for non-technical users, from the agent's status. */
import type { FindingView } from "../../api/household/now.ts";
import type { StatusView } from "../../api/status.ts";
import { codeText } from "../../codes/codes.ts";

const ORDER = ["bad", "unusual", "well"] as const;
/** Warn when less than this much disk space is left, in years of use. It leaves time to get a new SD card. */
const FEW_YEARS = 0.25;

/** Maps the prefix of an error code to the part that it concerns. All other codes concern the ledger. */
const PARTS: Readonly<Record<string, FindingView["part"]>> = {
  METER: "meters",
  DEVICE: "meters",
  CLOCK: "clock",
  DISK: "disk",
  NEIGHBOUR: "neighbours",
  REACH: "neighbours",
  RULES: "software",
  POLICY: "prices",
  PRICES: "prices",
};

/**
 * Returns the state of every part, worst first. A part with a voting blocker or a notice is never shown as
 * healthy.
 *
 * @param hasPrices true if prices are in force or about to start
 */
export function healthOf(status: StatusView, hasPrices: boolean): readonly FindingView[] {
  const prices = () => finding("prices", hasPrices ? "well" : "unusual");
  const parts = [meters, clock, disk, neighbours, ledgerFinding, prices, software].map((evaluate) => {
    const { part, state, causes, since } = evaluate(status);
    const reported = reportedCodes(status, part);
    const isNoted = state === "well" && reported.length > 0;
    return finding(
      part,
      isNoted ? "unusual" : state,
      [...reported, ...causes.map(({ code }) => code)],
      since,
    );
  });
  return ORDER.flatMap((wanted) => parts.filter(({ state }) => state === wanted));
}

/**
 * Builds the finding for one part.
 *
 * @param codes the error codes of its causes, which are described with the same texts as in the CLI
 */
export function finding(
  part: FindingView["part"],
  state: FindingView["state"],
  codes: readonly (string | null | undefined)[] = [],
  since: string | null = null,
): FindingView {
  const causes = [...new Set(codes.flatMap((code) => code ?? []))].map((code) => {
    const { what = null, next = null } = codeText(code) ?? {};
    return { code, what, next };
  });
  return { part, state, since, causes };
}

function meters({ meters, now }: StatusView): FindingView {
  const silent = meters.filter(({ state }) => state === "missing");
  if (silent.length === 0)
    return finding("meters", meters.some(({ state }) => state === "never-read") ? "unusual" : "well");
  // Inverters go into standby at night, and the home is still settled on time.
  const isAsleep =
    silent.length < meters.length &&
    silent.every(({ role, answeredBy }) => role === "generation" && answeredBy === null);
  const seconds = silent[0]?.sampleAgeSeconds ?? null;
  const since = seconds === null ? null : new Date(Date.parse(now) - seconds * 1_000).toISOString();
  return finding(
    "meters",
    isAsleep ? "unusual" : "bad",
    isAsleep
      ? []
      : silent.map(({ answeredBy }) => (answeredBy === null ? "METER_UNREADABLE" : "METER_OTHER")),
    since,
  );
}

function clock(status: StatusView): FindingView {
  const state = ({ synchronised: "well", peers: "unusual", unsynchronised: "bad" } as const)[status.clock];
  return finding("clock", state);
}

function disk(status: StatusView): FindingView {
  if (reportedCodes(status, "disk").length > 0) return finding("disk", "bad");
  return finding("disk", (status.room?.yearsLeft ?? FEW_YEARS) < FEW_YEARS ? "unusual" : "well");
}

function neighbours({ voters, reach = [] }: StatusView): FindingView {
  if (voters.connected >= voters.total) return finding("neighbours", "well");
  const codes = reach.filter(({ next }) => next !== null).map(({ code }) => code);
  return finding("neighbours", voters.connected < voters.quorum ? "bad" : "unusual", codes);
}

function ledgerFinding({ settlement, sync, agreement }: StatusView): FindingView {
  if (settlement.state === "no-quorum") return finding("books", "bad", [], settlement.since);
  return finding("books", sync.behindBy > 1 || agreement.round > 0 ? "unusual" : "well");
}

function software({ rules, update }: StatusView): FindingView {
  if (rules?.needsUpdate === true || update?.state === "failed")
    return finding("software", "bad", [update?.code]);
  return update?.code
    ? finding("software", "unusual", [update.code], update.at)
    : finding("software", "well");
}

function reportedCodes(
  { hindrances: blockers, notices = [] }: StatusView,
  part: FindingView["part"],
): readonly string[] {
  // A pending member vote is not a fault, and upgrading the protocol version is the GridAdmin's task.
  const codes = [...blockers, ...notices]
    .map(({ code }) => code)
    .filter((code) => code !== "VOTE_DUE" && code !== "RULES_OUTDATED");
  return codes.filter((code) => (PARTS[code.split("_")[0] ?? ""] ?? "books") === part);
}
