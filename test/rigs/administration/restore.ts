/** A street whose gateways are restored from backups of any age, also a founder's from before its neighbours. */
import { copyFile, mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { LEDGER_EXPORT } from "../../../agent/app/backup/fullContents.ts";
import { restoreHistory } from "../../../agent/app/backup/restoreHistory.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { readExportItems } from "../../../agent/app/ledger/exportFormat.ts";
import { CHANGES_FILE_NAME } from "../../../agent/config/stored/changeFile.ts";
import { newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { emptyVoteJournalDisk } from "../../support/fakes/memoryVoteJournal.ts";
import type { StreetGateway } from "../../support/streets/memoryStreet.ts";
import { blocksFile, loseVoteJournal } from "../../support/streets/recovery.ts";
import { writeHome } from "./homes.ts";
import { INCIDENTS } from "./incidents.ts";
import { type Told, toldBy } from "./model.ts";
import { OPERATIONS, type Setting, type User } from "./operations.ts";
import type { Scenario } from "./scenario.ts";

/** A repaired street fetches its missing blocks and signs a new one within this many intervals, if it can. */
const CATCH_UP_INTERVALS = 12;

export function restoreScenario(setting: Setting): Scenario {
  /** The exported ledgers of each gateway's backups, oldest first. */
  const backups = new Map<string, { readonly blocks: Uint8Array; readonly height: number }[]>();
  /** The user says yes to being alone unless it has founded the street with others, or has tried to admit a home. */
  let hasNeighbours = setting.plan.founders > 1;
  const backUp = async ({ street, gateway: { name } }: User) => {
    const { storeDisk } = street.memory.gateway(name);
    const made = { blocks: blocksFile(storeDisk), height: storeDisk.blocks.length };
    backups.set(name, [...(backups.get(name) ?? []), made]);
    return { labels: [], error: null };
  };
  const restoreAny = async (user: User) => {
    const own = backups.get(user.gateway.name) ?? [];
    const blocks = (user.draw.chance(0.5) ? own[0] : user.draw.one(own))?.blocks;
    return blocks === undefined || holdsOnlyCopy(user) ? null : restore(user, blocks);
  };
  const admit = async (user: User) => {
    hasNeighbours = true;
    return admitVoter(user);
  };
  /** As the confirmation says, the user then discards the newer backups, whose blocks are given up. */
  const confirmAlone = async ({ street, gateway }: User) => {
    if (hasNeighbours) return null;
    const { name } = gateway;
    const { length } = street.memory.gateway(name).storeDisk.blocks;
    const told = toldBy(await gateway.edso("recover alone --yes"));
    if (told.error === null)
      backups.set(name, backups.get(name)?.filter(({ height }) => height <= length) ?? []);
    return told;
  };
  return {
    discardsChanges: true,
    operationShare: 0.4,
    setup: [backUp],
    operations: [
      ...OPERATIONS.filter(({ name }) => name === "issue" || name === "prices"),
      { name: "backup", weight: 4, run: backUp },
      { name: "restore", weight: 3, run: restoreAny },
      { name: "admission", weight: 3, run: admit },
      { name: "confirmation of being alone", weight: 6, run: confirmAlone },
    ],
    incidents: INCIDENTS,
    observe: async () => checkOneHistory(setting),
    finish: () => checkCatchingUp(setting),
  };
}

async function admitVoter({ street, gateway }: User): Promise<Told | null> {
  const [name] = street.newcomers;
  if (name === undefined) return null;
  const run = await gateway.sign(`admin admit ${await writeHome(street.root, name)}`);
  street.newcomers.shift();
  await street.switchOn([name]);
  return toldBy(run, `admit ${name}`);
}

/** The rig restores the current genesis, so another gateway must have the blocks on which a recovery has built it. */
function holdsOnlyCopy({ street, gateway }: User): boolean {
  const { context } = street.memory;
  const others = [...street.installed].filter((name) => name !== gateway.name);
  const heights = others.map((name) => street.memory.gateway(name).storeDisk.blocks.length);
  return Math.max(0, ...heights) < (newestEpoch(context).recovery?.head.height ?? 0);
}

/** Replaces a gateway's disks by empty ones, which the step of the wizard and of `edso restore` then fills. */
async function restore({ street, gateway }: User, blocks: Uint8Array): Promise<Told> {
  const disks = street.memory.gateway(gateway.name);
  gateway.powerFailure = null;
  await street.cutPower([gateway.name]);
  await street.pass(0.01);
  erase(disks);
  await rm(join(gateway.directory, CHANGES_FILE_NAME), { force: true });
  const directory = street.newPath();
  await mkdir(directory);
  await copyFile(genesisPath(gateway.directory), genesisPath(directory));
  await writeFile(join(directory, LEDGER_EXPORT), blocks);
  async function* pieces() {
    yield blocks;
  }
  await restoreHistory(
    directory,
    {
      verify: street.memory.context.voters.verify,
      createVoteJournal: async () => {},
      openStore: async () => memoryStore(disks.storeDisk),
      readExport: (path) => readExportItems(path, pieces()),
    },
    new AbortController().signal,
  );
  loseVoteJournal(disks);
  return { labels: [], error: null };
}

function erase({ storeDisk, voteDisk, outboxDisk, transactionDisk }: StreetGateway): void {
  for (const field of Object.keys(storeDisk)) Reflect.deleteProperty(storeDisk, field);
  Object.assign(storeDisk, { blocks: [], state: new Uint8Array() });
  Object.assign(voteDisk, emptyVoteJournalDisk());
  for (const disk of [outboxDisk, transactionDisk]) Object.assign(disk, emptyOutboxDisk());
}

/** Compares the blocks on all disks. A block that existed only on a replaced disk is lost, and may be signed again. */
function checkOneHistory({ street, model }: Setting): void {
  const longest = street.longestChain().blocks;
  for (const name of street.installed) {
    const { blocks } = street.memory.gateway(name).storeDisk;
    const other = blocks.find(
      (block, at) => block && longest[at] && block.blockHash !== longest[at].blockHash,
    );
    if (other) model.report("fork", `${name} has another block ${other.height} than a neighbour`);
  }
}

/** Every voter must fetch the blocks that it has lost, without a recovery. */
async function checkCatchingUp(setting: Setting): Promise<void> {
  const { street, model } = setting;
  const { length } = street.longestChain().blocks;
  await street.pass(CATCH_UP_INTERVALS);
  checkOneHistory(setting);
  for (const name of await street.voters()) {
    const has = street.memory.gateway(name).storeDisk.blocks.length;
    if (street.installed.has(name) && has < length)
      model.report("left-behind", `${name} has ${has} of ${length} blocks`);
  }
}
