/** Follows the household guides as oak-1, which sells solar energy to oak-2 in a street with voting and records. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { waitLongerForMeters } from "../../support/devices/steppedMeters.ts";
import { type GuideShell, outputWith, withSteppedShell } from "../../support/guides/guideShell.ts";
import { startOfTestMs } from "../../support/processes/steppedClock.ts";

const DAY_MS = 86_400_000;
const STARTED_MS = startOfTestMs();
/** The test starts at noon in this time zone, so that the sun shines and "today" outlasts the test. */
const ZONE = "Etc/GMT-4";
const OWNER_ADDRESS = /meter1\w+\.oak-road\.grid1\w+/;
const FINGERPRINT = /\b[\da-f]{24}\b/;
const TRADE_REFERENCE = /\d+-\d+-t\d+/;

const dayIn = (days: number) => new Date(STARTED_MS + days * DAY_MS).toISOString().slice(0, 10);

const POLICY = `microgrid: oak-road
version: 1
timeZone: ${ZONE}
currency: EUR
supplierPaidBy: homes
from: ${dayIn(-1)}
to: ${dayIn(2)}
intervalSeconds: 900
tariff:
  - { from: "00:00", trade: 0.18, supplierSells: 0.30, supplierBuys: 0.08 }
floor: 0
cap: 1
creditLimit: 1000
fee: 0.01
carbonRate: 0
`;

async function createGateway(shell: GuideShell, home: number, solarWatts: number): Promise<void> {
  const port = join(shell.directory, `bus-${home}`);
  const simulator = shell.start(
    `edso meter simulate --home ${home} --solar-watts ${solarWatts} --port ${port}`,
  );
  const output = await outputWith(["--meter consumption:"], simulator);
  const meters = output.match(/--meter \S+/g)?.join(" ");
  assert.ok(meters, output);
  const address = `/ip4/127.0.0.1/tcp/400${home}`;
  await shell.run(`edso init --name oak-${home} --street oak-road --data oak-${home} --line ${port} ${meters} \
    --listen ${address} --address ${address}`);
  await waitLongerForMeters(join(shell.directory, `oak-${home}`));
}

async function startStreet(shell: GuideShell): Promise<void> {
  shell.env.TZ = ZONE;
  await Promise.all([createGateway(shell, 1, 9_000), createGateway(shell, 2, 100)]);
  await writeFile(join(shell.directory, "policy.yaml"), POLICY);
  const regulator = /[\da-f]{66}/.exec(await shell.run("edso admin regulator-key --keys regulator --json"));
  await shell.run(`edso policy sign policy.yaml --keys regulator --out policy
    edso admin genesis oak-?/enrolment.cbor --out genesis.cbor --admin-keys grid-admin --street oak-road \
      --mode grid-tied --regulator ${regulator} --policy policy-1.cbor \
      --majority 2/3 --records --inquiry-days 30
    cp genesis.cbor oak-1
    cp genesis.cbor oak-2`);
  await Promise.all([shell.startGateway("oak-1"), shell.startGateway("oak-2", "--no-page")]);
  shell.gateway = "oak-1";
}

