/** The treasurer leaves out a statement or opens an old copy, and edso must notice. */
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Payment } from "./bank.ts";
import { OFFICERS } from "./plan.ts";
import { attempt, signing, treasurerOf, type World } from "./world.ts";

/** The one row of the treasurer's private bank file. */
export const SALARY_CENTS = 240_000;

/** Copies a community's directory, as its guide advises. */
export async function keepCopy(world: World): Promise<void> {
  if (world.kind !== "community") return;
  const gateway = { ...treasurerOf(world), directory: join(world.directory, "old-copy") };
  await rm(gateway.directory, { recursive: true, force: true });
  await cp(treasurerOf(world).directory, gateway.directory, { recursive: true });
  world.oldCopy = { gateway, known: new Set(world.bank.payments) };
}

/** Opens a statement in the old copy. It must warn if the statement names an order that was made after it. */
export async function tryOldCopy(world: World, path: string, listed: readonly Payment[]): Promise<void> {
  const { oldCopy, audit } = world;
  // The officers are members in every copy.
  const isOrder = ({ kind, party }: Payment) =>
    (kind === "debit" || kind === "payout") && party.home < OFFICERS;
  if (
    oldCopy === null ||
    !listed.some((one) => isOrder(one) && !oldCopy.known.has(one) && !audit.imported.has(one))
  )
    return;
  world.oldCopy = null;
  world.onEvent("mistake old copy", path);
  const { error } = await attempt(world, ["pay", path, "--preview", ...signing(world)], oldCopy.gateway);
  if (!error.includes("old copy")) world.report("import", `the old copy did not warn of ${path}: ${error}`);
}

/** The review must name a missing statement exactly while money has moved between two imported ones. */
export async function checkGap(world: World, isMissing: boolean): Promise<void> {
  const { out } = await attempt(world, ["books", "review", "--json"]);
  // Until the treasurer undoes the file of another bank account, the review rightly reports its row too.
  const isGap = ({ kind, cents }: { kind: string; cents: number }) =>
    kind === "missing-statement" && cents !== SALARY_CENTS;
  if (JSON.parse(out).findings.some(isGap) !== isMissing)
    world.report("books", `a statement is ${isMissing ? "" : "not "}missing, but the review says ${out}`);
}
