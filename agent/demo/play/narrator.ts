/** Follows one button at a time, until the street has settled its outcome. */

import type { LocalApi } from "../../api/endpoints.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { height } from "../../core/units.ts";
import type { Logger } from "../../ports/logger.ts";
import type { DemoAction, DemoStory } from "../../web/demo/demoRoutes.ts";
import { CheatingDso } from "./cheatingDso.ts";
import type { PlayableStreet } from "./history.ts";
import { type LoggedEvent, STORY_EVENTS, storyOf } from "./story.ts";

/** This is enough for eight gateways and the longest wait for late energy. */
const MAX_EVENTS = 200;

type Agent = Pick<LocalApi, "status" | "blocks">;
type Running = { action: DemoAction; height: number; formerDso: string; events: LoggedEvent[] };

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

  /** Returns a logger for a gateway, which also keeps the events that a story needs. */
  listenTo(gateway: string, logger: Logger): Logger {
    const noting =
      (level: "info" | "warn"): Logger["info"] =>
      (event, fields = {}) => {
        const events = this.#running?.events;
        if (events && events.length < MAX_EVENTS && STORY_EVENTS.has(event))
          events.push({ gateway, event, fields });
        logger[level](event, fields);
      };
    return { ...logger, info: noting("info"), warn: noting("warn") };
  }

  /** A button that is pressed before the previous one has its outcome continues the same story. */
  async begin(action: DemoAction, agent: Agent): Promise<void> {
    const { ledger, office } = await agent.status();
    const first = { height: ledger.height, formerDso: office?.dsoName ?? "", events: [] };
    this.#running = { ...(this.#running ?? first), action };
    this.story = null;
  }

  async finish(agent: Agent): Promise<void> {
    if (this.#running === null) return;
    const { ledger } = await agent.status();
    const stored = await agent.blocks({ from: height(this.#running.height + 1), to: height(ledger.height) });
    const blocks = (stored ?? []).flatMap(({ block }) => {
      const read = readBlock(block);
      return read.kind === "accept" ? [read.value] : [];
    });

    const [own] = [...this.#names.keys()] as [MemberId];
    const nameOf = (member: MemberId) => this.#names.get(member) ?? member;
    this.story = storyOf({ ...this.#running, blocks, forgery: this.cheat.take(), own, nameOf });
    this.#running = null;
  }
}
