/**
 * `npm run rig -- votes` shows five real gateways governing their street after the GridAdmin's key is destroyed. It
 * prints the commands and blocks.
 */
import { rm } from "node:fs/promises";
import * as assert from "uvu/assert";
import { type BlockBody, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { height } from "../../../agent/core/units.ts";
import { withCommandStreet } from "../../support/commandStreet.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";

const FIVE = ["haus1", "haus2", "haus3", "haus4", "haus5"];

const { intervalSeconds, isFirstOnly } = optionsOrExit({
  name: "votes",
  usage: `npm run rig -- votes [--interval-seconds 10] [--first-proposal]
--first-proposal runs two gateways, and ends when their first proposal is decided.`,
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { "interval-seconds": valueFlag(10), "first-proposal": { type: "boolean", default: false } },
    });
    return {
      intervalSeconds: whole("interval-seconds", values["interval-seconds"], 2, 900),
      isFirstOnly: values["first-proposal"],
    };
  },
});
const founders = isFirstOnly ? FIVE.slice(0, 2) : FIVE;

await buildProgram();
await withCommandStreet(intervalSeconds, async (street) => {
  for (const name of isFirstOnly ? founders : [...FIVE, "haus6"])
    await street.enrol(name, name === "haus1" ? { kind: "steady", ratedW: 3_000 } : undefined);
  await street.found(founders, "--majority 2/3");
  await rm(street.path("admin"), { recursive: true });
  await Promise.all(founders.map((name) => street.start(name)));
  street.tell = console.log;

  const at = (home: number, line: string, exit = 0) => street.run(`${line} --data ~/haus${home}`, exit);
  const refused = async (home: number, line: string, code: string, exit = 65) =>
    assert.match(await at(home, line, exit), `code: ${code}`);
  const seen = (home: number, number: number, list: "open" | "decided") =>
    street.until(`haus${home}`, async (agent) =>
      (await agent.votes())[list].some((one) => one.number === number),
    );
  const vote = async (answer: string, number: number, ...homes: readonly number[]) => {
    for (const home of homes) {
      await seen(home, number, "open");
      await at(home, `vote ${answer} ${number}`);
    }
  };
  let read = 0;
  /** Prints the next block that `isWanted` accepts. */
  const block = async (isWanted: (body: BlockBody) => unknown) => {
    await street.until("haus1", async (agent) => {
      const stored = await agent.block(height(read + 1));
      const found = stored && readBlock(stored.block);
      read += Number(found !== null);
      return found?.kind === "accept" && isWanted(found.value.body);
    });
    return at(1, `ledger show ${read}`);
  };
  const decided = async (text: string) => assert.match(await block(({ decisions }) => decisions), text);
  const tradedAt = (price: bigint) =>
    block(({ intervals }) => intervals.some(({ settlement }) => settlement?.trades[0]?.price === price));

  await tradedAt(180_000n);
  await refused(1, "vote propose bylaws --price 0.41", "PROPOSAL_OUT_OF_BOUNDS");
  await at(1, "vote propose bylaws --pricing auction");
  await vote("yes", 1, 2);
  if (isFirstOnly) return decided("proposal 1 carried: pricing auction; 2 yes");
  await refused(2, "vote no 1", "VOTE_TWICE");
  await at(3, "vote");
  await vote("yes", 1, 3, 4);
  await decided("proposal 1 carried: pricing auction; 4 yes, 0 no, 4 needed");
  await seen(5, 1, "decided");
  await refused(5, "vote no 1", "VOTE_AFTER_END");
  await block(({ intervals }) =>
    intervals.some(({ settlement }) => (settlement?.trades[0]?.price ?? 180_000n) !== 180_000n),
  );
  assert.match(await at(1, "bid list"), "auction between");

  await at(2, "vote propose admit ~/haus6/enrolment.cbor");
  await vote("yes", 2, 1, 3, 5);
  await decided("proposal 2 carried: admit haus6");
  await street.start("haus6");
  await block(({ intervals }) => intervals.some(({ outcome }) => outcome.positions.length === 6));

  await at(6, "vote propose critical haus3");
  await vote("yes", 3, 1, 2, 3);
  await decided("proposal 3 carried: haus3 is critical");

  await at(4, "vote propose bylaws --fee 0.2");
  await vote("no", 4, 1, 2, 6);
  await decided("proposal 4 rejected");

  await at(5, "vote propose revoke haus5");
  await vote("yes", 5, 1, 2, 3);
  await decided("proposal 5 carried: revoke haus5");
  await seen(5, 5, "decided");
  await refused(5, "vote yes 5", "VOTE_NOT_HOUSEHOLD", 77);
  await block(({ intervals }) =>
    intervals.some(({ outcome }) => outcome.positions.length + outcome.missing.length === 5),
  );
  await refused(1, "vote propose critical haus1", "CRITICAL_TOO_MANY");

  await at(6, "vote");
  await street.end("haus6");
  await at(6, "ledger verify");
});
