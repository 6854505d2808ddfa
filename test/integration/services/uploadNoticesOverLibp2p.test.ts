/** Upload notices over real connections, and the limits of their format. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import {
  agreesTo,
  encodeUploadNotices,
  FILES,
  noticeSignBytes,
  readUploadNotices,
  recipientOf,
} from "../../../agent/core/wire/uploadNotices.ts";
import { UploadNotices } from "../../../agent/services/network/uploadNotices.ts";
import { eventually } from "../../support/base/until.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { openLibp2pStreet } from "../../support/network/transportStreet.ts";
import { MemoryStreet, signerOf } from "../../support/streets/memoryStreet.ts";

const test = suite("upload notices over libp2p");
const DAY = 96;
const { context } = new MemoryStreet({ gateways: 4, intervalMs: 900_000 });
const idOf = (name: string) => context.roster.members.find((member) => member.name === name)!.id;
const CLAIM = { member: idOf("dep1"), counter: 9, host: "a.test", until: 99, filesUntil: 0, consents: [] };

test("pass through a neighbour beside an older release, are renewed, and are refused if forged", async () => {
  const links = [
    ["dep1", "dep2"],
    ["dep2", "dep3"],
    ["dep2", "dep4"],
  ] as const;
  const street = await openLibp2pStreet({ gateways: ["dep1", "dep2", "dep3", "dep4"], links });
  const clock = new FakeClock();
  const state = { nextInterval: 0 };
  const refused = new Set<string>();
  const start = async (name: string, stored: Uint8Array | null = null) => {
    const file = (bytes: Uint8Array | null) => ({ load: async () => bytes, keep: async () => {} });
    const notices = new UploadNotices({
      context,
      clock,
      self: idOf(name),
      signer: signerOf(name),
      logger: eventLog(),
      ledger: { state, next: context } as never,
      transport: street.gateway(name).transport,
      refusals: { note: (code) => void refused.add(code) },
      uploadNoticeStore: { notices: file(stored), choices: file(null) },
    });
    await notices.start(() => (name === "dep1" ? "region.test:8443" : null));
    return notices;
  };
  const signature = await signerOf("dep2").sign(noticeSignBytes(CLAIM, chainIdOf(context.genesis)));
  const forged = encodeUploadNotices([{ ...CLAIM, signature }]);
  for (const name of ["dep1", "dep2", "dep3", "dep4"])
    await street.gateway(name).transport.start(() => ({ kind: "ignore", code: "UNUSED" }) as never);
  const all = [await start("dep1"), await start("dep2"), await start("dep3", forged)];
  const heard = () => all[2]!.of(idOf("dep1"));
  const lastsUntil = (interval: number) =>
    eventually("dep3 has the notice", () => clock.advance(5_000).then(() => heard().until === interval));
  try {
    await lastsUntil(60 * DAY);
    assert.equal([heard().host, [...refused]], ["region.test:8443", ["UPLOAD_NOTICE_FORGED"]]);
    state.nextInterval = 20 * DAY;
    assert.is(all[0]!.of(idOf("dep1")).until, 60 * DAY);
    state.nextInterval += 1;
    await lastsUntil(80 * DAY + 1);
  } finally {
    await Promise.all(all.map((notices) => notices.stop()));
    await street.close();
  }
});

test("a consent covers whole blocks for one recipient, from its start until the notice expires", () => {
  const notice = { until: 20, consents: [{ recipient: "a.test", from: 10 }] };
  const covers = (from: number, to: number, recipient = "a.test") =>
    agreesTo(notice, recipient, { from, to });
  assert.equal(
    [covers(10, 19), covers(9, 10), covers(19, 20), covers(10, 10, FILES)],
    [true, false, false, false],
  );
});

test("a notice names a host without credentials, and cannot carry other text", () => {
  const urls = ["https://ann:secret@Region.test:8443/key", "http://[::1]:80", "https://files"];
  assert.equal(urls.map(recipientOf), ["region.test:8443", "[::1]", "files:443"]);
  const read = (host: string) =>
    readUploadNotices(encodeUploadNotices([{ ...CLAIM, host, signature: new Uint8Array(64) }])).kind;
  assert.equal(["a.test", "a\u001b[2J", "<b>", "", "a".repeat(260)].map(read), [
    "accept",
    "reject",
    "reject",
    "reject",
    "reject",
  ]);
});

test.run();
