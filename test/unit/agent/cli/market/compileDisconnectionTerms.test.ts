/** Compiles the disconnection terms of a policy file to the hours that the ledger uses. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { compileDisconnectionTerms } from "../../../../../agent/app/prices/compileDisconnectionTerms.ts";
import { disconnectionTermsSchema } from "../../../../../agent/config/policy/disconnectionTermsSchema.ts";
import type { PolicyFile } from "../../../../../agent/config/policy/policySchema.ts";
import {
  cborDisconnectionTerms,
  disconnectionTermsDecoder,
  disconnectionWindowAt,
} from "../../../../../agent/core/membership/disconnectionTerms.ts";

const test = suite("cutOff");
const YEAR = {
  timeZone: "Europe/Vienna",
  from: "2027-01-01",
  to: "2028-01-01",
  intervalSeconds: 900,
} as PolicyFile;
const terms = compileDisconnectionTerms(disconnectionTermsSchema.parse({ exceptOn: ["2027-12-24"] }), YEAR);

test("the usual hours are local ones, in winter and in summer", () => {
  const hours = {
    "2027-03-26T08:45+01:00": "none",
    "2027-03-26T09:00+01:00": "begin",
    "2027-03-27T10:00+01:00": "none",
    "2027-03-29T09:00+02:00": "begin",
    "2027-03-29T14:00+02:00": "go-on",
    "2027-03-29T17:45+02:00": "go-on",
    "2027-03-29T18:00+02:00": "none",
    "2027-12-23T13:45+01:00": "begin",
    "2027-12-24T10:00+01:00": "none",
  };
  for (const [instant, hour] of Object.entries(hours))
    assert.is(disconnectionWindowAt(terms, Date.parse(instant) / 900_000, 900_000), hour, instant);
});

test("stricter terms than the bounds are neither written nor read", () => {
  for (const written of [
    { noticeHours: 1 },
    { floorW: 99 },
    { until: "22:15" },
    { from: "15:00" },
    { exceptOn: ["2027-02-30"] },
  ])
    assert.not.ok(disconnectionTermsSchema.safeParse(written).success, JSON.stringify(written));
  assert.equal(disconnectionTermsDecoder(cborDisconnectionTerms(terms)), terms);
  for (const strict of [{ noticeHours: 1 }, { floorW: 99 }, { hours: [0, 600, 700] }] as const)
    assert.throws(
      () => disconnectionTermsDecoder(cborDisconnectionTerms({ ...terms, ...strict })),
      /CODEC_SHAPE/,
    );
});

test.run();
