/** Reports of wrong counters reach every gateway, stay on its disk, and cause little traffic. */
import { p256 } from "@noble/curves/nist.js";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { nodeVerifier } from "../../../../../agent/adapters/signer/nodeVerifier.ts";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import type { CounterMismatch } from "../../../../../agent/core/metering/counterMismatch.ts";
import {
  MAX_MISMATCH_PERIODS,
  type MismatchPeriod,
  periodsToReport,
} from "../../../../../agent/core/metering/mismatchPeriods.ts";
import { signMessage } from "../../../../../agent/core/signature.ts";
import {
  encodeKeptReports,
  encodeMismatchReports,
  type KeptReports,
  mismatchSignBytes,
  readKeptReports,
  withReports,
} from "../../../../../agent/core/wire/mismatchReports.ts";
import type { RequestHandler } from "../../../../../agent/ports/transport.ts";
import { mismatchSharing } from "../../../../../agent/services/network/mismatchSharing.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("sharing of mismatch reports");
const MINUTE = 60_000;
const QUARTER = 900_000;
const HOUR = 3_600_000;
const chainId = hashOf(Uint8Array.of(1));
const { verify } = nodeVerifier();
const NOTHING = encodeKeptReports({ reports: [], former: [] });

function memberOf(name: string) {
  const secret = new Uint8Array(32).fill(name.charCodeAt(0));
  const publicKey = p256.getPublicKey(secret);
  return { name, secret, publicKey, id: memberIdOf(publicKey) };
}
const MEMBERS = { a: memberOf("a"), b: memberOf("b"), c: memberOf("c") };
type Name = keyof typeof MEMBERS;

const OPEN: CounterMismatch = {
  point: null,
  meter: 0,
  role: "grid",
  serial: "SERIAL-1",
  cause: { kind: "scale", factor: 0.1013 },
  sinceMs: 10 * QUARTER + 1,
  untilMs: null,
  counted: { importWh: 500, exportWh: 0 },
  implied: { importWh: 5_250, exportWh: 0 },
};
const REPORTED: MismatchPeriod = {
  point: null,
  meter: 0,
  role: "consumption",
  cause: "scale",
  factorPpm: 100_000,
  from: 10,
  to: null,
};

/** Three gateways, of which a and c reach each other only through b. */
class Street {
  readonly clock = new FakeClock();
  readonly own: Partial<Record<Name, readonly CounterMismatch[]>> = {};
  readonly disks: Partial<Record<Name, Uint8Array>> = {};
  readonly handlers = new Map<string, RequestHandler>();
  readonly notes: string[] = [];
  links = ["ab", "bc"];
  members = Object.values(MEMBERS);
  isDiskFull = false;
  requests = 0;
  writes = 0;

  start(name: Name) {
    const linked = () =>
      this.links.filter((link) => link.includes(name)).map((link) => link.replace(name, ""));
    const sharing = mismatchSharing({
      chainId,
      verify,
      clock: this.clock,
      self: MEMBERS[name].id,
      intervalMs: QUARTER,
      members: () => this.members,
      mismatches: () => this.own[name] ?? [],
      signer: { sign: async (message) => signMessage(MEMBERS[name].secret, message) },
      refusals: { note: (code) => void this.notes.push(code) },
      logger: { warn: (event) => void this.notes.push(event) },
      store: {
        read: () => readKeptReports(this.disks[name] ?? NOTHING),
        keep: async (kept) => {
          if (this.isDiskFull) throw new Error("ENOSPC");
          this.writes += 1;
          this.disks[name] = encodeKeptReports(kept);
        },
      },
      transport: {
        peers: () => linked().map((peerId) => ({ peerId, connected: true, addresses: [] })),
        mismatchChannel: {
          serve: (handler) => void this.handlers.set(name, handler),
          ask: async (peerId, bytes) => {
            this.requests += 1;
            return (
              (await this.handlers.get(peerId)?.({ peerId: name, bytes })) ?? Promise.reject(new Error())
            );
          },
        },
      },
    });
    sharing.start();
    return sharing;
  }

  /** Returns the periods of a that are on a gateway's disk. */
  storedAt(name: Name): readonly MismatchPeriod[] {
    const { reports = [], former = [] } = readKeptReports(this.disks[name] ?? NOTHING) ?? {};
    return [...former, ...reports].flatMap(({ member, periods }) => (member === MEMBERS.a.id ? periods : []));
  }
}

