/** Follows the guides that a newcomer reads first. The test does what systemd and the other homes would do. */

import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { startHouse } from "../../rigs/site/simulatedHouse.ts";
import { waitLongerForMeters } from "../../support/devices/steppedMeters.ts";
import {
  type GuideShell,
  outputWith,
  type Started,
  withGuideShell,
  withSteppedShell,
} from "../../support/guides/guideShell.ts";

const PASSPHRASE = "kettle orbit velvet sandal\n";
/** The direction check waits up to a minute for the counters to advance. */
const QUICK_METER_TEST = "meter test --sign-seconds 0";

/** Returns the text with each key replaced by its value. */
function replaced(text: string, values: Readonly<Record<string, string>>): string {
  return Object.entries(values).reduce((result, [from, to]) => result.replaceAll(from, to), text);
}

/** Keeps a guide's temporary files and the serial port of `gateway` inside the test's directory. */
function localPaths(gateway: string): Record<string, string> {
  return { "/tmp/": "./", "/dev/ttyUSB0": `./${gateway}-bus` };
}

async function startUntil(shell: GuideShell, command: string, expected: string): Promise<Started> {
  const started = shell.start(command);
  await outputWith([expected], started);
  return started;
}

function startAgent(shell: GuideShell, gateway: string): Promise<Started> {
  return shell.startGateway(gateway, "--no-page");
}

function startPage(shell: GuideShell, gateway: string, port: number): Promise<Started> {
  return startUntil(shell, `edso page --data ${gateway} --port ${port}`, "page.listening");
}

/** `home` selects the serial numbers: 900000N1 for generation and 900000N2 for consumption. */
function startMeters(shell: GuideShell, gateway: string, home: number): Promise<Started> {
  return startUntil(shell, `edso meter simulate --port ./${gateway}-bus --home ${home}`, "edso init");
}

/** Sets up the gateway `oak-N` with a consumption meter. */
async function initNeighbour(shell: GuideShell, home: number): Promise<void> {
  const name = `oak-${home}`;
  const address = `/ip4/10.99.0.1/tcp/${4000 + home}`;
  await shell.run(
    `edso init --name ${name} --street oak-road --data ${name} --line ./${name}-bus \
      --meter consumption:eastron-sdm630:2:900000${home}2 --listen ${address} --address ${address}`,
  );
}

async function setupCode(shell: GuideShell, gateway: string): Promise<string> {
  return (await shell.run(`cat ${gateway}/claim-code`)).trim();
}

/** Returns a closing reading for the consumption meter on a gateway's bus, in kWh. */
async function closingKwh(shell: GuideShell, gateway: string): Promise<string> {
  const output = await shell.run(
    `edso meter read --port ./${gateway}-bus --definition eastron-sdm630 --unit 2 --timeout-ms 30000`,
  );
  return (Number(/activeEnergyImport +(\d+)/.exec(output)?.[1]) / 1000).toFixed(3);
}

test("the demo runs as its guide says", () =>
  withGuideShell((shell) =>
    shell.follow("docs/guides/demo.md#run-a-street", {
      adapt: (text) =>
        replaced(text, {
          "npm start --": "edso demo --play",
          "node dist/edso.js": "edso",
          "/tmp/": "./",
        }),
    }),
  ));

test("the setup code of a new installation is where the guide says", () =>
  withGuideShell((shell) => shell.follow("docs/reference/installation.md")));

