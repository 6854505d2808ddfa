/** OCMF is read as another program would, and its signatures are verified by openssl. */

import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ocmfPayloads } from "../../../agent/app/proofs/ocmfDataSets.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { measuredFrom, testReading } from "../../support/ledger/chainBuilder.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { atDeskOf, PROVEN_FIRST, provenStreet } from "../../support/streets/provenStreet.ts";

const test = suite("OCMF");
const street = await provenStreet();
const TEN = ["--from", String(PROVEN_FIRST), "--to", String(PROVEN_FIRST + 10)];

if (hasPrograms("OCMF by openssl", "openssl"))
  test("openssl verifies both registers of ten readings, and none with one Wh more", () =>
    atDeskOf(street, async ({ ask, file }) => {
      const { out } = await ask("proof", "ocmf", "--each", ...TEN);
      const values = [...out.matchAll(/"hex">(\w+)<.*\n.*"plain">OCMF\|(.*)\|(.*)<\/signedData>/g)];
      assert.is(values.length, 20);
      for (const [, key = "", payload = "", signature = ""] of values) {
        await writeFile(`${file}.key`, key, "hex");
        await writeFile(`${file}.sig`, JSON.parse(signature).SD, "hex");
        const args = [
          "dgst",
          "-sha256",
          "-keyform",
          "DER",
          "-verify",
          `${file}.key`,
          "-signature",
          `${file}.sig`,
        ];
        const more = payload.replace(/(?<="RV":)\d+/, (value) => String(Number(value) + 1));
        assert.equal(
          [payload, more].map((input) => spawnSync("openssl", args, { input }).status),
          [0, 1],
        );
      }
    }));

test("a period has one data set for each register, whose ends differ by the statement's energy", () =>
  atDeskOf(street, async ({ ask }) => {
    const dataSets = (await ask("proof", "ocmf", "--json", ...TEN)).json().dataSets as string[];
    const { generated, lateGenerated, consumed, lateConsumed } = (
      await ask("statement", "--json", ...TEN)
    ).json().energyWh as Record<string, number>;
    assert.equal(
      dataSets
        .map((one) => JSON.parse(one.split("|")[1]!))
        .map(({ MS, PG, RD: [begin, end] }) => [
          MS,
          PG[0],
          begin.TX,
          end.TX,
          begin.RI,
          begin.TM,
          end.RV - begin.RV,
        ]),
      [
        [
          "dep1-1",
          "F",
          undefined,
          undefined,
          "1-b:2.8.0",
          "2027-01-15T02:29:59,988+0000 S",
          generated! + lateGenerated!,
        ],
        ["dep1-2", "T", "B", "E", "1-b:1.8.0", "2027-01-15T02:29:59,988+0000 S", consumed! + lateConsumed!],
      ],
    );
    assert.match((await ask("proof", "ocmf", "--member", "dep2")).error, "code: OCMF_NOT_OWN");
  }));

test("a reset and a swap each begin a data set, and a serial number stays text", () => {
  const readings = [100n, 110n, 0n, 10n, 20n].map((start, place) => {
    const content = measuredFrom([start, 0n], [10, 0]);
    const changes = { interval: intervalIndex(place) };
    return testReading(street.context, "dep1", { ...content, meters: content.meters.slice(0, 1) }, changes)
      .reading;
  });
  const meterAt = (_: number, interval: number) =>
    ({ serial: interval <= 3 ? "old" : 'a|<&"', role: "generation", invert: true }) as const;
  const payloads = ocmfPayloads(readings, {
    id: readings[0]!.member,
    version: "1",
    intervalMs: 900_000,
    meterAt,
  });
  assert.not.match(payloads.join(), /[|<&]/);
  assert.equal(
    payloads.map((one) => JSON.parse(one)).map(({ MS, RD }) => `${MS} ${RD[0].RI} ${RD[0].RV} ${RD[1].RV}`),
    ["old 1-b:1.8.0 100 120", "old 1-b:1.8.0 0 10", 'a|<&" 1-b:1.8.0 20 30'],
  );
});

test.run();
