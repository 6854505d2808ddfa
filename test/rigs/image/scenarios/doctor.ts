/**
 * Causes five faults, finds each with `edso doctor`, and applies the suggested fix. All commands are typed into one SSH
 * terminal.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { SimulatedLine } from "../../../../drivers/simulator/simulatedLine.ts";
import { Tmux } from "../../../support/processes/tmux.ts";
import { firstEvent, nextReading, secondsOf } from "../events.ts";
import type { Home } from "../home.ts";
import { HostHome } from "../hostHome.ts";
import { homeWith, type Lab, newHome } from "../lab.ts";
import { householdMeter, startMeterOfOneSpeed } from "../meterLine.ts";
import { foundByFiles, runs } from "../streetByFiles.ts";

type Visit = {
  readonly home: Home;
  readonly neighbour: HostHome;
  readonly line: SimulatedLine;
  readonly terminal: Tmux;
};

const LIMIT_MS = 900_000;
const PROMPT = /installer@\S+\$$/;
const DATA = "/var/lib/edso";
/**
 * The agent notices a fault within an interval or two, and one run of `edso doctor` takes about as long on an emulated
 * board.
 */
const MOST_LOOKS = 5;
/** The expected priorities are stated here independently of the agent. @source sd-daemon(3) */
const PRIORITIES = ["error 3", "info 6", "warn 4"];

const FAULTS: Readonly<Record<string, (visit: Visit) => Promise<void>>> = {
  "clock not set": async (visit) => {
    await doctorSays(visit, /✖ clock .*CLOCK_NOT_SET/);
    await enter(visit, "timedatectl");
    await enter(visit, "# the time server can be reached again");
    await enter(visit, "sudo systemctl restart chrony");
    await nextReading(visit.home);
  },
  "silent meter": async (visit) => {
    await logged(visit, "meter.silent", async () => visit.line.setFault(1, { kind: "silent" }));
    await doctorSays(visit, /✖ meter +No response from .*METER_UNREADABLE/);
    assert.match(await enter(visit, "edso logs meter --since 30m"), /error meter.silent: .*DRIVER_TIMEOUT/);
    await enter(visit, "# the loose wire is clamped again");
    await logged(visit, "meter.back", async () => visit.line.setFault(1, { kind: "none" }));
  },
  "wrong baud rate": async (visit) => {
    const setTo = (baud: number) =>
      `sudo sed -i 's/baudRate: .*/baudRate: ${baud}/' ${DATA}/edso.yaml && sudo systemctl restart edso`;
    await visit.home.shell.run(setTo(19_200), LIMIT_MS);
    await doctorSays(visit, /✖ meter .*at 19200 8N1 .*the meter responds at 9600 8N1/);
    await enter(visit, setTo(9_600));
  },
  "peer unreachable": async (visit) => {
    await visit.neighbour.stop();
    await doctorSays(visit, /! peers birch is offline.*PEER_REFUSES/);
    assert.match(
      await enter(visit, "sudo edso peers"),
      /birch +(offline|indirect) .*cannot reach any neighbour/,
    );
    await enter(visit, "# birch's household starts its agent again");
    await logged(visit, "block.committed", async () => visit.neighbour.run());
  },
  "disk nearly full": async (visit) => {
    const fill = `fallocate -l $(($(df --output=avail -m ${DATA} | tail -n 1) - 30))M ${DATA}/old-export.cbor`;
    await logged(visit, "disk.trouble", () => visit.home.shell.run(`sudo -u edso sh -c '${fill}'`));
    await doctorSays(visit, /✖ disk .*DISK_SPACE_LOW.*largest in \S+ old-export.cbor /);
    await logged(visit, "disk.well", () => enter(visit, `sudo rm ${DATA}/old-export.cbor`));
  },
};

/** Runs the scenario, and leaves the transcript in the lab's directory. */
export async function doctor(lab: Lab): Promise<void> {
  const { notes, directory } = lab;
  const line = await startMeterOfOneSpeed(householdMeter(1));
  const meters = async () => ({ path: line.path, stop: () => line.stop(), heedsSpeed: true });
  const home = homeWith(lab, "alder", 0, (await newHome(lab, "alder")).parts.card, meters);
  const visit = {
    home,
    line,
    neighbour: await HostHome.setUp("birch", 0, directory),
    terminal: new Tmux(directory),
  };
  try {
    await arrive(visit, directory);
    for (const [name, findAndFix] of Object.entries(FAULTS))
      await notes.test(`${name}: found and fixed`, async () => {
        await enter(visit, `# ${name}`);
        await findAndFix(visit);
        await doctorSays(visit, /^[^✖!]*✔ ledger[^✖!]*$/);
      });
    await notes.test("every event has the priority of its level in the journal", () => priorities(home, lab));
    await notes.test("a start that is refused is an error in the journal", () => refusedStart(visit));
    await writeFile(join(directory, "doctor.txt"), `${await visit.terminal.text()}\n`);
  } finally {
    await visit.terminal.stop();
    await visit.neighbour.end();
    await home.end();
  }
}

/** Sets up a street of two, in which the guest's clock has never been set. */
async function arrive({ home, neighbour, terminal }: Visit, directory: string): Promise<void> {
  await neighbour.stop();
  await home.start();
  await home.opens();
  await home.shell.run(
    `sudo systemctl stop chrony && sudo rm -f ${DATA}/clock-set /run/edso/clock-synchronised`,
  );
  await foundByFiles(home, directory, [join(directory, neighbour.name)]);
  neighbour.run();
  await runs(home);
  await terminal.start(home.shell.login);
  await terminal.shows(PROMPT, LIMIT_MS);
}

/** Types a command, and returns its output on one line. */
async function enter({ terminal }: Visit, command: string): Promise<string> {
  const before = (await terminal.text()).length;
  await terminal.type(`${command}\r`);
  return (await terminal.shows(PROMPT, LIMIT_MS, before)).replace(/\s+/g, " ");
}

async function doctorSays(visit: Visit, wanted: RegExp): Promise<void> {
  let said = "";
  for (let look = 0; look < MOST_LOOKS && !wanted.test(said); look++)
    said = await enter(visit, "sudo edso doctor");
  assert.match(said, wanted, said);
}

async function logged({ home }: Visit, event: string, cause: () => Promise<unknown>): Promise<void> {
  const sinceS = Date.now() / 1000;
  await cause();
  await firstEvent(home, event, LIMIT_MS, (one) => secondsOf(one) >= sinceS - 1);
}

async function priorities({ shell }: Home, { notes }: Lab): Promise<void> {
  const journal = await shell.run("journalctl -u edso -a -o json --output-fields=MESSAGE,PRIORITY -g '^\\{'");
  const entries = journal
    .trim()
    .split("\n")
    .map((entry) => JSON.parse(entry));
  const pairs = entries.map(({ MESSAGE, PRIORITY }) => `${JSON.parse(MESSAGE).level} ${PRIORITY}`);
  for (const pair of PRIORITIES) notes.figure(`lines of ${pair}`, pairs.filter((one) => one === pair).length);
  assert.equal([...new Set(pairs)].sort(), PRIORITIES);
}

async function refusedStart(visit: Visit): Promise<void> {
  await visit.home.shell.try(
    `echo 'baud: 9600' | sudo tee -a ${DATA}/edso.yaml && sudo systemctl restart edso`,
    LIMIT_MS,
  );
  await enter(visit, "# a start that is refused");
  assert.match(
    await enter(visit, "edso logs service --level error"),
    /error edso.service: +code: CONFIG_INVALID/,
  );
}
