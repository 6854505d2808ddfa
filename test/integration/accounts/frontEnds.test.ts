/**
 * Does the same work on two equal ledgers with real agents, once with commands and once over HTTP, and compares
 * the transactions in their blocks and their bills.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { identityNamed } from "../../rigs/administration/homes.ts";
import type { User } from "../../rigs/administration/operations.ts";
import { importMeters, whileStopped } from "../../rigs/administration/site.ts";
import { Street } from "../../rigs/administration/street.ts";
import { type WebUi, withWebUi } from "../../rigs/administration/webUi.ts";
import { hourAt, memberIdOfKey, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { chargedCents, totalCents } from "../../support/accounts/billSums.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import type { CliRun } from "../../support/commands/cliWorld.ts";
import type { MemoryStreet } from "../../support/streets/memoryStreet.ts";

type Gateway = {
  readonly memory: MemoryStreet;
  readonly api: LocalApi;
  readonly directory: string;
  edso(line: string): Promise<CliRun>;
  nextBlock(): Promise<void>;
};
/** `either` runs the command or makes the request, and returns the command's output or the preview as JSON. */
type Manager = Gateway &
  WebUi & {
    readonly isCli: boolean;
    either(line: string, change: object): Promise<string>;
  };

const test = suite("the command line and the web UI");
const SIGN = "--admin-keys keys --yes";
const NO_BANK = { email: "", holder: "", iban: "", bic: "", mandateId: "", mandateDate: "" };

