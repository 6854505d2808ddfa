/** The treasurer's SD card dies, and a deputy takes over. */
import { cp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SINCE } from "../../../../agent/core/membership/contracts.ts";
import { OWN_IBAN } from "./bank.ts";
import { attempt, command, signing, treasurerOf, type World } from "./world.ts";

export async function backUp(world: World): Promise<void> {
  await writeFile(join(world.directory, "passphrase"), "a long passphrase for the backup\n");
  await rm(join(world.directory, "backup"), { force: true });
  const full = world.kind === "site" ? ["--full"] : [];
  await command(world, ["backup", "--out", join(world.directory, "backup"), ...full, ...passphrase(world)]);
}

/** Restores a backup that may be months old. Where no neighbour holds a copy, the manual asks for a current one. */
export async function replaceCard(world: World): Promise<void> {
  if (!hasCopies(world)) await backUp(world);
  await rm(treasurerOf(world).directory, { recursive: true });
  await command(world, ["restore", join(world.directory, "backup"), ...passphrase(world)]);
  world.isLastBillAsked = world.kind === "street";
  if (hasCopies(world)) await takeOver(world);
}

export async function handOver(world: World): Promise<void> {
  if (world.kind === "community") return moveCommunity(world);
  if (!hasCopies(world)) return;
  const former = treasurerOf(world);
  world.gateways = world.gateways.toReversed();
  await takeOver(world);
  const { error } = await attempt(world, ["street", "recipient", "0001", "--name", "Somebody Else"], former);
  if (!error.includes("TREASURER_OTHER"))
    world.report("command", `the former treasurer was not refused: ${error}`);
}

async function moveCommunity(world: World): Promise<void> {
  const former = treasurerOf(world);
  await command(world, ["community", "hand-over"]);
  world.gateways = world.gateways.toReversed();
  await cp(former.directory, treasurerOf(world).directory, { recursive: true });
  await command(world, ["community", "take-over"]);
  const { error } = await attempt(world, ["community", "payment", "1", "--paid-in", "5", "--yes"], former);
  if (!error.includes("COMMUNITY_HANDED_OVER"))
    world.report("command", `the old copy was not refused: ${error}`);
}

async function takeOver(world: World): Promise<void> {
  await command(world, ["street", "treasurer", "take-over", "--accept-iban", OWN_IBAN, ...signing(world)]);
  await world.ledger.settleUntil(world.ledger.state.nextInterval + 1);
}

function hasCopies({ kind, protocolVersion }: World): boolean {
  return kind === "street" && protocolVersion >= SINCE.treasurer;
}

function passphrase({ directory }: World): readonly string[] {
  return ["--passphrase-file", join(directory, "passphrase")];
}
