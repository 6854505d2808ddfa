/** The GridAdmin's step: verifies what the Regulator and the supplier have signed, and signs its transactions. */
import { termLines } from "../../../cli/shared/prices/tariffLines.ts";
import { beginText, instructionLines } from "../../../cli/shared/terminal/instructionLines.ts";
import { currentWeek } from "../../../config/policy/weeklyPrices.ts";
import { fromHex } from "../../../core/bytes.ts";
import { kwhText } from "../../../core/units.ts";
import { LocalTime } from "../../../input/localTime.ts";
import type { Signer } from "../../../ports/signer.ts";
import { type Deployable, isSignedBy, readDeployable, spansOf, transactionOf } from "../deployable.ts";
import { energyOf } from "../division.ts";
import {
  fromBase64,
  keyOmission,
  type LeftOut,
  MAX_BATCH,
  type Omission,
  omitted,
  toBase64,
  type UndeployedStreet,
} from "../signingApi.ts";
import { adminSignBytes, type StreetIdentity } from "../streetIdentity.ts";
import { noStreetError } from "./plan.ts";
import {
  batchesOf,
  everyStreet,
  groupedLines,
  type Session,
  shownName,
  signerWith,
  streetCount,
  verifiedIdentity,
} from "./session.ts";

type StreetDraft = {
  readonly street: string;
  readonly name: string;
  readonly identity: StreetIdentity;
  readonly admin: Signer;
  readonly entries: readonly {
    readonly deployment: number;
    readonly sequence: number;
    readonly content: Deployable;
  }[];
};

/** Everything that the GridAdmin will sign, and the lines that describe it. */
export type DeployPlan = {
  readonly planned: readonly StreetDraft[];
  readonly shown: readonly string[];
  readonly leftOut: readonly LeftOut[];
};

/** The result of the GridAdmin's step. `streets` counts those whose transactions the service now offers. */
export type Deployed = Omit<DeployPlan, "planned"> & { readonly streets: number };

/** Collects what waits for the GridAdmin's signature in the selected streets. */
export async function planDeploying(session: Session): Promise<DeployPlan> {
  const { service, selection, settings } = session;
  const planned: StreetDraft[] = [];
  const leftOut: LeftOut[] = [];
  for await (const one of everyStreet((after) => service.undeployed({ selection, after }))) {
    const draft = draftOf(session, one);
    if ("reason" in draft) leftOut.push({ street: one.street, name: one.name, ...draft });
    else planned.push(draft);
  }
  const time = new LocalTime(settings.timeZone);
  const described = planned.flatMap(({ name, identity, entries }) =>
    entries.map(({ deployment, content }) => {
      const [title, ...rest] = contentLines(content, identity, time, settings.currency);
      return { deployment, name, lines: [`deployment ${deployment}, ${title}`, ...rest] };
    }),
  );
  described.sort((one, other) => one.deployment - other.deployment || (one.name < other.name ? -1 : 1));
  return { planned, leftOut, shown: [...groupedLines(described), ...sumLines(planned)] };
}

/**
 * Signs the transactions and stores them in the service. After an interruption, a new plan covers the rest.
 *
 * @throws RegionError `DEPLOYMENT_NO_STREET` if something waits, but nothing was deployed
 */
export async function submitDeploying({ service }: Session, plan: DeployPlan): Promise<Deployed> {
  const failed: LeftOut[] = [];
  for (const batch of batchesOf(plan.planned, MAX_BATCH))
    failed.push(...(await service.deploy({ streets: await Promise.all(batch.map(signStreet)) })).leftOut);
  const streets = plan.planned.length - failed.length;
  const leftOut = [...plan.leftOut, ...failed];
  if (streets === 0 && leftOut.length > 0) throw noStreetError(leftOut);
  return { streets, shown: plan.shown, leftOut };
}

/** Adds up the signed shares of each deficit and request, because nobody can check thousands of them one by one. */
function sumLines(planned: readonly StreetDraft[]): readonly string[] {
  const sums = new Map<string, { readonly streets: number; readonly energyWh: number }>();
  for (const { deployment, content } of planned.flatMap(({ entries }) => entries)) {
    const spans = spansOf(content);
    if (spans === null) continue;
    const isRequest = "word" in content && content.word.kind === "call";
    const title = `deployment ${deployment} ${isRequest ? "requests" : "declares a deficit of"}`;
    const { streets = 0, energyWh = 0 } = sums.get(title) ?? {};
    sums.set(title, { streets: streets + 1, energyWh: energyWh + energyOf(spans) });
  }
  return [...sums].map(
    ([title, sum]) => `${title} ${kwhText(sum.energyWh)} kWh in ${streetCount(sum.streets)}`,
  );
}

function draftOf(session: Session, facts: UndeployedStreet): StreetDraft | Omission {
  if (facts.obstacle !== null) return omitted(facts.obstacle);
  const identity = verifiedIdentity(facts, session.selection);
  if (identity === null) return omitted("unverified", "the genesis is not that of a chosen street");
  const admin = signerWith(session.admins, facts.gridAdminKey);
  if (admin === null) return keyOmission(facts, facts.gridAdminKey);
  // Nothing proves the delegated Regulator's key here, but the street refuses the signature of any other.
  const first =
    identity.isDelegated && facts.regulatorKey ? fromHex(facts.regulatorKey) : identity.regulatorKey;
  const regulators = [first, admin.publicKey, ...session.regulatorKeys];
  const entries = [];
  for (const [place, { deployment, kind, content: text }] of facts.entries.entries()) {
    const content = readDeployable(kind, fromBase64(text));
    // Nothing proves the supplier's key here. The street refuses a deficit that another key has signed.
    const keys = kind === "deficit" ? facts.supplierKeys.map(fromHex) : regulators;
    if (content === null || !keys.some((key) => isSignedBy(content, key, identity, session.verify)))
      return omitted(
        "unverified",
        `an unknown key signed deployment ${deployment}; if the Regulator has a successor, add --regulator-key`,
      );
    entries.push({ deployment, content, sequence: facts.sequence + place });
  }
  return { street: facts.street, name: shownName(facts, identity), identity, admin, entries };
}

function contentLines(content: Deployable, street: StreetIdentity, time: LocalTime, currency: string) {
  const clock = { time, intervalMs: street.intervalMs };
  if ("word" in content) return instructionLines(content.word, clock, currency);
  const { policy } = content;
  return [
    `policy ${policy.version}, from ${beginText(policy.from, clock)} (${time.zone})`,
    ...termLines(
      { policy, week: currentWeek(policy, policy.from, time, street.intervalMs) },
      { ...street, isSite: false },
    ),
  ];
}

async function signStreet({ street, identity, admin, entries }: StreetDraft) {
  const signed = entries.map(async ({ deployment, sequence, content }) => {
    const signature = await admin.sign(adminSignBytes(identity, transactionOf(content, sequence, identity)));
    return { deployment, sequence, signature: toBase64(signature) };
  });
  return { street, entries: await Promise.all(signed) };
}
