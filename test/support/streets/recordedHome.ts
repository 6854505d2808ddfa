/** One home of a metered street whose gateway keeps records of its meters. Its connection carries 2,750 Wh an interval. */
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import type { MeterRole } from "../../../agent/core/membership/meterRoles.ts";
import { counterFaults } from "../../../agent/services/health/counterFaults.ts";
import { enrolledSince } from "../../../agent/services/metering/enrolledSince.ts";
import type { MeteredMeter } from "../../../agent/services/metering/meterReader.ts";
import { MeterRecords } from "../../../agent/services/metering/meterRecords.ts";
import { type Flows, type HandMeter, MeteredStreet } from "./meteredStreet.ts";

export class RecordedHome {
  readonly street: MeteredStreet;
  /** The first meter, which the tests give its defect. */
  readonly meter: HandMeter;
  file: Uint8Array | null = null;
  /** The height of the first block that the gateway stores. */
  base = 0;
  readonly #snapshots = new Map<number, Uint8Array>();

  private constructor(roles: readonly MeterRole[], first: Partial<HandMeter>, genesis: object) {
    this.street = new MeteredStreet({ a: roles }, genesis);
    this.meter = Object.assign(this.street.meter("a"), first);
  }

  static async start(
    roles: readonly MeterRole[],
    first: Partial<HandMeter> = {},
    genesis = {},
  ): Promise<RecordedHome> {
    const home = new RecordedHome(roles, first, genesis);
    await home.#openRecords();
    await home.street.start();
    return home;
  }

  get records(): MeterRecords {
    return this.street.home("a").meterRecords!;
  }

  /** Lets the meters count. With `powerW`, the first shows a power that varies by a watt, as a measured one does. */
  async pass(intervals: number, flows: Flows = [], powerW?: number): Promise<void> {
    for (let count = 0; count < intervals; count++) {
      if (powerW !== undefined) this.meter.powerW = this.meter.powerW === powerW ? powerW + 1 : powerW;
      await this.street.pass(1, { a: flows });
    }
  }

  /** Stores the ledger's present state as a snapshot. */
  keepSnapshot(): void {
    this.#snapshots.set(this.street.state.height, encodeState(this.street.state));
  }

  async restart(how: "stop" | "power cut"): Promise<void> {
    if (how === "stop") await this.records.stop();
    this.street.switchOff("a");
    await this.#openRecords();
    this.street.switchOn("a");
  }

  /** Opens the stored records as a gateway does whose settings now name these meters. */
  async changeMeters(roles: readonly MeterRole[]): Promise<void> {
    await this.records.stop();
    await this.#openRecords(roles);
  }

  /** Returns the code of each fault with the energy that it names. */
  faults(laterMs = 0): readonly string[] {
    const faults = counterFaults(this.records.mismatches(), this.street.gatewayClock().nowMs() + laterMs);
    return faults.map(({ code, energy = "" }) => `${code} ${/affects about (.*)\./.exec(energy)?.[1]}`);
  }

  /** Returns the generation and the consumption that are settled. */
  settled(): readonly number[] {
    const { generated, consumed } = this.street.standing("a");
    return [generated, consumed];
  }

  async #openRecords(roles = this.street.home("a").meters.map(({ role }) => role)): Promise<void> {
    const home = this.street.home("a");
    const { street } = this;
    const store = {
      base: this.base,
      block: async (at: number) => ({ block: encodeBlock(street.blocks[at - 1]!) }),
      snapshot: async (at: number) => ({ state: this.#snapshots.get(at) }),
      snapshotHeights: () => [...this.#snapshots.keys()].reverse(),
    } as never;
    const modules = { self: home.member.id, context: street.context, ledger: street, store };

    home.meterRecords = new MeterRecords({
      enrolledSince: (direction) => enrolledSince(modules, direction),
      meters: roles.map((role) => ({ role }) as MeteredMeter),
      context: this.street.context,
      meterRecordStore: {
        load: async () => this.file,
        keep: async (file) => void Object.assign(this, { file }),
      },
      clock: this.street.gatewayClock(),
      logger: home.log,
    });
    await home.meterRecords.start();
  }
}
