/** Each household fetches its own bills from the treasurer's gateway, and nobody else's. */

import { randomBytes } from "node:crypto";
import { cp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { billView } from "../../../agent/api/printed/bills.ts";
import {
  type OwnBillsPlace,
  ownBillDocument,
  ownBillsView,
} from "../../../agent/app/accounts/delivery/ownBills.ts";
import { readDeliveredBills } from "../../../agent/config/stored/deliveredBillsFiles.ts";
import { encode } from "../../../agent/core/codec.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import { confirmationSignBytes } from "../../../agent/core/ledger/state/treasurerConfirmation.ts";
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
import { askSocket } from "../../released/askSocket.ts";
import { type BilledPlan, type BilledStreet, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { type Desk, MANDATE, withTreasurers } from "../../support/accounts/treasurers.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { keys } from "../../support/commands/office.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../../support/streets/memoryStreet.ts";

const test = suite("the delivery of bills");

const TAKE_OVER = "street treasurer take-over";
const FALSE_IBAN = "NL91ABNA0417164300";
const OWN_IBAN = "DE89370400440532013000";
const UNCONFIRMED = "TREASURER_UNCONFIRMED";

async function placeAt({ data }: Pick<Desk, "data">): Promise<OwnBillsPlace> {
  const standing = await agentClient(join(data, "agent.sock")).treasurer();
  return { dataDirectory: data, standing, isBill: (one) => billView.safeParse(one).success };
}

async function viewAt(desk: Pick<Desk, "data" | "nowMs">) {
  return ownBillsView(await placeAt(desk), desk.nowMs());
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
    await treasurer.ok(`${TAKE_OVER} as grid-admin`);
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
    await treasurer.ok(`${TAKE_OVER} as grid-admin`);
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
    await treasurer.ok(`${TAKE_OVER} as grid-admin`);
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
      [["13 open"], 3],
    );

    await writeFile(join(replaced.data, "own-bills", (await viewAt(replaced))?.bills[0]?.hash ?? ""), "{}");
    const damaged = await viewAt(replaced);
    assert.equal([damaged?.missing, damaged?.transfer], [1, null]);
    await restore();
    await treasurer.ok("admin payment --account dep8 --paid-in 500 --reason cash as grid-admin");
    await deliver(street);
    assert.equal(await statesAt(replaced), ["4 open"], "outdated accounts are not sent");
  }));

test("a member's bills ask for no payment, and the GridAdmin's review shows the member's IBAN", () =>
  withDelivery({}, async (deskOf, street) => {
    const admin = await deskOf("dep1");
    const member = await deskOf("dep3");
    const buyer = await deskOf("dep4");
    await writeFile(join(member.data, "bill.yaml"), `issuer: Street\niban: ${FALSE_IBAN}\n`);
    const { out } = await member.ok(member.billLine(30).replace(" --json", ""));
    assert.match(out, /payments go to Street, NL91.*ask for no payment/s);
    const signed = confirmationSignBytes(street.street.context.roster.chainId, memberIdOfKey("dep3"));
    await writeFile(join(member.data, "accounts/confirmation"), signMessage(secretKeyOf("dep3"), signed));
    await deliver(street);
    await cp(join(member.data, "accounts/confirmation"), join(buyer.data, "own-bills/confirmation"));
    const { bills, isUnconfirmed, transfer, sender } = (await viewAt(buyer))!;
    assert.equal(
      [bills.length, bills[0]?.dueDate, isUnconfirmed, transfer, sender],
      [1, null, true, null, "dep3"],
    );
    const falseTerms = async () => ownBillDocument(await placeAt(buyer), bills[0]!.hash)?.terms;
    assert.is(await falseTerms(), null);

    const review = async () =>
      (await admin.edso([...TAKE_OVER.split(" "), "--admin-keys", keys("grid-admin")], { answers: ["n"] }))
        .out;
    assert.match(await review(), `IBAN: ${FALSE_IBAN}; CHANGED from DE89`);
    assert.match(await review(), "The former treasurer was not confirmed");
    await cp(join(admin.data, "bill.yaml"), join(member.data, "bill.yaml"));
    await deliver(street);
    assert.match(await review(), `another IBAN: ${FALSE_IBAN}`);

    assert.match(
      (await admin.ok(`${TAKE_OVER} --keep-own as grid-admin`)).out,
      "6 bills and 0 SEPA files are disregarded",
    );
    assert.is(await readFile(join(admin.data, "accounts/unchecked-handover"), "utf8"), "0");
    await deliver(street);
    await admin.billAfter(0, 30);
    await deliver(street);
    assert.equal(
      [(await viewAt(buyer))?.transfer?.iban, await falseTerms()],
      ["DE89370400440532013000", null],
    );
    await writeFile(join(admin.data, "bill.yaml"), `issuer: Street\niban: ${FALSE_IBAN}\n`);
    assert.match(
      (await admin.ok(admin.billLine(31).replace(" --json", ""))).out,
      /CHANGED from\sTest.*DE89/s,
    );
  }));