test("a street is set up from the command line, and a meter is replaced in it", () =>
  withSteppedShell(async (shell) => {
    const [oldMeters] = await Promise.all([
      startMeters(shell, "oak-2", 2),
      startMeters(shell, "oak-1", 1),
      startPage(shell, "oak-1", 8001),
      initNeighbour(shell, 2).then(() => startPage(shell, "oak-2", 8002)),
    ]);
    const values: Record<string, string> = {
      ...localPaths("oak-1"),
      "20239781": "90000011",
      "20239881": "90000012",
      "K7QM-2X9F": await setupCode(shell, "oak-2"),
      "meter test": QUICK_METER_TEST,
    };
    await shell.follow("docs/guides/command-line.md#prepare-each-gateway,create-the-street", {
      adapt: (text) => replaced(text, values),
      answers: (text) => (text.includes("--admin-key") ? PASSPHRASE : ""),
      before: async (text) => {
        shell.gateway = text.includes("street code") ? "oak-2" : "oak-1";
        if (text.includes("street find")) await shell.until("edso street find", /oak-2/);
        if (text.includes("edso status")) {
          for (const name of ["oak-1", "oak-2"]) await waitLongerForMeters(join(shell.directory, name));
          await Promise.all([startAgent(shell, "oak-1"), startAgent(shell, "oak-2")]);
          await shell.nextBlock();
          await shell.nextBlock();
          assert.match(await shell.run("edso status --data oak-2"), /consumption .* measured/);
        }
        if (text.includes("street admit")) {
          await initNeighbour(shell, 3);
          await startPage(shell, "oak-3", 8003);
          await shell.until("edso street find", /oak-3/);
          values["M4TB-8W2D"] = await setupCode(shell, "oak-3");
        }
      },
    });

    shell.gateway = "oak-2";
    const swap = {
      "20239881": "90000022",
      "20239991": "90000092",
      "5246.64": await closingKwh(shell, "oak-2"),
      "meter test": QUICK_METER_TEST,
    };
    await shell.follow("docs/guides/meters.md#replace-a-meter", {
      adapt: (text) => replaced(text, swap),
      before: async (text) => {
        if (!text.includes("meter test")) return;
        await shell.stop(oldMeters);
        await startMeters(shell, "oak-2", 9);
        await shell.run("sed -i s/90000022/90000092/ oak-2/edso.yaml");
      },
    });
  }));

test("a street is created by files, and a home is admitted and removed", () =>
  withSteppedShell(async (shell) => {
    await Promise.all([initNeighbour(shell, 2), initNeighbour(shell, 5)]);
    await shell.run("cp oak-2/enrolment.cbor oak-2.cbor && cp oak-5/enrolment.cbor oak-5.cbor");
    shell.gateway = "oak-1";
    const values = {
      ...localPaths("oak-1"),
      "192.0.2.11": "10.99.0.1",
      // Two founders show the same commands at half the cost.
      " oak-3.cbor oak-4.cbor": "",
      "-o edso -g edso ": "",
      "/tmp/genesis": "genesis",
    };
    await shell.follow("docs/guides/command-line.md#create-a-street-from-files", {
      adapt: (text) => replaced(text, values),
      before: async (text) => {
        if (text.includes("systemctl restart")) {
          await shell.run("cp genesis.cbor oak-2 && cp genesis.cbor oak-5");
          // The third home gets no blocks before it is admitted, so a step does not wait for it.
          const newcomer = startUntil(shell, "edso start --no-page --data oak-5", "agent.started");
          await Promise.all([startAgent(shell, "oak-1"), startAgent(shell, "oak-2"), newcomer]);
        }
        if (text.includes("admin admit"))
          await shell.run("edso admin seal grid-admin --out oak-1/admin.key", PASSPHRASE);
        if (text.includes("admin revoke")) await shell.stepUntil("edso status --data oak-5", /role +voter/);
      },
      answers: () => `${PASSPHRASE}y\n`,
    });
    const { gridAdmin, regulator } = JSON.parse(await shell.run("edso street-info --json"));
    assert.match(await shell.run("ls grid-admin"), `spare-key-${gridAdmin.successor.slice(2, 10)}.txt`);
    assert.is(regulator.successor, gridAdmin.successor);
  }));

test("a building is set up", async () => {
  const house = await startHouse({ flats: 1, lines: 1, isInstant: true });
  try {
    await withSteppedShell(async (shell) => {
      await startPage(shell, "site", 8001);
      shell.gateway = "site";
      const values = {
        ...localPaths("site"),
        "./site-bus": house.lines[0]?.path ?? "",
        SDM630: "SDM120",
      };
      await shell.follow(
        "docs/guides/building.md#1-list-the-meters,2-create-the-site,3-enrol-the-meters,4-check-the-site",
        {
          adapt: (text) => replaced(text, values),
          answers: (text) => (text.includes("site import") ? "y\n" : ""),
          before: async (text) => {
            if (text.includes("systemctl stop")) await shell.stop(await startAgent(shell, "site"));
            if (text.includes("systemctl start")) await startAgent(shell, "site");
          },
        },
      );
    });
  } finally {
    await house.stop();
  }
});

test.run();
