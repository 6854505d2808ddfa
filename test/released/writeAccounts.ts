/**
 * `npx tsx test/released/writeAccounts.ts VERSION STREET` lets the built program do the accounts of a community and of a
 * site, and stores both. It records the program's answers for them, and for the stored street in the folder STREET.
 */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { MEMBERS, sharedDays } from "../support/accounts/communityWorld.ts";
import { edaWorkbook } from "../support/accounts/operatorFiles.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";
import { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { askSocket } from "./askSocket.ts";
import { clockAt, clockFrom, withCommands } from "./commandsOn.ts";
import { doAccounts } from "./doAccounts.ts";
import { HISTORY_QUESTION } from "./laterAccounts/answers.ts";
import { undoLast } from "./laterAccounts/steps.ts";
import { pack, record } from "./recordedFiles.ts";
import { unpackStreet } from "./storedStreet.ts";

const NOVEMBER = "--from 2026-11 --to 2026-12";
const TODAY = "2026-12-02";
const HOUR_MS = 3_600_000;
/** The site's next block is due 45 s after this time, which is enough to start the agent and to sign the bills. */
const BEFORE_BLOCK_MS = Date.parse(`${TODAY}T09:59:45Z`);
const ACCOUNTS = [
  "books items",
  "books items 2",
  "books review",
  HISTORY_QUESTION,
  "sepa files",
  "sepa debits",
  "sepa payouts",
];
const MONTH = [
  `bill --all ${NOVEMBER} --draft --correct`,
  `mail bills ${NOVEMBER} --preview`,
  "pay DATA/../bank.csv --preview",
];
const GATEWAY = ["ledger verify", "owner log"];

const [version, street] = process.argv.slice(2);
if (version === undefined || street === undefined) throw new Error("usage: writeAccounts.ts VERSION STREET");
await buildProgram();
await withTemporaryDirectory(async (directory) => {
  const community = join(directory, "community/data");
  const site = join(directory, "site/data");
  await writeCommunity(community);
  await writeSite(site);
  pack(`${version}/accounts.tar.br`, directory, ["community", "site"]);
  const stored = await unpackStreet(street, directory);
  const afterMs = BEFORE_BLOCK_MS + HOUR_MS / 2;
  record(`${version}/accounts.json`, {
    community: await answersOf(community, afterMs, [
      ...ACCOUNTS,
      ...MONTH,
      "community import DATA/../values.xlsx --preview",
    ]),
    site: await answersOf(site, afterMs, [...ACCOUNTS, ...MONTH, ...GATEWAY, "site accounts"]),
    street: await answersOf(stored.directoryOf("dep1"), stored.untilMs, [...ACCOUNTS, ...GATEWAY]),
  });
});

function writeCommunity(data: string): Promise<void> {
  return withCommands(data, clockFrom(BEFORE_BLOCK_MS), async (command) => {
    await command("community init --scheme at");
    await writeFile(join(data, "../members.csv"), MEMBERS);
    await writeFile(join(data, "../values.xlsx"), edaWorkbook(sharedDays("2026-11-01", "2026-12-01")));
    await command("community members DATA/../members.csv --yes");
    await command("community import DATA/../values.xlsx --yes");
    const settings = "issuer: Oak Road Community\ncurrency: EUR\nbuyerPrice: 0.20\nsellerPrice: 0.10\n";
    await doAccounts({ data, command, settings, days: NOVEMBER, today: TODAY });
  });
}

/** The site's agent stops while the imported payment still waits for its block. */
async function writeSite(data: string): Promise<void> {
  await withCommands(data, clockFrom(BEFORE_BLOCK_MS - HOUR_MS / 2), (command) =>
    command("site demo --points 3 --days 5 --hourly --no-live"),
  );
  await rm(join(data, "drafts"), { recursive: true });
  const config = join(data, "edso.yaml");
  await writeFile(config, `${(await readFile(config, "utf8")).replaceAll(data, "/dev")}page: { port: 0 }\n`);
  const clock = clockFrom(BEFORE_BLOCK_MS);
  const agent = new EdsoProcess(["start", "--data", data], {
    command: [process.execPath, ...clock, PROGRAM],
  });
  await withCommands(data, clock, async (command) => {
    await eventually(
      "the agent is ready",
      async () => (await askSocket(join(data, "agent.sock"), "/readyz")).status === 200,
    );
    await doAccounts({
      data,
      command,
      settings: "issuer: Elm House\ncurrency: EUR\ntimeZone: UTC\n",
      days: NOVEMBER,
      today: TODAY,
    });
    await command("site move flat-3 --to 7 --on 2027-01-01 --yes --name", "Tenant 7");
    await undoLast({ command, keys: [] });
    await command("owner key evcc");
    await writeFile(join(data, "../passphrase"), "teapot violin harbour moss\n", { mode: 0o600 });
    await command("backup --out DATA/../keys.backup --passphrase-file DATA/../passphrase");
    await command("backup --full --out DATA/../full.backup --passphrase-file DATA/../passphrase");
  }).finally(() => agent.stop());
}

function answersOf(data: string, atMs: number, lines: readonly string[]) {
  return withCommands(data, clockAt(atMs), async (command) => {
    const answers: Record<string, unknown> = {};
    for (const line of lines)
      answers[line] = JSON.parse(await command(`${line} --json`), (key, value) =>
        isLeftOut(line, key) ? undefined : value,
      );
    return { at: new Date(atMs).toISOString(), answers };
  });
}

/** The wording for people may change, and so may the number of daily totals, which the agent computes again. */
function isLeftOut(line: string, key: string): boolean {
  if (line.startsWith("mail ")) return key === "subject" || key === "text";
  if (line === HISTORY_QUESTION) return key === "what" || key === "details";
  return key === (line === "ledger verify" ? "totals" : "why");
}
