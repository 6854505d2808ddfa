/** Changes to the names, bank details and memberships of the recipients of bills. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { recipientIn } from "../../../../../agent/app/accounts/recipientColumns.ts";
import {
  planRecipients,
  recipientAccount,
  replaceTenantCode,
} from "../../../../../agent/app/accounts/recipients.ts";
import { readEntry } from "../../../../../agent/config/stored/accountsHistory.ts";
import { readBankChanges } from "../../../../../agent/config/stored/bankChangesFile.ts";
import {
  checkBankDetails,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../../../../agent/config/stored/bankDetailsFile.ts";
import { readTenants } from "../../../../../agent/config/stored/tenantsFile.ts";
import { SHORT_CODE_BYTES, shortCodeOf } from "../../../../../agent/core/membership/shortCode.ts";
import { withAccountsFolder } from "../../../../support/accounts/accountsFolder.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const ADA = { name: "Ada", address: "1 Oak Road", code: shortCodeOf(new Uint8Array(SHORT_CODE_BYTES)) };
const IBAN = "DE89370400440532013000";
const BANK = { ...NO_BANK_DETAILS, iban: IBAN };
const MEMBER = { holdings: [], gateway: "oak" };
const COMMUNITY = {
  kind: "community",
  community: { id: "0".repeat(64), name: "Oak", scheme: "at", timeZone: "UTC", members: { "0001": MEMBER } },
};

/** Account 0001 has a name and an IBAN. `apply` commits changes, and returns their preview with what they stored. */
const withRecipients = (use, more = {}) =>
  withAccountsFolder((folder) => {
    const tenants = { "0001": ADA };
    folder.write("accounts/tenants.json", tenants);
    folder.write("accounts/bank-details.json", { "0001": BANK });
    const accounting = { ...folder, kind: "site", tenants, nowMs: () => 7, ...more };
    const apply = async (changes, origin) => {
      const before = folder.changes.length;
      const { preview, commit } = await planRecipients(accounting, Object.entries(changes), origin);
      await commit();
      const { action, paths = [] } = folder.changes[before] ?? {};
      return { ...preview, action, files: paths.map((path) => path.replace(/^accounts\/|\.json$/g, "")) };
    };
    return use({ ...accounting, apply });
  });

test("a new name is stored with its former value, and redirects no money", () =>
  withRecipients(async ({ apply, dataDirectory }) => {
    const values = [{ account: "0001", before: { name: "Ada" }, after: { name: "Eve" } }];
    assert.equal(await apply({ "0001": { tenant: { name: "Eve" } } }, { file: "list.csv" }), {
      redirectsMoney: false,
      values,
      action: { kind: "recipients", values, file: "list.csv" },
      files: ["tenants"],
    });
    assert.equal(await readTenants(dataDirectory), { "0001": { ...ADA, name: "Eve" } });
  }));

test("unchanged values store nothing, unless a tenant is new or a move is recorded", () =>
  withRecipients(async ({ apply }) => {
    assert.is((await apply({ "0001": { tenant: { name: "Ada" }, bank: BANK } })).action, undefined);
    assert.equal((await apply({ "0002": { tenant: {} } })).files, ["tenants"]);
    assert.equal((await apply({}, { moved: {} })).action, { kind: "recipients", values: [], moved: {} });
  }));

test("a new holder or IBAN redirects money and is noted, but a new e-mail address is not", () =>
  withRecipients(async ({ apply, dataDirectory }) => {
    const bank = { ...BANK, email: "ada@example.org" };
    const mailed = await apply({ "0001": { bank } });
    assert.equal([mailed.redirectsMoney, mailed.files], [false, ["bank-details"]]);
    assert.is((await apply({ "0001": { bank: { ...bank, holder: "Eve" } } })).redirectsMoney, true);
    await apply({ "0001": { tenant: { name: "Eve" } }, "0002": { bank: BANK } });
    assert.equal(await readBankChanges(dataDirectory), [
      { account: "0001", atMs: 7, isNewIban: false },
      { account: "0002", atMs: 7, isNewIban: true },
    ]);
    assert.equal(Object.keys(await readBankDetails(dataDirectory)), ["0001", "0002"]);
    assert.equal(Object.keys(await readTenants(dataDirectory)), ["0001"]);
  }));

test("a change of name does not need readable bank details", () =>
  withRecipients(async ({ apply, write }) => {
    write("accounts/bank-details.json", "damaged");
    assert.equal((await apply({ "0001": { tenant: { name: "Eve" } } })).files, ["tenants"]);
  }));

