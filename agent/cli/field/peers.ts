/** `edso peers`: shows every home of the street with its link, last reading, clock, protocol version and vote. */
import { Command } from "commander";
import type { PeersView } from "../../api/diagnostics.ts";
import type { HomeReport } from "../../api/homeReport.ts";
import type { NeighbourView, StatusView } from "../../api/status.ts";
import { localTime, releasesText, votersText } from "../../app/doctor/statusText.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { notVotingText } from "../../core/notVotingText.ts";
import { spanText } from "../../core/spanText.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, findAgent, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { NARROW_COLUMNS, textTable, wrapped } from "../shared/terminal/text.ts";

/** This gateway and its metering points have no neighbour's part. */
type Home = HomeReport & Partial<NeighbourView>;

const HEADINGS = ["link", "last reading", "clock", "protocol", "votes"];
const LINKS = { near: "LAN", far: "internet", relay: "relay" } as const;
const STATES = { connected: "direct", heard: "indirect", away: "offline" } as const;
const VOTES = { voting: "yes", absent: "no", suspended: "suspended", none: "no vote" } as const;
const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");
/** Each of these characters takes one column. */
const ONE_COLUMN = /^[ -~\u00a1-\u024f\u0370-\u047f’]*$/;
/** The mark before a name, and the gap after it. */
const AROUND_NAME = 4;

export function peersCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command()).action(async (flags: AgentFlags) => {
    const status = await (await findAgent(flags, dependencies)).status();
    const { columns } = dependencies.terminal;
    const view = peersViewOf(status);
    const isStale = status.settlement.state !== "settling" || status.sync.behindBy > 1;
    const notes = [
      ...gatewayNotes(status).map(escapeControls),
      ...(isStale ? ["This gateway lacks recent blocks, so the readings may be out of date."] : []),
      ...view.reach.flatMap(({ says, next }) => [escapeControls(says), ...(next ? [`  next: ${next}`] : [])]),
    ];
    print(flags, dependencies, view, () =>
      [...peerLines(status, columns), ...notes.map((note) => wrapped(note, columns)), ""].join("\n"),
    );
  });
}

/** Formats the voter count and the table of homes. Homes that are offline or have a fault are marked and come first. */
export function peerLines(status: StatusView, columns = NARROW_COLUMNS): readonly string[] {
  const homes = homesOf(status);
  if (homes.length === 0) return [votersText(status.voters)];
  const [headings = "", ...rows] = textTable(
    HEADINGS,
    homes.map((home) => cellsOf(home, status).map(escapeControls)),
  );
  const room = columns - AROUND_NAME - Math.max(...[headings, ...rows].map(({ length }) => length));
  const names = homes.map(({ name }) => {
    const shown = escapeControls(shownName(name, status.displayNames));
    return shown.length <= room && ONE_COLUMN.test(shown) ? shown : escapeControls(name);
  });
  const width = Math.max("home".length, ...names.map(({ length }) => (length <= room ? length : 0)));
  const lines = homes.flatMap((home, at) => {
    const start = `${isMarked(home) ? "!" : " "} ${names[at]}`;
    // A name is never cut, because the names of two homes may differ only in their last character.
    return start.length > width + 2
      ? [start, `${" ".repeat(width + AROUND_NAME)}${rows[at]}`]
      : `${start.padEnd(width + AROUND_NAME)}${rows[at]}`;
  });
  return [votersText(status.voters), `  ${"home".padEnd(width)}  ${headings}`, ...lines];
}

/** Returns what the gateways report of themselves, for which the table has no room. */
function gatewayNotes(status: StatusView): readonly string[] {
  const releases = releasesText(status, Number.POSITIVE_INFINITY);
  const notVoting = status.homes.flatMap(({ name, blocker, faults = [] }) => {
    if (blocker === undefined && !faults.includes("NEIGHBOUR_NOT_VOTING")) return [];
    const { says, next } = notVotingText(shownName(name, status.displayNames), blocker);
    return name === status.name ? [] : [says, `  next: ${next}`];
  });
  return [...notVoting, ...(releases === null ? [] : [`Neighbours: ${releases}.`])];
}

function peersViewOf({ voters, neighbours, reach, homes, office }: StatusView): PeersView {
  return { schema: "edso.peers/1", voters, dso: office?.dsoName ?? null, neighbours, reach, homes };
}

function homesOf({ neighbours, homes }: StatusView): readonly Home[] {
  const joined: readonly Home[] = homes.map((home) => ({
    ...neighbours.find(({ name }) => name === home.gateway),
    ...home,
  }));
  return joined.toSorted(
    (one, other) =>
      Number(isMarked(other)) - Number(isMarked(one)) ||
      one.name.localeCompare(other.name, "en", { numeric: true }),
  );
}

function isMarked({ state, faults = [], vote, isClockUnset }: Home): boolean {
  return state === "away" || faults.length > 0 || vote === "absent" || isClockUnset === true;
}

function cellsOf(home: Home, { now, office }: StatusView): readonly string[] {
  const { name, state, way, clockAheadMs: aheadMs, isClockUnset, protocolVersion, vote } = home;
  const offset = aheadMs == null ? "-" : `${aheadMs < 0 ? "-" : "+"}${spanText(aheadMs)}`;
  return [
    way ? LINKS[way] : state ? STATES[state] : "self",
    readingText(home, now),
    isClockUnset ? "not set" : offset,
    `${protocolVersion ?? "-"}${home.faults?.includes("NEIGHBOUR_OUTDATED") ? " (old)" : ""}`,
    vote === "voting" && name === office?.dsoName ? "yes, DSO" : vote ? VOTES[vote] : "-",
  ];
}

/** Gives the time of a reading from today, and the date of any other. */
function readingText({ lastReadingAt, missing, isGeneratorUnread }: Home, now: string): string {
  const [day = "", time = ""] = localTime(lastReadingAt ?? now).split(" ");
  const date = `${MONTHS[Number(day.slice(5, 7)) - 1]} ${Number(day.slice(8))}`;
  const when = lastReadingAt && (localTime(now).startsWith(day) ? time.slice(0, "HH:MM".length) : date);
  const reason = missing === "silent" ? "no reading arrived" : missing;
  return [when, reason ?? (isGeneratorUnread && "generator not read")].filter(Boolean).join(", ") || "-";
}
