/**
 * A street of real agents that keeps records, with disks and links in memory. dep1 has a load profile of earlier days.
 */
import * as assert from "uvu/assert";
import { PACKING } from "../../../agent/adapters/records/packing.ts";
import type { RecordsApi, RecordsOrder } from "../../../agent/api/records.ts";
import { decode } from "../../../agent/core/codec.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { gridAdminIdOf, memberIdOf } from "../../../agent/core/membership/address.ts";
import { type Enrolment, enrolmentSignBytes } from "../../../agent/core/membership/enrolment.ts";
import type { RecordTerms } from "../../../agent/core/membership/recordTerms.ts";
import { type RecordedSample, readContent } from "../../../agent/core/records/content.ts";
import { MAX_RECORD_BYTES } from "../../../agent/core/records/entry.ts";
import {
  contentKeyOf,
  KEY_ENVELOPES,
  type KeyEnvelope,
  recordAssociatedData,
} from "../../../agent/core/records/keyEnvelope.ts";
import {
  encodeQuestion,
  encodeRecordsAnswer,
  type RecordsAnswer,
  type RecordsQuestion,
  readRecordsAnswer,
} from "../../../agent/core/records/message.ts";
import { formatReader, type Reader, readerOf } from "../../../agent/core/records/reader.ts";
import {
  type AccessRequest,
  requestSignBytes,
  type SignedRequest,
} from "../../../agent/core/records/request.ts";
import { DAY_SECONDS, type TimeRange } from "../../../agent/core/records/timeRange.ts";
import { wrappingKeyOf } from "../../../agent/core/sealing.ts";
import type { RecordsIo } from "../../../agent/ports/records.ts";
import type { Identity } from "../../../agent/ports/signer.ts";
import type { RequestHandler } from "../../../agent/ports/transport.ts";
import { type MemoryProfile, memoryProfile } from "../../unit/agent/services/metering/memoryProfile.ts";
import { identityOf } from "../commands/cliWorld.ts";
import { signMessage } from "../ledger/fixtureSignatures.ts";
import {
  enrolmentOf,
  INTERVAL_MS,
  MemoryStreet,
  type StreetOptions,
  secretKeyOf,
  signerOf,
} from "./memoryStreet.ts";
import { DAY_MS, plantedDay } from "./plantedDay.ts";

/** The day on which a street in memory begins. */
export const TODAY = Date.UTC(2026, 0, 1) / 1_000;
export const YESTERDAY: TimeRange = { from: TODAY - DAY_SECONDS, to: TODAY };

export type RecordsStreetOptions = Partial<StreetOptions> & {
  /** The record terms of the genesis, or null for none. */
  readonly terms?: Partial<RecordTerms> | null;
  readonly days?: number;
  readonly world?: (name: string) => Partial<RecordsIo>;
};

export const recordsSecretOf = (name: string) => secretKeyOf(`records of ${name}`);
export const idNamed = (name: string) => memberIdOf(signerOf(name).publicKey);

export function identityNamed(name: string): Identity {
  return { ...identityOf(name), ...signerOf(name), recordsKey: wrappingKeyOf(recordsSecretOf(name)) };
}

const readers: Record<string, Reader> = {};

export function readerNamed(name: string): Reader {
  readers[name] ??= readerOf(identityNamed(name));
  return readers[name];
}

/** Runs a test with a street whose holders have dep1's records, and then checks that no log has a failure. */
export async function withRecords(
  options: RecordsStreetOptions,
  use: (street: RecordsStreet) => Promise<void>,
): Promise<void> {
  const records = new RecordsStreet(options);
  await records.street.start();
  try {
    await records.pass(3 + (options.days ?? 1));
    await use(records);
    assert.equal(
      records.street.gateways.flatMap(({ faults }) => faults),
      [],
    );
    for (const name of records.running)
      assert.not.ok((await records.notices(name)).includes("RECORDS_DISK"), name);
  } finally {
    await records.street.stop();
  }
}

