/** Formats the agent's verdict and its faults. `edso status`, `edso doctor` and `edso top` share these texts. */

import type { FaultView } from "../../api/health.ts";
import type { StatusView } from "../../api/status.ts";
import { hasLeft } from "../../app/doctor/hasLeft.ts";
import { faultText, needsNoAction } from "../../app/doctor/statusText.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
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

/** Returns the line that states the verdict on a gateway. */
export function verdictLine(status: StatusView, hasColour: boolean): string {
  const { verdict, faults } = status.health;
  const isWaiting = faults.some((one) => one.severity !== "info" && needsNoAction(one));
  const count = (wanted: FaultView["severity"]) =>
    faults.filter((one) => one.severity === wanted && !needsNoAction(one)).length;
  const name = paint(escapeControls(shownName(status.name, status.displayNames)), "bold", hasColour);
  const [mark, colour] = MARKS[verdict];
  const says = hasLeft(status)
    ? "has left the street."
    : verdictText(count("error"), count("warning"), isWaiting);
  return `${paint(mark, colour, hasColour)} ${name} ${says}`;
}

/**
 * Completes a sentence whose subject is a gateway.
 *
 * @param isWaiting true if the gateway has a fault that ends by itself, which is not among the counted ones
 */
export function verdictText(errors: number, warnings: number, isWaiting = false): string {
  if (isWaiting && errors + warnings === 0) return "is catching up with its street, and needs no action.";
  const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;
  if (errors === 0)
    return warnings === 0 ? "is working." : `needs attention: ${counted(warnings, "warning")}.`;
  return `needs attention: ${counted(errors, "error")}${warnings === 0 ? "" : ` and ${counted(warnings, "warning")}`}.`;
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
  const says = [faultText(fault, now), fault.energy ?? []].flat().join(" ");
  return [...linesOf(says), ...linesOf(`next: ${fault.next} [${fault.code}]`)].map(
    (line, at) => `${at === 0 ? `  ${paint(mark, colour, hasColour)} ` : INDENT}${line}`,
  );
}
