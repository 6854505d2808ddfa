/** What a start tells the service manager, the log and `edso status`, and how it gives up. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ServiceNotification } from "../../../../agent/ports/serviceManager.ts";
import type { StartProgress } from "../../../../agent/ports/startProgress.ts";
import { FIRST_REPORT_MS, REPORT_MS, reportStart } from "../../../../agent/services/startReport.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";

const test = suite("the report of a start");

function watched() {
  const clock = new FakeClock();
  const logger = eventLog();
  const stop = new AbortController();
  const news = [] as ServiceNotification[];
  const notes = [] as (string | null)[];
  const manager = { notify: (one: ServiceNotification) => void news.push(one) };
  const keepNote = async (line: string | null) => void notes.push(line);
  const run = (start: (progress: StartProgress) => Promise<void>) =>
    reportStart({ manager, clock, logger, keepNote, stopping: stop.signal }, start);
  return { clock, logger, stop, news, notes, run };
}

test("a short start says nothing, removes an old note and leaves no timer", async () => {
  const { clock, logger, news, notes, run } = watched();
  await run(() => clock.advance(FIRST_REPORT_MS - 1));
  assert.equal([news, notes, logger.events, clock.pendingCount()], [[], [null], [], 0]);
});

test("a long start says what it does, and asks for more time only while it advances", async () => {
  const { clock, logger, news, notes, run } = watched();
  await run(async (progress) => {
    progress.note("set-aside", 16, 900);
    await clock.advance(FIRST_REPORT_MS + REPORT_MS);
    progress.note("set-aside", 32, 900);
    await clock.advance(REPORT_MS);
  });
  const [first, later] = [16, 32].map(
    (done) => `checking a ledger that was moved aside as damaged (${done} of 900 blocks)`,
  );
  assert.equal(news, [
    { status: `starting: ${first}`, needsMs: 120_000 },
    { status: `starting: ${first}` },
    { status: `starting: ${later}`, needsMs: 120_000 },
    { status: "" },
  ]);
  assert.equal(notes, [first, first, later, null]);
  assert.equal(
    logger.events.map(({ event, fields }) => [event, fields]),
    [16, 32].map((done) => ["agent.starting", { phase: "set-aside", done, total: 900 }]),
  );
});

test("the log says no more about the start once the agent has started", async () => {
  const { clock, logger, notes, run } = watched();
  await run(async (progress) => {
    progress.note("interfaces");
    await clock.advance(FIRST_REPORT_MS);
  });
  assert.equal([notes, logger.events], [["opening the local API", null], []]);
});

test("a start that is asked to stop gives up at its next step, and no further one begins", async () => {
  const { clock, stop, run } = watched();
  const stopped = run(async (progress) => {
    stop.abort();
    progress.note("newest-blocks");
  });
  assert.is(await stopped.catch((error: unknown) => error), stop.signal.reason);
  assert.is(await run(async () => {}).catch((error: unknown) => error), stop.signal.reason);
  assert.is(clock.pendingCount(), 0);
});

test.run();
