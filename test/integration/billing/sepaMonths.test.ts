// time limit: 600 s
/**
 * A street's treasurer exchanges files with a bank for several months. The bank knows only the XML that it receives.
 * The clock jumps, so each month's energy is settled late.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { SepaPlanView } from "../../../agent/api/printed/sepa.ts";
import { headStateOf } from "../../support/agedStreet.ts";
import { camtOf, entryOf, transactionOf } from "../../support/bankFiles.ts";
import {
  type BilledStreet,
  hourAt,
  memberIdOfKey,
  VIENNA,
  withBilledStreet,
} from "../../support/billedStreet.ts";
import { keys } from "../../support/office.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";

const SETTINGS = "issuer: Elm Street\niban: DE89370400440532013000\ncreditorId: DE98ZZZ09999999999\n";
const DETAILS = "--iban AT611904300234573201 --holder Holder --mandate-date 2025-01-01 --mandate-id";
const euros = (cents: number) => (cents / 100).toFixed(2);

test("four months are settled to the cent, however the bank books and returns the orders", () =>
  withTreasurer(async ({ ok, billMonth, order, pay, owed, jumpTo }) => {
    const collected = [];
    for (const month of [1, 2, 3, 4]) {
      await billMonth(month);
      const [debits, payouts] = [await order("debits"), await order("payouts")];
      assert.equal([...debits.warnings, ...payouts.warnings], []);
      await jumpTo(`2026-0${month + 1}-20`);
      const [day, total] = [debits.day, debits.total];
      const single = dated(day, debits.entries.join(""));
      const sum = (amount: string, text: string) => `date,amount,reference\n${day},${amount},${text}\n`;
      if (month === 1) await pay(single);
      if (month === 2)
        await pay(
          dated(day, entryOf(total, `<Btch><PmtInfId>${debits.id}</PmtInfId><NbOfTxs>2</NbOfTxs></Btch>`)),
        );
      if (month === 3) {
        assert.match((await pay(sum("1.00", `KREF+${debits.id}`)))[0].why, "does not fit");
        const [date, amount] = [day.slice(2).replaceAll("-", ""), total.replace(".", ",")];
        const text = `192?20KREF+${debits.id.slice(0, 22)}?21${debits.id.slice(22)}`;
        await pay(
          `:20:1\n:60F:C${date}EUR0,\n:61:${date}C${amount}NDDTKREF+\n:86:${text}\n:62F:C${date}EUR${amount}\n`,
        );
      }
      if (month === 4) await pay(sum(total, `KREF+${debits.id}`));
      assert.equal(
        (await pay(single)).map(({ outcome }) => outcome),
        ["already-booked", "already-booked"],
      );
      await pay(dated(payouts.day, payouts.entries.join("")));
      assert.equal(owed(), [0, 0, 0], `month ${month}`);
      collected.push({ debit: debits.orders[0]!, payout: payouts.orders[0]! });
    }
    // April's debit is within a fee's distance of March's, which comes back with a fee of 3.00.
    const [{ debit }, { payout }] = [collected[2]!, collected[3]!];
    await pay(`date,amount,reference\n2026-05-19,-${euros(debit.cents + 300)},Returned ${debit.id}\n`);
    await pay(dated("2026-05-19", entryOf(euros(payout.cents), transactionOf(payout.id, "<RtrInf/>"))));
    assert.equal(owed(), [debit.cents, -payout.cents, 0]);
    assert.match(await ok("sepa payouts"), "--retry");
    assert.is((await order("payouts --retry")).total, euros(payout.cents));
  }));

test("a debit states what has changed in its mandate, and a payout to Switzerland has the issuer's address", () =>
  withTreasurer(async ({ ok, billMonth, order, configure }) => {
    await billMonth(1);
    assert.not.match((await order("debits")).xml, "Amdmnt");
    await ok("sepa details 2 --iban DE02120300000000202051 --mandate-id N-2");
    await ok("sepa details 4 --iban DE02120300000000202051 --mandate-date 2026-02-01");
    await configure(SETTINGS.replace("Elm", "Oak").replace("DE98ZZZ09999999999", "AT61ZZZ01234567890"));
    await billMonth(2);
    for (const isLast of [false, true]) {
      const amendments = (await order("debits")).xml.match(/<AmdmntInd>.*?<\/AmdmntInfDtls>/g);
      assert.equal(
        amendments?.map((xml) => xml.replace(/(<.*?>)+/g, "|")),
        ["|true|M-2|Elm Street|DE98ZZZ09999999999|SEPA|SMNDA|"],
      );
      if (!isLast) await ok("sepa cancel 2 --yes");
    }
    await billMonth(3);
    assert.not.match((await order("debits")).xml, "Amdmnt");

    await ok("sepa details 3 --iban CH9300762011623852957 --bic UBSWCHZH80A");
    assert.match(await ok("sepa payouts"), /needs\s+your\s+address/);
    await configure(
      `${SETTINGS}address: { street: Grünweg 1, postcode: "01234", town: Köln, country: DE }\n`,
    );
    const address = "<PstCd>01234</PstCd><TwnNm>Koeln</TwnNm><Ctry>DE</Ctry><AdrLine>Gruenweg 1</AdrLine>";
    assert.match((await order("payouts")).xml, `<Dbtr><Nm>Elm Street</Nm><PstlAdr>${address}</PstlAdr>`);

    Date.now = () => Date.parse("2029-05-01");
    await ok("sepa cancel 4 --yes");
    assert.match(await ok("sepa debits"), /lapsed/);
  }));

test.run();

function dated(day: string, entries: string): string {
  return camtOf(entries.replaceAll("2026-12-15", day));
}

function withTreasurer(use: (treasurer: Awaited<ReturnType<typeof treasurerOf>>) => Promise<void>) {
  const { now } = Date;
  return withTemporaryDirectory((directory) =>
    withBilledStreet({ from: "2026-01-20", until: "2026-01-20 02:00" }, async (billed) => {
      Date.now = () => billed.street.clock.nowMs();
      await use(await treasurerOf(billed, directory));
    }),
  ).finally(() => {
    Date.now = now;
  });
}

/** Accounts 2 and 4 buy, and account 3 sells. */
async function treasurerOf(billed: BilledStreet, directory: string) {
  const [{ street }, edso] = [billed, await billed.serve(directory)];
  const state = () => headStateOf(street.gateway("dep1").storeDisk);
  const configure = (text: string) => writeFile(join(directory, "bill.yaml"), text);
  const ok = async (line: string, ...more: string[]) => {
    const { exit, out, error } = await edso([...line.split(" "), ...more]);
    assert.is(exit, 0, out + error);
    return out;
  };
  const jumpTo = async (day: string) => {
    street.clock.leapTo(VIENNA.instantOf(day));
    while (state().nextInterval < hourAt(day)) await billed.nextBlock();
  };
  await configure(SETTINGS);
  for (const account of [2, 3, 4]) await ok(`sepa details ${account} ${DETAILS} M-${account}`);
  return {
    ...{ ok, configure, jumpTo },
    owed: () =>
      ["dep2", "dep3", "dep4"].map(
        (name) => 0 - Math.round(Number(state().money.accounts.get(memberIdOfKey(name)) ?? 0n) / 1e4),
      ),
    async billMonth(month: number) {
      street.gateway("dep2").consumption.add(220_000 - month * 20_000);
      street.gateway("dep3").generation.add(380_000 + month * 20_000);
      street.gateway("dep4").consumption.add(100_000);
      await jumpTo(`2026-0${month}-27`);
      for (let block = 0; block < 4; block += 1) await billed.nextBlock();
      await jumpTo(`2026-0${month + 1}-02`);
      await ok(`bill 2 3 4 --from 2026-0${month} --to 2026-0${month + 1} --yes --out ${directory}/bills`);
    },
    async order(words: string) {
      const { file, warnings }: SepaPlanView = JSON.parse(
        await ok(`sepa ${words} --json --out ${directory}/bank`),
      );
      return { warnings, ...readOrders(await readFile(file!, "utf8")) };
    },
    async pay(text: string): Promise<[Row, ...Row[]]> {
      await writeFile(join(directory, "statement"), text);
      const out = await ok(`pay ${directory}/statement --yes --json --admin-keys`, keys("grid-admin"));
      await street.clock.advance(500);
      await billed.nextBlock();
      return JSON.parse(out).import.rows;
    },
  };
}

type Row = Readonly<Record<"outcome" | "why", string>>;

/** Reads a SEPA file as a bank does, and writes an entry for each order. */
function readOrders(text: string) {
  const xml = text.replace(/\n */g, "");
  const first = (tag: string) => new RegExp(`<(?:${tag})>([^<]+)`).exec(xml)?.[1] ?? "";
  const orders = [...xml.matchAll(/<EndToEndId>(.*?)<.*?"EUR">(.*?)<.*?<Ustrd>(.*?)</g)].map(
    ([, id = "", amount, purpose = ""]) => ({ id, purpose, cents: Math.round(100 * Number(amount)) }),
  );
  const sign = first("PmtMtd") === "DD" ? 1 : -1;
  const entries = orders.map(({ id, purpose, cents }) =>
    entryOf(euros(sign * cents), transactionOf(purpose, `<Refs><EndToEndId>${id}</EndToEndId></Refs>`)),
  );
  return {
    xml,
    orders,
    entries,
    id: first("PmtInfId"),
    total: first("CtrlSum"),
    day: first("ReqdColltnDt|Dt"),
  };
}
