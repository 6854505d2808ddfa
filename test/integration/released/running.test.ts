/**
 * Today's gateway still offers everything that a running gateway of the previous release offered to commands,
 * programs and neighbours.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unannouncedBreaks } from "../../released/announcedBreaks.ts";
import { frozenList } from "../../released/frozenLists.ts";
import { literalPhrases } from "../../released/literalPhrases.ts";
import { offeredRunning } from "../../released/offeredRunning.ts";
import type { Surface } from "../../released/surface.ts";
import { buildProgram, PROGRAM } from "../../support/processes/demoProcess.ts";

const logLines: string[] = [];

const running = suite("a running gateway");
let today: Surface = {};
running.before(async () => {
  await buildProgram();
  today = await offeredRunning(PROGRAM, (line) => logLines.push(line));
});

running("offers what one of the previous release did, except for what the changelog announces", () =>
  assert.equal(unannouncedBreaks(frozenList("running.json"), today, { mayVary: true }), []),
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
