/** Formats the agent's verdict and its faults. `edso status`, `edso doctor` and `edso top` share these texts. */
import type { FaultView, HealthView } from "../../api/health.ts";
import type { StatusView } from "../../api/status.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { CODES } from "../../codes/codes.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { paint } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

const MARKS = {
  ok: ["✔", "green"],
  info: ["-", "dim"],
  warning: ["!", "yellow"],
  error: ["✖", "red"],
} as const;
const INDENT = "    ";
const MS_PER_MINUTE = 60_000;

/** Returns the agent's health. An older agent that is still running after an update does not report one. */
export function healthIn({ health, hindrances, notices = [], now }: StatusView): HealthView {
  if (health !== undefined) return health;
  const base = { part: "software", subject: null, since: now } as const;
  const { what, next } = CODES.AGENT_OUTDATED;
  const faults: readonly FaultView[] = [
    ...hindrances.map(({ because, ...one }) => ({
      ...base,
      ...one,
      severity: "error" as const,
      says: because,
    })),
    { ...base, code: "AGENT_OUTDATED", severity: "warning", says: what, next },
    ...notices.map((one) => ({ ...one, ...base, severity: "warning" as const })),
  ];
  return { verdict: hindrances.length > 0 ? "error" : "warning", faults };
}

/** Returns the line that states the verdict on a gateway. */
export function verdictLine(status: StatusView, hasColour: boolean): string {
  const { verdict, faults } = healthIn(status);
  const count = (wanted: FaultView["severity"]) =>
    faults.filter(({ severity }) => severity === wanted).length;
  const name = paint(escapeControls(shownName(status.name, status.displayNames)), "bold", hasColour);
  const [mark, colour] = MARKS[verdict];
  return `${paint(mark, colour, hasColour)} ${name} ${verdictText(count("error"), count("warning"))}`;
}

/** Completes a sentence whose subject is a gateway. */
export function verdictText(errors: number, warnings: number): string {
  const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;
  if (errors === 0)
    return warnings === 0 ? "is working." : `needs attention: ${counted(warnings, "warning")}.`;
  return `needs attention: ${counted(errors, "error")}${warnings === 0 ? "" : ` and ${counted(warnings, "warning")}`}.`;
}

/** Says what is wrong and since when, in local time. */
export function faultText({ says, since, severity, activeAt }: FaultView, now: string): string {
  const today = localTime(now).slice(0, "YYYY-MM-DD ".length);
  const time = (instant: string) => localTime(instant).replace(today, "").slice(0, -":SS".length);
  if (activeAt !== undefined) return `${says} It is active from about ${time(activeAt)}.`;
  return severity === "info" ? says : `${says.replace(/\.$/, "")} (since ${time(since)}).`;
}

/** Returns the lines of a fault with its advice, wrapped to `columns`. */
export function faultLines(
  fault: FaultView,
  now: string,
  { hasColour, columns }: { readonly hasColour: boolean; readonly columns?: number | undefined },
): readonly string[] {
  const [mark, colour] = MARKS[fault.severity];
  const linesOf = (text: string) =>
    wrapped(escapeControls(text), columns && Math.max(1, columns - INDENT.length)).split("\n");
  return [...linesOf(faultText(fault, now)), ...linesOf(`next: ${fault.next} [${fault.code}]`)].map(
    (line, at) => `${at === 0 ? `  ${paint(mark, colour, hasColour)} ` : INDENT}${line}`,
  );
}

/** Formats an RFC 3339 timestamp as local date and time, in the form that `edso logs --since` accepts. */
export function localTime(instant: string): string {
  const at = new Date(instant);
  return new Date(at.getTime() - at.getTimezoneOffset() * MS_PER_MINUTE)
    .toISOString()
    .slice(0, 19)
    .replace("T", " ");
}
