/** Founding a street with setup codes. Data directories, keys and HTTP are real, and mDNS is a shared fake. */

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { systemClock } from "../../../../../agent/adapters/clock/systemClock.ts";
import { generateKeys } from "../../../../../agent/adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../../../../agent/adapters/signer/nodeVerifier.ts";
import { openAdminKey } from "../../../../../agent/app/admin/sealedAdminKey.ts";
import { askNeighbour } from "../../../../../agent/app/founding/askNeighbour.ts";
import { readHomes } from "../../../../../agent/app/founding/foundingFiles.ts";
import type { FoundingOptions } from "../../../../../agent/app/founding/foundingOptions.ts";
import { memberHousehold } from "../../../../../agent/app/founding/preconditions.ts";
import { readRefusal } from "../../../../../agent/app/founding/wire.ts";
import { hasKnownRevisions } from "../../../../../agent/config/stored/accountsFiles.ts";
import { readGenesisFile } from "../../../../../agent/config/stored/genesisFile.ts";
import {
  keepRecordConsent,
  readOfferedTerms,
} from "../../../../../agent/config/stored/recordConsentFiles.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { decode, encode } from "../../../../../agent/core/codec.ts";
import { keptDaysAt } from "../../../../../agent/core/ledger/chain/retention.ts";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import {
  MAX_TRANSACTION_BYTES,
  signedTransaction,
} from "../../../../../agent/core/ledger/state/transaction.ts";
import { confirms } from "../../../../../agent/core/ledger/state/treasurerConfirmation.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { unpack } from "../../../../../agent/core/membership/enclosure.ts";
import { enrolledMember } from "../../../../../agent/core/membership/enrolment.ts";
import { beginRun, encodeHello, writeNote } from "../../../../../agent/core/membership/pairing.ts";
import { readGenesis } from "../../../../../agent/core/membership/readGenesis.ts";
import { isConsentNeeded } from "../../../../../agent/core/membership/recordOffer.ts";
import { shortCodeOf } from "../../../../../agent/core/membership/shortCode.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { NO_CHANGES } from "../../../../support/fakes/memoryChanges.ts";
import { publicKeyOf } from "../../../../support/ledger/fixtureSignatures.ts";
import { identityOf } from "../../../../support/storage/realDisk.ts";
import {
  Board,
  initGateway,
  optionsOf,
  SEALED_KEYS,
  startPage,
  type WaitingGateway,
} from "../../../../support/web/foundingStreet.ts";

const test = suite("founding a street");
const { verify } = nodeVerifier();
const PASSPHRASE = "kettle orbit velvet sandal";
const LINDENWEG = { microgridId: "lindenweg", mode: "islanded" } as const;

const PUBLIC_KEY = publicKeyOf(new Uint8Array(32).fill(7));
/** The first message of a peer that does not know the code. */
const STRANGERS_HELLO = {
  sessionId: new Uint8Array(16).fill(99),
  share: beginRun(shortCodeOf(new Uint8Array(5)), new Uint8Array(16), new Uint8Array(64)).share,
};
const HELLO = encodeHello(STRANGERS_HELLO);

type Street = {
  readonly board: Board;
  readonly parent: string;
  /** Starts the web UI of a new or restarted gateway. */
  readonly add: (name: string, changed?: Parameters<typeof startPage>[2]) => Promise<WaitingGateway>;
};

/** Runs a test on a network, and always stops the web UIs afterwards. */
async function onNetwork(use: (street: Street) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (parent) => {
    const board = new Board();
    const pages: WaitingGateway[] = [];
    const add: Street["add"] = async (name, changed) => {
      const page = await startPage(board, await initGateway(parent, name), changed);
      pages.push(page);
      return page;
    };
    try {
      await use({ board, parent, add });
    } finally {
      for (const page of pages) await page.stop();
    }
  });
}

async function confirm(founder: WaitingGateway, neighbour: WaitingGateway, street = "lindenweg") {
  return founder.running.founding.confirm(neighbour.name, await neighbour.code(), street);
}

function genesisOf({ directory }: WaitingGateway): Promise<Buffer> {
  return readFile(join(directory, "genesis.cbor"));
}

async function kindOf({ running }: WaitingGateway): Promise<string> {
  return (await running.founding.own()).kind;
}

