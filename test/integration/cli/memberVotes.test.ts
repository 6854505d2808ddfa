/** Households change their street's membership with `edso vote`, without the GridAdmin. */
import { writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { encode } from "../../../agent/core/codec.ts";
import { cborEnrolment } from "../../../agent/core/membership/enrolment.ts";
import { withOffice } from "../../support/commands/office.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";

test("proposals mark a home as critical, admit one that then trades, and remove it, and the blocks show each decision", () =>
  withOffice({ gateways: 5, newcomers: ["dep5"] }, async ({ street, file, ask, read, admin, settle }) => {
    await settle(admin("grid-admin", "majority", "2/3"));
    await writeFile(file("enrolment"), encode(cborEnrolment(enrolmentOf("dep5"))));
    const refused = async (line: string, code: string) =>
      assert.match((await ask("vote", ...line.split(" "))).error, `code: ${code}`);
    for (const [proposal, words, isYes, decision] of [
      [1, ["critical", "dep3"], true, "carried: dep3 is critical"],
      [2, ["revoke", "dep2"], false, "rejected"],
      [3, ["admit", file("enrolment")], true, "carried: admit dep5"],
      [4, ["revoke", "dep5"], true, "carried: revoke dep5"],
    ] as const) {
      assert.is((await ask("vote", "propose", ...words)).exit, 0);
      await street.pass(1, {});
      await refused(`no ${proposal}`, "VOTE_TWICE");
      for (const name of ["dep2", "dep3", "dep4"])
        await street.gateway(name).agent.votes.vote({ number: proposal, isYes });
      await street.pass(1, {});
      const { height } = (await street.gateway("dep1").agent.status()).ledger;
      assert.match((await read("ledger", "show", `${height}`)).out, `proposal ${proposal} ${decision}`);
      await refused(`no ${proposal}`, "VOTE_AFTER_END");
      await street.pass(6, { dep1: [700, 200], dep5: [0, 300] });
      const { agent } = street.gateway("dep1");
      const [last] = (await agent.intervals((await agent.status()).ledger.height as never)) ?? [];
      assert.is(
        last?.members.find(({ name }) => name === "dep5")?.boughtWh,
        proposal === 3 ? 300 : undefined,
      );
    }
    await refused("propose critical dep1", "CRITICAL_TOO_MANY");
  }));

test.run();
