/**
 * A street's treasurer exchanges files with a bank for several months. The bank knows only the XML that it receives.
 * The clock jumps, so each month's energy is settled late.
 */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { dated, euros, SETTINGS, withTreasurer } from "../../support/accounts/billedTreasurer.ts";

test("four months are settled to the cent, however the bank books and returns the orders", () =>
  withTreasurer(async ({ ok, billMonth, order, pay, owed, jumpTo }) => {
    const collected = [];
    for (const month of [1, 2, 3, 4]) {
      await billMonth(month);
      const debits = await order("debits");
      const payouts = await order("payouts");
      assert.equal([...debits.warnings, ...payouts.warnings], []);
      await jumpTo(`2026-0${month + 1}-20`);
      const day = debits.day;
      const total = debits.total;
      const single = dated(day, debits.entries.join(""));
      const sum = (amount: string, text: string) => `date,amount,reference\n${day},${amount},${text}\n`;
      if (month === 1) await pay(single);
      if (month === 2)
        await pay(
          dated(day, entryOf(total, `<Btch><PmtInfId>${debits.id}</PmtInfId><NbOfTxs>2</NbOfTxs></Btch>`)),
        );
      if (month === 3) {
        assert.match((await pay(sum("1.00", `KREF+${debits.id}`)))[0].why, "does not fit");
        const date = day.slice(2).replaceAll("-", "");
        const amount = total.replace(".", ",");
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
    const { debit } = collected[2]!;
    const { payout } = collected[3]!;
    await pay(`date,amount,reference\n2026-05-19,-${euros(debit.cents + 300)},Returned ${debit.id}\n`);
    await pay(dated("2026-05-19", entryOf(euros(payout.cents), transactionOf(payout.id, "<RtrInf/>"))));
    assert.equal(owed(), [debit.cents, -payout.cents, 0]);
    assert.match(await ok("sepa payouts"), "--retry");
    assert.is((await order("payouts --retry")).total, euros(payout.cents));
  }));

test("a debit states what has changed in its mandate, and a payout to Switzerland has the issuer's address", () =>
  withTreasurer(async ({ ok, billMonth, order, configure, edso }) => {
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

    const later = (line: string) => edso(line.split(" "), { nowMs: () => Date.parse("2029-05-01") });
    assert.is((await later("sepa cancel 4 --yes")).exit, 0);
    const { exit, out } = await later("sepa debits");
    assert.is(exit, 0);
    assert.match(out, /lapsed/);
  }));

test.run();
