/** A running street enables member voting, and its two households vote on the dashboard and by command. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { votesView } from "../../agent/api/votes.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { withSteppedStreet } from "../support/processes/steppedStreet.ts";

const test = suite("votes, as shipped");
const HOMES = ["haus1", "haus2"];
const PASSWORD = "kettle orbit velvet sandal";

test.before(buildProgram);

test("the GridAdmin only proposes, a stop is undone by phone, and a price from the dashboard takes effect", () =>
  withSteppedStreet(async (street) => {
    for (const name of HOMES) await street.enrol(name);
    await street.found(HOMES);
    const [port] = await freePorts(1);
    await Promise.all([street.start("haus1", { EDSO_PAGE_PORT: `${port}` }), street.start("haus2")]);
    const second = (line: string, exit = 0) => street.run(`${line} --data ~/haus2`, exit);
    const admin = async (sequence: number, line: string, wait = "") => {
      await street.run(
        `admin ${line} --genesis ~/genesis.cbor --admin-keys ~/admin --sequence ${sequence} --out ~/${sequence}.tx`,
      );
      const told = await street.applyChangesDuring(second(`submit ~/${sequence}.tx${wait}`));
      await street.stepUntil("haus2", async (agent) => (await agent.dso()).nextAdminSequence > sequence);
      return told;
    };
    assert.match(await second("vote", 65), "code: SHARE_NONE");
    await admin(1, "majority 2/3 --open-for 7d");
    await admin(2, "stop haus2");
    assert.match(await second("vote no 1", 77), "code: KEY_STOPPED");

    const browser = await Chromium.start();
    try {
      const code = (await street.run("owner code --data ~/haus1")).trim();
      const tab = await browser.open(`http://127.0.0.1:${port}/#/start/${code}`, PHONE);
      for (const label of ["Password", "Confirm password"]) await tab.fill(label, PASSWORD);
      await tab.does("Set password", "I have kept the code");
      await tab.press("Open dashboard");
      await tab.sees("A proposal is waiting for your vote");
      await tab.press("Votes");
      await tab.sees("Disable a stolen key: haus2");
      assert.equal(await pageFlaws(tab), []);
      await tab.press("Vote no", "button");
      await street.stepDuring(tab.sees("Rejected."));
      await tab.choose("Subject", "Price per kWh");
      for (const [typed, told] of [
        ["cheap", "Enter a number"],
        ["0.5", "outside the limits set by the Regulator"],
        ["0,12", "You voted yes."],
      ] as const) {
        await tab.fill("Price per kWh (units)", typed);
        await tab.type("Enter");
        await street.applyChangesDuring(tab.sees(told));
      }
      await street.stepUntil("haus2", async (agent) => (await agent.votes()).open.length > 0);
      assert.match(await second("status --json"), "VOTE_DUE");
      await street.applyChangesDuring(second("vote yes 2"));
      await street.stepDuring(tab.sees("Passed. 2 in favour, 0 against, 2 needed."));
      const price =
        "fetch('/api/v1/household/now').then((got) => got.json()).then(({ home }) => home.prices.trade)";
      await street.stepUntil("haus1", async () => (await tab.evaluate(price)) === "120000");
      const bad = (path: string) =>
        tab.evaluate(
          `fetch("/api/v1/${path}", { method: "POST", body: '{"kind":"critical","member":"haus1","reason":"x"}' }).then((got) => got.json())`,
        );
      assert.is((await bad("vote")).code, "API_BAD_VOTE");
      assert.is((await bad("proposal")).code, "API_BAD_PROPOSAL");
    } finally {
      await browser.close();
    }
    // A proposal to revoke a home names its unsettled energy. The reading that was refused during the stop reaches the
    // DSO only with the next periodic sync, which a step does not bring forward.
    await street.stepDuring(
      street.until("haus2", async (agent) =>
        (await agent.charter()).members.every(({ openGaps = [] }) => openGaps.length === 0),
      ),
    );
    assert.match(await admin(3, "revoke haus2", " --wait"), "became a proposal");
    const { households, open } = votesView.parse(JSON.parse(await second("vote --json")));
    assert.equal([households, open.map(({ motion }) => motion.what)], [HOMES, ["revoke haus2"]]);
  }));

test.run();
