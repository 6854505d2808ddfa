/** What an import of the operator's files shows and stores, and how it is withdrawn. */

import { rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { issuedSeries } from "../../../../../agent/app/accounts/bills/issuedSeries.ts";
import { INTERVAL_MS } from "../../../../../agent/app/community/community.ts";
import {
  addImport,
  OperatorValues,
  readKept,
  readValues,
} from "../../../../../agent/app/community/operatorValues.ts";
import { planOperatorImport } from "../../../../../agent/app/community/planOperatorImport.ts";
import { planWithdrawal } from "../../../../../agent/app/community/planWithdrawal.ts";
import {
  APRIL,
  csvFile,
  daysOf,
  entriesOf,
  FEBRUARY,
  holding,
  JANUARY,
  MARCH,
  membersOf,
  shared,
  withOakRoad,
  writeIn,
} from "../../../../support/accounts/inventedCommunity.ts";
import { sdatXml } from "../../../../support/accounts/operatorFiles.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const AT1 = { point: "AT1", direction: "consumption" };
const day = (number) => [`2027-01-0${number}`, `2027-01-0${number + 1}`];
const plan = (accounting, files, more = {}) =>
  planOperatorImport(accounting, files, { isForced: false, ...more });
const previewOf = async (accounting, ...files) => (await plan(accounting, files)).preview;
const billed = (...periods) => ({ issued: issuedSeries("", entriesOf(...periods), INTERVAL_MS) });

/** Returns an SDAT message for 1 January, with the same Wh in each quarter hour. It was made on the day `made`. */
function message(made, wh, { status = 9, quarters = 96, ...more } = {}) {
  const values = Array(quarters).fill(wh * 1_000);
  const series = [{ ...AT1, metered: values, shared: values, ...more }];
  const file = { startMs: Date.UTC(2027, 0, 1), createdMs: Date.UTC(2027, 0, made), series };
  return { name: `sdat/${made}.xml`, bytes: sdatXml(file, { status, products: ["shared"] }) };
}

/** Returns the kWh and the import of each value of AT1. */
async function storedIn({ community }, dates) {
  const values = await readValues(community, daysOf(dates));
  return values.distinct(AT1, daysOf(dates)).map(({ milliWh, source }) => [milliWh / 1e6, source]);
}

test("the preview gives each file's days and totals, and the reasons that would prevent bills", () =>
  withOakRoad(async ({ open }) => {
    const first = csvFile([...shared(day(1), 5, { sold: 4 }), `AT3,${day(2)},1,,`]);
    const preview = await previewOf(
      await open(),
      first,
      csvFile(shared(day(2), 2)),
      csvFile(shared(day(4), 2)),
    );
    const { from, to, points, boughtWh, soldWh, newDays, keptDays, replaced, warnings, repeats } =
      preview.files[0];
    assert.equal([from, to, points, boughtWh, soldWh], ["2027-01-01", "2027-01-03", 3, 6_000, 4_000]);
    assert.equal([newDays, keptDays, replaced, warnings, repeats], [2, 0, [], [], null]);
    assert.match(
      preview.faults.join("|"),
      /^metering point AT3 shared 1.*\|.*AT1 .* on 2027-01-03\|.*AT2 .* on 2027-01-03$/,
    );
    assert.equal([preview.changes, preview.doubts.map(({ kind }) => kind)], [true, ["imbalance"]]);
    assert.ok(preview.check);
  }));

test("files are stored in the order in which the operator made them, and each of them once", () =>
  withOakRoad(async ({ open }) => {
    const accounting = await open();
    const actions = [];
    const change = (action, stage) => accounting.change(actions[actions.push(action) - 1], stage);
    const files = [message(7, 250), message(5, 500), message(6, 750), message(5, 500)];
    const { preview, commit } = await plan({ ...accounting, change }, files);
    await commit();
    assert.equal(
      preview.files.map(({ repeats }) => repeats),
      [null, 1, null, null],
    );
    assert.equal(await storedIn(await open(), day(1)), [[24, 3]]);
    await (
      await plan({ ...accounting, change: async (action) => actions.push(action) }, [message(8, 1)])
    ).commit();
    assert.equal(
      actions.map(({ file, imports }) => [file, imports]),
      [
        ["5.xml … 7.xml", [1, 2, 3]],
        ["8.xml", [1]],
      ],
    );
  }));

test("a repeated or an older file changes nothing, unless it is forced", () =>
  withOakRoad(async ({ open }) => {
    await (await plan(await open(), [csvFile(shared(day(1), 1)), message(6, 250)])).commit();
    const accounting = await open();
    const outcomeOf = async (file, isForced) => {
      const { changes, files } = (await plan(accounting, [file], { isForced })).preview;
      return [changes, files[0].repeats, files[0].keptDays];
    };
    assert.equal(await outcomeOf(csvFile(shared(day(1), 1)), false), [false, 1, 0]);
    assert.equal(await outcomeOf(csvFile(shared(day(1), 1)), true), [true, 1, 0]);
    assert.equal(await outcomeOf(message(5, 500), false), [false, null, 1]);
    assert.equal(await outcomeOf(csvFile([`AT1,${day(1)},24,,`]), false), [false, null, 0]);
  }));

test("the preview lists the replaced values, and the holders' bills for the days that change", () =>
  withOakRoad(async ({ open, load }) => {
    await load([
      ...shared(JANUARY, 10),
      ...shared(FEBRUARY, 10),
      ...shared(MARCH, 10, { quality: "estimated" }),
    ]);
    const accounting = await open(billed(APRIL, MARCH, [...FEBRUARY, "0002"], FEBRUARY, JANUARY));
    const rows = [`AT1,${JANUARY},10,,`, `AT1,${FEBRUARY},7,,`, `AT1,${MARCH},10,,`, `AT1,${APRIL},1,,`];
    const { files, changedBills, oldBills } = await previewOf(
      accounting,
      csvFile([...rows, `AT2,${MARCH},,10,`]),
    );
    assert.equal(files[0].replaced, [{ ...AT1, accounts: ["0001"], days: 28, changeWh: -3_000 }]);
    assert.equal([changedBills, oldBills], [[1, 4], []]);
  }));

test("a changed bill is too old once it ended 400 days before the account's last one", () =>
  withOakRoad(async ({ open }) => {
    const accounting = await open(billed(day(1), day(2), ["2028-02-01", "2028-02-06"]));
    const { changedBills, oldBills } = await previewOf(
      accounting,
      csvFile([...shared(day(1), 1), ...shared(day(2), 1)]),
    );
    assert.equal([changedBills, oldBills], [[1, 2], [1]]);
  }));

test("a cancellation removes the values of its days, and is not checked", () =>
  withOakRoad(async ({ open }) => {
    await (await plan(await open(), [message(5, 250)])).commit();
    const { preview, commit } = await plan(await open(billed(JANUARY)), [
      message(6, 0, { status: 1, quarters: 4 }),
    ]);
    await commit();
    const [{ replaced, warnings }] = preview.files;
    assert.equal(
      [replaced[0].changeWh, warnings, preview.changedBills, preview.notes],
      [-24_000, [], [1], []],
    );
    assert.equal([preview.check, await storedIn(await open(), day(1))], [null, []]);
  }));

test("a day that lacks some values is named and not imported", () =>
  withOakRoad(async ({ open }) => {
    const { files, changes } = await previewOf(await open(), message(5, 250, { quarters: 95 }));
    assert.match(files[0].warnings.join(), /AT1 lacks some values on 1 of the days, first on 2027-01-01/);
    assert.is(changes, false);
  }));

test("an import without any member's metering point is refused, unless it is forced or cancels", () =>
  withOakRoad(async ({ open }) => {
    const accounting = await open({ members: membersOf([holding("AT9")]) });
    const cancellation = message(6, 0, { status: 1 });
    const { detail } = await failsWith(
      () => previewOf(accounting, csvFile(shared(day(1), 1)), cancellation),
      "COMMUNITY_INCOMPLETE",
    );
    assert.match(detail.why, /such as AT1$/);
    await previewOf(accounting, cancellation);
    await plan(accounting, [message(5, 1)], { isForced: true });
    await previewOf(await open({ members: {} }), message(5, 1));
  }));

test("a file warns of stored values in the opposite direction of its metering points", () =>
  withOakRoad(async ({ open, load }) => {
    await load([...shared(day(1), 5), ...shared(day(2), 0)]);
    const accounting = await open();
    const swapped = (dates) => csvFile([`AT1,${dates},,5,`, `AT2,${dates},5,,`]);
    const warningsOf = async (...files) =>
      (await previewOf(accounting, ...files)).files.flatMap((one) => one.warnings);
    assert.match(
      (await warningsOf(swapped(day(1)))).join(),
      /^Import 1 has the opposite direction for 2 of .* such as AT1/,
    );
    for (const files of [
      [swapped(day(2))],
      [csvFile([`AT1,${day(1)},5,,`])],
      [csvFile(shared(day(3), 5)), swapped(day(3))],
      [message(5, 1, { direction: "generation" })],
    ])
      assert.equal(await warningsOf(...files), []);
  }));

test("the progress rises to 100 percent while the files are read and checked", () =>
  withOakRoad(async ({ open }) => {
    const shares = [];
    const files = [message(5, 1), message(6, 1, { point: "AT2", direction: "generation", quarters: 192 })];
    await plan(await open(), files, { onProgress: (done, total) => shares.push(done / total) });
    assert.equal(
      shares,
      shares.toSorted((one, other) => one - other),
    );
    // Reading takes 70 percent, and only the second file is long enough to report its progress.
    assert.ok(shares[0] > 0.35 && shares[0] < 0.7, `${shares}`);
    assert.equal(shares.slice(-2), [0.85, 1]);
  }));

test("values are read for the wanted days and the day before, from the imports that have them", () =>
  withOakRoad(async ({ data, open, load }) => {
    await load([1, 2, 3, 4].flatMap((number) => shared(day(number), number)));
    await load(shared(day(5), 5));
    const { community } = await open();
    const [first, second] = community.imports;
    assert.match(`${Buffer.from(await readKept(data, first.hash, 1_000))}`, /^point,from,to/);
    writeIn(data, `accounts/operator/${second.changesHash}`, []);
    const values = await readValues(community, daysOf(day(3)));
    assert.equal(
      values.distinct(AT1, daysOf(JANUARY)).map(({ milliWh }) => milliWh / 1e6),
      [2, 3],
    );
    await failsWith(() => readValues(community, daysOf(day(5))), "CLI_FILE_UNREADABLE");
    rmSync(join(data, "accounts/operator", first.changesHash));
    await failsWith(() => readValues(community, daysOf(day(3))), "CLI_FILE_UNREADABLE");
  }));

test("the newest cancellation of any of some days counts for all of them", () => {
  const values = new OperatorValues();
  values.apply(
    [
      {
        ...AT1,
        amounts: [
          [1, 2, null, 0, 7],
          [2, 3, null, 0, 9],
          [3, 4, null, 0, null],
          [4, 5, 1, 0, 11],
        ],
      },
    ],
    1,
  );
  assert.equal(
    [1, 3].map((from) => values.withdrawnMs(AT1, { from, to: 6 })),
    [9, 0],
  );
});

test("an import that could not be read again is refused", () =>
  withOakRoad(async ({ data }) => {
    const changes = [{ point: "A".repeat(2 ** 24), amounts: [] }];
    const attempt = () => addImport({ dataDirectory: data }, { name: "year.csv" }, new Uint8Array(), changes);
    assert.match(
      (await failsWith(attempt, "CLI_FILE_UNWRITABLE")).detail.why,
      /year.csv has too many values/,
    );
  }));

test("after a withdrawal the earlier values count again, also for a release that knows no withdrawals", () =>
  withOakRoad(async ({ open, load }) => {
    await load(shared(day(1), 1));
    await load(shared(day(1), 2));
    await load(shared(day(2), 3));
    await (await planWithdrawal(await open(), [2, 3])).commit();
    await failsWith(async () => planWithdrawal(await open(), [2, 4]), "HISTORY_NOT_UNDONE");
    await load(shared(day(3), 4));
    const accounting = await open();
    assert.equal(await storedIn(accounting, JANUARY), [
      [1, 1],
      [4, 5],
    ]);
    assert.equal(await storedIn(await open({ imports: accounting.community.allImports }), JANUARY), [
      [1, 4],
      [4, 5],
    ]);
  }));

test("a withdrawal names its files, and the later undated imports of their days", () =>
  withOakRoad(async ({ open, load }) => {
    for (const kWh of [1, 2, 3, 4]) await load(shared(day(1), kWh), `${kWh}.csv`);
    await load(shared(day(2), 5));
    await (await plan(await open(), [message(5, 1)])).commit();
    const effects = (await planWithdrawal(await open(), [1, 3])).preview;
    assert.equal(
      effects.map((text) => text.split(";")[0]),
      [
        "the values of 1.csv on 2027-01-01 no longer count",
        "the values of 3.csv on 2027-01-01 no longer count",
        "import 4 has some of these days",
      ],
    );
  }));

test("a value that a later file has confirmed stays when the earlier file is withdrawn", () =>
  withOakRoad(async ({ open, load }) => {
    await load(shared(day(1), 1));
    await load([...shared(day(1), 1), ...shared(day(2), 2)]);
    await (await planWithdrawal(await open(), [1])).commit();
    assert.equal(await storedIn(await open(), JANUARY), [
      [1, 2],
      [2, 2],
    ]);
  }));

test("raw readings are refused as that, unless the shared energy comes with them", () =>
  withOakRoad(async ({ open }) => {
    const accounting = await open();
    const values = Array(96).fill(1_000);
    const day = { startMs: Date.UTC(2027, 0, 1), series: [{ ...AT1, metered: values, shared: values }] };
    const sdat = { name: "raw.xml", bytes: sdatXml(day, { products: ["total"] }) };
    const plain = {
      name: "raw.csv",
      bytes: Buffer.from("point,from,to,import,export\nAT1,2027-01,2027-02,5,\n"),
    };
    for (const file of [sdat, plain]) {
      const { detail } = await failsWith(() => previewOf(accounting, file), "OPERATOR_FILE_FORMAT");
      assert.match(detail.why, `${file.name} has only raw meter readings`);
    }
    assert.ok((await previewOf(accounting, sdat, message(5, 1))).changes);
  }));

test.run();