/** Replaces the guides' January with the days of the test, and `/tmp` with the test's directory. */
function inThisStreet(text: string): string {
  return text
    .replace(/--from 2027-01(-15| --to 2027-02)?/g, `--from ${dayIn(-1)} --to ${dayIn(2)}`)
    .replace("2027-03-01", dayIn(30))
    .replace(/\/tmp\//g, "./")
    .replace(/homeassistant\.local|evcc\.local/, "127.0.0.1")
    .replace("192.168.1.20", "127.0.0.1:8080");
}

/** Returns an `adapt` function that also replaces the guide's example of a value with the one in `output`. */
function withValueFrom(output: string, pattern: RegExp): (text: string) => string {
  const [value] = pattern.exec(output) ?? [];
  assert.ok(value, output);
  return (text) => inThisStreet(text).replace(pattern, value);
}

async function followStatements(shell: GuideShell): Promise<void> {
  const statement = await shell.stepUntil(
    "edso statement --from today",
    /sold to oak-2[\s\S]*exported to supplier/,
  );
  await shell.follow("docs/reference/statements.md#examples", {
    adapt: withValueFrom(statement, TRADE_REFERENCE),
  });
  assert.match(await shell.run("cat days.csv lines.csv"), /closing balance \(coins\)[\s\S]*;sold;oak-2;/);
}

async function followVoting(shell: GuideShell): Promise<void> {
  await shell.run("edso vote propose bylaws --price 0.20 --wait --data oak-2");
  await shell.stepUntil("edso vote", /proposal 1 by oak-2/);
  await shell.follow("docs/guides/voting.md#vote-with-commands");
  await shell.stepUntil("edso vote", /proposal 1 carried/);
}

/** The reader's guide pauses for the owner's approval, and the owner's guide waits for the reader's request. */
async function followDataSharing(shell: GuideShell): Promise<void> {
  const requested = milestone();
  const granted = milestone();
  const adapt = withValueFrom(await shell.run("edso access list"), OWNER_ADDRESS);
  const fetching = shell.follow("docs/guides/records-and-proofs.md#request-a-households-load-profile", {
    adapt,
    before: async (text) => {
      if (!text.includes("records fetch")) return;
      requested.reach();
      await granted.reached;
      // The owner's list shows a grant before a block contains it, and until then the request still waits.
      await shell.stepUntil(adapt(text), /time,meter/);
    },
  });
  await Promise.race([requested.reached, fetching]);
  await shell.stepUntil("ls oak-1/profile", /\S/);
  await shell.follow("docs/guides/my-data.md#use-commands", {
    adapt: withValueFrom(await shell.run("edso access list"), FINGERPRINT),
    answers: () => "erase\n",
    before: async (text) => {
      if (text.includes("records list")) await shell.stepUntil(text, /here, oak-2/);
      if (text.includes("records receipts")) await shell.stepUntil(text, /oak-1, oak-2/);
      if (!text.includes("access revoke")) return;
      await shell.stepUntil("edso access list", /active[\s\S]*active/);
      // The reader may reach either gateway, so both must have the grant.
      const height = /"height":(\d+)/.exec(await shell.run("edso status --json"))?.[1];
      await shell.stepUntil(`edso ledger show ${Number(height) + 2} --data oak-2`, /./);
      granted.reach();
      await fetching;
      await followInquiry(shell, adapt);
    },
  });
}

async function followInquiry(shell: GuideShell, adapt: (text: string) => string): Promise<void> {
  await shell.follow("docs/guides/records-and-proofs.md#make-an-inquiry-as-the-regulator", {
    // Either gateway may respond, and one can be a block behind the other.
    adapt: (text) => adapt(text).replace(/access inquiries .*/, "access inquiries --keys regulator"),
    before: (text) =>
      text.includes("access inquiries") && shell.stepUntil("edso access inquiries", / answered/),
  });
  assert.match(await shell.run("cat inquiry.csv"), "consumption");
}

async function followSurplus(shell: GuideShell): Promise<void> {
  await shell.follow("docs/guides/surplus.md", { adapt: inThisStreet });
  assert.match(await shell.run("edso config show"), "water-heater");
}

function milestone(): { readonly reached: Promise<void>; readonly reach: () => void } {
  let reach = () => {};
  const reached = new Promise<void>((resolve) => {
    reach = resolve;
  });
  return { reached, reach };
}

test("a household follows its guides", () =>
  withSteppedShell(async (shell) => {
    await startStreet(shell);
    await followStatements(shell);
    await shell.follow("docs/guides/dashboard.md");
    await followVoting(shell);
    await shell.follow(
      "docs/guides/records-and-proofs.md#create-a-proof,verify-a-proof,follow-the-street-with-a-light-node,export-meter-readings-as-ocmf",
      { adapt: inThisStreet },
    );
    await followDataSharing(shell);
    await shell.follow("docs/guides/home-assistant.md", {
      adapt: inThisStreet,
      answers: () => "a password\n",
    });
    assert.match(await shell.run("edso config show"), "mqtt://127.0.0.1");
    await shell.follow("docs/guides/maintenance.md#change-a-setting");
    await followSurplus(shell);
  }));

test.run();
