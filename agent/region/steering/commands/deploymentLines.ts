/** Describes deployments in the terminal. */
import { escapeControls } from "../../../app/failures/escapeControls.ts";
import type { Terminal } from "../../../cli/shared/terminal/terminal.ts";
import { wrapped } from "../../../cli/shared/terminal/text.ts";
import { DEPLOYMENT_STATES, type Deployment, type DeploymentStreet, REASONS } from "../api.ts";
import { groupedLines } from "../signing/session.ts";
import type { LeftOut } from "../signingApi.ts";

/** Joins lines that may contain the service's text. */
export function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${escapeControls(line)}\n`).join("");
}

export function printLines(terminal: Terminal, lines: readonly string[]): void {
  terminal.out(wrapped(textOf(lines), terminal.columns));
}

export function leftOutLines({ leftOut }: { readonly leftOut: readonly LeftOut[] }): readonly string[] {
  return groupedLines(
    leftOut.map((one) => ({ name: one.name, lines: [`left out: ${whyText({ ...one, code: null })}`] })),
  );
}

/** Returns the street's error code or the reason, or an empty text. */
export function whyText({
  code,
  reason,
  detail,
}: Pick<DeploymentStreet, "code" | "reason" | "detail">): string {
  return code ?? `${reason === null ? "" : REASONS[reason]}${detail === null ? "" : ` (${detail})`}`;
}

/** Counts the streets in each state that occurs, such as `18 taken (12 proven), 2 waiting`. */
export function statesText({ streets, proven }: Deployment): string {
  return DEPLOYMENT_STATES.filter((state) => streets[state] > 0)
    .map(
      (state) => `${streets[state]} ${state}${state === "taken" && proven > 0 ? ` (${proven} proven)` : ""}`,
    )
    .join(", ");
}