test("a healthy street sends nothing, and a mismatch and its end reach a home without a direct link", async () => {
  const street = new Street();
  for (const name of ["a", "b", "c"] as const) street.start(name);
  await street.clock.advance(7 * HOUR);
  assert.equal([street.requests, street.writes], [0, 0]);
  street.own.a = [OPEN];
  await street.clock.advance(MINUTE);
  assert.equal(street.storedAt("c"), [REPORTED]);
  const before = [street.requests, street.writes];
  street.own.a = [
    { ...OPEN, cause: { kind: "scale", factor: 0.112 }, counted: { importWh: 900, exportWh: 0 } },
  ];
  await street.clock.advance(HOUR);
  assert.equal([street.requests, street.writes], before);
  street.own.a = [{ ...OPEN, untilMs: 20 * QUARTER + 1 }];
  await street.clock.advance(MINUTE);
  assert.equal(street.storedAt("c"), [{ ...REPORTED, to: 21 }]);
});

test("a gateway that was off gets the report from a restarted neighbour while the home is off", async () => {
  const street = new Street();
  street.own.a = [OPEN];
  street.links = ["ab"];
  const running = [street.start("a"), street.start("b")];
  await street.clock.advance(MINUTE);
  await Promise.all(running.map((one) => one.stop()));
  street.links = ["bc"];
  for (const name of ["b", "c"] as const) street.start(name);
  await street.clock.advance(MINUTE);
  assert.equal(street.storedAt("c"), [REPORTED]);
});

test("a period outlasts the loss of the home's disk and the home's removal, and then has an end", async () => {
  for (const event of ["lost disk", "removal"]) {
    const street = new Street();
    street.own.a = [OPEN];
    const a = street.start("a");
    const b = street.start("b");
    await street.clock.advance(3 * HOUR + MINUTE);
    await Promise.all([a.stop(), b.stop()]);
    [street.own.a, street.disks.a] = [[], NOTHING];
    if (event === "removal") street.members = [MEMBERS.b, MEMBERS.c];
    else street.start("a");
    street.start("b");
    await street.clock.advance(MINUTE);
    const to = Math.ceil(street.clock.nowMs() / QUARTER);
    await street.clock.advance(HOUR);
    assert.equal(street.storedAt("b"), [{ ...REPORTED, to }], event);
  }
});

test("a damaged file is fetched again, and a failed write is repeated", async () => {
  const street = new Street();
  [street.own.a, street.disks.b, street.isDiskFull] = [[OPEN], Uint8Array.of(0xff), true];
  for (const name of ["a", "b"] as const) street.start(name);
  await street.clock.advance(HOUR);
  assert.equal([...new Set(street.notes)], ["NOT_CBOR", "mismatch-reports.failed"]);
  assert.ok(street.notes.length < 80, `${street.notes.length}`);
  street.isDiskFull = false;
  await street.clock.advance(HOUR);
  assert.equal(street.storedAt("b"), [REPORTED]);
});

test("a report with another home's signature, or with invalid periods, is refused", async () => {
  for (const [signer, periods, code] of [
    [MEMBERS.b, [REPORTED], "MISMATCH_REPORT_FORGED"],
    [MEMBERS.a, [{ ...REPORTED, to: 10 }], "BAD_SHAPE"],
    [MEMBERS.a, [{ ...REPORTED, point: "\u001b[2J" }], "BAD_SHAPE"],
    [MEMBERS.a, Array(MAX_MISMATCH_PERIODS + 1).fill(REPORTED), "BAD_SHAPE"],
  ] as const) {
    const street = new Street();
    const claim = { member: MEMBERS.a.id, counter: 1, periods };
    const signature = signMessage(signer.secret, mismatchSignBytes(claim, chainId));
    street.handlers.set("b", async () => encodeMismatchReports([{ ...claim, signature }]));
    street.own.c = [OPEN];
    street.start("c");
    await street.clock.advance(MINUTE);
    assert.equal([street.storedAt("c"), street.notes], [[], [code]]);
  }
});

test("a meter that fails again and again does not displace the period of another", async () => {
  const street = new Street();
  const often = Array.from({ length: 200 }, (_, at) => {
    return { ...OPEN, meter: 1, sinceMs: (20 + 2 * at) * QUARTER, untilMs: (21 + 2 * at) * QUARTER };
  });
  street.own.a = [OPEN, ...often];
  street.start("a");
  await street.clock.advance(MINUTE);
  const stored = street.storedAt("a");
  assert.equal([stored.length, stored[0], stored.at(-1)?.from, street.writes], [128, REPORTED, 418, 1]);
});

/** Returns a counter's jumps in every second interval from the 20th. */
function jumps(count: number): readonly CounterMismatch[] {
  return Array.from({ length: count }, (_, at) => {
    return { ...OPEN, sinceMs: (20 + 2 * at) * QUARTER, untilMs: (21 + 2 * at) * QUARTER };
  });
}

