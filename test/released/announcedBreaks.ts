/**
 * A recorded name may be missing or changed only if the changelog announces that. An announcement is a row of the
 * table under "Breaking changes" that has all three cells: the change, its gain and its upgrade step.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PREVIOUS_RELEASE } from "./frozenLists.ts";
import { broken, type Looked, type Surface } from "./surface.ts";

const CHANGELOG = join(import.meta.dirname, "../../CHANGELOG.md");
/** Splits a phrase into what it describes and its owner, such as a command, a route, a schema or a file. */
const OWNED = /^(.+?) of (?:(?:GET|POST|PUT|PATCH|DELETE|an?) )?((?:(?! of ).)+)$/;
const SERVER = / of (the web UI|a region.*)$/;

/** Returns a line for each phrase that today's product breaks without an announcement. */
export function unannouncedBreaks(
  before: Surface,
  today: Surface,
  looked?: Looked,
  changelog = readFileSync(CHANGELOG, "utf8"),
): readonly string[] {
  const changes = announcedChanges(changelog);

  // A name that occurs nowhere today takes all of its phrases with it, as a command takes its flags.
  const offered = Object.keys(today);
  const gone = changes.flatMap(codeSpans).filter((name) => !offered.some((one) => hasName(one, name)));

  const isAnnounced = (phrase: string) =>
    gone.some((name) => hasName(phrase, name)) ||
    changes.some((change) => namesWithOwner(change, phrase, today[phrase]));
  const changed = Object.entries(before).filter(([phrase, was]) => today[phrase] !== was);
  return broken(Object.fromEntries(changed.filter(([phrase]) => !isAnnounced(phrase))), today, looked);
}

/** Returns the first cell of each complete row since the previous release. */
function announcedChanges(changelog: string): readonly string[] {
  const [since = ""] = changelog.split(`\n## ${PREVIOUS_RELEASE} `);
  const sections = since.split(/^#+ /m).filter((section) => section.startsWith("Breaking changes\n"));
  const rows = sections.flatMap((section) => [...section.matchAll(/^\| (\S.*?) \| \S.*? \| \S.* \|$/gm)]);
  return rows.map(([, change = ""]) => change);
}

/** A name that is still in use elsewhere, such as the field `height`, must be announced together with its owner. */
function namesWithOwner(change: string, phrase: string, value = ""): boolean {
  const [, subject = phrase, owner = ""] = OWNED.exec(phrase.replace(SERVER, "")) ?? [];

  // The first word says only what kind of phrase it is. A key that is newly required is in the value.
  const named = `${subject.slice(subject.indexOf(" "))} ${subject.startsWith("required ") ? value : ""}`;
  return hasName(change, owner) && codeSpans(change).some((name) => hasName(named, name));
}

function codeSpans(text: string): readonly string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, span = ""]) => span);
}

/** Returns true if the text has the name as whole words, or as whole parts of a field's path. */
function hasName(text: string, name: string): boolean {
  if (name === "") return true;
  if (!text.includes(name)) return false;
  return new RegExp(`(?<![\\w/-])${name.replace(/\W/g, "\\$&")}(?![\\w/-])`).test(text);
}
