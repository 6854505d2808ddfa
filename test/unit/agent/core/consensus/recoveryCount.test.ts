/** How many reliable reports a recovery needs: a table for small streets, and the safety guarantee for all sizes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { maxFaulty, quorum } from "../../../../../agent/core/consensus/quorum.ts";
import {
  countReports,
  isProvenBy,
  reportsNeeded,
} from "../../../../../agent/core/consensus/recoveryCount.ts";

const test = suite("recovery count");

/** Each row has the number of voters, then the reports needed when 0, 1, 2 … of them are declared lost. */
const TABLE: readonly (readonly [voters: number, ...needed: readonly number[]])[] = [
  [1, 1],
  [2, 1],
  [3, 2],
  [4, 3, 2],
  [5, 3, 2],
  [6, 4, 3],
  [7, 5, 4, 3],
  [10, 7, 6, 5, 4],
];

for (const [voters, ...needed] of TABLE) {
  for (const [lost, count] of needed.entries())
    test(`${voters} voters, ${lost} declared lost: ${count} reports`, () => {
      assert.is(reportsNeeded(voters, lost), count);
      assert.is(isProvenBy(countReports(voters, lost, count)), true);
      const short = countReports(voters, lost, count - 1);
      assert.is(isProvenBy(short), false);
      assert.is(short.missing, 1);
    });
  test(`${voters} voters: lost voters beyond the Byzantine limit count only as silent`, () => {
    assert.is(reportsNeeded(voters, needed.length), needed[0]);
  });
}

test("when two of five voters are lost, the other three prove the recovery and form a quorum", () => {
  assert.is(isProvenBy(countReports(5, 2, 3)), true);
  assert.is(isProvenBy(countReports(5, 2, 2)), false);
});

test("in the worst case a deciding quorum and the reporters share one honest voter, and none with one report fewer", () => {
  for (let voters = 1; voters <= 200; voters += 1) {
    for (let lost = 0; lost <= maxFaulty(voters); lost += 1) {
      // The overlap is smallest when all lost voters decided and every remaining Byzantine voter reports.
      const honestInBoth = (reports: number) =>
        quorum(voters) - lost + reports - (voters - lost) - (maxFaulty(voters) - lost);
      assert.is(honestInBoth(reportsNeeded(voters, lost)), 1, `${voters}, ${lost}`);
    }
  }
});

test("only 2, 5, 8, 11 … voters need fewer reports than votes unless one is declared lost", () => {
  for (let voters = 1; voters <= 200; voters += 1)
    assert.is(reportsNeeded(voters, 0) < quorum(voters), voters % 3 === 2, `${voters}`);
});

test.run();
