/** `edso vote propose`: submits a proposal for a member vote, which counts as this household's yes. */
import { Command, Option } from "commander";
import type { LocalApi } from "../../api/endpoints.ts";
import type { BylawsView, ProposalRequest } from "../../api/votes.ts";
import { soleRoles } from "../../app/admin/soleRoles.ts";
import { usageError } from "../../app/failures/appError.ts";
import { encode, MAX_COINS, MAX_PRICE } from "../../core/codec.ts";
import { openGapsText } from "../../core/ledger/reports/openGaps.ts";
import { cborEnrolment } from "../../core/membership/enrolment.ts";
import { PRICINGS, type Pricing, SPLITS, type Split } from "../../core/membership/policy.ts";
import { soleRoleLines } from "../admin/soleRoleLines.ts";
import { submitAndReport } from "../gateway/submit.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  type CouncilFlags,
  constitutionOption,
  MAJORITY_HELP,
  OPEN_FOR_OPTION,
} from "../shared/options/councilOptions.ts";
import { readEnrolmentFile } from "../shared/options/signedInputFiles.ts";
import { coinsOption } from "../shared/options/values.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type MemberVoteFlags, memberVoteCommand, withLedgerErrorCode } from "./councilCommand.ts";

type BylawFlags = MemberVoteFlags & {
  readonly pricing?: Pricing | typeof AS_POLICY;
  readonly split?: Split | typeof AS_POLICY;
  readonly price?: string;
  readonly fee?: string;
  readonly credit?: string;
};

/** Builds a proposal from the command line, with data from the agent where needed, and submits it. */
type Propose = (
  flags: MemberVoteFlags,
  request: (agent: LocalApi) => ProposalRequest | Promise<ProposalRequest>,
) => Promise<void>;

/** The value that removes a bylaw, so that the policy applies again. */
const AS_POLICY = "policy";

const ABOUT_A_MEMBER = [
  ["revoke", "remove a household"],
  ["reinstate", "let a guest's gateway vote in consensus"],
  ["critical", "serve a household first and curtail it last"],
  ["ordinary", "end a household's critical status"],
  ["stop", "block a stolen key"],
  ["resume", "unblock a stopped key"],
] as const;

export function proposeCommand(dependencies: CliDependencies): Command {
  const propose: Propose = (flags, request) =>
    submitAndReport(
      flags,
      dependencies,
      async (agent) => {
        const asked = await request(agent);
        if (flags.json !== true) await warnOfLosses(asked, agent, dependencies);
        return withLedgerErrorCode(agent.propose(asked));
      },
      "proposal",
    );
  const aboutMembers = ABOUT_A_MEMBER.map(([kind, description]) =>
    memberVoteCommand(kind, description)
      .argument("<member>", "name or address")
      .action((member: string, flags: MemberVoteFlags) => propose(flags, () => ({ kind, member }))),
  );
  const group = new Command("propose").description("make a proposal; it counts as this household's yes");
  for (const command of [
    bylaws(propose),
    ...newKeys(propose, dependencies),
    ...aboutMembers,
    majority(propose),
  ])
    group.addCommand(command);
  return group;
}

/** Warns of the energy that would stay unsettled, and of the routes and uploads that would end. */
async function warnOfLosses(
  asked: ProposalRequest,
  agent: LocalApi,
  { terminal }: CliDependencies,
): Promise<void> {
  if (asked.kind !== "revoke" && asked.kind !== "rekey") return;
  const { members } = await agent.charter();
  const member = members.find((one) => [one.name, one.address, one.fullAddress].includes(asked.member));
  if (member === undefined) return;

  const { name, address, openGaps = [] } = member;
  const gaps = `for ${name} ${openGapsText(openGaps)}; ask the GridAdmin to run \`edso admin close-gap\` before a meter is removed`;
  const roles =
    asked.kind === "revoke" ? soleRoles({ status: await agent.status(), ledger: null }, name, address) : [];
  for (const line of [...(openGaps.length > 0 ? [gaps] : []), ...soleRoleLines(roles, name)])
    terminal.error(wrapped(`edso: warning: ${line}\n`, terminal.columns));
}