test("an erasure removes only the values of its own part from the history", async () => {
  const after = { name: "Ada", address: "1 Oak Road", iban: IBAN, holdings: [], gateway: "oak" };
  for (const [change, left] of [
    [{ tenant: null }, "iban holdings gateway"],
    [{ bank: null }, "name address holdings gateway"],
    [{ tenant: null, member: null }, "iban"],
    [{ member: null, tenant: { name: "Eve" } }, "name address iban holdings gateway"],
  ])
    await withRecipients(async ({ apply, writeEntry, dataDirectory }) => {
      writeEntry(1, { kind: "recipients", values: [{ account: "0001", before: null, after }] });
      await apply({ "0001": change });
      const { action } = await readEntry(dataDirectory, 1);
      assert.is(Object.keys(action.values[0].after).join(" "), left);
    }, COMMUNITY);
});

test("the preview of an erasure shows the erased values, and its entry in the history does not", () =>
  withRecipients(async ({ apply }) => {
    const ben = { account: "0002", before: { name: "" }, after: { name: "Ben" } };
    const { values, action } = await apply({
      "0001": { tenant: null, bank: null },
      "0002": { tenant: { name: "Ben" } },
    });
    const before = { name: "Ada", address: "1 Oak Road", iban: IBAN };
    assert.equal(values, [{ account: "0001", before, after: { name: "", address: "", iban: "" } }, ben]);
    assert.equal(action, { kind: "erasure", accounts: ["0001"], values: [ben] });
    assert.equal((await apply({ "0003": { bank: null } })).action?.accounts, ["0003"]);
  }));

test("only a community stores members, and a new member has no former values", async () => {
  const changes = { "0001": { member: { ...MEMBER, gateway: "elm" } }, "0002": { member: MEMBER } };
  await withRecipients(async ({ apply }) => {
    assert.equal((await apply({ "0001": { member: changes["0001"].member } })).files, ["community"]);
    assert.equal((await apply(changes)).values, [
      { account: "0001", before: { gateway: "oak" }, after: { gateway: "elm" } },
      { account: "0002", before: null, after: MEMBER },
    ]);
    assert.equal((await apply({ "0001": { tenant: { name: "Eve" } } })).files, ["tenants"]);
  }, COMMUNITY);
  await withRecipients(async ({ apply }) => assert.equal((await apply(changes)).files, []));
});

test("a new tenant code is stored and audited, and stays out of the history", () =>
  withRecipients(async (accounting) => {
    const audited = [];
    await replaceTenantCode(accounting, "0001", async (entry) => audited.push(entry));
    const { code, name } = (await readTenants(accounting.dataDirectory))["0001"];
    assert.equal([code === ADA.code, name], [false, "Ada"]);
    assert.equal(audited, [{ action: "tenant-code-created", subject: "0001" }]);
    assert.equal(accounting.changes[0].action, { kind: "recipients", values: [] });
  }));

test("an account number needs no leading zeros, but must belong to a recipient", async () => {
  const accounting = { recipients: ["0001", "0012"] };
  assert.is(recipientAccount(accounting, "12"), "0012");
  await failsWith(() => recipientAccount(accounting, "2"), "ACCOUNT_UNKNOWN");
});

test("the parts of a name and of an address are joined without the empty ones", () => {
  const cells = { firstName: "", name: "Specimen", address: "", street: "Oak Road", houseNumber: "1" };
  assert.equal(recipientIn({ ...cells, postcode: "8000", city: "Zürich", country: "" }), {
    name: "Specimen",
    address: "Oak Road 1, 8000 Zürich",
  });
});

test("a stored IBAN needs only its check digits, and a new one also needs its country's form", () =>
  withAccountsFolder(async (folder) => {
    // The letter O stands for a zero, and the check digits happen to fit.
    const mistyped = { ...NO_BANK_DETAILS, iban: "DE1537040044053201300O" };
    folder.write("accounts/bank-details.json", { "0001": mistyped, "0002": BANK });
    assert.equal(await readBankDetails(folder.dataDirectory), { "0001": mistyped, "0002": BANK });
    assert.is(checkBankDetails(BANK, mistyped, "2027-01-31").kind, "reject");

    folder.write("accounts/bank-details.json", { "0001": { iban: IBAN.replace("89", "98") } });
    await failsWith(() => readBankDetails(folder.dataDirectory), "CLI_FILE_UNREADABLE");
  }));

test.run();
