import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { reviewImport } from "../../../../agent/cli/bankImport/reviewImport.ts";
import type { Terminal } from "../../../../agent/cli/shared/terminal/terminal.ts";
import { csvOf, TERMS } from "../../../support/accounts/bankFiles.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const test = suite("questions about a bank file");

test("a terminal is asked about each weak match, except with --yes", () =>
  withTemporaryDirectory(async (dataDirectory) => {
    const path = join(dataDirectory, "statement.csv");
    await writeFile(path, csvOf(...[1, 2, 3, 4, 5, 6].map((amount) => `15;;Miete 0001;${amount}`)));
    const typed = ["y", "99", "5", "n", "", "q"];
    const ask = async () => ({ text: typed.shift() ?? "y" });
    const terminal = { isAttended: true, out() {}, error() {}, ask } as unknown as Terminal;
    const planPayments = () => ({ preview: null, stepTexts: () => [], commit: async () => [] });
    const accounting = {
      dataDirectory,
      settings: { changes: [], issuer: "", currency: TERMS.currency } as never,
      importTerms: async () => TERMS,
      planPayments,
    };
    const review = async (yes: boolean) => {
      const request = { path, accounting, flags: { yes }, terminal, accountText: String };
      const { plan } = await reviewImport(request);
      return plan.preview.rows.map((row) => (row.kind === "book" ? row.booking.account : row.kind));
    };
    assert.equal(await review(true), Array(6).fill("question"));
    assert.equal(await review(false), ["0001", "0005", "skipped", "question", "question", "question"]);
  }));

test.run();
