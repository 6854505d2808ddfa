/** After a handover, the former treasurer's gateway shows no details, and deletes its accounts once that is safe. */
import { cpSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { deleteAccountsFiles, hasPersonalData } from "../../../agent/config/stored/formerAccountsFiles.ts";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { dyingBefore } from "../../support/accounts/dyingProcess.ts";
import { filesWith } from "../../support/accounts/filesWith.ts";
import { MANDATE, withTreasurers } from "../../support/accounts/treasurers.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { keys } from "../../support/commands/office.ts";

const TAKE_OVER = "street treasurer take-over";
const DELETE = "street treasurer delete-accounts --yes";
const PERSONAL = /Secretname|AT611904300234573201/;

/** dep2 has issued bills and a SEPA file. `handOver` makes dep3 the treasurer. */
function withFormer(act) {
  return withTreasurers({}, async (deskOf, street) => {
    const former = await deskOf("dep2");
    const successor = await deskOf("dep3");
    await former.ok(`${TAKE_OVER} as grid-admin`);
    await street.nextBlock();
    await former.ok("street recipient 0002 --name Secretname");
    await former.ok(MANDATE);
    await former.bill(30);
    await former.debits();
    await street.nextBlock();
    await street.nextBlock();

    const handOver = async () => {
      await successor.ok(`${TAKE_OVER} as grid-admin`);
      await street.nextBlock();
    };
    /** Hands over while no holder answers, and returns a function that lets the neighbours copy the accounts. */
    const handOverUncopied = async () => {
      const { relay } = street.treasuries;
      await successor.ok(`${TAKE_OVER} as grid-admin`);
      street.treasuries.relay = async () => null;
      street.treasuries.disk("dep2").clear();
      await street.nextBlock();
      await successor.ok("street recipient 0001 --name Newer");
      await street.nextBlock();
      return async () => {
        street.treasuries.relay = relay;
        for (const _ of [1, 2]) await street.nextBlock();
      };
    };
    const api = agentClient(join(former.data, "agent.sock"));
    const isAsked = async () => {
      await street.street.clock.advance(15_000);
      return (await api.status()).health.faults.some(({ code }) => code === "TREASURER_FORMER");
    };
    await act({ former, successor, street, handOver, handOverUncopied, api, isAsked });
  });
}

test("the former treasurer's gateway deletes the accounts by itself, each time that it has handed them over", () =>
  withFormer(async ({ former, street, handOver, isAsked }) => {
    for (const _ of [1, 2]) {
      assert.equal([(await former.run(DELETE)).code, await isAsked()], ["TREASURER_NOT_FORMER", false]);
      await handOver();
      await street.nextBlock();
      assert.equal([filesWith(former.data, PERSONAL), await isAsked()], [[], false]);
      assert.not.ok(existsSync(join(former.data, "bill.yaml")));

      await former.ok(`${TAKE_OVER} as grid-admin`);
      for (const _ of [1, 2]) await street.nextBlock();
      assert.match((await former.ok("street recipient 0002")).out, "Secretname");
    }
  }));

test("nothing is deleted while only the successor has its newest accounts", () =>
  withFormer(async ({ former, handOverUncopied, isAsked }) => {
    const copy = await handOverUncopied();
    assert.equal([hasPersonalData(former.data), await isAsked()], [true, false]);
    assert.is((await former.run(`${DELETE} --accept-loss`)).code, "TREASURER_COPY_UNSAFE");

    // An erasure changes the files, and must not make them look newer than the successor's.
    await former.ok("street recipient 0002 --forget");
    await copy();
    assert.equal(filesWith(former.data, PERSONAL), []);
  }));

test("nothing is deleted while the former treasurer's user reads the plan to take the accounts back", () =>
  withFormer(async ({ former, street, handOverUncopied }) => {
    const copy = await handOverUncopied();

    const words = [...TAKE_OVER.split(" "), "--keep-own", "--admin-keys", keys("grid-admin")];
    assert.is((await former.edso(words, { isTerminal: true, answers: ["y"], onQuestion: copy })).exit, 0);
    await street.nextBlock();
    assert.match((await former.ok("street recipient 0002")).out, "Secretname");
  }));

test("accounts that the successor has not taken over stay hidden, and are deleted only if the loss is accepted", () =>
  withFormer(async ({ former, successor, street, api, isAsked }) => {
    const [{ id }] = (await former.ok("sepa files --json")).json().batches;
    await successor.ok(`${TAKE_OVER} --keep-own as grid-admin`);
    assert.equal([(await former.run(DELETE)).code, await isAsked()], ["TREASURER_WAITING", false]);
    assert.is((await former.run("street recipient 0002 --forget")).code, "TREASURER_OTHER");
    for (const _ of [1, 2, 3]) await street.nextBlock();

    assert.is((await former.run(`sepa files 1 --out ${former.newPath()}`)).code, "TREASURER_OTHER");
    assert.match((await former.ok("sepa details 0002 --forget")).error, /only\s+from\s+this\s+gateway/);
    assert.ok(filesWith(former.data, /AT6119/).every((path) => /^accounts\/(bills|sepa)\//.test(path)));

    const refused = await former.run(DELETE);
    assert.equal([refused.code, await isAsked()], ["TREASURER_UNPROVEN", true]);
    assert.match(refused.error, /6\s+bills\s+and\s+1\s+SEPA/);

    await withWebUi(street.street, { api, directory: former.data }, async ({ manager, changeAccounts }) => {
      const state = await manager.job("state", {});
      assert.equal([state.asksToDeleteAccounts, PERSONAL.test(JSON.stringify(state))], [true, false]);
      assert.equal(state.accounts, [], "only the treasurer sees what each household owes");
      const reads = [
        ["history", { count: 50 }],
        ["items", { account: "0002" }],
        ["download", { kind: "sepa", id }],
        ["download", { kind: "bill", number: 2 }],
        ["review", { kind: "sepa", order: "debit" }],
      ];
      for (const read of reads) assert.is((await manager.job(...read)).code, "TREASURER_OTHER", read[0]);
      assert.is(await changeAccounts({ kind: "delete-accounts", acceptsLoss: true }), null);
    });
    assert.equal([filesWith(former.data, PERSONAL), await isAsked()], [[], false]);
  }));

test("an old backup is deleted, but a change that no revision has is not, also after an erasure", () =>
  withFormer(async ({ former, street, handOverUncopied }) => {
    const restore = await former.saveAccounts();
    await former.ok("street recipient 0001 --name Later");
    await street.nextBlock();
    const copy = await handOverUncopied();

    cpSync(join(former.data, "accounts/tenants.json"), join(former.data, "accounts/unrecorded.json"));
    await former.ok("street recipient 0001 --forget");
    await copy();
    assert.is((await former.run(DELETE)).code, "TREASURER_UNPROVEN");
    await restore();
    await former.ok(DELETE);
  }));

test("replaced accounts that no successor has taken over are deleted only if the loss is accepted", () =>
  withFormer(async ({ former, successor, street, handOver, isAsked }) => {
    const pass = async (line) => {
      await line();
      for (const _ of [1, 2, 3]) await street.nextBlock();
    };
    // The successor disregards the bills. Taking its accounts back then moves the only copy of them aside.
    await pass(() => successor.ok(`${TAKE_OVER} --keep-own as grid-admin`));
    await pass(() => successor.ok("street recipient 0001 --name Newer"));
    await pass(() => former.ok(`${TAKE_OVER} --accept-loss as grid-admin`));
    await pass(handOver);

    assert.ok(filesWith(former.data, PERSONAL).some((path) => path.startsWith("accounts-replaced-")));
    assert.equal([(await former.run(DELETE)).code, await isAsked()], ["TREASURER_UNPROVEN", true]);
    await former.ok(`${DELETE} --accept-loss`);
    assert.equal(filesWith(former.data, PERSONAL), []);
  }));

test("a former treasurer that has moved out cannot check the copy, and must accept that", () =>
  withFormer(async ({ former, successor, street, handOverUncopied }) => {
    await handOverUncopied();
    await successor.ok(`admin revoke ${memberIdOfKey("dep2")} as grid-admin`);
    for (const _ of [1, 2, 3, 4, 5]) await street.nextBlock();

    assert.match((await former.run(DELETE)).error, /has\s+left\s+the\s+street.*TREASURER_UNPROVEN/s);
    await former.ok(`${DELETE} --accept-loss`);

    // A deletion that is killed at any write is still offered, and the next one completes it.
    const copy = successor.newPath();
    const fill = () => cpSync(join(successor.data, "accounts"), join(copy, "accounts"), { recursive: true });
    fill();
    for (let write = 1; await dyingBefore(write, () => deleteAccountsFiles(copy)); write += 1) {
      assert.is(hasPersonalData(copy), filesWith(copy, PERSONAL).length > 0, `write ${write}`);
      await deleteAccountsFiles(copy);
      assert.equal(filesWith(copy, /./), []);
      rmSync(copy, { recursive: true });
      fill();
    }
  }));

test.run();
