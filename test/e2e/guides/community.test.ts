/** Follows the commands of the guide to registered communities. `communityInBrowser.test.ts` follows its screens. */
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { camtOf, entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { ANNA_IN, ANNA_OUT, BEN_IN, sharedDays } from "../../support/accounts/communityWorld.ts";
import { hledgerBalances } from "../../support/accounts/hledger.ts";
import { edaWorkbook } from "../../support/accounts/operatorFiles.ts";
import { type GuideShell, withGuideShell } from "../../support/guides/guideShell.ts";

const STORED_STREET = resolve(import.meta.dirname, "../../released/version6/street.tar.gz");
/** The stored street has the home dep1, but no home elm-9. */
const WITH_GATEWAYS = `name;metering point;first day;gateway
Anna Example;${ANNA_IN};2026-01-01;dep1
Anna Example;${ANNA_OUT};2026-01-01;dep1
Ben Example;${BEN_IN};2026-03-16;elm-9
`;

/** Does what the guide asks for in its text, and provides the files that the reader downloads. */
async function prepare(shell: GuideShell, commands: string): Promise<void> {
  const path = (name: string) => join(shell.directory, name);
  if (commands.includes("community members")) {
    await appendFile(path("elm/bill.yaml"), "issuer: Elm Road\nbuyerPrice: 0.20\nsellerPrice: 0.10\n");
    await writeFile(path("august.xlsx"), edaWorkbook(sharedDays("2026-08-01", "2026-09-01")));
  }
  if (commands.includes("edso pay")) {
    const reference = await shell.run("pdftotext bills/*0002*.pdf - | grep -oE 'RF[0-9 ]+' | sed -n 1p");
    await writeFile(path("statement.xml"), camtOf(entryOf("14.88", transactionOf(reference.trim()))));
  }
  if (commands.includes("hand-over")) {
    await writeFile(path("members.csv"), WITH_GATEWAYS);
    await shell.run(`edso community members members.csv --data elm --yes
      tar -xpzf "${STORED_STREET}" --no-same-owner`);
    shell.gateway = "street/dep2";
  }
}

test("the guide's commands lead to a paid bill, and move the accounts to a gateway", () =>
  withGuideShell(async (shell) => {
    await shell.follow("docs/guides/community.md", {
      before: (commands) => prepare(shell, commands),
      // Each command of a block needs an answer of its own.
      adapt: (text) =>
        text.replace(/^edso (?!community serve)/gm, "edso <<<y ").replace("chown -R edso:", "chown -R $UID"),
    });
    const data = "--data /var/lib/edso/community";
    // August has 2,976 quarter hours. Ben buys 25 Wh in each at 0.20, and has paid that.
    assert.equal(hledgerBalances(await shell.run(`edso books journal ${data}`), "Assets"), {
      "Assets:Bank": "14.88 EUR",
      "Assets:Receivable:0001": "-4.35 EUR",
    });
    const preview = await shell.run(
      `edso community import august.xlsx --preview --report check.html ${data}`,
    );
    assert.match(preview, /the street has no gateway elm-9\b/);
    assert.match(await readFile(join(shell.directory, "check.html"), "utf8"), "Anna Example");
  }));

test.run();