/** Returns why a gateway does not answer, or null when it does. */
async function refusalOf(
  { running }: WaitingGateway,
  question: string,
  body: Uint8Array,
  remote = "127.0.0.1",
) {
  const asked = new Request(`http://gateway/street/v1/${question}`, {
    method: "POST",
    body: Buffer.from(body),
  });
  const answered = await running.handle(asked, remote);
  if (answered.status === 200) return null;
  assert.is(answered.status, 409);
  return readRefusal(new Uint8Array(await answered.arrayBuffer()))?.refusal;
}

/** Returns the files below the directory that contain the secret, as bytes or as digits. */
async function filesWith(secret: Uint8Array, directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const found = await Promise.all(
    files.map(async (file) => {
      const content = await readFile(file);
      return content.includes(Buffer.from(secret)) || content.includes(toHex(secret)) ? [file] : [];
    }),
  );
  return found.flat();
}

test("four gateways become a street by their codes alone", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1");
    const others = [await add("haus2"), await add("haus3"), await add("haus4")];
    for (const neighbour of others) assert.is((await confirm(founder, neighbour)).isConfirmed, true);
    assert.equal(await Promise.all(others.map(kindOf)), ["confirmed", "confirmed", "confirmed"]);
    const begun = await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE);
    assert.equal([...begun.members].sort(), ["haus1", "haus2", "haus3", "haus4"]);
    const genesis = await genesisOf(founder);
    for (const neighbour of others) assert.ok(genesis.equals(await genesisOf(neighbour)));
    const read = readGenesis(Uint8Array.from(genesis), verify);
    assert.is(read.kind === "accept" && read.value.body.microgridId, "lindenweg");
    assert.equal(await Promise.all([founder, ...others].map(kindOf)), Array(4).fill("member"));
    assert.is(await founder.running.outstanding(), 0);
  }));

test("no gateway stores the GridAdmin's key unencrypted", () =>
  onNetwork(async ({ add, parent }) => {
    const founder = await add("haus1", SEALED_KEYS);
    await confirm(founder, await add("haus2"));
    const { sealedAdminKey } = await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE);
    const { ledger, transport, records } = await openAdminKey(sealedAdminKey, PASSPHRASE);
    for (const secret of [ledger, transport, records]) assert.equal(await filesWith(secret, parent), []);
    const waiting = join(founder.directory, "grid-admin.sealed");
    assert.equal(await filesWith(sealedAdminKey, parent), [waiting]);
    const planted = join(founder.directory, "founding", "planted");
    await writeFile(planted, `key ${toHex(ledger)}\n`);
    assert.equal(await filesWith(ledger, parent), [planted]);
  }));

test("no street is founded when the key cannot be stored", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1", SEALED_KEYS);
    await confirm(founder, await add("haus2"));
    const full = () => Promise.reject(new Error("no room"));
    await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE, full).then(
      () => assert.unreachable(),
      (error: Error) => assert.is(error.message, "no room"),
    );
    assert.is(await kindOf(founder), "waiting");
    await failsWith(
      () => founder.running.founding.createStreet(LINDENWEG, "123456789012"),
      "BACKUP_PASSPHRASE_WEAK",
    );
    assert.is(await kindOf(founder), "waiting");
  }));

test("pressing the button twice founds one street, and keeps its key", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1", SEALED_KEYS);
    const neighbour = await add("haus2");
    await confirm(founder, neighbour);
    const { founding } = founder.running;
    const once = founding.createStreet(LINDENWEG, PASSPHRASE);
    await failsWith(() => founding.createStreet(LINDENWEG, PASSPHRASE), "FOUNDING_IN_STREET");
    const { sealedAdminKey } = await once;
    assert.ok((await readFile(join(founder.directory, "grid-admin.sealed"))).equals(sealedAdminKey));
    assert.ok((await genesisOf(founder)).equals(await genesisOf(neighbour)));
  }));

test("no street is founded while the clock is not set", () =>
  onNetwork(async ({ add, board }) => {
    const neighbour = await add("haus2");
    const directory = await initGateway(neighbour.directory, "haus1");
    const { gateway } = optionsOf(directory, board);
    const founder = await startPage(board, directory, {
      gateway: { ...gateway, isClockSet: async () => false },
    });
    try {
      await confirm(founder, neighbour);
      await failsWith(() => founder.running.founding.createStreet(LINDENWEG, PASSPHRASE), "FOUNDING_CLOCK");
      assert.is(await kindOf(founder), "waiting");
    } finally {
      await founder.stop();
    }
  }));

