/** Follows one button at a time, until the street has settled its outcome. */

import { agentClient } from "../../adapters/http/client.ts";
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import { genesisPath } from "../../app/founding/ownGateway.ts";
import { readBlocks } from "../../app/ledger/reader/blocks.ts";
import { finalBlock } from "../../app/ledger/reader/finalBlock.ts";
import { agentSource } from "../../app/ledger/source.ts";
import { readOwnStreet } from "../../config/stored/directoryFiles.ts";
import type { FinalBlock } from "../../core/ledger/reports/difference.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { differenceFiles } from "../../history/totals/differenceFiles.ts";
import type { DemoAction, DemoStory } from "../../web/demo/demoRoutes.ts";
import type { GatewayPlace } from "../street/setup.ts";
import { CheatingDso } from "./cheatingDso.ts";
import type { PlayableStreet } from "./history.ts";
import type { DueBlock } from "./intervalEnd.ts";
import { type LoggedEvent, STORY_EVENTS, storyOf } from "./story.ts";

/** This is enough for eight gateways and several buttons in one story. */
const MAX_EVENTS = 200;

type Running = { action: DemoAction; height: number; firstDsos: Map<number, string>; events: LoggedEvent[] };

export class Narrator {
  readonly cheat: CheatingDso;
  story: DemoStory | null = null;
  /** The names of the homes. The visitor's is the first. */
  readonly #names: ReadonlyMap<MemberId, string>;
  #running: Running | null = null;

  constructor({ members }: PlayableStreet) {
    this.#names = new Map(members.map(({ body }) => [memberIdOf(body.publicKey), body.name]));
    this.cheat = new CheatingDso([...this.#names.keys()]);
  }

  /** The button whose outcome is not known yet. */
  get action(): DemoAction | null {
    return this.#running?.action ?? null;
  }

  /** A button that is pressed before the previous one has its outcome continues the same story. */
  begin(action: DemoAction, height: number): void {
    this.#running = { ...(this.#running ?? { height, firstDsos: new Map(), events: [] }), action };
    this.story = null;
  }

  /** Notes whose turn it is to build a block, which a block after a recall does not say. */
  expect({ height, candidates: [dso = ""] }: DueBlock): void {
    this.#running?.firstDsos.set(height, dso);
  }

  note(logged: LoggedEvent): void {
    const events = this.#running?.events;
    if (events && events.length < MAX_EVENTS && STORY_EVENTS.has(logged.event)) events.push(logged);
  }

  /** Tells the story from the ledger of a running gateway. */
  async finish(place: GatewayPlace): Promise<void> {
    if (this.#running === null) return;
    const blocks = await blocksAbove(this.#running.height, place);

    const [own] = [...this.#names.keys()] as [MemberId];
    const nameOf = (member: MemberId) => this.#names.get(member) ?? member;
    this.story = storyOf({ ...this.#running, blocks, forgery: this.cheat.take(), own, nameOf });
    this.#running = null;
  }
}

/** Reads a gateway's newest blocks with their final settlement, as its statements and bills do. */
export async function blocksAbove(
  height: number,
  { directory, socketPath }: Pick<GatewayPlace, "directory" | "socketPath">,
): Promise<readonly FinalBlock[]> {
  const paths = { genesisFile: genesisPath(directory), dataDirectory: directory };
  const context = await readOwnStreet(paths, nodeVerifier().verify);
  const source = { ...agentSource(agentClient(socketPath)), differences: differenceFiles(directory) };

  const blocks: FinalBlock[] = [];
  for await (const { block } of readBlocks(source, height + 1, (await source.head())?.height ?? 0))
    blocks.push(await finalBlock({ source, context }, block));
  return blocks;
}
