/** `edso admin admit|revoke|rekey|reinstate`: signs a change to the roster. */

import { Command } from "commander";
import { type LowerTolerance, leavingMembers, toleranceWithout } from "../../app/admin/lowerTolerance.ts";
import { ledgerOf } from "../../app/admin/signingStreet.ts";
import { soleRoles } from "../../app/admin/soleRoles.ts";
import { headState } from "../../app/ledger/reader/states.ts";
import { enrolmentOnLedger } from "../../core/membership/aliases.ts";
import { type Enrolment, enrolledMember } from "../../core/membership/enrolment.ts";
import { keepsKey, type RosterChange } from "../../core/membership/rosterDelta.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { readEnrolmentFile } from "../shared/options/signedInputFiles.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { openGapLines } from "./closeGap.ts";
import {
  type AdminFlags,
  type AdminSigning,
  adminOf,
  memberOf,
  signDecision,
  withSigning,
} from "./signing.ts";
import { soleRoleLines } from "./soleRoleLines.ts";

type Flags = AdminFlags & { readonly guest?: boolean };

/** Only the old gateway and its backup have the household's statement archives. */
const STATEMENT_LINES = [
  "statements The new gateway will lack those that are older than the street's retention.",
  "           Ask the household to save them first, under Money or with `edso statement --csv`.",
  "           The neighbours keep the old gateway's backup for another 60 days.",
];

export function admitCommand(dependencies: CliDependencies): Command {
  const command = new Command("admit")
    .description("add a household to a running street")
    .argument("<enrolment>", "the household's enrolment.cbor")
    .option("--guest", "meter and settle the household, but give it no consensus vote");
  return withSigning(command).action(async (path: string, flags: Flags) => {
    const signing = await adminOf(flags, dependencies);
    const enrolled = await readEnrolmentFile(path, signing.context.genesis.microgridId, dependencies.verify);
    if (flags.json !== true) warnIfAlreadyMember(enrolled, signing);
    const isVoter = flags.guest !== true;
    await signChange({ kind: "admit", enrolment: enrolled, isVoter }, signing);
  });
}

export function rekeyCommand(dependencies: CliDependencies): Command {
  return withSigning(new Command("rekey"))
    .description("replace a household's key, keeping its account")
    .argument("<member>", "name or address")
    .argument("<enrolment>", "enrolment.cbor with the new key")
    .action(async (name: string, path: string, flags: Flags) => {
      const signing = await adminOf(flags, dependencies);
      const enrolled = await readEnrolmentFile(
        path,
        signing.context.genesis.microgridId,
        dependencies.verify,
      );
      const member = memberOf(signing.charter, name).id;
      await signChange({ kind: "rekey", member, enrolment: enrolled }, signing);
    });
}

export function revokeCommand(dependencies: CliDependencies): Command {
  return withSigning(new Command("revoke"))
    .description("remove a household from the street")
    .argument("<member>", "name or address")
    .action(async (name: string, flags: Flags) => {
      const signing = await adminOf(flags, dependencies);
      const member = memberOf(signing.charter, name).id;
      await signChange({ kind: "revoke", member }, signing);
    });
}

export function reinstateCommand(dependencies: CliDependencies): Command {
  return withSigning(new Command("reinstate"))
    .description("make a guest or a suspended voter a voter")
    .argument("<member>", "name or address")
    .action(async (name: string, flags: Flags) => {
      const signing = await adminOf(flags, dependencies);
      const member = memberOf(signing.charter, name).id;
      await signChange({ kind: "reinstate", member }, signing);
    });
}

async function signChange(
  change: Exclude<RosterChange, { kind: "points" }>,
  signing: AdminSigning,
): Promise<void> {
  const whom =
    change.kind === "admit"
      ? change.isVoter
        ? "as a voter"
        : "as a guest"
      : memberOf(signing.charter, change.member).shown;
  const losses = change.kind === "revoke" ? await reviewDeparture(signing, change.member) : [];
  await signDecision(signing, {
    content: {
      kind: "roster",
      change:
        "enrolment" in change
          ? { ...change, enrolment: enrolmentOnLedger(signing.context.genesis, change.enrolment) }
          : change,
    },
    what: change.kind,
    shown: [
      `${change.kind.padEnd(10)} ${whom}`,
      ...("enrolment" in change ? enrolmentLines(change.enrolment) : []),
      ...(change.kind === "revoke" || change.kind === "rekey"
        ? openGapLines(signing.charter, change.member)
        : []),
      ...(change.kind === "rekey" && !keepsKey(change) ? STATEMENT_LINES : []),
      ...losses,
    ],
    outcome: "it takes effect two blocks after it is included, or, with member voting, after it is approved",
  });
}

function enrolmentLines({ body }: Enrolment): readonly string[] {
  return [
    `name       ${body.name}, in area ${body.area}`,
    `address    ${enrolledMember(body)} (check that the gateway shows the same)`,
    `rating     ${body.connectionRatingW} W`,
    ...body.meters.map(
      ({ serial, role, fuel }) => `meter      ${serial}, ${role}${fuel === null ? "" : ` (${fuel})`}`,
    ),
    ...body.addresses.map((address) => `network    ${address}`),
  ];
}

/** Warns of a lower tolerance, and returns the lines that show the signer what only this member provides. */
async function reviewDeparture(signing: AdminSigning, member: string): Promise<readonly string[]> {
  const { charter, context, gateway, flags } = signing;
  // A state that cannot be read must not prevent a revocation.
  const state = gateway && (await headState({ source: ledgerOf(gateway), context }).catch(() => null));
  const lower = toleranceWithout(charter.members, member, leavingMembers(state, gateway?.waiting ?? []));
  if (lower !== null && flags.json !== true) warnOfLowerTolerance(signing, lower);

  if (gateway === null) return [];
  const status = await gateway.agent.status();
  const name = charter.members.find(({ address }) => address === member)?.name ?? member;
  const roles = soleRoles({ status, ledger: state && { genesis: context.genesis, state } }, name, member);
  return soleRoleLines(roles, name).map((line) => `warning    ${line}`);
}

/** Warns that removing a voter lowers the number of offline or Byzantine gateways that the street tolerates. */
function warnOfLowerTolerance({ charter, terminal }: AdminSigning, lower: LowerTolerance): void {
  terminal.error(
    wrapped(
      `edso: warning: according to ${charter.source}, the number of ${lower.isOffline ? "offline" : "faulty or malicious"} gateways that the street tolerates falls from ${lower.before} (${lower.voters} voters) to ${lower.after} (${lower.voters - 1} voters)\n`,
      terminal.columns,
    ),
  );
}

/**
 * Warns if the household already seems to be a member. This is not an error, because the genesis does not
 * show who has left since.
 */
function warnIfAlreadyMember({ body }: Enrolment, { charter, terminal }: AdminSigning): void {
  const known = charter.members.find(
    ({ name, address }) => name === body.name || address === enrolledMember(body),
  );
  if (known !== undefined)
    terminal.error(
      wrapped(
        `edso: warning: ${known.name} is already a member according to ${charter.source}; a member cannot be admitted twice\n`,
        terminal.columns,
      ),
    );
}