test("after five wrong codes a gateway refuses all codes for a minute", () =>
  onNetwork(async ({ add }) => {
    const clock = systemClock({ trust: "assume" });
    let laterMs = 0;
    const late = { ...clock, monotonicMs: () => clock.monotonicMs() + laterMs };
    const founder = await add("haus1");
    const neighbour = await add("haus2", { clock: late });
    const { founding } = founder.running;
    for (let guess = 0; guess < 5; guess += 1)
      await failsWith(() => founding.confirm("haus2", "0000-0000", "lindenweg"), "FOUNDING_CODE_WRONG");
    await failsWith(() => confirm(founder, neighbour), "FOUNDING_DOOR_CLOSED");
    laterMs = 61_000;
    assert.is((await confirm(founder, neighbour)).name, "haus2");
  }));

test("a malformed code is refused without asking the neighbour", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1");
    const neighbour = await add("haus2");
    const { founding } = founder.running;
    await failsWith(() => founding.confirm("haus2", "K7QM", "lindenweg"), "FOUNDING_CODE_MALFORMED");
    await failsWith(() => founding.confirm("haus2", "K7QM-2X9F", "Linden Weg"), "FOUNDING_STREET_NAME");
    await failsWith(() => founding.confirm("haus9", "K7QM-2X9F", "lindenweg"), "FOUNDING_NOT_FOUND");
    await failsWith(() => founding.createStreet(LINDENWEG, PASSPHRASE), "FOUNDING_ALONE");
    assert.equal(
      neighbour.log.events.filter(({ event }) => event === "founding.refused"),
      [],
    );
  }));

test("a used code cannot be used again", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1");
    const neighbour = await add("haus2");
    const code = await neighbour.code();
    await confirm(founder, neighbour);
    await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE);
    assert.not.match(await readFile(join(neighbour.directory, "claim-code"), "latin1"), code);
    assert.equal(await refusalOf(neighbour, "hello", HELLO), "IN_STREET");
  }));

test("a founder that vanishes is replaced by another one", () =>
  onNetwork(async ({ add }) => {
    const vanishing = await add("haus1");
    const second = await add("haus2");
    const third = await add("haus3");
    await confirm(vanishing, second);
    await confirm(vanishing, third);
    await vanishing.stop();
    await confirm(second, third, "other");
    assert.is(
      (await second.running.founding.createStreet({ ...LINDENWEG, microgridId: "other" }, PASSPHRASE)).members
        .length,
      2,
    );
    assert.equal([await kindOf(second), await kindOf(third)], ["member", "member"]);
  }));

test("a founder learns before it signs that a neighbour has joined another founder", () =>
  onNetwork(async ({ add }) => {
    const first = await add("haus1");
    const second = await add("haus2");
    const third = await add("haus3");
    const fourth = await add("haus4");
    await confirm(first, third);
    await confirm(first, fourth);
    await confirm(second, third, "other");
    await failsWith(() => first.running.founding.createStreet(LINDENWEG, PASSPHRASE), "FOUNDING_LEFT");
    assert.is(await kindOf(first), "waiting");
    assert.equal((await first.running.founding.createStreet(LINDENWEG, PASSPHRASE)).members, [
      "haus1",
      "haus4",
    ]);
    assert.is(await kindOf(third), "confirmed");
  }));

test("when two gateways found a street at once, neither accepts the other until one gives up", () =>
  onNetwork(async ({ add }) => {
    const first = await add("haus1");
    const second = await add("haus2");
    const third = await add("haus3");
    const fourth = await add("haus4");
    await confirm(first, third);
    await confirm(second, fourth, "other");
    await failsWith(() => confirm(first, second), "FOUNDING_REFUSED");
    await failsWith(() => confirm(second, first, "other"), "FOUNDING_REFUSED");
    await second.running.founding.forget();
    await confirm(first, second);
    await confirm(first, fourth);
    assert.is((await first.running.founding.createStreet(LINDENWEG, PASSPHRASE)).members.length, 4);
  }));

