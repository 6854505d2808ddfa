/** `edso admin upgrade`: moves the street of a running gateway to the newest protocol version, in one step. */

import { Command } from "commander";
import type { TransactionView } from "../../api/governance.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { freeSequenceOf, submitChanges } from "../../app/admin/submitChanges.ts";
import { AppError } from "../../app/failures/appError.ts";
import { waitingTransactions } from "../../app/prices/tariffStreet.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { toHex } from "../../core/bytes.ts";
import type { Transaction } from "../../core/ledger/state/transaction.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import { height } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import { submitAndReport } from "../gateway/submit.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type AdminKeyFlags, loadAdminKey, withAdminKey } from "./adminKey.ts";
import { type SubmitFlags, withSubmitOptions } from "./confirmAndSubmit.ts";

type Flags = GatewayFlags & AdminKeyFlags & SubmitFlags;

export function upgradeCommand(dependencies: CliDependencies): Command {
  return withSubmitOptions(withAdminKey(withGateway(new Command("upgrade"))))
    .description("upgrade a running street to the newest protocol version")
    .action((flags: Flags) => upgrade(flags, dependencies));
}

async function upgrade(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const agent = agentOf(flags, dependencies);
  const streetInfo = await agent.charter();
  if (streetInfo.rules.known < NEWEST_PROTOCOL_VERSION)
    throw new AppError("UPGRADE_GATEWAYS_OLD", {
      why: `the running agent only supports protocol version ${streetInfo.rules.known}`,
      fix: "restart the agent with this release, and try again",
    });
  const done = alreadyDone(streetInfo, waitingTransactions(streetInfo));
  if (done !== null) return terminal.out(wrapped(`${done} Nothing was signed.\n`, terminal.columns));
  const { neighbours = [] } = await agent.status();
  const unheard = gatewaysOfUnknownVersion(streetInfo, new Set(neighbours.map(({ name }) => name)));
  const admin = await gridAdminOf(streetInfo, flags, dependencies);
  terminal.out(wrapped(announcement(streetInfo, unheard), terminal.columns));
  if (!(await isConfirmed(terminal, "Sign this?", flags)))
    throw new AppError("UPGRADE_UNCONFIRMED", { why: "the answer was not yes" });
  const send = () => submitUpgrade(admin, streetInfo, flags, dependencies);
  await submitAndReport(flags, dependencies, send, "upgrade");
  terminal.out(
    wrapped(
      "`edso status` shows the new version on its `protocol` line once a quorum has adopted it.\n",
      terminal.columns,
    ),
  );
}

/** Returns why no upgrade needs to be signed, or null if one does. */
function alreadyDone({ rules }: StreetInfoView, waiting: readonly Transaction[]): string | null {
  const { inForce, coming, known } = rules;
  if (inForce.edition >= known) return `The street already uses protocol version ${inForce.edition}.`;
  if (coming !== null && coming.edition >= known)
    return `The upgrade to protocol version ${coming.edition} is already scheduled for block ${coming.fromHeight}.`;
  return waiting.some(({ content }) => content.kind === "rules")
    ? "The upgrade is already waiting for a block."
    : null;
}

/**
 * Returns the other gateways whose protocol version is not known from a recent reading, such as a witness.
 *
 * @throws AppError `UPGRADE_GATEWAYS_OLD` if a gateway reports that it does not support the new version
 */
function gatewaysOfUnknownVersion(
  { members, rules }: StreetInfoView,
  neighbours: ReadonlySet<string>,
): readonly string[] {
  const others = members.filter(({ name }) => neighbours.has(name));
  const old = others.filter(({ knows }) => knows !== null && knows < rules.known).map(({ name }) => name);
  if (old.length > 0)
    throw new AppError("UPGRADE_GATEWAYS_OLD", {
      why: `these gateways do not support protocol version ${rules.known} yet: ${old.join(", ")}`,
    });
  return others.filter(({ knows }) => knows === null).map(({ name }) => name);
}

async function gridAdminOf(
  { gridAdmin }: StreetInfoView,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<Identity> {
  const { dataDirectory } = placesOf(flags, dependencies);
  const { identity: admin, place } = await loadAdminKey(flags, dataDirectory, dependencies);
  if (toHex(admin.publicKey) === gridAdmin.key) return admin;
  throw new AppError("ADMIN_KEYS_OTHER", {
    why: `${place} does not contain the key of this street's GridAdmin`,
    fix: "use the GridAdmin key that `edso street-info` shows",
  });
}

function announcement({ rules }: StreetInfoView, unheard: readonly string[]): string {
  return [
    `The street will move from protocol version ${rules.inForce.edition} to ${rules.known}. Settled blocks do not change.`,
    "This cannot be undone, and the gateways cannot return to a release without that version.",
    ...(unheard.length === 0
      ? []
      : [`The version of these gateways is not known; check that they are updated: ${unheard.join(", ")}.`]),
    "",
  ].join("\n");
}

async function submitUpgrade(
  admin: Identity,
  streetInfo: StreetInfoView,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<TransactionView> {
  const context = await readGenesisFile(placesOf(flags, dependencies).genesisFile, dependencies.verify);
  const overtaken = (cause: unknown) => new AppError("UPGRADE_WAITING", {}, cause);
  const [view] = await submitChanges(
    { agent: agentOf(flags, dependencies), context, admin, sequence: freeSequenceOf(streetInfo), overtaken },
    [{ kind: "rules", edition: streetInfo.rules.known, from: height(streetInfo.height + 1) }],
  );
  return view as TransactionView;
}
