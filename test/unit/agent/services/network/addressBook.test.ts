/** The records of members' public addresses: which are accepted, how often, and what survives a restart. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  publicPeerSignBytes,
  type SignedPublicPeerRecord,
} from "../../../../../agent/core/membership/publicPeerRecord.ts";
import { AddressBook } from "../../../../../agent/services/network/addressBook.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { memberNamed, testContext, verify } from "../../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const test = suite("address book");
const { roster } = testContext(3);
const HERE = "/ip4/44.128.1.2/tcp/4001";

function recordOf(name: string, counter: number, address = HERE, signer = name): SignedPublicPeerRecord {
  const record = { member: memberNamed(testContext(3), name).id, counter, addresses: [address] };
  return { record, signature: signMessage(secretKeyOf(signer), publicPeerSignBytes(record, roster)) };
}

function scene() {
  const clock = new FakeClock();
  let kept: Uint8Array | null = null;
  const addressStore = {
    load: async () => kept,
    keep: async (bytes: Uint8Array) => {
      kept = bytes;
    },
  };
  const modules = {
    clock,
    roster: () => roster,
    verify,
    addressStore,
    onNotKept: (error: unknown) => assert.unreachable(String(error)),
  };
  const corrupt = () => {
    kept = Uint8Array.of(1, 2, 3);
  };
  return { clock, corrupt, open: () => new AddressBook(modules) };
}

function codeOf(verdict: ReturnType<AddressBook["take"]>): string {
  return verdict.kind === "accept" ? "accept" : verdict.code;
}

test("accepts only signed records that are newer", () => {
  const book = scene().open();
  assert.is(codeOf(book.take(recordOf("dep1", 5))), "accept");
  assert.is(codeOf(book.take(recordOf("dep1", 5))), "DOOR_RECORD_OLD");
  assert.is(codeOf(book.take(recordOf("dep1", 4))), "DOOR_RECORD_OLD");
  assert.equal(book.addressesOf(memberNamed(testContext(3), "dep1").id), [HERE]);
});

test("refuses an address for another member's key, and a private address", () => {
  const book = scene().open();
  assert.is(codeOf(book.take(recordOf("dep1", 5, HERE, "dep2"))), "DOOR_RECORD_FORGED");
  assert.is(codeOf(book.take(recordOf("dep1", 5, "/ip4/192.168.1.1/tcp/80"))), "DOOR_ADDRESS_PRIVATE");
  assert.equal(book.all(), []);
});

test("accepts a burst of three from a member, and then one in ten minutes", async () => {
  const { clock, open } = scene();
  const book = open();
  const take = (counter: number) => codeOf(book.take(recordOf("dep1", counter)));
  assert.equal([1, 2, 3, 4].map(take), ["accept", "accept", "accept", "DOOR_RECORD_TOO_OFTEN"]);
  assert.is(codeOf(book.take(recordOf("dep2", 1))), "accept");
  await clock.advance(600_000);
  assert.equal([4, 5].map(take), ["accept", "DOOR_RECORD_TOO_OFTEN"]);
});

test("keeps its records across a restart, and starts empty when the file is damaged", async () => {
  const { open, corrupt } = scene();
  open().take(recordOf("dep1", 5));
  const again = open();
  await again.open();
  assert.is(again.all().length, 1);
  corrupt();
  const anew = open();
  await anew.open();
  assert.equal(anew.all(), []);
});

test.run();