test("a waiting home announces no name, and is listed by its name all the same", () =>
  onNetwork(async ({ add, board }) => {
    const founder = await add("haus1");
    await add("haus2");
    const announced = await board.neighbourhood().seen();
    assert.equal(
      announced.map(({ name }) => name.includes("haus")),
      [false, false],
    );

    // A gateway of release 0.5.0 announces its name, and one that does not answer keeps its placeholder.
    const stranger = (seed: number) => memberIdOf(publicKeyOf(new Uint8Array(32).fill(seed)));
    const server = createServer((_, response) => response.writeHead(404).end()).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as { port: number };
    board.neighbourhood().announce({ name: "older", member: stranger(1), port });
    board.neighbourhood().announce({ name: "edso-0123456789ab", member: stranger(2), port });
    const listed = await founder.running.founding.neighbours().finally(() => server.close());
    assert.equal(
      listed.map(({ name }) => name),
      ["edso-0123456789ab", "haus2", "older"],
    );
  }));

test("a street without prices keeps 60 days", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1");
    await confirm(founder, await add("haus2"));
    await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE);
    const context = await readGenesisFile(join(founder.directory, "genesis.cbor"), verify);
    assert.is(keptDaysAt(genesisState(context), { context }), 60);
  }));

test("a neighbour that is off when the street begins gets the genesis once it is back", () =>
  onNetwork(async ({ add, board }) => {
    const founder = await add("haus1");
    const second = await add("haus2");
    const third = await add("haus3");
    await confirm(founder, second);
    await confirm(founder, third);
    await third.stop();
    assert.is((await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE)).members.length, 3);
    assert.is(await founder.running.outstanding(), 1);
    const found = await founder.running.founding.neighbours();
    assert.equal(
      found.map(({ name, hasGenesis }) => [name, hasGenesis]),
      [
        ["haus2", true],
        ["haus3", false],
      ],
    );
    const back = await startPage(board, third.directory);
    try {
      while ((await founder.running.outstanding()) > 0) await new Promise((later) => setTimeout(later, 50));
      assert.ok((await genesisOf(founder)).equals(await genesisOf(back)));
    } finally {
      await back.stop();
    }
  }));

test("two gateways of one name are told apart by address, and only one gets into the street", () =>
  onNetwork(async ({ add, board, parent }) => {
    const founder = await add("haus1");
    const one = await add("haus2");
    const other = await startPage(
      board,
      await initGateway(parent, "haus2", { meters: ["grid:eastron-sdm120:1:other-1"] }),
    );
    try {
      const { founding } = founder.running;
      await failsWith(() => confirm(founder, one), "FOUNDING_AMBIGUOUS");
      const [first, second] = await Promise.all([one, other].map(({ running }) => running.founding.own()));
      if (first?.kind !== "waiting" || second?.kind !== "waiting") throw new Error("both wait");
      await founding.confirm(first.member, first.code, "lindenweg");
      await failsWith(() => founding.confirm(second.member, second.code, "lindenweg"), "FOUNDING_TAKEN");
    } finally {
      await other.stop();
    }
  }));

test("only the founder can deliver a genesis, and only that of its street", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1");
    const neighbour = await add("haus2");
    const other = await add("haus3");
    await confirm(other, await add("haus4"), "other");
    await other.running.founding.createStreet({ ...LINDENWEG, microgridId: "other" }, PASSPHRASE);
    const foreign = Uint8Array.from(await genesisOf(other));
    const bring = (key: Uint8Array, genesis: Uint8Array) =>
      refusalOf(neighbour, "genesis", writeNote("genesis", key, new Uint8Array(16), genesis, randomBytes));
    assert.is(await bring(new Uint8Array(32), foreign), "NOT_YOURS");
    await confirm(founder, neighbour);
    assert.is(await bring(new Uint8Array(32), foreign), "NOT_YOURS");
    const [home] = await readHomes(founder.directory);
    if (home === undefined) throw new Error("no home is kept");
    assert.is(await bring(home.key, foreign), "GENESIS_REFUSED");
    assert.is(await bring(home.key, new Uint8Array(100)), "GENESIS_REFUSED");
    assert.is(await kindOf(neighbour), "confirmed");
  }));

