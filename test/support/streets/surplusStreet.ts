/**
 * A grid-tied street of real agents in memory, with the topic of the surplus signal. Its intervals take 5 s and
 * stand for 15 minutes, so the signal's durations are at their shortest.
 */
import type { SurplusApi } from "../../../agent/api/surplus.ts";
import type { Verdict } from "../../../agent/core/verdict.ts";
import type { SurplusChoices, SurplusConsentStore } from "../../../agent/ports/surplusConsent.ts";
import type { NoteValidator, SurplusTopic } from "../../../agent/ports/transport.ts";
import { wrappedTransport } from "../fakes/wrappedTransport.ts";
import { MemoryStreet, type StreetOptions } from "./memoryStreet.ts";

/** The power that a home generates and consumes. */
export type HomePowers = Readonly<Record<string, readonly [generatedW: number, consumedW: number]>>;

/** The settings of a {@link SurplusStreet}. */
export type SurplusStreetOptions = Partial<StreetOptions> & {
  /** The choices that each gateway's configuration sets. */
  readonly fixed?: Readonly<Record<string, SurplusConsentStore["fixed"]>>;
  /** Gateways of a release that does not know the topic. */
  readonly older?: readonly string[];
};

/** A second stands for three minutes, in which 20 W make 1 Wh. */
const W_PER_WH = 20;

/** Four gateways. A note reaches every gateway that has an open link with its author. */
export class SurplusStreet {
  readonly street: MemoryStreet;
  /** Every published note, with the name of its author. */
  readonly notes: { readonly from: string; readonly bytes: Uint8Array }[] = [];
  readonly #validators = new Map<string, NoteValidator | null>();
  readonly #stored = new Map<string, SurplusChoices>();
  readonly #older: readonly string[];

  constructor({ fixed = {}, older = [], ...options }: SurplusStreetOptions = {}) {
    this.#older = older;
    this.street = new MemoryStreet({
      gateways: 4,
      mode: "grid-tied",
      ...options,
      wrapTransport: (name, transport) =>
        older.includes(name) ? transport : wrappedTransport(transport, { surplusTopic: this.#topicOf(name) }),
      moreModules: (name) => ({
        surplusConsent: {
          fixed: fixed[name] ?? {},
          read: () => this.#stored.get(name) ?? { claims: false, sharesPower: false },
          keep: async (choices) => void this.#stored.set(name, choices),
        },
      }),
    });
  }

  surplus(name: string): SurplusApi {
    return this.street.gateway(name).agent.surplus;
  }

  /** Lets time pass at these powers. `each` runs before every second. */
  async run(seconds: number, powers: HomePowers, each: () => unknown = () => {}): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      await each();
      for (const { name, generation, consumption } of this.street.gateways) {
        const [generatedW, consumedW] = powers[name] ?? [0, 0];
        generation.show(-generatedW);
        consumption.show(consumedW);
        generation.add(Math.round(generatedW / W_PER_WH));
        consumption.add(Math.round(consumedW / W_PER_WH));
      }
      await this.street.clock.advance(1_000);
    }
  }

  /** Passes bytes to a gateway as a received note, and returns its verdict. */
  deliver(name: string, bytes: Uint8Array): Promise<Verdict<unknown> | undefined> {
    // The first note loads the validator from the real disk.
    return this.street.clock.hold(Promise.resolve(this.#validators.get(name)?.(bytes)));
  }

  #topicOf(from: string): SurplusTopic {
    const isSubscribed = (to: string) => !this.#older.includes(to) && this.street.hub.isOpen(from, to);
    return {
      serve: (validate) => void this.#validators.set(from, validate),
      isSubscribed,
      publish: async (bytes) => {
        this.notes.push({ from, bytes });
        const receivers = [...this.#validators.keys()].filter(isSubscribed);
        await Promise.all(receivers.map((to) => this.deliver(to, bytes)));
        return receivers.length;
      },
    };
  }
}
