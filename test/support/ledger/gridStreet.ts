/** A chain whose homes have fuels, with a Regulator and a supplier. Every block is validated and read back. */
import { motionHash } from "../../../agent/core/council/motion.ts";
import type { DeviceAction } from "../../../agent/core/grid/deviceOffer.ts";
import { dispatchesFor, gridOf } from "../../../agent/core/grid/gridState.ts";
import {
  type InstructionContent,
  instructionSignBytes,
  partyOf,
} from "../../../agent/core/grid/instruction.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import { contextOfNext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  transactionOrder,
} from "../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import type { BidSide } from "../../../agent/core/market/bid.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { chainIdOf, type GenesisBody } from "../../../agent/core/membership/genesis.ts";
import type { Fuel } from "../../../agent/core/membership/meterRoles.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { intervalIndex, pricePerKwh } from "../../../agent/core/units.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";
import {
  ChainBuilder,
  type Did,
  FIRST_INTERVAL,
  memberNamed,
  signTransaction,
  testEnrolment,
  testGenesis,
  verify,
} from "./chainBuilder.ts";
import { signMessage } from "./fixtureSignatures.ts";
import { appendValidated } from "./governedChain.ts";
import { energyWh, signPolicy, testPolicy } from "./testPolicy.ts";

/** Energy is in Wh, and prices are in µcoin per kWh. */
type Offered = {
  readonly wh: number;
  readonly price: number;
  readonly least?: number;
  readonly total?: number;
  readonly to?: number;
};

/** By default the street is grid-tied and has the prices of `testPolicy`. */
export class GridStreet {
  readonly chain: ChainBuilder;
  /** The refusal of each transaction in the last block, or null. */
  refusals: readonly (string | null)[] = [];
  readonly #fuels: Readonly<Record<string, Fuel>>;
  readonly #waiting: SignedTransaction[] = [];

  /** Takes the fuel of each home's generation meter. Each home is its own area. */
  constructor(
    fuels: Readonly<Record<string, Fuel>>,
    policy: Partial<Policy> = {},
    genesis: Partial<GenesisBody> = {},
  ) {
    this.#fuels = fuels;
    const members = Object.entries(fuels).map(([name, fuel]) =>
      testEnrolment(name, undefined, {
        area: name,
        meters: [
          { serial: `${name}-1`, role: "generation", fuel },
          { serial: `${name}-2`, role: "consumption", fuel: null },
        ],
      }),
    );
    const policies = [signPolicy(testPolicy(FIRST_INTERVAL, policy))];
    this.chain = new ChainBuilder(
      ledgerContext(testGenesis(members, { mode: "grid-tied", policies, ...genesis }), verify),
    );
  }

  get grid() {
    return gridOf(this.chain.state);
  }

  idOf(name: string): MemberId {
    return memberNamed(this.#context, name).id;
  }

  nameOf(id: MemberId): string {
    return this.#context.roster.byId.get(id)?.name ?? id;
  }

  /** Returns a range of intervals, counted from the next one to be settled. */
  span(from: number, to: number) {
    const next = this.chain.state.nextInterval;
    return { from: intervalIndex(next + from), to: intervalIndex(next + to) };
  }

  /** Signs a transaction for the next block. */
  ask(name: string, content: TransactionContent): this {
    const signer = name === GRID_ADMIN ? name : this.idOf(name);
    const before = this.#waiting.filter(({ transaction }) => transaction.signer === signer).length;
    const sequence = lastSequence(this.chain.state, signer) + before + 1;
    this.#waiting.push(signTransaction(this.#context, { signer, sequence, content }));
    return this;
  }

  /** Submits a grid instruction. By default it has its party's key and next number, and the GridAdmin submits it. */
  word(content: InstructionContent, other: { key?: string; number?: number; broughtBy?: string } = {}): this {
    const party = partyOf(content);
    const word = { ...content, number: other.number ?? this.grid.words[party] + 1 };
    const signature = signMessage(
      secretKeyOf(other.key ?? party),
      instructionSignBytes(chainIdOf(this.#context.genesis), word),
    );
    return this.ask(other.broughtBy ?? GRID_ADMIN, {
      kind: "grid",
      request: { kind: "word", signed: { word, signature } },
    });
  }

  call(from: number, to: number, wh: number, price = 350_000n): this {
    return this.word({
      kind: "call",
      spans: [{ ...this.span(from, to), wh: energyWh(wh), price: pricePerKwh(price) }],
    });
  }

  supply(from: number, to: number, deficit: number, sells?: bigint, buys?: bigint): this {
    const stated = (price?: bigint) => (price === undefined ? null : pricePerKwh(price));
    const span = {
      ...this.span(from, to),
      deficit: energyWh(deficit),
      sells: stated(sells),
      buys: stated(buys),
    };
    return this.word({ kind: "supply", spans: [span] });
  }

  offer(
    name: string,
    action: DeviceAction,
    { wh, price, least, total, to }: Offered,
    fuel = this.#fuels[name]!,
  ): this {
    const offer = {
      action,
      fuel,
      wh: energyWh(wh),
      ...(least !== undefined && { least: energyWh(least) }),
      total: total === undefined ? null : energyWh(total),
      price: pricePerKwh(BigInt(price)),
      from: FIRST_INTERVAL,
      to: to === undefined ? null : this.span(0, to).to,
    };
    return this.ask(name, { kind: "grid", request: { kind: "offer", offer } });
  }

  /** Places a bid. `limit` is in µcoin per kWh. */
  bid(name: string, side: BidSide, limit: number, capWh: number): this {
    const terms = { limit: pricePerKwh(BigInt(limit)), cap: energyWh(capWh), from: FIRST_INTERVAL, to: null };
    return this.ask(name, { kind: "bid", bid: { side, ...terms, wish: { area: null, fuel: null } } });
  }

  condition(name: string, fuels: readonly Fuel[], area: string | null = null): this {
    return this.ask(name, { kind: "grid", request: { kind: "condition", condition: { fuels, area } } });
  }

  /** Makes a home critical by the votes of all, in two blocks. The genesis must enable member voting. */
  makeCritical(name: string): this {
    const motion = { kind: "critical", member: this.idOf(name) } as const;
    this.ask(name, { kind: "council", act: { kind: "propose", motion } }).pass();
    const act = {
      kind: "vote",
      number: this.chain.state.council!.proposed,
      motion: motionHash(motion),
      isYes: true,
    } as const;
    for (const other of Object.keys(this.#fuels))
      if (other !== name) this.ask(other, { kind: "council", act });
    this.pass();
    return this;
  }

  /** Returns the Wh that a home is dispatched for in the next interval. */
  dispatched(name: string, action: DeviceAction): number {
    const { state } = this.chain;
    return Number(
      dispatchesFor(state, this.idOf(name), state.nextInterval).find((one) => one.action === action)?.wh ??
        0n,
    );
  }

  /** Appends a block of identical intervals, and returns the last as settled. Homes that `did` omits are idle. */
  pass(did: Readonly<Record<string, Did>> = {}, intervals = 1): SettledInterval {
    const resting = Object.fromEntries(Object.keys(this.#fuels).map((name): [string, Did] => [name, [0, 0]]));
    const readings = Array.from({ length: intervals }, (_, later) =>
      this.chain.readings(this.span(0, later).to, { ...resting, ...did }),
    );
    const assembled = this.chain.assembleOf(readings, 0, this.#waiting.splice(0).sort(transactionOrder));
    this.refusals = appendValidated(this.chain, assembled);
    return assembled.block.body.intervals.at(-1)!;
  }

  get #context() {
    return contextOfNext(this.chain.context, this.chain.state);
  }
}
