/**
 * Today's gateway still offers everything that a running gateway of each release offered to commands, programs and
 * neighbours.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { frozenLists } from "../../released/frozenLists.ts";
import { literalPhrases } from "../../released/literalPhrases.ts";
import { offeredRunning } from "../../released/offeredRunning.ts";
import { broken, type Surface } from "../../released/surface.ts";
import { buildProgram, PROGRAM } from "../../support/processes/demoProcess.ts";

const lists = frozenLists("running.json");
const logLines: string[] = [];

const running = suite("a running gateway");
let today: Surface = {};
running.before(async () => {
  await buildProgram();
  today = await offeredRunning(PROGRAM, (line) => logLines.push(line));
});

running("has a list of each release", () =>
  assert.ok(
    ["a8c1630", "b4f8edfa", "c8f0e240", "0.3.0", "0.4.0", "0.5.0"].every((release) => lists.has(release)),
  ),
);

for (const [release, list] of lists)
  running(`offers what one of ${release} did`, () =>
    assert.equal(broken(list, today, { mayVary: true }), []),
  );

running("logs only events that are found in the sources", () => {
  const logged = new Set(logLines.map((line) => /"event":"([^"]*)"/.exec(line)?.[1] ?? line));
  const known = literalPhrases();
  assert.ok(logged.has("agent.started"));
  assert.equal(
    [...logged].filter((event) => !(`log event ${event}` in known)),
    [],
  );
});

running.run();
