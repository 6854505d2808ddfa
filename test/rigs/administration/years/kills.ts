/** The treasurer's command dies between two writes. The treasurer then looks at the history, and goes on from there. */
import type { HistoryView } from "../../../../agent/api/printed/booksHistory.ts";
import { dyingBefore } from "../../../support/accounts/dyingProcess.ts";
import { attempt, command, treasurerOf, type World } from "./world.ts";

/** No command of these small accounts makes more writes before its change is stored. */
const MOST_WRITES = 50;

/** Sometimes runs a command that dies. Returns the entry that it has added to the history, or null. */
export async function maybeKilled(
  world: World,
  args: readonly string[],
): Promise<HistoryView["entries"][number] | null> {
  const { mistakeDraw: draw, plan, today } = world;
  if (!plan.has("kills") || today >= plan.calmFrom || !draw.chance(0.25)) return null;
  const before = await newestEntry(world);
  const hasDied = await dyingBefore(draw.whole(1, MOST_WRITES), () => attempt(world, args));
  world.agents.noteEdit(treasurerOf(world));
  const after = await newestEntry(world);
  const added = after !== null && after.number !== before?.number ? after : null;
  if (hasDied) world.onEvent(`kill ${added ? "after" : "before"} the commit`, args.join(" "));
  return added;
}

export async function newestEntry(world: World): Promise<HistoryView["entries"][number] | null> {
  const run = await command(world, ["books", "history", "--count", "1", "--json"]);
  return (run?.json() as HistoryView | undefined)?.entries[0] ?? null;
}
