/** How a list of members is read, and what it changes. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { parseMemberList } from "../../../../../agent/app/community/memberList.ts";
import { planMembers, storedMembers } from "../../../../../agent/app/community/planMembers.ts";
import { OWN_IBAN } from "../../../../support/accounts/inventedBooks.ts";
import { holding, withOakRoad, writeIn } from "../../../../support/accounts/inventedCommunity.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const TENANTS = { "0001": { name: "Ada", address: "1 Oak Road" }, "0002": { name: "Ben", address: "" } };
const fileOf = (lines) => ({ name: "lists/members.csv", bytes: Buffer.from(lines.join("\n")) });
const parse = (lines, tenants = {}) => parseMemberList(fileOf(lines), { tenants, settings: { changes: [] } });
const textsOf = (faults) => faults.map(({ line, key, message }) => `${line} ${key} ${message}`);

async function holdingsIn(heading, ...rows) {
  const { listed, faults } = await parse([heading, ...rows]);
  assert.equal(faults, []);
  return listed.get("0001").holdings;
}

async function faultsOf(accounting, ...lines) {
  return textsOf((await failsWith(() => planMembers(accounting, fileOf(lines)), "TABLE_INVALID")).faults);
}

test("a row belongs to its account number, to the member of its name, or to the next free number", async () => {
  const rows = [";Cleo;A", ";Ben;B", "7;Dan;C", ";Dan;D", ";Eve;E", ";Cleo;F"];
  const { listed } = await parse(["account;name;point", ...rows], TENANTS);
  assert.equal(
    [...listed].map(([account, one]) => [
      account,
      one.isNumbered,
      one.holdings.map(({ point }) => point).join(),
    ]),
    [
      ["0008", false, "A,F"],
      ["0002", false, "B"],
      ["0007", true, "C,D"],
      ["0009", false, "E"],
    ],
  );
});

test("commas separate metering points, and spaces do so only between whole numbers", async () => {
  const short = "1".repeat(17);
  const whole = "2".repeat(18);
  for (const [cell, expected] of [
    ["at 001 2, b3,", ["AT0012", "B3"]],
    [`${whole} ${whole}3`, [whole, `${whole}3`]],
    [`${short} ${whole}`, [short + whole]],
  ])
    assert.equal(
      (await holdingsIn("name;point", `Ada;${cell}`)).map(({ point }) => point),
      expected,
    );
});

test("a metering point takes part from its first day to the end of its last day, in its direction", async () => {
  const rows = ["Ada;A;Bezug;13.01.2027;13.01.2027", "Ada;B;export;;31.12.9999", "Ada;C;;01.02.2027;"];
  assert.equal(await holdingsIn("name;point;direction;first day;last day", ...rows), [
    { ...holding("A", "2027-01-13", "2027-01-14", "consumption"), line: 2 },
    { ...holding("B", null, null, "generation"), line: 3 },
    { ...holding("C", "2027-02-01"), line: 4 },
  ]);
});

test("a member has the filled cells of all its rows, and the report says how each column was read", async () => {
  const { listed, report, faults } = await parse([
    "name;ean;signed;home;colour",
    "Ada;A;13.01.2027;;red",
    "Ada;B;;oak-1;red",
  ]);
  assert.equal(
    [faults, listed.get("0001").details],
    [[], { name: "Ada", mandateDate: "2027-01-13", gateway: "oak-1" }],
  );
  assert.equal(
    report.columns.map(({ readAs }) => readAs),
    ["name", "metering point", "mandate date", "gateway", null],
  );
});

test("each wrong cell is named with its line and its column", async () => {
  const twins = { "0001": { name: "Twin" }, "0002": { name: "Twin" } };
  for (const [rows, expected] of [
    [[";;A;;;;"], /^2 name is empty$/],
    [["x;Ada;A;;;;"], /^2 account is not an account number$/],
    [["house;Ada;A;;;;"], /^2 account is not an account number$/],
    [[";Twin;A;;;;"], /^2 account is empty, and several members have this name$/],
    [[";Ada;8,59182E+17;;;;"], /^2 metering point has lost digits[^|]*$/],
    [[";Ada;;;;;"], /^2 metering point is not a metering point's number$/],
    [[";Ada;A,B?;;;;"], /^2 metering point is not a metering point's number$/],
    [[";Ada;A;both;;;"], /^2 direction is not a direction$/],
    [[";Ada;A;;2027-01-02;2027-01-01;"], /^2 last day is before the first day$/],
    [[";Ada;A;;soon;;"], /^2 first day [^|]*$/],
    [[";Ada;A;;;;Oak Road", ";Ada;B;;;;Elm Road"], /^3 address differs from line 2[^|]*$/],
  ]) {
    const { faults } = await parse(["account;name;point;direction;from;until;address", ...rows], twins);
    assert.match(textsOf(faults).join("|"), expected);
  }
  assert.is((await parse(["account;name;point", "x;Ada;A"])).listed.size, 0);
});

test("the preview says who is new or changed, which points a member loses, and who is not listed", () =>
  withOakRoad(async ({ open, setMembers }) => {
    setMembers([holding("AT1")], [holding("AT2"), holding("AT3")], [holding("AT4")]);
    const list = fileOf(["name;point", "Ada;AT1", "Ben;AT2,AT5", "Cleo;AT3"]);
    const { preview } = await planMembers(
      await open({ tenants: { ...TENANTS, "0003": { name: "Dan" } } }),
      list,
    );
    assert.equal(
      preview.members.map(({ account, standing, address, dropped }) => [account, standing, address, dropped]),
      [
        ["0001", "same", "1 Oak Road", []],
        ["0002", "changed", "", ["AT3"]],
        ["0004", "new", "", []],
      ],
    );
    assert.equal(preview.unlisted, ["0003"]);
    assert.equal(preview.notes, ['account 0002, metering points: from "AT2, AT3" to "AT2, AT5"']);
  }));

test("a list stores its details, and an empty cell of a later list keeps them", () =>
  withOakRoad(async ({ open }) => {
    for (const row of [`1;Ada;AT1;${OWN_IBAN};oak-1`, "1;Ada Specimen;AT1;;"])
      await (await planMembers(await open(), fileOf(["account;name;point;iban;gateway", row]))).commit();
    const { members } = await storedMembers((await open()).community);
    assert.equal(
      members.map(({ account, name, iban, gateway }) => [account, name, iban, gateway]),
      [
        ["0001", "Ada Specimen", OWN_IBAN, "oak-1"],
        ["0002", "", "", null],
      ],
    );
  }));

test("a list cannot bring back a revoked mandate", () =>
  withOakRoad(async ({ data, open }) => {
    writeIn(data, "accounts/bank-details.json", {
      "0001": { iban: OWN_IBAN, revokedMandates: ["M 2027-01-13"] },
    });
    const list = fileOf(["name;point;mandate;signed", "Ada;AT1;M;2027-01-13"]);
    const { preview } = await planMembers(await open({ tenants: TENANTS }), list);
    assert.match(preview.notes.join(), /mandate M .* stays revoked$/);
  }));

test("a stored name with only other metering points needs its account number", () =>
  withOakRoad(async ({ open }) => {
    const accounting = await open({ tenants: TENANTS });
    assert.match(
      (await faultsOf(accounting, "name;point", "Ada;AT9")).join(),
      /^2 name is that of account 0001/,
    );
    const { preview } = await planMembers(accounting, fileOf(["account;name;point", "1;Ada;AT9"]));
    assert.equal(preview.members[0].dropped, ["AT1"]);
  }));

test("a refused list names the faults of all rows in the order of their lines", () =>
  withOakRoad(async ({ open }) => {
    const rows = ["Cleo;AT1;", "Dan;AT3;DE00", "Eve;?;"];
    const faults = await faultsOf(await open({ tenants: TENANTS }), "name;point;iban", ...rows);
    assert.match(
      faults.join("|"),
      /^2 point AT1 belongs to account 0001 .*\|3 iban is refused.*\|4 metering point/,
    );
  }));

test("two members can have one metering point only on different days or in different directions", () =>
  withOakRoad(async ({ open, setMembers }) => {
    // Members that the list lacks are not checked against each other.
    setMembers([holding("AT1")], [holding("AT1")]);
    const accounting = await open({ tenants: TENANTS });
    const lines = (one, other) => ["name;point;direction;from;until", `Cleo;X;${one}`, `Dan;X;${other}`];
    await planMembers(accounting, fileOf(lines(";;2027-01-31", ";2027-02-01;")));
    await planMembers(accounting, fileOf(lines("import;;", "export;;")));
    for (const pair of [
      [";;2027-02-01", ";2027-02-01;"],
      ["import;;", ";;"],
      [";;", "export;;"],
    ])
      assert.equal(await faultsOf(accounting, ...lines(...pair)), [
        "3 point X belongs to account 0003 at the same time",
      ]);
  }));

test.run();
