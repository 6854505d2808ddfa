/**
 * `edso dso`, `edso dso vote` and `edso evidence`: show the current DSO and its mandate, cast a DSO ballot,
 * and list proven equivocations.
 */

import { Command } from "commander";
import type { DsoView, EvidenceView } from "../../api/governance.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { print, waitingText } from "../shared/terminal/print.ts";
import { textTable } from "../shared/terminal/text.ts";
import { mandateText } from "./status.ts";

export function dsoCommand(dependencies: BaseDependencies): Command {
  const dso = withAgentOptions(new Command());
  dso.action(async (flags: AgentFlags) => {
    const view = await agentOf(flags, dependencies).dso();
    print(flags, dependencies, view, dsoText);
  });
  dso
    .command("vote")
    .description("cast this gateway's ballot for the next DSO")
    .argument(
      "<name>",
      "name or address of a voter, or none to withdraw this term's ballot; the options of `edso dso` apply",
    )
    .action(async (name: string, _own: unknown, command: Command) => {
      const flags = command.optsWithGlobals<AgentFlags>();
      const view = await agentOf(flags, dependencies).castBallot({
        candidate: name === "none" ? null : name,
      });
      print(flags, dependencies, view, waitingText);
    });
  return dso;
}

export function evidenceCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command()).action(async (flags: AgentFlags) => {
    const views = await agentOf(flags, dependencies).evidence();
    print(flags, dependencies, views, evidenceText);
  });
}

function dsoText({
  office,
  candidates,
  ownBallot,
  withoutVote,
  pending,
  nextAdminSequence,
}: DsoView): string {
  const rows = candidates.map(({ name, ballots, absent, place }, index) => [
    `${index}`,
    name,
    `${ballots}`,
    absent === 0 ? "-" : `${absent}`,
    PLACES[place],
  ]);
  return [
    ...(office === null
      ? ["no DSO yet: the first block elects one"]
      : [
          `DSO       ${office.name}, term ${office.term} since height ${office.sinceHeight}, block ${office.blocksInTerm} of ${office.termMax}`,
          `mandate   ${mandateText(office.mandate)}`,
        ]),
    `ballot    ${ownBallot ?? "this gateway has not cast one in this term"}`,
    ...withoutVote.map(
      ({ name, because }) =>
        `no vote   ${name}, ${because === "waiting" ? "new, and waiting for its vote" : because}`,
    ),
    ...(pending === null ? [] : [`pending   ${pending.change}, active at height ${pending.activeAt}`]),
    `admin     the GridAdmin's next transaction is number ${nextAdminSequence}`,
    "",
    ...textTable(["round", "candidate", "ballots", "absent", "reason for rank"], rows, [
      "right",
      "left",
      "right",
      "right",
    ]),
    "",
  ].join("\n");
}

const PLACES: Readonly<Record<DsoView["candidates"][number]["place"], string>> = {
  incumbent: "current DSO",
  candidate: "by ballots, then genesis order",
  "term-over": "its term has ended",
  "named-by-evidence": "evidence against it in the last block",
};

function evidenceText(views: readonly EvidenceView[]): string {
  if (views.length === 0) return "the ledger has no evidence of conflicting votes or readings\n";
  const rows = views.map(({ offender, kind, place, provenAt, reportedBy }) => [
    offender,
    kind === "votes" ? `two votes at height ${place}` : `two readings for interval ${place}`,
    `${provenAt}`,
    reportedBy,
  ]);
  const table = textTable(["member", "contradiction", "in block", "reported by"], rows, [
    "left",
    "left",
    "right",
    "left",
  ]);
  return `${table.join("\n")}\n`;
}
