/** The log of a running agent names the homes whose member addresses it contains. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { eventText } from "../../../agent/codes/eventText.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

test("a block's event has the DSO's name beside its member address", async () => {
  const street = new MemoryStreet({ gateways: 1 });
  await street.start();
  await street.pass(3, {});
  const { fields } = street.gateway("dep1").log.events.find(({ event }) => event === "block.committed") ?? {};
  await street.stop();
  assert.is(fields?.dsoName, "dep1");
  assert.match(String(fields?.dso), /^meter1/);
});

test("the log gives the time of an interval, and the name of a home whose reading is missing", async () => {
  const street = new MemoryStreet({ gateways: 1 });
  await street.start();
  await street.pass(3, {});
  const { consumption, log } = street.gateway("dep1");
  consumption.fail("DRIVER_TIMEOUT");
  await street.pass(2, {});
  await street.stop();

  const factsOf = (wanted: string) => log.events.findLast(({ event }) => event === wanted)?.fields ?? {};
  const textOf = (event: string) => eventText({ level: "info", event, code: null, facts: factsOf(event) });
  assert.match(textOf("block.committed"), / missing=dep1$/);

  // A time without a zone is parsed as local time.
  const [, time = ""] = /^reading.missing interval=(\S+) reason=\S+$/.exec(textOf("reading.missing")) ?? [];
  assert.is(Date.parse(time), Number(factsOf("reading.missing").interval) * street.genesis.body.intervalMs);
});

test.run();
