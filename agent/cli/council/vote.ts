/** `edso vote`: lists open and decided proposals, and casts this household's member vote. */

import { Command } from "commander";
import type { ProposalView, VotesView } from "../../api/votes.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { decisionLine } from "../../app/ledger/transactionView.ts";
import { submitAndReport } from "../gateway/submit.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { print } from "../shared/terminal/print.ts";
import { type MemberVoteFlags, memberVoteCommand, withLedgerErrorCode } from "./councilCommand.ts";
import { proposeCommand } from "./propose.ts";

export function voteCommand(dependencies: CliDependencies): Command {
  const list = withAgentOptions(new Command("list"), "list open and decided proposals").action(
    async (flags: AgentFlags) =>
      print(flags, dependencies, await withLedgerErrorCode(agentOf(flags, dependencies).votes()), votesText),
  );
  return new Command()
    .addCommand(list, { isDefault: true })
    .addCommand(castCommand(true, dependencies))
    .addCommand(castCommand(false, dependencies))
    .addCommand(proposeCommand(dependencies));
}

function castCommand(isYes: boolean, dependencies: CliDependencies): Command {
  return memberVoteCommand(
    isYes ? "yes" : "no",
    `vote ${isYes ? "for" : "against"} a proposal; a vote cannot be changed`,
  )
    .argument("<number>", "number of the proposal")
    .action(async (typed: string, flags: MemberVoteFlags) => {
      const number = wholeNumber("the proposal number", typed, 1, Number.MAX_SAFE_INTEGER);
      await submitAndReport(
        flags,
        dependencies,
        (agent) => withLedgerErrorCode(agent.vote({ number, isYes })),
        "vote",
      );
    });
}

function votesText(view: VotesView): string {
  const { constitution, households, needed, critical, open, decided } = view;
  const instant = (at: number) => `${new Date(at * view.intervalMs).toISOString().slice(0, 19)}Z`;
  const lines = [
    `majority  ${constitution.share.join("/")}: a proposal needs ${needed} of ${households.length} households`,
    ...view.bylaws.map(({ from, what }) => `bylaws    from ${instant(from)}: ${what || "none"}`),
    `critical  ${critical.join(", ") || "nobody"}; at most ${view.mostCritical}`,
    ...view.stopped.map(
      ({ member, isConfirmed }) =>
        `stopped   the key of ${member}, ${isConfirmed ? "by member vote" : "by the GridAdmin, pending a member vote"}`,
    ),
    "",
    ...view.waiting.map(({ what }) => `waiting for a block: ${what}`),
    ...(open.length === 0
      ? ["no open proposals"]
      : open.flatMap((one) => proposalLines(one, instant(one.ends)))),
    ...(decided.length === 0 ? [] : ["", ...decided.map(decisionLine)]),
  ];
  return `${lines.map(escapeControls).join("\n")}\n`;
}

function proposalLines(
  { number, proposer, motion, yes, no, needed, own }: ProposalView,
  until: string,
): readonly string[] {
  const { what, enrolment } = motion;
  return [
    `proposal ${number} by ${proposer ?? "the GridAdmin"}, open until ${until}: ${what}`,
    ...(enrolment === null
      ? []
      : [
          `  key     ${enrolment.address}, ${enrolment.connectionRatingW} W: confirm this with ${enrolment.name}`,
        ]),
    `  yes     ${yes.join(", ") || "-"} (${yes.length} of ${needed} needed)`,
    `  no      ${no.join(", ") || "-"}`,
    own === null ? `  next:   \`edso vote yes ${number}\` or \`edso vote no ${number}\`` : `  yours   ${own}`,
  ];
}
