/**
 * Renders the status files for an installer who puts the SD card back into a PC. status.txt is plain ASCII,
 * and status.html adds a QR code. The QR code cannot be drawn in the text file, because phones fail to scan
 * it with gaps between the lines.
 */
import { renderSVG } from "uqr";
import type { Report } from "./cardReport.ts";
import type { Household } from "./household.ts";
import type { Problem, Refusal } from "./refusal.ts";

/** The information in status.txt apart from the report on edso.toml. */
export type GatewayFacts = {
  readonly hostName: string;
  /** The name that leads to the gateway under `.local`, or null if it announces none. */
  readonly localName: string | null;
  /** The address or name at which the web UI opens, or null if it admits none of the gateway's networks. */
  readonly pageHost: string | null;
  /** The gateway's IP addresses. */
  readonly addresses: readonly string[];
  /** What is wrong with the gateway now, with causes before their effects. */
  readonly problems: readonly Problem[];
  readonly household: Household;
  /** The setup code, formatted for display, or null if there is none or the household has a password. */
  readonly code: string | null;
  /** The systemd state of the agent's service, or null if it has not been queried. */
  readonly agent: string | null;
  /** The result of the latest update, or null if there has been none. */
  readonly update: (Problem & { readonly isWell: boolean }) | null;
};

/** The maximum number of errors that are listed. A binary file would produce thousands. */
const MAX_REFUSALS = 30;
const LABEL = 13;
/**
 * The width of the white border around the QR code, in modules.
 *
 * @source ISO/IEC 18004, 5.3.8
 */
const QUIET_ZONE = 4;

/** Returns the contents of status.txt, in ASCII with Windows line endings. */
export function statusText(report: Report, facts: GatewayFacts): string {
  const { update } = facts;
  const failed = update === null || update.isWell ? [] : [{ line: null, ...update }];
  const refusals = [...failed, ...report.refusals];
  const lines = [
    headline(facts, refusals.length),
    "",
    ...rowsOf(facts).map(([label, text]) => `${label.padEnd(LABEL)}${text}`),
    ...section(
      "Problems",
      facts.problems.slice(0, MAX_REFUSALS).flatMap((problem) => refusalLines({ ...problem, line: null })),
    ),
    ...section("Not applied", refusals.slice(0, MAX_REFUSALS).flatMap(refusalLines)),
    ...section(
      "Applied",
      report.applied.map(({ line, what }) => `${place(line)}${what}`),
    ),
    "",
  ];
  return lines.map(plain).join("\r\n");
}

/**
 * Returns the contents of status.html: the text of status.txt, and a QR code that opens the gateway's web UI.
 */
export function statusPage(text: string, facts: GatewayFacts): string {
  const link = pageOf(facts);
  const code = link === null ? null : renderSVG(link, { border: QUIET_ZONE });
  const scan = code === null ? "" : `<p>Scan this with a phone on the same network:</p>${code}`;
  const safe = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return [
    '<!doctype html><html lang="en"><meta charset="us-ascii"><title>edso gateway</title>',
    "<style>svg{width:18em;display:block}</style>",
    `${scan}<pre>${safe}</pre></html>`,
    "",
  ].join("\r\n");
}

function headline({ problems }: GatewayFacts, refusals: number): string {
  const count = problems.length + refusals;
  const sections = [problems.length > 0 ? '"Problems"' : [], refusals > 0 ? '"Not applied"' : []].flat();
  const see = `see ${sections.join(" and ")} below.`;
  if (count === 1) return `One problem needs your attention: ${see}`;
  if (count > 1) return `${count} problems need your attention: ${see}`;
  return "Everything is OK.";
}

function rowsOf(facts: GatewayFacts) {
  const { hostName, household, code, agent, update } = facts;
  const member = household.kind === "made" ? household.member : null;
  const rows: readonly (readonly [string, string | null])[] = [
    ["Name", hostName],
    ["Web UI", pageOf(facts)],
    ["Address", addressesOf(facts)],
    ["Fingerprint", member],
    ["Setup code", code],
    ["State", stateOf(household, agent)],
    ["Update", update?.isWell === true ? update.what : null],
  ];
  return rows.filter((row): row is readonly [string, string] => row[1] !== null);
}

function addressesOf({ addresses, localName }: GatewayFacts): string {
  if (addresses.length === 0) return "none";
  return [...addresses, ...(localName === null ? [] : [`${localName}.local`])].join(", ");
}

function stateOf(household: Household, agent: string | null): string {
  switch (household.kind) {
    case "none":
      return "not set up yet: open the web UI and follow the setup wizard";
    case "unreadable":
      return `${household.path} has an error: run \`edso config check\` to see it`;
    case "made":
      if (!household.isInStreet)
        return "waiting to join a street: enter the setup code on the gateway that creates the street";
      if (agent === null || agent === "active") return "member of a street";
      return `member of a street, but the agent is ${agent}: see \`edso status\` and \`journalctl -u edso\``;
    default:
      return household satisfies never;
  }
}

function pageOf({ pageHost: host, code }: GatewayFacts): string | null {
  if (host === null) return null;
  return `http://${host.includes(":") ? `[${host}]` : host}/${code === null ? "" : `#code=${code}`}`;
}

function refusalLines({ line, what, why, next }: Problem & Pick<Refusal, "line">): readonly string[] {
  return [`${place(line)}${what}`, `${place(null)}${why}`, `${place(null)}${next}`];
}

function place(line: number | null): string {
  return (line === null ? "" : `line ${line}`).padEnd(LABEL);
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ["", title, ...lines];
}

/**
 * Converts a line to ASCII. Accents are removed, and any other non-ASCII character becomes a question mark.
 */
function plain(line: string): string {
  return line
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/[^\x20-\x7e]/gu, "?")
    .trimEnd();
}