export class RecordsStreet {
  readonly street: MemoryStreet;
  readonly profile: MemoryProfile = memoryProfile();
  /** Everything that was sent over a link: gossip, and the requests and answers about records. */
  readonly sent: Uint8Array[] = [];
  /** Counts the requests about records and the writes of records. */
  work = 0;
  /** The functions with which malicious gateways change their answers, by name. */
  readonly lies = new Map<string, (answer: RecordsAnswer) => RecordsAnswer>();
  readonly #disks: Record<string, Map<string, Uint8Array>> = {};
  readonly #handlers = new Map<string, RequestHandler>();
  #nonces = 0;

  constructor({ terms = {}, days = 1, world, ...options }: RecordsStreetOptions) {
    for (let back = days; back > 0; back -= 1)
      this.profile.points.push(...plantedDay(TODAY * 1_000 - back * DAY_MS, 600));
    this.street = new MemoryStreet({
      gateways: 4,
      ...options,
      amendGenesis: (genesis) => ({
        ...options.amendGenesis?.(genesis),
        members: genesis.members.map(({ body }) => withRecordsKey(body.name)),
        ...(terms && { records: { keepers: null, copies: 3, inquiryDays: 0, ...terms } }),
      }),
      moreModules: (name) => ({
        ...options.moreModules?.(name),
        ...(name === "dep1" && { profile: { store: this.profile, everySeconds: 86_400 } }),
        openRecords: async () => ({ ...this.#world(name), ...world?.(name) }),
      }),
    });
    this.street.hub.dropWhere(({ bytes }) => this.sent.push(bytes) < 0);
  }

  get running(): readonly string[] {
    return [...this.#handlers.keys()].sort();
  }

  get nowSeconds(): number {
    return Math.floor(this.street.clock.nowMs() / 1_000);
  }

  async pass(intervals: number): Promise<void> {
    // Loading the code for records takes real time, which the fake clock does not see.
    await import("../../../agent/services/records/records.ts");
    const { clock, genesis } = this.street;
    const { intervalMs } = genesis.body;
    if (intervalMs === INTERVAL_MS) return this.street.pass(intervals, {});
    // In a long interval, only the time around its block is simulated.
    for (let passed = 0; passed < intervals; passed += 1) {
      clock.leapTo((Math.floor(clock.nowMs() / intervalMs) + 1) * intervalMs - INTERVAL_MS);
      await clock.advance(graceMs(intervalMs) + 3 * INTERVAL_MS);
    }
  }

  disk(name: string): Map<string, Uint8Array> {
    this.#disks[name] ??= new Map();
    return this.#disks[name];
  }

  /** Returns the running gateways other than dep1 that have the file on their disks. */
  holders(file: string): readonly string[] {
    return this.running.filter((name) => name !== "dep1" && this.disk(name).has(file));
  }

  /** Returns the key envelopes of a record on the named gateway's disk. */
  keyEnvelopes(name: string, cid: string): readonly KeyEnvelope[] {
    const read = decode(
      this.disk(name).get(`${cid}.slips`) ?? new Uint8Array(),
      KEY_ENVELOPES.read,
      MAX_RECORD_BYTES,
    );
    return read.kind === "accept" ? read.value : [];
  }

  async api(name = "dep1"): Promise<RecordsApi> {
    const opened = await this.street.gateway(name).agent.records();
    if (opened.kind !== "accept") throw new Error(opened.code);
    return opened.value;
  }

  async cids(): Promise<readonly string[]> {
    return (await this.api()).list().records.map(({ cid }) => cid);
  }

  async notices(name = "dep1"): Promise<readonly string[]> {
    const { notices = [] } = await this.street.gateway(name).agent.status();
    return notices.map(({ code }) => code).filter((code) => code.startsWith("RECORDS"));
  }

  /** Submits an order, and returns `accept` or the error code. */
  async order(order: RecordsOrder): Promise<string> {
    const done = await (await this.api()).order(order);
    return done.kind === "accept" ? done.kind : done.code;
  }

  async grant(name: string, span = YESTERDAY, untilSeconds = TODAY + 100 * DAY_SECONDS): Promise<void> {
    assert.is(
      await this.order({ kind: "grant", reader: formatReader(readerNamed(name)), span, untilSeconds }),
      "accept",
    );
  }

  /** Returns the named reader's request for dep1's record of yesterday. */
  request(name: string, changes: Partial<AccessRequest> = {}): SignedRequest {
    const { microgridId, gridAdminKey } = this.street.genesis.body;
    const request = {
      reader: readerNamed(name),
      owner: idNamed("dep1"),
      microgridId,
      gridAdminId: gridAdminIdOf(gridAdminKey),
      span: YESTERDAY,
      reason: "a meter is doubted",
      atSeconds: this.nowSeconds,
      nonce: secretKeyOf(`${this.#nonces++}`).subarray(16),
      ...changes,
    };
    return { request, signature: signMessage(secretKeyOf(name), requestSignBytes(request)) };
  }

  async ask(at: string, question: RecordsQuestion, from = "a reader"): Promise<RecordsAnswer> {
    return readRecordsAnswer((await this.carry(from, at, encodeQuestion(question)))!);
  }

  /** Returns the rule that permits a request, or the code of its refusal. */
  async verdict(at: string, signed: SignedRequest): Promise<string> {
    return saidBy(await this.ask(at, { kind: "request", signed }));
  }

  /** Returns the samples that the reader gets from the gateway `at`, or the error code. */
  async read(name: string, at: string, span = YESTERDAY): Promise<readonly RecordedSample[] | string> {
    const allowed = await this.ask(at, { kind: "request", signed: this.request(name, { span }) });
    if (allowed.kind !== "allowed") return saidBy(allowed);
    const points: RecordedSample[][] = [];
    for (const envelope of allowed.keyEnvelopes) {
      const { entry, ownerKey } = envelope.body;
      const answer = await this.ask(at, { kind: "block", ticket: allowed.ticket, digest: entry.digest });
      if (answer.kind !== "block") return saidBy(answer);
      const content = await PACKING.unpack(
        answer.block,
        contentKeyOf(envelope, recordsSecretOf(name))!,
        recordAssociatedData(ownerKey, entry.span),
      );
      points.push([...readContent(content!, entry.span)!.points]);
    }
    return allowed.lacking > 0 ? `${allowed.lacking} lacking` : points.flat();
  }

  async carry(peerId: string, to: string, bytes: Uint8Array): Promise<Uint8Array | null> {
    this.work += 1;
    const answer = (await this.#handlers.get(to)?.({ peerId, bytes })) ?? null;
    if (answer === null) return null;
    this.sent.push(bytes, answer);
    const lie = this.lies.get(to);
    return lie === undefined ? answer : encodeRecordsAnswer(lie(readRecordsAnswer(answer)));
  }

  #world(name: string): RecordsIo {
    const { clock, hub } = this.street;
    const disk = this.disk(name);
    const { points } = this.profile;
    return {
      files: {
        names: async () => [...disk.keys()],
        read: async (file) => disk.get(file) ?? null,
        write: async (file, content) => {
          this.work += 1;
          disk.set(file, content);
        },
        remove: async (file) => void disk.delete(file),
      },
      packing: { ...PACKING, pack: (...given) => clock.hold(PACKING.pack(...given)) },
      line: {
        ask: async (to, question) => (hub.isOpen(name, to) ? this.carry(name, to, question) : null),
        serve: (handler) =>
          void (handler === null ? this.#handlers.delete(name) : this.#handlers.set(name, handler)),
      },
      outside: [],
      close: () => {},
      recordsSecret: recordsSecretOf(name),
      roomBytes: 2 ** 28,
      makesRecords: true,
      isProfileWanted: async () => true,
      forgetProfile: async ({ from, to }) =>
        void points.push(...points.splice(0).filter(({ atMs }) => atMs < from * 1_000 || atMs >= to * 1_000)),
    };
  }
}

/** Returns the code of a refusal, the rule of a permission, or else the kind of the answer. */
export function saidBy(answer: RecordsAnswer): string {
  return answer.kind === "refused" ? answer.code : answer.kind === "allowed" ? answer.rule : answer.kind;
}

function withRecordsKey(name: string): Enrolment {
  const body = { ...enrolmentOf(name).body, recordsKey: identityNamed(name).recordsKey };
  return { body, signature: signMessage(secretKeyOf(name), enrolmentSignBytes(body)) };
}