function bylaws(propose: Propose): Command {
  return memberVoteCommand("bylaws", `change pricing or allocation; "${AS_POLICY}" resets a value`)
    .addOption(
      new Option("--pricing <how>", "set prices by the schedule or by bids").choices([
        ...PRICINGS,
        AS_POLICY,
      ]),
    )
    .addOption(
      new Option("--split <how>", "how to allocate energy when there is not enough for all").choices([
        ...SPLITS,
        AS_POLICY,
      ]),
    )
    .option(
      "--price <amount>",
      "scheduled price per kWh between neighbours, within the policy's floor and cap",
    )
    .option("--fee <amount>", "fee per kWh that a buyer pays on top of the price")
    .option("--credit <amount>", "credit limit: how far an account may go below 0 and still buy")
    .action((flags: BylawFlags) => {
      const named = bylawsOf(flags);
      if (Object.values(named).every((value) => value === undefined))
        throw usageError("no bylaw was given", "add --pricing, --split, --price, --fee or --credit");
      return propose(flags, () => ({ kind: "bylaws", bylaws: named }));
    });
}

function bylawsOf(flags: BylawFlags): BylawsView {
  const amount = (name: "price" | "fee" | "credit", least: bigint, most: bigint) => {
    const typed = flags[name];
    if (typed === undefined) return undefined;
    return typed === AS_POLICY ? null : `${coinsOption(`--${name}`, typed, { least, most })}`;
  };
  return {
    pricing: flags.pricing === AS_POLICY ? null : flags.pricing,
    split: flags.split === AS_POLICY ? null : flags.split,
    price: amount("price", -MAX_PRICE, MAX_PRICE),
    fee: amount("fee", 0n, MAX_PRICE),
    credit: amount("credit", 0n, MAX_COINS),
  };
}

function newKeys(propose: Propose, { verify }: CliDependencies): readonly Command[] {
  const read = async (agent: LocalApi, path: string) => {
    const enrolled = await readEnrolmentFile(path, (await agent.status()).microgrid.id, verify);
    return Buffer.from(encode(cborEnrolment(enrolled))).toString("base64");
  };
  return [
    memberVoteCommand("admit", "add a household")
      .argument("<enrolment>", "the household's enrolment.cbor")
      .option("--guest", "its gateway does not vote in consensus")
      .action((path: string, flags: MemberVoteFlags & { readonly guest?: boolean }) =>
        propose(flags, async (agent) => ({
          kind: "admit",
          enrolment: await read(agent, path),
          isGuest: flags.guest,
        })),
      ),
    memberVoteCommand("rekey", "replace a household's key, keeping its account")
      .argument("<member>", "name or address")
      .argument("<enrolment>", "enrolment.cbor with the new key")
      .action((member: string, path: string, flags: MemberVoteFlags) =>
        propose(flags, async (agent) => ({ kind: "rekey", member, enrolment: await read(agent, path) })),
      ),
  ];
}

function majority(propose: Propose): Command {
  return memberVoteCommand("majority", "change the required majority")
    .argument("<fraction>", MAJORITY_HELP)
    .option(OPEN_FOR_OPTION[0], "how long a proposal stays open, such as 36h (default: unchanged)")
    .action((typed: string, flags: MemberVoteFlags & CouncilFlags) =>
      propose(flags, async (agent) => {
        const { intervalMs, constitution } = await withLedgerErrorCode(agent.votes());
        const wanted = constitutionOption(typed, flags.openFor, intervalMs);
        const { period } = flags.openFor === undefined ? constitution : wanted;
        return { kind: "share", constitution: { ...wanted, period } };
      }),
    );
}
