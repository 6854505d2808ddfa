import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisFor } from "../../../../../agent/config/stored/newGenesis.ts";
import { encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import { validateBlock } from "../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { genesisState, type LedgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import { validateTransaction } from "../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { gridAdminIdOf, shortName } from "../../../../../agent/core/membership/address.ts";
import { aliased, enrolmentOnLedger, onLedger } from "../../../../../agent/core/membership/aliases.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { aliasOf, MAX_PLAIN_NAMES } from "../../../../../agent/core/membership/directory.ts";
import { unpack } from "../../../../../agent/core/membership/enclosure.ts";
import { type Enrolment, validateEnrolment } from "../../../../../agent/core/membership/enrolment.ts";
import { readGenesis } from "../../../../../agent/core/membership/readGenesis.ts";
import {
  learnSealed,
  plainNamesIn,
  readerOf,
  sealDirectory,
} from "../../../../../agent/core/membership/sealedDirectory.ts";
import { ChainBuilder, testContext, testEnrolment, verify } from "../../../../support/ledger/chainBuilder.ts";
import { byAdmin, keyOf, nextWith, outcomeOf } from "../../../../support/ledger/governedChain.ts";
import { aliasedGenesis, DIRECTORY_KEY, readBy } from "../../../../support/streets/aliasedStreet.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const test = suite("a street with a directory");
const namesIn = ({ roster }: LedgerContext) => roster.members.map(({ name }) => name).sort();
const admission = (enrolment: Enrolment) =>
  ({ kind: "roster", change: { kind: "admit", enrolment, isVoter: true } }) as const;

test("is read by members and the GridAdmin, by a newcomer from its own copy, and by nobody else", async () => {
  const file = await aliasedGenesis();
  for (const reader of ["dep2", "grid-admin"]) assert.equal(namesIn(readBy(file, reader)), ["dep1", "dep2"]);
  for (const reader of ["regulator", "dep3"])
    assert.match(`${namesIn(readBy(file, reader))}`, /^h-\w+,h-\w+$/);
  const { genesis, roster } = readBy(file, "dep1");
  const newcomer = readBy(genesisFor(file, genesis, keyOf("dep3")), "dep3");
  assert.equal([namesIn(newcomer), newcomer.roster.chainId], [["dep1", "dep2"], roster.chainId]);
  assert.equal(genesisFor(file, genesis, keyOf("dep2")), file);
  assert.throws(() => onLedger(readBy(file, "dep3").genesis, "word"), /DIRECTORY_CLOSED/);
});

test("has plaintext names in a protocol version without aliases", async () => {
  assert.equal(namesIn(readBy(await aliasedGenesis(3), "regulator")), ["dep1", "dep2"]);
});

test("is refused with a changed byte in its enclosure", async () => {
  const file = await aliasedGenesis();
  for (let at = unpack(file).signed.length; at < file.length; at++)
    assert.is(readGenesis(file.with(at, file[at]! ^ 1), verify).kind, "reject", `byte ${at}`);
});

test("leads to the same block with and without the plaintext names", async () => {
  const file = await aliasedGenesis();
  const inside = readBy(file, "dep1");
  const outside = readBy(file, "regulator");
  const transactions = [
    testEnrolment("dep3"),
    aliased(DIRECTORY_KEY, testEnrolment("dep3", undefined, { name: "dep1" })),
    aliased(DIRECTORY_KEY, testEnrolment("dep3", undefined, { meters: testEnrolment("dep1").body.meters })),
    enrolmentOnLedger(inside.genesis, testEnrolment("dep3")),
  ].map((enrolment, place) => byAdmin(inside, place + 1, admission(enrolment)));
  const chain = new ChainBuilder(inside);
  assert.equal(nextWith(chain, transactions), [
    "ENROLMENT_FORM",
    "ROSTER_DUPLICATE",
    "ROSTER_DUPLICATE",
    null,
  ]);
  assert.is(
    outcomeOf(validateBlock(outside, genesisState(outside), encodeBlock(chain.blocks[0]!.block), null)),
    "accept",
  );
});

test("an enrolment without its signature is accepted nowhere else", () => {
  const enrolled = aliased(DIRECTORY_KEY, testEnrolment("dep3"));
  assert.is(outcomeOf(validateEnrolment(enrolled, verify)), "reject ENROLMENT_FORM");
  const plain = testContext(2);
  const older = testContext(2, { contracts: contractsOf(3) });
  assert.equal(nextWith(new ChainBuilder(plain), [byAdmin(plain, 1, admission(enrolled))]), [
    "ENROLMENT_FORM",
  ]);
  assert.is(
    outcomeOf(validateTransaction(older, genesisState(older), byAdmin(older, 1, admission(enrolled)))),
    "ignore TRANSACTION_NEEDS_RULES",
  );
});

test("accepts no other street's key, and keeps the names in use when it is full", async () => {
  const file = await aliasedGenesis();
  const closed = readBy(file, "dep3").genesis;
  learnSealed(
    closed,
    sealDirectory(new Uint8Array(32), ["word"], [keyOf("dep3")]),
    readerOf(secretKeyOf("dep3")),
  );
  assert.is(closed.directory?.isOpen, false);
  const directory = readBy(file, "dep1").genesis.directory!;
  directory.learn(Array.from({ length: MAX_PLAIN_NAMES }, (_, index) => `${index}`.padStart(32, "w")));
  assert.is(
    plainNamesIn(directory, sealDirectory(DIRECTORY_KEY, directory.plainNames)).length,
    MAX_PLAIN_NAMES,
  );
  directory.evictUnused(new Set([aliasOf(DIRECTORY_KEY, "dep2")]));
  assert.equal([directory.plainNames.length, directory.plainNames[0]], [MAX_PLAIN_NAMES / 2, "dep2"]);
});

test("a member is named by its full address, of this street only", () => {
  const { genesis, roster } = testContext(1);
  const { address, id } = roster.members[0]!;
  for (const typed of [address, ` ${address.toUpperCase()}\n`, id]) assert.is(shortName(typed, genesis), id);
  assert.is(shortName("meter1", genesis), "meter1");
  const [, street, admin] = address.split(".");
  for (const [typed, code] of [
    [`${id}.${street}`, /ADDRESS_PARTS/],
    [`${id}q.${street}.${admin}`, /ADDRESS_METER/],
    [`${id}.elsewhere.${admin}`, /ADDRESS_OTHER_MICROGRID/],
    [`${id}.${street}.${gridAdminIdOf(keyOf("other"))}`, /ADDRESS_OTHER_GRID_ADMIN/],
  ] as const)
    assert.throws(() => shortName(typed, genesis), code);
});

test.run();
