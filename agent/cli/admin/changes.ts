/** `edso changes`: lists the changes that a gateway has accepted, and withdraws, signs again or dismisses them. */

import { Command } from "commander";
import type { ChangesView, ChangeView } from "../../api/changes.ts";
import { planSigningAgain } from "../../app/admin/signAgain.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { currentWeek } from "../../config/policy/weeklyPrices.ts";
import { LocalTime, machineTimeZone } from "../../input/localTime.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { termLines } from "../shared/prices/tariffLines.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { print } from "../shared/terminal/print.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { withAdminKey } from "./adminKey.ts";
import { type AdminFlags, adminOf } from "./signing.ts";

type Flags = AgentFlags & { readonly all?: boolean };

/** Without `--all`, the text has this many of the changes that need no attention. */
const FINISHED_SHOWN = 10;

export function changesCommand(dependencies: CliDependencies): Command {
  const list = withAgentOptions(
    new Command("list"),
    "list the waiting, applied and refused changes (default)",
  )
    .option("--all", `show every finished change, not only the newest ${FINISHED_SHOWN}`)
    .action(async (flags: Flags) => {
      const view = await agentOf(flags, dependencies).changes();
      print(flags, dependencies, view, () => listText(view, flags, dependencies));
    });
  const sign = withAdminKey(withAgentOptions(new Command("sign"), "sign refused changes again"))
    .argument("[id...]", "ids of refused changes")
    .option("--all", "sign every refused change that has not been dismissed")
    .option("--yes", "sign without asking")
    .action((ids: string[], flags: Flags & AdminFlags) => signAgain(ids, flags, dependencies));
  const dismiss = withAgentOptions(new Command("dismiss"), "end the notice about refused changes")
    .argument("[id...]", "ids of refused changes")
    .option("--all", "dismiss every refused change")
    .action(async (typed: string[], flags: Flags) => {
      const ids = await chosenIds(typed, flags, dependencies, () => true);
      const view = await agentOf(flags, dependencies).markChangesSeen({ ids });
      print(
        flags,
        dependencies,
        view,
        ({ changes }) => changesText(changes, dependencies) || "There is no refused change to dismiss.\n",
      );
    });
  return new Command()
    .addCommand(list, { isDefault: true })
    .addCommand(sign)
    .addCommand(dismiss)
    .addCommand(withdrawCommand(dependencies));
}

function withdrawCommand(dependencies: CliDependencies): Command {
  return withAgentOptions(
    new Command("withdraw"),
    "withdraw the waiting changes that are not sent yet",
  ).action(async (flags: Flags) => {
    const view = await agentOf(flags, dependencies).withdrawChanges();
    print(
      flags,
      dependencies,
      view,
      ({ changes }) =>
        `${changesText(changes, dependencies)}Changes withdrawn: ${changes.length}. Those that were already sent for the next block cannot be withdrawn.\n`,
    );
  });
}

async function signAgain(
  typed: readonly string[],
  flags: Flags & AdminFlags,
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal } = dependencies;
  const ids = await chosenIds(typed, flags, dependencies, ({ canSignAgain }) => canSignAgain);
  const schema = "edso.changes/1";
  if (ids.length === 0)
    return print(
      flags,
      dependencies,
      { schema, changes: [] },
      () => "There is no refused change that can be signed again.\n",
    );
  const { admin, context, charter } = await adminOf(flags, dependencies);
  const plan = await planSigningAgain(agentOf(flags, dependencies), context, ids);
  const nameOf = (id: string) => charter.members.find(({ address }) => address === id)?.name ?? id;
  const lines = plan.contents.flatMap((content, at) => {
    if (content.kind !== "policy") return plan.shown[at] ?? [];
    const { policy } = content.signed;
    const week = currentWeek(
      policy,
      policy.from,
      new LocalTime(policy.tariff?.timeZone ?? "UTC"),
      plan.street.intervalMs,
    );
    return [plan.shown[at] ?? "", ...termLines({ policy, week }, { ...plan.street, nameOf })];
  });
  const shown = lines.map((line) => `  ${escapeControls(line)}\n`).join("");
  if (flags.json !== true)
    terminal.out(wrapped(`signing again for ${context.genesis.microgridId}:\n${shown}`, terminal.columns));
  if (!(await isConfirmed(terminal, "Sign this?", flags)))
    throw new AppError("SIGNING_UNCONFIRMED", { why: "the answer was not yes" });
  const changes = await plan.commit(admin);
  print(flags, dependencies, { schema, changes }, () => changesText(changes, dependencies));
}