test("arbitrary requests are answered and change nothing", () =>
  onNetwork(async ({ add }) => {
    const gateway = await add("haus1");
    for (const question of ["hello", "code", "renew", "genesis"])
      for (const body of [new Uint8Array(), new Uint8Array(500).fill(0x9f), encode([[], null, "x"])])
        assert.is(await refusalOf(gateway, question, body), "MALFORMED", question);
    assert.is(await refusalOf(gateway, "hello", HELLO, "203.0.113.9"), "STRANGER");
    assert.is(
      await refusalOf(
        gateway,
        "code",
        writeNote("code known", new Uint8Array(32), new Uint8Array(16), new Uint8Array(), randomBytes),
      ),
      "MALFORMED",
    );
    const statusOf = async (path: string, init: RequestInit) =>
      (await gateway.running.handle(new Request(`http://gateway${path}`, init), "127.0.0.1")).status;
    assert.is(await statusOf("/street/v1/hello", { method: "GET" }), 404);
    assert.is(await statusOf("/street/v1/secrets", { method: "POST" }), 404);
    assert.is(await statusOf("/street/v1/genesis", { method: "POST", body: Buffer.alloc(5_000_000) }), 413);
    assert.is(await statusOf("/street/v1/hello", { method: "POST", body: Buffer.alloc(513) }), 413);
    const hanging = () => new ReadableStream({ pull: () => new Promise<void>(() => {}) });
    for (let bodies = 0; bodies < 2; bodies += 1)
      void statusOf("/street/v1/genesis", { method: "POST", body: hanging(), duplex: "half" } as RequestInit);
    assert.is(await statusOf("/street/v1/genesis", { method: "POST" }), 503);
    for (let run = 0; run < 8; run += 1) {
      const hello = encodeHello({ ...STRANGERS_HELLO, sessionId: new Uint8Array(16).fill(run) });
      assert.is(await refusalOf(gateway, "hello", hello), null);
    }
    assert.is(await refusalOf(gateway, "hello", HELLO), "BUSY");
    assert.is(await kindOf(gateway), "waiting");
  }));

test("a home that comes later is admitted with the GridAdmin's key, and that key alone", () =>
  onNetwork(async ({ add }) => {
    const submitted: Uint8Array[] = [];
    const gridAdminLine: unknown[] = [];
    const agent = () => ({
      charter: async () => ({ gridAdminLine, nextAdminSequence: 6, waitingAdminTransactions: ["00"] }),
      ...NO_CHANGES,
      submit: async (bytes: Uint8Array) => void submitted.push(bytes),
    });
    const founder = await add("haus1", {
      ...SEALED_KEYS,
      agent: agent as unknown as FoundingOptions["agent"],
    });
    await confirm(founder, await add("haus2"));
    const { sealedAdminKey } = await founder.running.founding.createStreet(LINDENWEG, PASSPHRASE);
    const late = await add("haus5");
    const other = await add("haus6", SEALED_KEYS);
    await confirm(other, await add("haus7"), "other");
    const foreign = await other.running.founding.createStreet(
      { ...LINDENWEG, microgridId: "other" },
      PASSPHRASE,
    );
    const { founding } = founder.running;
    const admit = async (key: Uint8Array, phrase: string) =>
      founding.admit("haus5", await late.code(), key, phrase);
    await failsWith(() => admit(sealedAdminKey, "wrong"), "ADMIN_KEY_PASSPHRASE");
    await failsWith(() => admit(foreign.sealedAdminKey, PASSPHRASE), "FOUNDING_KEY_OTHER");
    assert.equal(submitted, []);
    assert.is((await admit(sealedAdminKey, PASSPHRASE)).hasGenesis, true);
    assert.is(await kindOf(late), "member");
    const [bytes = new Uint8Array()] = submitted;
    const read = decode(unpack(bytes).signed, signedTransaction, MAX_TRANSACTION_BYTES);
    if (read.kind !== "accept") throw new Error(read.code);
    const { sequence, content } = read.value.transaction;
    if (content.kind !== "roster" || content.change.kind !== "admit") throw new Error(content.kind);
    const { member } = (await late.running.founding.own()) as { readonly member: string };
    assert.equal([sequence, enrolledMember(content.change.enrolment.body)], [7, member]);
    gridAdminLine.push({ successor: "02".repeat(33), sequence: 8, signature: "00".repeat(64) });
    await failsWith(
      () => founding.admit("haus8", "K7QM-2X9F", sealedAdminKey, PASSPHRASE),
      "FOUNDING_KEY_FORMER",
    );
  }));

