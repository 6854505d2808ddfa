/** The accounts that a release kept through corrections, returns and other later events give its answers. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import type { Finding } from "../../../agent/api/printed/booksReview.ts";
import { clockAt, withCommands } from "../../released/commandsOn.ts";
import { notHeld, withoutCorrected } from "../../released/heldAnswer.ts";
import { ANSWERS_FILE, type Answers, answersOf } from "../../released/laterAccounts/answers.ts";
import { withUnpacked } from "../../released/recordedFiles.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";

const RARE_ARCHIVE = "0.3.0/later-rare.tar.br";

const test = suite("the later accounts of a release");

test.before(buildProgram);

for (const kind of ["community", "site", "street"])
  test(`give the same answers for a ${kind}`, () =>
    withUnpacked(`0.3.0/later-${kind}.tar.br`, (directory) =>
      assertSameAnswers(join(directory, kind), withoutCorrected),
    ));

test("give the same answers for rare bills and after pruning", () =>
  withUnpacked(RARE_ARCHIVE, (directory) => assertSameAnswers(directory, withoutCorrected)));

test("give the same answers for a community that has undone its changes", () =>
  withUnpacked("0.4.0/later-history.tar.br", (directory) => assertSameAnswers(join(directory, "history"))));

test("give the same answers for a community that has closed a year and erased a member", () =>
  withUnpacked("0.5.0/later-years.tar.br", (directory) =>
    assertSameAnswers(join(directory, "years"), withErasure),
  ));

test("give the same answers for a street with decided doubts and a dated move, and for a home that has pruned", () =>
  withUnpacked("0.6.0/later-doubts.tar.br", (directory) => assertSameAnswers(join(directory, "doubts"))));

test("include each rare kind of bill, and bills whose blocks are pruned", () =>
  withUnpacked(RARE_ARCHIVE, async (directory) => {
    const lines = ["fed-in", "carbon", "reward"];
    const street = [...lines, "isStreet", "isUnregistered", "followsCommunity", "converted", "CZK", "EUR"];
    const expected = {
      street,
      "pruned-street": [...street, "pruned"],
      "pruned-site": [...lines, "lastYearWh", "pruned"],
    };
    for (const [name, kinds] of Object.entries(expected)) {
      const found = await kindsOfBills(join(directory, name));
      for (const kind of kinds) assert.ok(found.includes(kind), `${name} has no bill of the kind ${kind}`);
    }
  }));

/** Release 0.5.0 brought the erased member back in the drafts of corrections, which must now be without him. */
function withErasure(answers: unknown): unknown {
  const erased = { "Ben Example": "", "2 Oak Road, 12345 Exampletown": "", "A key for Ben Example": "…" };
  const erase = (draft) =>
    JSON.parse(JSON.stringify(draft), (_, value) =>
      typeof value === "string" && Object.hasOwn(erased, value) ? erased[value] : value,
    );
  return JSON.parse(JSON.stringify(answers), (_, value) =>
    value?.standing === "new" ? erase(value) : value,
  );
}

/** @param binding returns the part of the recorded answers that must still hold */
async function assertSameAnswers(directory: string, binding = (answers: unknown) => answers): Promise<void> {
  const recorded: Record<string, Answers> = JSON.parse(await readFile(join(directory, ANSWERS_FILE), "utf8"));
  for (const [name, before] of Object.entries(recorded)) {
    const today = await answersOf(join(directory, name), before.at, Object.keys(before.answers));
    assert.equal(notHeld(binding(before.answers), today.answers), [], name);
    await assertRealDifferences(join(directory, name), before, name);
  }
}

/** The review may list only those bills that the release would itself have corrected. */
async function assertRealDifferences(data: string, { at, answers }: Answers, name: string): Promise<void> {
  const runs = Object.keys(answers).filter((line) => line.endsWith("--draft --correct"));
  if (runs.length === 0 || !("books review" in answers)) return;

  const corrected = runs
    .flatMap((line) => (answers[line] as BillsView).bills)
    .flatMap(({ standing, bill }) => (standing === "new" ? bill.corrects : []));
  const review = await withCommands(data, clockAt(Date.parse(at)), (run) => run("books review --json"));
  const findings: Finding[] = JSON.parse(review).findings;
  const others = findings.filter(({ kind, bill }) => kind === "outdated-bill" && !corrected.includes(bill));
  assert.equal(others, [], name);
}

/** Lists the fields, currencies and kinds of line of the stored bills, and `pruned` if a bill's block is pruned. */
async function kindsOfBills(data: string): Promise<readonly (string | null)[]> {
  const store = await openStore(join(data, "ledger"));
  const { base } = store;
  await store.close();
  const directory = join(data, "accounts/bills");
  const kinds: (string | null)[] = [];
  for (const name of await readdir(directory)) {
    if (name.startsWith("issued-")) continue;
    const bill: Bill = JSON.parse(await readFile(join(directory, name), "utf8"));
    kinds.push(...Object.keys(bill), bill.style.currency);
    for (const { kind, part } of bill.prices ?? []) kinds.push(part ?? kind);
    if (bill.ledger && bill.ledger.height < base) kinds.push("pruned");
  }
  return kinds;
}

test.run();
