import { test } from "uvu";
import * as assert from "uvu/assert";
import { datedText } from "../../../../../agent/history/datedText.ts";

const genesis = { intervalMs: 900_000 } as never;
const MIDNIGHT_IN_VIENNA = Date.parse("2027-01-31T23:00Z") / 900_000;
const signedAt = (minutes: number) =>
  ({
    policy: { version: 2, from: MIDNIGHT_IN_VIENNA, tariff: { offsets: [{ from: 0, minutes }] } },
  }) as never;
const moveAt = (from: number) => ({ kind: "accounts", steps: [{ kind: "tenancy", account: "0031", from }] });
const textOf = (content: object, ...policies: never[]) =>
  datedText(genesis, { policies }, content as never, () => "flat-1");

test("a move is dated in the time zone of the prices, or in UTC if there are none", () => {
  assert.is(
    textOf(moveAt(MIDNIGHT_IN_VIENNA), signedAt(60)),
    "flat-1 assigned to 0031 from 2027-02-01 00:00 UTC+01:00",
  );
  assert.match(textOf(moveAt(MIDNIGHT_IN_VIENNA)), /from 2027-01-31 23:00 UTC$/);
  assert.match(textOf(moveAt(2 ** 40)), /from interval 1099511627776$/);
});

test("new prices are dated in their own time zone", () => {
  assert.is(
    textOf({ kind: "policy", signed: signedAt(-210) }, signedAt(60)),
    "policy 2, with prices from 2027-01-31 19:30 UTC-03:30",
  );
});

test.run();