test("a member's IBAN is taken over only if the GridAdmin names it, and corrected bills replace it", () =>
  withDelivery({}, async (deskOf, street) => {
    const admin = await deskOf("dep1");
    const member = await deskOf("dep3");
    const buyer = await deskOf("dep4");
    const settings = await readFile(join(admin.data, "bill.yaml"), "utf8");
    await writeFile(join(member.data, "bill.yaml"), `issuer: Street\niban: ${FALSE_IBAN}\n`);
    await member.bill(30);
    await member.bill(31);
    await deliver(street);
    const refusals = async () => {
      for (const option of ["", " --accept-loss", ` --accept-iban ${OWN_IBAN}`])
        assert.is((await admin.run(`${TAKE_OVER}${option} as grid-admin`)).code, "TREASURER_PAYEE_UNKNOWN");
      assert.is(await readFile(join(admin.data, "bill.yaml"), "utf8"), settings);
    };
    await refusals();
    await writeFile(join(member.data, "bill.yaml"), settings);
    await deliver(street);
    await refusals();

    await admin.ok(`${TAKE_OVER} --accept-iban ${FALSE_IBAN.toLowerCase()} as grid-admin`);
    await deliver(street);
    const adopted = (await viewAt(buyer))?.transfer;
    assert.equal([adopted?.iban, adopted?.isPayeeChanged], [FALSE_IBAN, false]);
    const latest = () => admin.billLine(31).replace(" --json", "");
    assert.match((await admin.ok(latest())).out, /outdated/);
    assert.match((await admin.ok(`${latest()} --correct`)).out, /CHANGED from\sStreet,\sNL91/);
    await deliver(street);
    const { transfer, bills } = (await viewAt(buyer))!;
    const place = await placeAt(buyer);
    assert.equal(
      [transfer?.iban, transfer?.cents, transfer?.isPayeeChanged],
      [OWN_IBAN, adopted?.cents, true],
    );
    assert.equal(
      bills.map(({ hash }) => ownBillDocument(place, hash)?.terms?.iban ?? null),
      [OWN_IBAN, null, null],
    );
    assert.not.match((await admin.ok(latest())).out, /outdated/);
  }));

test("a member's adjustments and IBANs are named in the review, and its own SEPA files vouch for none", () =>
  withDelivery({}, async (deskOf, street) => {
    const admin = await deskOf("dep1");
    const member = await deskOf("dep3");
    const payouts = async (at: Desk) => (await at.ok(`sepa payouts --out ${at.newPath()}`)).out;
    await member.ok(`sepa details 0003 --iban ${FALSE_IBAN} --holder Member`);
    await member.ok("books adjust 0003 --credit 100 --text First --yes");
    await member.bill(30);
    await payouts(member);
    await deliver(street);
    await member.ok("books adjust 0003 --credit 240 --text Second --yes");
    await deliver(street);
    const review = (await admin.ok(`${TAKE_OVER} as grid-admin`)).out.replaceAll(/\s+/g, " ");
    assert.match(review, "2 adjustments and the IBANs of 1 accounts");
    await deliver(street);
    await admin.bill(31);
    assert.match(await payouts(admin), "the IBAN of account 0003 is new");

    await admin.ok("sepa cancel 2 --yes");
    for (const damaged of ["", "x".repeat(40)]) {
      await writeFile(join(admin.data, "accounts/unchecked-ibans"), damaged);
      assert.match((await admin.ok("sepa payouts")).out, "the IBAN of account 0003 is new");
    }
  }));