test("every gateway keeps the periods that a full report drops, and a lasting one stays open", async () => {
  const street = new Street();
  for (const name of ["a", "b", "c"] as const) street.start(name);
  for (let count = 50; count <= 400; count += 50) {
    street.own.a = [OPEN, ...jumps(count).slice(-100)];
    await street.clock.advance(MINUTE);
  }

  const ended = Array.from({ length: 400 }, (_, at) => ({ ...REPORTED, from: 20 + 2 * at, to: 21 + 2 * at }));
  for (const name of ["a", "b", "c"] as const) {
    const stored = street.storedAt(name).toSorted((one, other) => one.from - other.from);
    assert.equal(stored, [REPORTED, ...ended], name);
  }
});

test("a long period outlasts the jumps that ended before it, and has no factor if its end was missed", () => {
  const terms = { nowMs: 2_000 * QUARTER, intervalMs: QUARTER };
  const periods = periodsToReport([{ ...OPEN, untilMs: 410 * QUARTER }, ...jumps(130)], [], terms);
  assert.equal([periods.length, periods[0]], [128, { ...REPORTED, to: 410 }]);

  const report = { member: MEMBERS.a.id, counter: 1, periods: [REPORTED], signature: new Uint8Array(64) };
  const { former } = withReports({ reports: [report], former: [] }, [{ ...report, periods: [] }], 1_400);
  assert.equal(former[0].periods, [{ ...REPORTED, factorPpm: 0, to: 1_400 }]);
});

test("a home that reports without end loses its own oldest periods, and displaces no former member's", () => {
  const former = { member: MEMBERS.b.id, periods: [{ ...REPORTED, to: 11 }] };
  let kept: KeptReports = { reports: [], former: [former] };
  for (let counter = 0; counter < 40; counter += 1) {
    const periods = Array.from({ length: 128 }, (_, at) => ({ ...REPORTED, from: 128 * counter + at }));
    const report = { member: MEMBERS.a.id, counter, periods, signature: new Uint8Array(64) };
    kept = readKeptReports(encodeKeptReports(withReports(kept, [report], 0)))!;
  }

  const [first, ...own] = kept.former;
  const starts = own.flatMap(({ periods }) => periods.map(({ from }) => from));
  assert.equal([first, starts.length, starts.at(-1)], [former, 2_048, 39 * 128 - 1]);
});

test("a release without the protocol is asked three times, and again after six hours", async () => {
  const street = new Street();
  street.own.a = [OPEN];
  street.start("a");
  await street.clock.advance(5 * HOUR);
  assert.is(street.requests, 3);
  street.start("b");
  await street.clock.advance(2 * HOUR);
  assert.equal(street.storedAt("b"), [REPORTED]);
});

for (const errorMs of [-1_000 * HOUR, 1_000 * HOUR])
  test(`a clock that is not trusted and ${errorMs / HOUR} hours off does not end a period after a restart`, async () => {
    const street = new Street();
    street.own.a = [OPEN];
    const first = street.start("a");
    street.start("b");
    await street.clock.advance(MINUTE);
    await first.stop();

    street.own.a = [];
    street.clock.stepWall(errorMs);
    street.clock.setTrust("unsynchronised");
    street.start("a");
    await street.clock.advance(MINUTE);
    street.clock.stepWall(-errorMs);
    street.clock.setTrust("synchronised");
    await street.clock.advance(MINUTE);
    assert.equal(street.storedAt("a"), [{ ...REPORTED, to: Math.ceil(street.clock.nowMs() / QUARTER) }]);
  });

test("a restored report with an open period does not replace the end that the neighbours have", async () => {
  // Two reports with one counter would be chosen by their signatures, so several are tried.
  for (let hours = 1; hours <= 8; hours++) {
    const street = new Street();
    street.own.a = [OPEN];
    const a = street.start("a");
    street.start("b");
    await street.clock.advance(HOUR);
    const copy = street.disks.a!;
    street.own.a = [{ ...OPEN, untilMs: 12 * QUARTER }];
    await street.clock.advance(HOUR);
    await a.stop();
    await street.clock.advance(hours * HOUR);

    Object.assign(street, { links: [], own: {}, disks: { ...street.disks, a: copy } }).start("a");
    await street.clock.advance(10 * MINUTE);
    street.links = ["ab"];
    await street.clock.advance(2 * HOUR);
    assert.equal([street.storedAt("a"), street.storedAt("b")], Array(2).fill([{ ...REPORTED, to: 12 }]));
  }
});

test("a gateway that no neighbour answers ends a period that it no longer knows after an hour", async () => {
  const street = new Street();
  street.own.a = [OPEN];
  const first = street.start("a");
  await street.clock.advance(MINUTE);
  await first.stop();

  street.own.a = [];
  street.start("a");
  await street.clock.advance(59 * MINUTE);
  assert.equal(street.storedAt("a"), [REPORTED]);
  await street.clock.advance(2 * MINUTE);
  assert.equal(street.storedAt("a"), [{ ...REPORTED, to: Math.ceil(street.clock.nowMs() / QUARTER) }]);
});

test.run();
