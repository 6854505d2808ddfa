import type { Instruction } from "../../../core/grid/instruction.ts";
import type { Policy } from "../../../core/membership/policy.ts";
import type { Signer } from "../../../ports/signer.ts";
import { RegionError } from "../../regionError.ts";
import { type Deployment, type DeploymentTerms, REASONS } from "../api.ts";
import { type Deployable, encodeDeployable, partySignBytes, transactionOf } from "../deployable.ts";
import { energyOf } from "../division.ts";
import {
  keyOmission,
  type LeftOut,
  MAX_BATCH,
  type Omission,
  omitted,
  type ReadyStreet,
  type Submission,
  toBase64,
} from "../signingApi.ts";
import { adminSignBytes, type StreetIdentity } from "../streetIdentity.ts";
import { batchesOf, everyStreet, type Session, shownName, signerWith, verifiedIdentity } from "./session.ts";

/** A verified street for which the session has the party's key. */
export type Target = {
  readonly street: string;
  readonly name: string;
  readonly identity: StreetIdentity;
  readonly number: number;
  readonly signer: Signer;
  /** Null if the GridAdmin signs later. */
  readonly admin: { readonly signer: Signer; readonly sequence: number } | null;
};

/** What is to be signed for a street. */
export type Draft = Target & { readonly content: Policy | Instruction };

/** The streets of a deployment. `served` are those that an earlier run of the same command has signed for. */
export type Collected<Planned> = {
  readonly deployment: number | null;
  readonly planned: readonly (Target & Planned)[];
  readonly served: { readonly streets: number; readonly energyWh: number };
  readonly leftOut: readonly LeftOut[];
};

/** Everything that a command will sign, and the lines that describe it. */
export type Plan = Collected<Pick<Draft, "content">> & {
  readonly terms: DeploymentTerms;
  readonly shown: readonly string[];
};

/** The result of a signing command. `deployment` is null if no street needed anything. */
export type Signed = {
  readonly deployment: Deployment | null;
  readonly shown: readonly string[];
  readonly leftOut: readonly LeftOut[];
};

/** Asks the service for the selected streets, verifies each, and plans it with `planFor`. */
export async function collectStreets<Planned extends object>(
  session: Session,
  terms: DeploymentTerms,
  planFor: (target: Target, facts: ReadyStreet) => Planned | Omission,
): Promise<Collected<Planned>> {
  const planned: (Target & Planned)[] = [];
  const leftOut: LeftOut[] = [];
  const served = { streets: 0, energyWh: 0 };
  let deployment: number | null = null;
  const read = async (after: string | null) => {
    const page = await session.service.candidates({ terms, selection: session.selection, after });
    deployment = page.deployment;
    return page;
  };
  for await (const one of everyStreet(read)) {
    if (one.kind === "served") {
      served.streets += 1;
      served.energyWh += one.shareWh;
      continue;
    }
    const target = one.kind === "ready" ? targetOf(session, one) : one;
    const result = "reason" in target ? target : { ...target, ...planFor(target, one as ReadyStreet) };
    if ("reason" in result)
      leftOut.push({ street: one.street, name: result.name, reason: result.reason, detail: result.detail });
    else planned.push(result);
  }
  planned.sort((one, other) => (one.name < other.name ? -1 : 1));
  return { deployment, planned, served, leftOut };
}

/**
 * Signs a plan and stores it in the service, a batch at a time. After an interruption, a new plan with the same
 * terms covers the remaining streets.
 *
 * @throws RegionError `DEPLOYMENT_NO_STREET`, and `DEPLOYMENT_INVALID` if the shares exceed the energy of the terms
 */
export async function submitPlan({ service, selection }: Session, plan: Plan): Promise<Signed> {
  const { terms, planned, shown } = plan;
  refuseEmpty(plan);
  if ("energyWh" in terms && plannedEnergy(plan) + plan.served.energyWh > terms.energyWh)
    throw new RegionError("DEPLOYMENT_INVALID", { why: `the shares exceed ${terms.energyWh} Wh` });
  const leftOut = [...plan.leftOut];
  const id = planned.length === 0 ? plan.deployment : (await service.open({ terms, selection })).deployment;
  if (id === null) return { deployment: null, shown, leftOut };
  for (const batch of batchesOf(planned, MAX_BATCH))
    leftOut.push(...(await service.submit(id, { streets: await Promise.all(batch.map(signDraft)) })).leftOut);
  for (const batch of batchesOf(plan.leftOut, MAX_BATCH))
    await service.submit(id, { streets: batch.map(({ name: _, ...omission }) => omission) });
  if (leftOut.length - plan.leftOut.length === planned.length) refuseEmpty({ ...plan, planned: [], leftOut });
  return { deployment: await service.deployment(id), shown, leftOut };
}

/** Returns the energy of all instructions in a plan. */
export function plannedEnergy({ planned }: Pick<Plan, "planned">): number {
  return planned.reduce((sum, { content }) => sum + ("spans" in content ? energyOf(content.spans) : 0), 0);
}

/** Returns the error for a command that has left out every street. */
export function noStreetError(leftOut: readonly LeftOut[]): RegionError {
  const reasons = [...new Set(leftOut.map(({ reason }) => REASONS[reason]))].join("; or ");
  const why =
    leftOut.length === 0 ? "the service listed no street" : `each street was left out, because ${reasons}`;
  const lacksDeficit = leftOut.some(({ reason }) => reason === "no-deficit");
  const advice = lacksDeficit && {
    fix: "ask the supplier to run `edso region deficit` for this period first",
  };
  return new RegionError("DEPLOYMENT_NO_STREET", { why, ...advice });
}

function refuseEmpty({ planned, served, leftOut }: Plan): void {
  if (planned.length + served.streets > 0 || leftOut.some(({ reason }) => reason === "unchanged")) return;
  throw noStreetError(leftOut);
}

function targetOf(session: Session, facts: ReadyStreet): Target | (Omission & { readonly name: string }) {
  const { street, number, sequence } = facts;
  const identity = verifiedIdentity(facts, session.selection);
  if (identity === null)
    return { name: facts.name, ...omitted("unverified", "the genesis is not that of a chosen street") };
  const name = shownName(facts, identity);
  const signer = signerWith(session.signers, facts.signerKey);
  if (signer === null) return { name, ...keyOmission(facts, facts.signerKey) };
  const admin = signerWith(session.admins, facts.gridAdminKey);
  return {
    street,
    name,
    identity,
    number,
    signer,
    admin: admin && sequence ? { signer: admin, sequence } : null,
  };
}

async function signDraft({ street, identity, content, signer, admin }: Draft): Promise<Submission> {
  const own = await signer.sign(partySignBytes(content, identity));
  const signed: Deployable =
    "kind" in content ? { word: content, signature: own } : { policy: content, signature: own };
  const signature = await admin?.signer.sign(
    adminSignBytes(identity, transactionOf(signed, admin.sequence, identity)),
  );
  return {
    street,
    content: toBase64(encodeDeployable(signed)),
    admin: admin && signature ? { sequence: admin.sequence, signature: toBase64(signature) } : null,
    ...(identity.isDelegated && { isDelegated: true }),
  };
}