test("a member's invalid settings are not installed, and its IBAN with an adjustment is refused", () =>
  withDelivery({}, async (deskOf, street) => {
    const admin = await deskOf("dep1");
    const member = await deskOf("dep3");
    const settings = await readFile(join(admin.data, "bill.yaml"), "utf8");
    await writeFile(join(member.data, "bill.yaml"), `issuer: Street\niban: ${FALSE_IBAN}\n`);
    await member.ok("books adjust 0003 --credit 240 --text Credit --yes");
    await deliver(street);
    assert.is((await admin.run(`${TAKE_OVER} as grid-admin`)).code, "TREASURER_PAYEE_UNKNOWN");
    await writeFile(join(member.data, "bill.yaml"), `iban: ${FALSE_IBAN}\nunknown: 1\n`);
    await deliver(street);
    await deliver(street);
    await admin.ok(`${TAKE_OVER} as grid-admin`);
    assert.is(await readFile(join(admin.data, "bill.yaml"), "utf8"), settings);
    assert.match(await readFile(join(admin.data, "accounts/former-bill.yaml"), "utf8"), "unknown: 1");
  }));

test("a claim without settings leaves this gateway's, and the review counts the bills that it cannot check", () =>
  withDelivery({}, async (deskOf, street) => {
    const admin = await deskOf("dep1");
    const member = await deskOf("dep3");
    const settings = await readFile(join(admin.data, "bill.yaml"), "utf8");
    await writeFile(join(member.data, "bill.yaml"), `issuer: Street\niban: ${FALSE_IBAN}\n`);
    await member.bill(30);
    await rm(join(member.data, "bill.yaml"));
    const folder = join(member.data, "accounts/bills");
    for (const name of await readdir(folder))
      if (!name.startsWith("issued-")) await writeFile(join(folder, name), "");
    await deliver(street);
    await deliver(street);
    assert.match(
      (await admin.ok(`${TAKE_OVER} as grid-admin`)).out,
      "newest bills of 6 homes cannot be read",
    );
    assert.is(await readFile(join(admin.data, "bill.yaml"), "utf8"), settings);
  }));

test("a damaged file of the mail server does not prevent a handover", () =>
  withDelivery({}, async (deskOf, street) => {
    const first = await deskOf("dep1");
    const second = await deskOf("dep2");
    await first.ok(MANDATE);
    await writeFile(join(first.data, "accounts/mail-server.json"), "{");
    await deliver(street);
    await deliver(street);
    assert.match((await second.ok(`${TAKE_OVER} as grid-admin`)).out, "Mail server: not set");
  }));

test("every gateway reports a treasurer until the GridAdmin has confirmed it, also before the first bill", () =>
  withDelivery({}, async (deskOf, street) => {
    const desks = [await deskOf("dep3"), await deskOf("dep4")] as const;
    const reported = async () => {
      for (let blocks = 0; blocks < 2; blocks += 1) await deliver(street);
      const all = await Promise.all(desks.map(({ data }) => agentClient(join(data, "agent.sock")).status()));
      return all.map(({ health }) => health?.faults.find(({ code }) => code === UNCONFIRMED)?.subject);
    };
    assert.equal(await reported(), [undefined, undefined]);
    await desks[0].ok(MANDATE);
    assert.equal(await reported(), ["dep3", "dep3"]);
    assert.match((await desks[1].run("status")).out, UNCONFIRMED);
    await desks[0].ok(`${TAKE_OVER} as grid-admin`);
    assert.equal(await reported(), [undefined, undefined]);
  }));