test("a street gets the same bills, payments, moves and prices", () =>
  compare(withStreet, async (user) => {
    const { either, isCli } = user;
    const recipient = { ...NO_BANK, name: "Ada", address: "Elm" };
    await either("street recipient 0001 --name Ada --address Elm", {
      kind: "recipient",
      account: "0001",
      recipient,
    });
    await importPayments(user, "2026-03-31");
    await either(`admin payment --account 0002 --paid-out 7.25 --reason 2026-03-31 ${SIGN}`, {
      kind: "payment",
      account: "0002",
      amount: "7,25",
      direction: "out",
      date: "2026-03-31",
    });
    await refuseAmbiguous(user, "admin payment --account 0002 --reason x --paid-in", "2026-03-31");
    await changePrices(user);
    const { shown, bills, csv } = await issueBills(user, "2026-03-30", "2026-03-31");
    assert.match(
      shown,
      isCli ? "no bills for the time just before" : /"unbilledBefore":\{"from":"[\d-]+","to":"2026-03-30"/,
    );
    assert.match(shown, isCli ? "no recipient is set for 0002," : '"unnamed":["0002",');
    assert.is(totalCents(bills), await chargedCents(user.api, hourAt("2026-03-30"), hourAt("2026-03-31")));
    assert.equal(bills.map(paidSince), [[-1250], [-123456, 725], [], [], [], []]);
    user.memory.cutPower("dep4");
    await user.nextBlock();
    await user.nextBlock();
    const first = await either(`admin revoke dep5 ${SIGN}`, { kind: "move-out", account: "0005" });
    assert.not.match(first, /tolerates|"before"/);
    const movedOut = await either(`admin revoke dep4 ${SIGN}`, { kind: "move-out", account: "0004" });
    assert.match(movedOut, isCli ? "can only be estimated" : '"hasOpenGaps":true');
    assert.match(movedOut, isCli ? /falls\s+from\s+1\s+\(4\s+voters\)\s+to\s+0/ : '"before":1,"after":0');
    await user.nextBlock();
    return { bills, csv };
  }));

test("a site gets the same bills, payments, moves and prices", () =>
  compare(withSite, async (user) => {
    const { either, isCli } = user;
    for (const [to, on, name] of [
      ["1", "2026-01-02", "Ada"],
      ["2", "2026-01-02T18:00", "Bo"],
    ]) {
      const move = { flat: "flat0", to, on, name, address: "", register: "" };
      await either(`site move flat0 --to ${to} --on ${on} --name ${name} ${SIGN}`, { kind: "move", move });
    }
    await importPayments(user, "2026-01-03");
    const refundLine = `site book 7,25 --from 2 --to cash --on 2026-01-03 ${SIGN}`;
    const refund = () =>
      either(`${refundLine} --again`, {
        kind: "payment",
        account: "0002",
        amount: "7,25",
        direction: "out",
        date: "2026-01-03",
      });
    assert.not.match(await refund(), '"repeats":1');
    if (isCli) assert.match((await user.edso(refundLine)).error, "already has a payment");
    const second = await refund();
    if (!isCli) assert.match(second, '"repeats":1');
    const unconfirmed = await user.edso("site book 0.0050 --from cash --to 2 --admin-keys keys");
    assert.match(unconfirmed.error, "more decimal places");
    await refuseAmbiguous(user, "site book --from cash --to 2", "2026-01-03");
    await changePrices(user);
    const { bills, csv } = await issueBills(user, "2026-01-02", "2026-01-03");
    // The flat uses no energy. Its standing charge of 48 cents a day is divided into 18 and 6 hours.
    const tenants = bills.filter(({ account }) => account !== "house");
    assert.equal(
      tenants.map((bill) => [bill.letter.name, bill.figures.totalCents, paidSince(bill)]),
      [
        ["Ada", 36, [-1250]],
        ["Bo", 12, [-123456, 725, 725]],
      ],
    );
    return { bills, csv };
  }));

async function importPayments({ directory, either, manager }: Manager, date: string) {
  const path = join(directory, "bank.csv");
  const csv = `date;amount;account\n${date};12,50;0001\n${date};1.234,56;0002\n`;
  await writeFile(path, csv);
  await either(`pay ${path} ${SIGN}`, {
    kind: "import",
    upload: (await manager.upload(csv)).id,
    answers: {},
  });
}

async function refuseAmbiguous({ edso, manager }: Manager, command: string, date: string) {
  assert.match((await edso(`${command} 1.200 ${SIGN}`)).error, /ambiguous|can mean/);
  const change = { kind: "payment", account: "0002", amount: "1.200", direction: "in", date };
  assert.match((await manager.job("review", change)).detail.why, /ambiguous|can mean/);
}

async function changePrices(user: Manager) {
  if (user.isCli) assert.is((await user.edso(`tariff set --trade 17ct ${SIGN}`)).exit, 0);
  else assert.is(await user.changePrices({ trade: "17ct" }), null);
  await user.nextBlock();
  assert.match(contentsOf(user).at(-1) ?? "", /"kind":"policy".*"170000"/);
}

/** Issues a period's bills, and returns them as they are stored, with the bookkeeping export. */
async function issueBills(user: Manager, from: string, to: string) {
  const line = `bill --all --from ${from} --to ${to}`;
  const out = join(user.directory, "out");
  const days = { from, to };
  const shown = await user.either(`${line} --out ${out} ${SIGN}`, { kind: "bills", days, corrects: false });
  await user.nextBlock();
  const { bills } = (await user.edso(`${line} --draft --json`)).json() as BillsView;
  assert.equal([...new Set(bills.map(({ standing }) => standing))], ["issued"]);
  const csv = await (user.isCli
    ? readFile(join(out, "bookkeeping.csv"))
    : user.manager.file({ kind: "bookkeeping", days }));
  // A site's salt is random, and so are a street's revisions of the accounts, which change its blocks' hashes.
  const comparable = bills.map(({ bill }) => ({
    ...bill,
    salt: "",
    ledger: { ...bill.ledger!, blockHash: "" },
  }));
  return { shown, csv: csv.toString(), bills: comparable };
}

function paidSince({ paymentsSince = [] }: Bill): readonly number[] {
  return paymentsSince.map(({ cents }) => cents);
}

/**
 * Returns the applied transactions as JSON. It omits what depends on a random value: the hashes of bills, and the
 * revisions of the accounts. It also omits a payment's gateway, which `edso admin payment` does not name.
 */
function contentsOf({ memory }: Gateway): readonly string[] {
  const plain = (key: string, value: unknown) =>
    key === "hash" || key === "gateway" ? undefined : typeof value === "bigint" ? `${value}` : value;
  return memory.gateway("dep1").storeDisk.blocks.flatMap(({ block }) => {
    const read = readBlock(block);
    if (read.kind !== "accept") throw new Error(read.code);
    return read.value.body.transactions.flatMap(({ signed, refusal }) => {
      assert.is(refusal, null);
      const { content } = signed.transaction;
      return content.kind === "treasurer" ? [] : JSON.stringify(content, plain);
    });
  });
}

async function compare(withGateway: typeof withStreet, work: (user: Manager) => Promise<object>) {
  const results = [] as object[];
  for (const isCli of [true, false])
    await withTemporaryDirectory((root) =>
      withGateway(root, (gateway) =>
        withWebUi(gateway.memory, gateway, async (ui) => {
          const either = async (line: string, change: object) => {
            if (!isCli) return JSON.stringify(await ui.manager.make(change));
            const { exit, out, error } = await gateway.edso(line);
            assert.is(exit, 0, error);
            return out + error;
          };
          results.push({
            ...(await work({ ...gateway, ...ui, isCli, either })),
            contents: contentsOf(gateway),
          });
        }),
      ),
    );
  assert.equal(results[1], results[0]);
}

/** One of the six households has left, so five voters remain. */
function withStreet(directory: string, use: (gateway: Gateway) => Promise<void>) {
  const revoke = (name: string) =>
    ({ kind: "roster", change: { kind: "revoke", member: memberIdOfKey(name) } }) as const;
  const transactions = { "2026-03-30 12:00": revoke("dep6") };
  return withBilledStreet({ from: "2026-03-29 20:00", until: "2026-03-31", transactions }, async (billed) => {
    const run = await billed.serve(directory);
    await writeFile(join(directory, "bill.yaml"), "issuer: Elm Street\n");
    await use({
      memory: billed.street,
      api: agentClient(join(directory, "agent.sock")),
      directory,
      edso: (line) => run(line.split(" "), { loadIdentity: async () => identityNamed("grid-admin") }),
      nextBlock: () => billed.nextBlock(),
    });
  });
}

/** The site has one flat, and has settled 1 and 2 January 2026. */
async function withSite(root: string, use: (gateway: Gateway) => Promise<void>) {
  const rules = { protocolVersion: NEWEST_PROTOCOL_VERSION, hasMemberVoting: false, mayUpgrade: false };
  const street = new Street(root, { kind: "site", founders: 1, administrators: 1, ...rules });
  const { memory } = street;
  const [gateway] = street.admins;
  const nextBlock = () => street.pass(2);
  const { api, directory } = gateway;
  // Time passes while a command waits for its block.
  const waiting = { agentClient: () => ({ ...api, dso: () => nextBlock().then(api.dso) }) };
  try {
    await street.start();
    await whileStopped((user) => importMeters(user, ["flat0"]))({ street, gateway } as User);
    await street.pass(4);
    await street.cutPower(street.running);
    await street.pass(2 * 96);
    await street.repair();
    await nextBlock();
    await use({
      memory,
      api,
      directory,
      nextBlock,
      edso: (line) => gateway.edso(line, directory, line.startsWith("bill") ? waiting : {}),
    });
  } finally {
    await street.cutPower(street.running);
  }
}

test.run();
