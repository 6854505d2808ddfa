/** A chain whose members have any meters, for tests of gaps. Every block is validated, except for its signatures. */

import * as assert from "uvu/assert";
import { type Block, encodeBlock, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { beginBlock, contextOfNext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN, type TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import type { AccountId } from "../../../agent/core/market/accounts.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import type { EnrolledMeter, Enrolment, MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import type { RosterChange } from "../../../agent/core/membership/rosterDelta.ts";
import { energyOf, meterPeriodsOf, NOT_READ, type Registers } from "../../../agent/core/metering/energy.ts";
import { pendingCatchUps } from "../../../agent/core/metering/pendingCatchUps.ts";
import type { Reading, SignedReading } from "../../../agent/core/metering/reading.ts";
import { wh } from "../../../agent/core/units.ts";
import { accept } from "../../../agent/core/verdict.ts";
import { ChainBuilder, FIRST_INTERVAL, measured, testGenesis } from "./chainBuilder.ts";
import { appendValidated, byAdmin } from "./governedChain.ts";
import { signPolicy, testPolicy } from "./testPolicy.ts";

/** What passes each meter in one interval, by serial number. A plain number is imported, or exported if below 0. */
export type Flows = Readonly<Record<string, number | readonly [importWh: number, exportWh: number]>>;

/** What else happens in an interval. Members are given by name, meters by serial number. */
export type Happenings = {
  readonly silent?: readonly string[];
  readonly unread?: readonly string[];
  readonly byAdmin?: readonly TransactionContent[];
};

/** Both counters of every meter begin here. */
const FIRST_REGISTER = 10_000;

/** Returns a meter; a generator is solar. */
export function meterOf(serial: string, role: MeterRole): EnrolledMeter {
  return { serial, role, fuel: role === "generation" ? "solar" : null };
}

/** A grid-tied chain with one interval in each block. Members that report send catch-up readings as gateways do. */
export class RegisterChain {
  readonly chain: ChainBuilder;
  readonly #counters = new Map<string, readonly [number, number]>();

  constructor(members: readonly Enrolment[], rules = NEWEST_PROTOCOL_VERSION, policy: Partial<Policy> = {}) {
    const policies = [signPolicy(testPolicy(FIRST_INTERVAL, policy))];
    const genesis = testGenesis(members, { mode: "grid-tied", policies, contracts: contractsOf(rules) });
    this.chain = new ChainBuilder(ledgerContext(genesis, () => true));
  }

  /** Returns the balance of an account in micro-coins. */
  balanceOf(account: string): bigint {
    return this.chain.state.money.accounts.get(account as AccountId) ?? 0n;
  }

  /** Returns what a meter shows now. */
  registersOf({ serial, role }: EnrolledMeter): Registers {
    const [imported, exported] = this.#counters.get(serial) ?? [FIRST_REGISTER, FIRST_REGISTER];
    const shown = { generation: [exported], consumption: [imported], grid: [imported, exported] }[role];
    return shown.map((value) => wh(BigInt(value)));
  }

  /** Closes the next interval, and returns its block. */
  pass(flows: Flows = {}, { silent = [], unread = [], byAdmin: asked = [] }: Happenings = {}): Block {
    const { chain } = this;
    const present = contextOfNext(chain.context, chain.state).roster.members.filter(
      ({ name, meters }) => !silent.includes(name) && meters.length > 0,
    );
    const starts = present.map(({ meters }) => meters.map((meter) => this.registersOf(meter)));
    for (const [serial, flow] of Object.entries(flows)) this.#count(serial, flow);
    const timely = present.map((member, place) => this.#measured(member, starts[place]!, unread));
    const sequence = lastSequence(chain.state, GRID_ADMIN) + 1;
    const signed = asked.map((content, place) => byAdmin(chain.context, sequence + place, content));
    const late = present.flatMap((member) => this.#spans(member));
    const assembled = chain.assembleOf([timely], 0, signed, late);
    appendValidated(chain, assembled);
    assert.equal(readBlock(encodeBlock(assembled.block)), accept(assembled.block));
    return assembled.block;
  }

  /** Passes the two intervals after which a change of the roster is active. */
  change(change: RosterChange, silent: readonly string[] = []): void {
    const { body } = this.pass({}, { silent, byAdmin: [{ kind: "roster", change }] });
    assert.is(body.transactions[0]?.refusal, null);
    this.pass({}, { silent });
  }

  #count(serial: string, flow: Flows[string]): void {
    const [imported, exported] = this.#counters.get(serial) ?? [FIRST_REGISTER, FIRST_REGISTER];
    const [inWh, outWh] = typeof flow === "number" ? [Math.max(flow, 0), Math.max(-flow, 0)] : flow;
    this.#counters.set(serial, [imported + inWh, exported + outWh]);
  }

  #measured(member: RosterMember, starts: readonly Registers[], unread: readonly string[]): SignedReading {
    const meters = member.meters.map((one, meter) => ({
      meter,
      start: starts[meter]!,
      end: this.registersOf(one),
      resolutionMilliWh: unread.includes(one.serial) ? NOT_READ : 1,
    }));
    const { generated, consumed } = energyOf(meterPeriodsOf(member, { meters }), wh(0n));
    const content = measured([Number(generated), Number(consumed)], { meters });
    return this.#signed(member, { interval: this.chain.state.nextInterval, content });
  }

  #spans(member: RosterMember): readonly SignedReading[] {
    const { coverage } = beginBlock(this.chain.context, this.chain.state).state.members.get(member.id)!;
    return pendingCatchUps(member, coverage, []).map((span) => this.#signed(member, span));
  }

  #signed({ id }: RosterMember, stated: Pick<Reading, "interval" | "content">): SignedReading {
    const sequence = this.chain.state.height + 1;
    const reading = { ...stated, member: id, sequence, boot: 1, time: "synchronised" } as const;
    return { reading, signature: new Uint8Array(64) };
  }
}
