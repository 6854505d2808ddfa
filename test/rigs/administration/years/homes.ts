/**
 * The true energy of the homes, and the readings that their meters give. In any interval at most one home generates,
 * and it then covers all others, so that the oracle needs no rule for dividing scarce energy.
 */
import { ZERO_HASH } from "../../../../agent/core/hash.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import type { RosterMember } from "../../../../agent/core/membership/roster.ts";
import { intervalIndex, wh } from "../../../../agent/core/units.ts";
import { measuredFrom } from "../../../support/ledger/chainBuilder.ts";
import type { Draw } from "../draw.ts";
import { HOME_NAMES } from "./founding.ts";
import type { Meters, StatedReading } from "./ledger.ts";
import type { Flow, Oracle } from "./oracle.ts";
import { type Plan, startOf } from "./plan.ts";

type Registers = readonly [bigint, bigint];
type Outage = { readonly home: number; readonly from: number; readonly to: number; readonly arrives: number };

/** One of the sellers is an officer, and the other may move. */
const SOLAR_HOMES = [1, 3];

export class Homes implements Meters {
  readonly #draw: Draw;
  readonly #plan: Plan;
  readonly #oracle: Oracle;
  readonly #outages: readonly Outage[];
  /** The meters stay in their home when its household changes, and count nothing while it is vacant. */
  readonly #registers = new Map<string, Registers>();
  #unread: {
    readonly outage: Outage;
    readonly member: MemberId;
    readonly start: Registers;
    end: Registers;
  } | null = null;

  constructor(draw: Draw, plan: Plan, oracle: Oracle) {
    this.#draw = draw;
    this.#plan = plan;
    this.#oracle = oracle;
    const at = (date: string) => startOf(plan, date);
    this.#outages = plan.events.flatMap((event) =>
      event.kind === "outage"
        ? { home: event.home, from: at(event.on), to: at(event.until), arrives: at(event.arrives) }
        : [],
    );
  }

  read(members: readonly RosterMember[], interval: number): readonly StatedReading[] {
    const outage = this.#outages.find(({ from, to }) => from <= interval && interval < to);
    const flows = this.#flows(
      members.map(({ name }) => HOME_NAMES.indexOf(name)).filter((home) => home >= 0),
      outage,
    );
    this.#oracle.settle(interval, flows);
    const imported = flows.reduce((sum, flow) => sum + flow.consumed - flow.generated, 0);
    return members.flatMap(({ id: member, name }): StatedReading[] => {
      const of = { member, interval: intervalIndex(interval) };
      if (name === "main") return [{ ...of, content: this.#mainReading(imported) }];
      const flow = flows.find(({ home }) => HOME_NAMES[home] === name);
      if (flow === undefined) return [];
      const [start, end] = this.#count(name, flow.generated, flow.consumed);
      if (outage?.home !== flow.home)
        return [{ ...of, content: measuredFrom(start, [flow.generated, flow.consumed]) }];
      this.#unread = { outage, member, start: this.#unread?.start ?? start, end };
      return [{ ...of, content: { kind: "missing", reason: "meter-timeout" } }];
    });
  }

  takeLate(first: number, blockEnd: number): readonly StatedReading[] {
    if (this.#unread === null || blockEnd <= this.#unread.outage.arrives) return [];
    const { outage, member, start, end } = this.#unread;
    this.#unread = null;
    const generated = Number(end[0] - start[0]);
    const consumed = Number(end[1] - start[1]);
    const dated = this.#plan.kind === "site" ? outage.to - 1 : first;
    this.#oracle.settleLate(dated, { home: outage.home, generated, consumed, isSilent: true });
    const meters = ([0, 1] as const).map((meter) => ({
      meter,
      start: [wh(start[meter])],
      end: [wh(end[meter])],
      resolutionMilliWh: 63,
    }));
    const content = { kind: "spanning", from: intervalIndex(outage.from), meters } as const;
    return [{ member, interval: intervalIndex(outage.to - 1), content }];
  }

  /**
   * The sun does not shine during an outage on a site, so the house buys the silent flat's energy from the supplier.
   * In a street, a silent home with a roof uses nothing, so the oracle needs no estimate of its own use.
   */
  #flows(homes: readonly number[], outage: Outage | undefined): readonly Flow[] {
    const draw = this.#draw;
    const { kind, isByRegisters } = this.#plan;
    const used = HOME_NAMES.map(() => draw.whole(500, 4_000));
    if (kind === "street" && outage !== undefined && SOLAR_HOMES.includes(outage.home)) used[outage.home] = 0;

    const isDark = isByRegisters || (kind === "site" && outage !== undefined);
    const seller = draw.chance(0.4) && !isDark ? draw.one(SOLAR_HOMES) : undefined;
    const generated = used.reduce((sum, one) => sum + one, draw.whole(0, 20_000));
    return homes.map((home) => ({
      home,
      generated: home === seller ? generated : 0,
      consumed: used[home] ?? 0,
      isSilent: home === outage?.home,
    }));
  }

  #count(name: string, first: number, second: number): readonly [start: Registers, end: Registers] {
    const start = this.#registers.get(name) ?? [1_000_000n, 1_000_000n];
    const end = [start[0] + BigInt(first), start[1] + BigInt(second)] as const;
    this.#registers.set(name, end);
    return [start, end];
  }

  #mainReading(imported: number): StatedReading["content"] {
    const consumed = Math.max(0, imported);
    const generated = Math.max(0, -imported);
    const [start, end] = this.#count("main", consumed, generated);
    const meters = [{ meter: 0, start: start.map(wh), end: end.map(wh), resolutionMilliWh: 63 }];
    return measuredFrom([0n, 0n], [generated, consumed], { meters, framesHash: ZERO_HASH });
  }
}