test("a home that is offline is named as not known to be protected, and Health asks one holder only", () =>
  withDelivery({}, async (deskOf, street) => {
    const treasurer = await deskOf("dep1");
    for (const name of ["dep2", "dep3", "dep4", "dep5", "dep6"]) await deskOf(name);
    await treasurer.ok(MANDATE);
    await deliver(street);
    await deliver(street);
    const agent = agentClient(join(treasurer.data, "agent.sock"));
    const asked = street.treasuries.received.length;
    assert.is((await agent.copyHolders("one")).names.length, 1);
    assert.is(street.treasuries.received.length - asked, 1);
    assert.equal((await agent.copyHolders()).unprotected, []);
    assert.match(
      (await askSocket(join(treasurer.data, "agent.sock"), "/api/v1/treasurer/holders?find=two")).body,
      "API_BAD_FIND",
    );
    await street.street.gateway("dep5").stop();
    assert.match((await treasurer.ok("street treasurer")).error, /on\sdep5\./);
  }));

test("a review marks a payee's new name, and an IBAN that differs from that of the account's last order", () =>
  withDelivery({}, async (deskOf, street) => {
    const desk = await deskOf("dep1");
    await desk.ok(MANDATE);
    await desk.bill(30);
    await desk.debits();
    await deliver(street);
    const settings = join(desk.data, "bill.yaml");
    await writeFile(settings, `${await readFile(settings, "utf8")}accountHolder: Somebody\n`);
    const changed = /go to Somebody, DE89\d+; CHANGED from\sTest\sStreet/;
    assert.match((await desk.ok(desk.billLine(31).replace(" --json", ""))).out, changed);
    await desk.ok(MANDATE.replace("AT611904300234573201", FALSE_IBAN).replace("M-1", "M-2"));
    // The note of a change expires, and an edited file has none.
    await rm(join(desk.data, "accounts/bank-changes.json"));
    const { out } = await desk.ok("sepa debits");
    assert.match(out, changed);
    assert.match(out, "the IBAN of account 0002 is new");
  }));

test("a confirmation reaches bills that have arrived, and names the homes that would not check it", () =>
  withDelivery({}, async (deskOf, street) => {
    const treasurer = await deskOf("dep1");
    const buyer = await deskOf("dep4");
    await treasurer.bill(30);
    await deliver(street);
    assert.is((await viewAt(buyer))?.transfer, null);
    // A gateway without a data directory refuses the request for its status.
    const { out } = await treasurer.ok(`${TAKE_OVER} as grid-admin`);
    assert.match(out, /dep1, is confirmed.*Payee: Test Street.*IBAN: DE89.*on dep2, dep3, dep5, dep6\./s);
    await deliver(street);
    assert.is((await viewAt(buyer))?.transfer?.iban, "DE89370400440532013000");
  }));

test("a handover waits for the last changes, or says before the first order that some may be missing", () =>
  withDelivery({}, async (deskOf, street) => {
    const first = await deskOf("dep1");
    const second = await deskOf("dep2");
    const third = await deskOf("dep3");
    await first.ok(`${TAKE_OVER} as grid-admin`);
    await deliver(street);
    await first.ok(MANDATE);
    await first.bill(30);
    await first.ok("street recipient 0002 --name Latest");
    assert.is((await second.run(`${TAKE_OVER} as grid-admin`)).code, "TREASURER_UNRECORDED");
    await deliver(street);
    let questions = 0;
    const writingDuringReview = (socket: string) => ({
      ...agentClient(socket),
      copyHolders: async () => {
        if (++questions === 2) await first.ok("street recipient 0003 --name During");
        return agentClient(socket).copyHolders();
      },
    });
    const overtaken = await second.run(`${TAKE_OVER} as grid-admin`, { agentClient: writingDuringReview });
    assert.equal([overtaken.code, /takes over/.test(overtaken.out)], ["TREASURER_UNRECORDED", true]);
    await deliver(street);
    assert.not.match((await second.ok(`${TAKE_OVER} as grid-admin`)).out, /may be missing|not confirmed/);
    await deliver(street);
    assert.match((await second.ok("street recipient 0002")).out, "Latest");
    const planned = (await second.ok("sepa debits")).out;
    assert.match(planned, /payments go to Test Street Association, DE89/);
    assert.not.match(planned, /taken\sover/);

    await deliver(street);
    await street.street.gateway("dep2").stop();
    assert.match((await third.ok(`${TAKE_OVER} as grid-admin`)).out, "may be missing");
    await deliver(street);
    assert.match((await third.ok("sepa debits")).out, /taken\sover/);
  }));

test.run();
