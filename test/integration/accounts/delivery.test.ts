/** Each household fetches its own bills from the treasurer's gateway, and nobody else's. */

import { randomBytes } from "node:crypto";
import { cp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { billView } from "../../../agent/api/printed/bills.ts";
import { ownBillsView } from "../../../agent/app/accounts/delivery/ownBills.ts";
import { readDeliveredBills } from "../../../agent/config/stored/deliveredBillsFiles.ts";
import { encode } from "../../../agent/core/codec.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import {
  BILL_LIST,
  requestSignBytes,
  responseSignBytes,
  wrapResponse,
} from "../../../agent/core/records/billDelivery.ts";
import {
  encodeQuestion,
  encodeRecordsAnswer,
  readQuestion,
  readRecordsAnswer,
} from "../../../agent/core/records/message.ts";
import { wrappingKeyOf } from "../../../agent/core/sealing.ts";
import { type BilledPlan, type BilledStreet, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { type Desk, MANDATE, withTreasurers } from "../../support/accounts/treasurers.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../../support/streets/memoryStreet.ts";

const test = suite("the delivery of bills");

async function viewAt({ data, nowMs }: Pick<Desk, "data" | "nowMs">, files = data) {
  const standing = await agentClient(join(data, "agent.sock")).treasurer();
  return ownBillsView(
    { dataDirectory: files, standing, isBill: (one) => billView.safeParse(one).success },
    nowMs(),
  );
}

async function statesAt(desk: Desk): Promise<readonly string[]> {
  return (await viewAt(desk))?.bills.map(({ number, state }) => `${number} ${state}`) ?? [];
}

/** Waits for a block, and until the last gateway has had its turn to ask. */
async function deliver(street: BilledStreet): Promise<void> {
  await street.nextBlock();
  await street.street.clock.advance(4_000);
}

function withDelivery(plan: Partial<BilledPlan>, use: Parameters<typeof withTreasurers>[1]): Promise<void> {
  return withTreasurers(plan, (deskOf, street) => {
    street.treasuries.deliversBills = true;
    return use(deskOf, street);
  });
}

test("a household follows its bill from open to paid, also after it was offline or has lost its files", () =>
  withDelivery({}, async (deskOf, street) => {
    const treasurer = await deskOf("dep1");
    const debited = await deskOf("dep2");
    const buyer = await deskOf("dep4");
    await street.street.gateway("dep4").stop();
    await treasurer.ok(MANDATE);
    await treasurer.bill(30);
    await deliver(street);
    assert.equal([await statesAt(treasurer), await statesAt(debited)], [["1 open"], ["2 ordered"]]);
    assert.is((await viewAt(debited))?.transfer, null);
    const delivered = () =>
      ["dep2", "dep4"].map((one) => readDeliveredBills(treasurer.data, memberIdOfKey(one)).length);
    assert.equal(delivered(), [1, 0]);

    await street.street.restart("dep4");
    await street.serve(buyer.data, "dep4");
    await deliver(street);
    const first = await viewAt(buyer);
    const bill = first?.bills[0];
    const cents = first?.transfer?.cents ?? 0;
    assert.equal(
      [
        bill?.number,
        bill?.firstDay,
        bill?.lastDay,
        bill?.dueDate,
        bill?.totalCents,
        first?.sender,
        delivered(),
      ],
      [4, "2026-03-30", "2026-03-30", "2026-04-15", cents, "dep1", [1, 1]],
    );
    assert.equal(
      [first?.transfer?.iban, cents > 1, first?.transfer?.code !== null],
      ["DE89370400440532013000", true, true],
    );

    const written = async () => [
      (await stat(join(buyer.data, "own-bills/list"))).ino,
      street.treasuries.received.length,
    ];
    await deliver(street);
    const idle = await written();
    await deliver(street);
    assert.equal(await written(), idle, "an idle gateway neither asks nor writes");

    await treasurer.ok("admin payment --account dep4 --paid-in 0.01 --reason cash as grid-admin");
    await treasurer.debits();
    await deliver(street);
    const part = await viewAt(buyer);
    assert.equal([part?.transfer?.cents, part?.bills[0]?.rest?.cents], [cents - 1, cents - 1]);
    assert.not.equal(part?.transfer?.code, first?.transfer?.code);
    assert.match((await viewAt(debited))?.bills[0]?.date ?? "", /^2026-04-/);
    const laterAt = (desk: Desk) => statesAt({ ...desk, nowMs: () => Date.parse("2026-04-15T22:30Z") });
    assert.equal([await laterAt(buyer), await laterAt(debited)], [["4 overdue"], ["2 ordered"]]);

    await rm(join(buyer.data, "own-bills"), { recursive: true });
    await treasurer.ok("street recipient 0004 --name Newname");
    await treasurer.ok(`${treasurer.billLine(30).replace("--all", "0004")} --correct`);
    await treasurer.ok(
      `admin payment --account dep4 --paid-in ${(cents - 1) / 100} --reason cash as grid-admin`,
    );
    await deliver(street);
    assert.equal(
      [await statesAt(buyer), (await viewAt(buyer))?.transfer],
      [["7 settled", "4 corrected"], null],
    );
  }));

test("a neighbour can neither read, request nor forge a bill, and a former treasurer's bills ask for no payment", () =>
  withDelivery({}, async (deskOf, street) => {
    const treasurer = await deskOf("dep1");
    const buyer = await deskOf("dep2");
    const deputy = await deskOf("dep3");
    const { chainId } = street.street.context.roster;
    const carried: Buffer[] = [];
    street.treasuries.relay = async (_from, _to, _bytes, send) => {
      const answer = await send();
      carried.push(Buffer.from(answer ?? []));
      return answer;
    };
    await treasurer.ok("street recipient 0002 --name Secretname");
    await treasurer.bill(30);
    await deliver(street);
    const hash = (await viewAt(buyer))?.bills[0]?.hash as Hash;
    assert.match(await readFile(join(buyer.data, "own-bills", hash), "utf8"), "Secretname");
    assert.not(Buffer.concat(carried).includes("Secretname"));

    const askAs = async (member: string, signer: string, to = "dep1") => {
      const request = {
        member: memberIdOfKey(member),
        replyKey: wrappingKeyOf(randomBytes(32)),
        bill: hash,
        stored: [],
      };
      const signature = signMessage(secretKeyOf(signer), requestSignBytes(chainId, request));
      const question = encodeQuestion({ kind: "bills", request, signature });
      const answer = readRecordsAnswer(
        (await street.treasuries.ask("dep3", to, question)) ?? new Uint8Array(),
      );
      return answer.kind === "refused" ? answer.code : answer.kind;
    };
    assert.equal(
      [
        await askAs("dep2", "dep2"),
        await askAs("dep2", "dep3"),
        await askAs("dep3", "dep3"),
        await askAs("dep7", "dep7"),
        await askAs("dep2", "dep2", "dep3"),
      ],
      ["bills", "BAD_SIGNATURE", "BILL_FILE_LOST", "ACCESS_READ_ONLY", "TREASURER_OTHER"],
    );

    const answerAs =
      (signer: string, revision: number): typeof street.treasuries.relay =>
      async (from, _to, bytes, send) => {
        const read = readQuestion(bytes);
        if (from !== "dep2" || read.kind !== "accept" || read.value.kind !== "bills") return send();
        const list = { bills: [], transferCents: 1, currency: "EUR", digits: 2, revision, sequence: 99 };
        const { request } = read.value;
        const wrapped = wrapResponse(encode(BILL_LIST.write(list)), request, randomBytes(32)) as Uint8Array;
        const signature = signMessage(secretKeyOf(signer), responseSignBytes(chainId, request, wrapped));
        return encodeRecordsAnswer({ kind: "bills", wrapped, signature });
      };
    for (const [signer, revision, state] of [
      ["dep3", 99, "open"],
      ["dep1", 1, "open"],
      ["dep1", 99, "withdrawn"],
    ] as const) {
      street.treasuries.relay = answerAs(signer, revision);
      await treasurer.ok(`street recipient 0003 --name ${signer}-${revision}`);
      await deliver(street);
      assert.equal(await statesAt(buyer), [`2 ${state}`], `${signer} with revision ${revision}`);
    }

    street.treasuries.relay = (_from, _to, _bytes, send) => send();
    await treasurer.ok("street recipient 0003 --name Last");
    await deliver(street);
    await deputy.ok("street treasurer take-over as grid-admin");
    const waiting = await viewAt(buyer);
    assert.equal([waiting?.isUnconfirmed, waiting?.transfer, waiting?.sender], [true, null, null]);
    await deliver(street);
    const confirmed = await viewAt(buyer);
    assert.equal([confirmed?.sender, confirmed?.transfer?.iban], ["dep3", "DE89370400440532013000"]);
    assert.equal(readDeliveredBills(deputy.data, memberIdOfKey("dep2")), [hash]);
  }));

test("a gateway with a new key gets its household's earlier bills, and a successor gets none of its predecessor's", () =>
  withDelivery({ move: "2026-03-31 06:00", rekey: "2026-03-31 14:00" }, async (deskOf, street) => {
    const treasurer = await deskOf("dep1");
    await street.street.startGateway("dep7");
    const replaced = await deskOf("dep8");
    const successor = await deskOf("dep7");
    await treasurer.bill(30);
    await treasurer.bill(31);
    await deliver(street);
    await deliver(street);
    assert.equal(await statesAt(replaced), ["10 open", "4 open"]);
    assert.equal(await statesAt(successor), ["13 open"]);

    await rm(join(successor.data, "own-bills"), { recursive: true });
    await cp(join(replaced.data, "own-bills"), join(successor.data, "own-bills"), { recursive: true });
    assert.is(await viewAt(successor), null, "files that another key has left are not shown");
    const restore = await treasurer.saveAccounts();
    await treasurer.ok("street recipient 0003 --name Last");
    await deliver(street);
    assert.equal(
      [await statesAt(successor), (await readdir(join(successor.data, "own-bills"))).length],
      [["13 open"], 2],
    );

    await writeFile(join(replaced.data, "own-bills", (await viewAt(replaced))?.bills[0]?.hash ?? ""), "{}");
    const damaged = await viewAt(replaced);
    assert.equal([damaged?.missing, damaged?.transfer], [1, null]);
    await restore();
    await treasurer.ok("admin payment --account dep8 --paid-in 500 --reason cash as grid-admin");
    await deliver(street);
    assert.equal(await statesAt(replaced), ["4 open"], "outdated accounts are not sent");
  }));

test.run();
