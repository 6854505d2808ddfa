/** `edso config set` beside a real agent that reads a simulated meter. */
import { readFileSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listAudit } from "../../agent/app/access/audit.ts";
import { withServer } from "../support/base/loopbackServer.ts";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { SteppedMeters, waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { blockWith } from "../support/processes/blockWith.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { nextBlock, stepDuring } from "../support/processes/nextBlock.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

test.before(buildProgram);

test("the agent takes changes over, undoes one that it cannot start with, and settles all metered energy", () =>
  withSteppedDirectory(async (clock, directory) => {
    const bus = await SteppedMeters.start(
      [1, 2].map((unitId) => ({ unitId, serial: 20_239_800 + unitId, definition: "eastron-sdm630" })),
    );
    const { line } = bus;
    const more = ["--meter", "generation:eastron-sdm630:2:20239802:solar"];
    const meter = "consumption:eastron-sdm630:1:20239801";
    const data = await setUpSolo({ directory, line: line.path, meter, more });
    await waitLongerForMeters(data);
    const agent = startGateway(data);
    const set = (...words: readonly string[]) => edso("config", "set", ...words, "--data", data);
    const generateAndStep = (exportWh: number) => {
      bus.add(2, { exportWh });
      return nextBlock(clock, [agent]);
    };
    try {
      await nextBlock(clock, [agent]);
      const from = Number((await agent.logged("metering.began")).interval);
      await generateAndStep(1_000);
      assert.match((await set("log.level", "debug")).stdout, "the agent runs with the change");
      await generateAndStep(500);
      await agent.logged("metering.began", 2);

      const accept = (socket: Socket) => socket.once("data", () => socket.end("HTTP/1.1 200 OK\r\n\r\n"));
      await withServer(accept, async (address) => {
        await set("notify.url", `http://${address}/topic`, "notify.format", "ntfy");
        await agent.logged("notification.sent");
      });
      assert.is(agent.named("agent.started").length, 2, "notifications need no new run");

      const before = readFileSync(join(data, "edso.yaml"), "utf8");
      await withServer(
        () => {},
        async (taken) => {
          const { code, stderr } = await set("listen", `/ip4/127.0.0.1/tcp/${taken.split(":")[1]}`);
          assert.equal([code, /code: (\w+)/.exec(stderr)?.[1]], [78, "SETTINGS_UNDONE"]);
          assert.match(stderr, /cannot listen.*EADDRINUSE.*\d\)\n/);
        },
      );
      assert.is(readFileSync(join(data, "edso.yaml"), "utf8"), before);
      assert.match((await set("clock.trust", "rtc")).stderr, "EDSO_CLOCK_TRUST overrides the file");
      await generateAndStep(250);
      const closed = energyOnceClosed(data, from, clock.lastBoundaryMs() / QUARTER_MS);
      const { settledWh, countedWh, catchUps } = await stepDuring(closed, () => nextBlock(clock, [agent]));
      assert.equal([settledWh, countedWh], [1_750n, 1_750n]);
      assert.ok(catchUps > 0, "the restarts interrupted intervals");
      assert.is((await listAudit(data)).at(-1)?.subject, "log", "the audit log has the first change");
    } finally {
      assert.is(await agent.stop(), 0);
      await line.stop();
    }
  }));

/** Adds up the ledger's generated energy until every interval from `from` to beyond `to` is settled. */
async function energyOnceClosed(data: string, from: number, to: number) {
  const registers = new Map<number, bigint>();
  let settledWh = 0n;
  let intervals = 0;
  let catchUps = 0;
  const span = () => [from, Math.max(...registers.keys())] as const;
  await blockWith(data, 1, ({ body }) => {
    const late = body.late.map(({ signed }) => signed);
    for (const { reading } of [...body.intervals.flatMap(({ readings }) => readings), ...late]) {
      const { interval, content } = reading;
      if (content.kind === "missing") continue;
      intervals += content.kind === "spanning" ? interval - content.from + 1 : 1;
      catchUps += Number(content.kind === "spanning");
      if (content.kind === "spanning") continue;
      const generator = content.meters.find(({ meter }) => meter === 1);
      registers.set(interval, generator?.start[0] ?? 0n).set(interval + 1, generator?.end[0] ?? 0n);
      if (!late.some((one) => one.reading === reading)) settledWh += content.generated;
    }
    for (const { correction } of body.late) settledWh += correction.generated;
    return span()[1] > to && span()[1] - span()[0] === intervals;
  });
  const [first = 0n, last = 0n] = span().map((boundary) => registers.get(boundary));
  return { settledWh, countedWh: last - first, catchUps };
}

test.run();
