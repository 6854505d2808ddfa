/** The router's port is open while the agent runs, and closed after it. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { OpenedPort, Router } from "../../../../../agent/ports/router.ts";
import { OpenPort } from "../../../../../agent/services/network/openPort.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("open port");

function scene() {
  const clock = new FakeClock();
  const orders: string[] = [];
  let answer: OpenedPort | null = { externalPort: 4001, externalHost: "44.128.1.2", by: "upnp" };
  const router: Router = {
    open: async (port, seconds) => {
      orders.push(`open ${port} for ${seconds}`);
      return answer;
    },
    close: async (port) => void orders.push(`close ${port}`),
  };
  const refuse = () => {
    answer = null;
  };
  return { clock, orders, router, refuse, modules: { clock, logger: eventLog(), port: 4001 } };
}

test("is renewed each minute, and released at the end", async () => {
  const { clock, orders, router, modules } = scene();
  const port = new OpenPort({ ...modules, router });
  port.start();
  await clock.advance(60_000);
  assert.is(port.opened?.externalPort, 4001);
  await port.stop();
  await clock.advance(10_000_000);
  assert.equal(orders, ["open 4001 for 3600", "open 4001 for 3600", "close 4001"]);
});

test("is tried again each minute while the router refuses", async () => {
  const { clock, orders, router, refuse, modules } = scene();
  refuse();
  const port = new OpenPort({ ...modules, router });
  port.start();
  await clock.advance(180_000);
  assert.is(orders.length, 4);
  assert.is(port.opened, null);
  await port.stop();
});

test("is not requested without the owner's consent", async () => {
  const { clock, orders, modules } = scene();
  new OpenPort(modules).start();
  await clock.advance(180_000);
  assert.equal(orders, []);
});

test.run();