/** Returns the typed ids, or with `--all` those of the refused changes that nobody has dismissed. */
async function chosenIds(
  typed: readonly string[],
  flags: Flags,
  dependencies: CliDependencies,
  isWanted: (change: ChangeView) => boolean,
): Promise<readonly string[]> {
  const fix = "`edso changes` shows the id at the start of each change";
  if ((flags.all === true) === typed.length > 0)
    throw usageError("give either the ids of changes or --all", fix);
  const wrong = typed.find((id) => !/^[0-9a-f]{8}$/i.test(id));
  if (wrong !== undefined) throw usageError(`${JSON.stringify(wrong)} is not the id of a change`, fix);
  if (typed.length > 0) return typed.map((id) => id.toLowerCase());
  const { changes } = await agentOf(flags, dependencies).changes();
  return changes.filter((change) => needsAttention(change) && isWanted(change)).map(({ id }) => id);
}

function listText({ changes }: ChangesView, flags: Flags, dependencies: CliDependencies): string {
  if (changes.length === 0) return "This gateway has accepted no changes yet.\n";
  const refused = changes.filter(needsAttention);
  const waiting = changes.filter(({ state }) => state === "waiting");
  const finished = changes.filter((change) => change.state !== "waiting" && !needsAttention(change));
  const shown = flags.all === true ? finished : finished.slice(-FINISHED_SHOWN);
  return [
    shown.length < finished.length &&
      `Older changes are left out (${finished.length - shown.length}); --all shows them.\n`,
    changesText([...shown, ...waiting, ...refused], dependencies),
    refused.some(({ canSignAgain }) => canSignAgain) &&
      "To sign a refused change again, run `edso changes sign ID` with the GridAdmin's key.\n",
    refused.length > 0 && "To end the notice about a change, run `edso changes dismiss ID`.\n",
  ]
    .filter(Boolean)
    .join("");
}

function changesText(changes: readonly ChangeView[], { env }: CliDependencies): string {
  const time = new LocalTime(machineTimeZone(env));
  const timeText = (at: string) => time.textOf(Date.parse(at));
  const linesOf = (change: ChangeView) => {
    const { id, state, what, signer, sequence, height, expectedAt, code } = change;
    const facts = [
      `transaction ${sequence} of ${signer === "grid-admin" ? "the GridAdmin" : signer}`,
      `accepted ${timeText(change.acceptedAt)}`,
      height !== null && `block ${height}`,
      expectedAt !== null && `expected ${timeText(expectedAt)}`,
      change.isSeen && (change.isSignedAgain ? "repeated" : "dismissed"),
    ];
    const [first, ...steps] = change.kind === "accounts" ? what.split("; ") : [what];
    return [
      `${id}  ${state}  ${first}`,
      ...steps.map((step) => `${" ".repeat(`${id}  ${state}  `.length)}${step}`),
      `  ${facts.filter(Boolean).join(", ")}`,
      ...(code === null ? [] : [`  why:  ${change.why} (${code})`]),
      ...(code === null || change.isSeen ? [] : [`  next: ${change.next}`]),
    ];
  };
  return changes
    .flatMap(linesOf)
    .map((line) => `${escapeControls(line)}\n`)
    .join("");
}

function needsAttention({ state, code, isSeen }: ChangeView): boolean {
  return (state === "refused" || code === "CHANGE_DOUBLED") && !isSeen;
}