test("a consent covers no wider terms and no other Regulator, and a later home is asked before it is admitted", () =>
  onNetwork(async ({ add }) => {
    const admin = identityOf(generateKeys());
    const offer = { copies: 3, inquiryDays: 30, regulatorKey: toHex(PUBLIC_KEY) };
    const submitted: Uint8Array[] = [];
    const agent = () => ({
      charter: async () => ({ gridAdminLine: [], nextAdminSequence: 1, records: offer }),
      ...NO_CHANGES,
      submit: async (bytes: Uint8Array) => void submitted.push(bytes),
    });
    const founder = await add("haus1", {
      drawAdmin: () => ({ identity: admin, seal: async () => new Uint8Array(1) }),
      openAdmin: async () => admin,
      agent: agent as unknown as FoundingOptions["agent"],
    });
    const neighbour = await add("haus2");
    const late = await add("haus3");
    const { founding } = founder.running;
    await confirm(founder, neighbour);
    const records = { keepers: null, copies: 3, inquiryDays: 30 };
    const create = () => founding.createStreet({ ...LINDENWEG, records, regulatorKey: PUBLIC_KEY }, "");
    for (const narrower of [
      { ...offer, inquiryDays: 29 },
      { ...offer, regulatorKey: toHex(admin.publicKey) },
    ]) {
      await keepRecordConsent(neighbour.directory, narrower);
      await failsWith(create, "FOUNDING_TERMS_OPEN");
    }
    await keepRecordConsent(neighbour.directory, { inquiryDays: 31, regulatorKey: null });
    await create();
    const admit = async () => founding.admit("haus3", await late.code(), new Uint8Array(1), "", true);
    await failsWith(admit, "FOUNDING_TERMS_OPEN");
    assert.equal([submitted, await readOfferedTerms(late.directory)], [[], { ...offer, isAccepted: false }]);
    await keepRecordConsent(late.directory, offer);
    await late.running.founding.forget();
    await failsWith(admit, "FOUNDING_TERMS_OPEN");
    await keepRecordConsent(late.directory, { inquiryDays: 30, regulatorKey: null });
    await late.running.founding.forget();
    assert.equal([(await admit()).hasGenesis, submitted.length], [true, 1]);
    assert.equal(
      ([true, "in-new-streets"] as const).map((need) => isConsentNeeded(need, contractsOf(4))),
      [true, false],
    );
  }));

test("nothing is founded without a household, under two names or with no interval", () =>
  onNetwork(async ({ add, board, parent }) => {
    const founder = await add("haus1");
    const neighbour = await add("haus2");
    const { founding } = founder.running;
    await confirm(founder, neighbour);
    await failsWith(
      () => founding.createStreet({ ...LINDENWEG, microgridId: "other" }, PASSPHRASE),
      "FOUNDING_OTHER_STREET",
    );
    await failsWith(
      () => founding.createStreet({ ...LINDENWEG, intervalSeconds: 0 }, PASSPHRASE),
      "FOUNDING_INTERVAL",
    );
    await failsWith(() => memberHousehold(optionsOf(founder.directory, board).gateway), "FOUNDING_NO_STREET");
    const bare = await startPage(board, parent);
    try {
      await failsWith(() => confirm(bare, neighbour), "FOUNDING_NO_HOUSEHOLD");
      assert.is(await refusalOf(bare, "hello", HELLO), "NO_HOUSEHOLD");
    } finally {
      await bare.stop();
    }
  }));

test("another web server at a neighbour's address is not taken for a gateway", async () => {
  const server = createServer((_, response) => response.writeHead(404).end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const door = { host: "127.0.0.1", port: (server.address() as { port: number }).port };
  await failsWith(() => askNeighbour(door, "hello", HELLO), "FOUNDING_MALFORMED").finally(() =>
    server.close(),
  );
});

test("the wizard's founder gets the new key's confirmation as the treasurer, and its agent will claim the accounts", () =>
  onNetwork(async ({ add }) => {
    const founder = await add("haus1");
    await confirm(founder, await add("haus2"));
    await founder.running.founding.createStreet({ ...LINDENWEG, isTreasurer: true }, PASSPHRASE);
    const next = await readGenesisFile(join(founder.directory, "genesis.cbor"), verify);
    const signature = await readFile(join(founder.directory, "accounts/confirmation"));
    const confirmed = next.roster.members.filter(({ id }) =>
      confirms({ next, state: genesisState(next) }, id, signature),
    );
    const own = await readFile(join(founder.directory, "enrolment.cbor"));
    assert.equal(
      confirmed.map(({ publicKey }) => own.includes(Buffer.from(publicKey))),
      [true],
    );
    assert.ok(hasKnownRevisions(founder.directory));
  }));

test.run();
