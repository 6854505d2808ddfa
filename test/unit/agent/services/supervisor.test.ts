import { suite } from "uvu";
import * as assert from "uvu/assert";
import { StoreError } from "../../../../agent/adapters/store/storeError.ts";
import { ServiceError } from "../../../../agent/services/base/serviceError.ts";
import { type RunStart, superviseRuns } from "../../../../agent/services/supervisor.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";

const test = suite("runs");
const DAMAGED = new StoreError("STORE_DAMAGED", { reason: "planted" });

/** Returns runs that fail to start with the listed errors, until the list is empty. */
function planned(failures: unknown[] = [], hasLedger = true) {
  const told: string[] = [];
  const starts: RunStart[] = [];
  const logger = eventLog();
  const begin = async (start: RunStart) => {
    const failure = failures.shift();
    if (failure !== undefined) throw failure;
    starts.push(start);
    told.push("begin");
    return async () => void told.push("close");
  };
  const setAside = async () => {
    told.push("set aside");
    return hasLedger ? "ledger.damaged" : null;
  };
  return { told, starts, logger, runs: () => superviseRuns({ begin, setAside, logger }) };
}

/** Waits until everything that needs no timer has happened. */
const settled = () => new Promise((resolve) => setImmediate(resolve));

test("one run is closed when it is stopped", async () => {
  const { runs, told } = planned();
  const running = await runs();
  await running.stop();
  await running.done;
  await running.stop();
  assert.equal(told, ["begin", "close"]);
});

test("a ledger that is damaged at the start is moved aside, and the run begins", async () => {
  const { runs, told, logger } = planned([DAMAGED, new ServiceError("LEDGER_DAMAGED")]);
  const running = await runs();
  assert.equal(told, ["set aside", "set aside", "begin"]);
  assert.equal(
    logger.events.map(({ event, fields }) => [event, fields.path]),
    [
      ["ledger.set-aside", "ledger.damaged"],
      ["ledger.set-aside", "ledger.damaged"],
    ],
  );
  await running.stop();
});

test("a ledger that turns out to be damaged later is moved aside once it is closed", async () => {
  const { runs, told, starts } = planned();
  const running = await runs();
  starts[0]?.onFault(DAMAGED);
  starts[0]?.onFault(DAMAGED);
  await settled();
  assert.equal(told, ["begin", "close", "set aside", "begin"]);
  await running.stop();
  assert.is(told.at(-1), "close");
});

test("a new run is told how many before it ended in a failed write", async () => {
  const { runs, told, starts } = planned();
  const running = await runs();
  starts[0]?.onRenew();
  await settled();
  starts[1]?.onRenew();
  await settled();
  assert.equal(told, ["begin", "close", "begin", "close", "begin"]);
  assert.equal(
    starts.map(({ failedRuns }) => failedRuns),
    [0, 1, 2],
  );
  await running.stop();
});

test("any other failure closes everything and ends the supervisor", async () => {
  const { runs, told, starts } = planned();
  const running = await runs();
  starts[0]?.onFault(new ServiceError("LEDGER_CONTRADICTS_OUTBOX"));
  await failsWith(() => running.done, "LEDGER_CONTRADICTS_OUTBOX");
  assert.equal(told, ["begin", "close"]);
  await failsWith(planned([new StoreError("STORE_LOCKED")]).runs, "STORE_LOCKED");
});

test("the fourth damaged ledger of a process ends it, and so does damage without a ledger", async () => {
  const { runs, told } = planned([DAMAGED, DAMAGED, DAMAGED, DAMAGED]);
  await failsWith(runs, "STORE_DAMAGED");
  assert.equal(told, ["set aside", "set aside", "set aside"]);
  await failsWith(planned([DAMAGED], false).runs, "STORE_DAMAGED");
});

test("a stop between two runs takes effect", async () => {
  const { runs, told, starts } = planned();
  const running = await runs();
  starts[0]?.onRenew();
  await running.stop();
  await running.done;
  assert.is(told.filter((what) => what === "begin").length, told.filter((what) => what === "close").length);
});

test.run();
