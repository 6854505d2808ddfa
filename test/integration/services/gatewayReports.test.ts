/** A gateway names the neighbour that holds the street up, with its release and its cause. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { StatusView } from "../../../agent/api/status.ts";
import type { RequestChannel, RequestHandler } from "../../../agent/ports/transport.ts";
import { healthOf } from "../../../agent/web/live/health.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const FULL = "dep2 is online, but does not vote (DISK_SPACE_LOW): its disk is full.";

/** Starts a street of four. The gateways in `older` refuse the protocol, as release 0.5.0 does. */
async function reportingStreet(older = new Set<string>()) {
  const handlers = new Map<string, RequestHandler>();
  const counts = { requests: 0 };
  const channel = (name: string): RequestChannel => ({
    serve: (handler) => void handlers.set(name, handler),
    ask: async (to, bytes) => {
      counts.requests += 1;
      const isOpen = street.hub.isOpen(name, to) && !older.has(name) && !older.has(to);
      const answer = isOpen ? await handlers.get(to)?.({ peerId: name, bytes }) : null;
      if (!answer) throw new Error("refused");
      return answer;
    },
  });
  const street: MemoryStreet = new MemoryStreet({
    gateways: 4,
    mode: "grid-tied",
    moreModules: (name) => ({ version: name === "dep2" ? "0.7.1" : "0.7.0" }),
    wrapTransport: (name, transport) => wrappedTransport(transport, { gatewayReportChannel: channel(name) }),
  });
  await street.start();
  await street.pass(4, {});

  const status = () => street.gateway("dep1").agent.status();
  const home = async () => (await status()).homes.find(({ name }) => name === "dep2");
  const fault = async (wanted: string) => (await status()).health.faults.find(({ code }) => code === wanted);
  const passUntil = async (code: string) => {
    for (let passed = 0; passed < 100 && !(await fault(code)); passed += 1) await street.pass(1, {});
  };
  const setFreeBytes = (freeBytes: number) => Object.assign(street.gateway("dep2").space, { freeBytes });
  return { street, counts, status, home, fault, passUntil, setFreeBytes };
}

async function printed(command: string, status: StatusView): Promise<string> {
  const agentClient = () => ({ status: async () => status }) as never;
  return (await edso([...command.split(" "), "--socket", "x"], { agentClient })).out.replace(/\s+/g, " ");
}

test("a disk that fills during a standstill is named, and so is its end", async () => {
  const { street, status, home, fault, passUntil, setFreeBytes } = await reportingStreet();
  street.cutPower("dep3");
  setFreeBytes(1_000_000);
  await passUntil("LEDGER_STANDS");

  const stopped = await status();
  assert.match(
    (await fault("LEDGER_STANDS"))?.next ?? "",
    "restore the vote of dep2 (its disk is full) and dep3 (offline);",
  );
  for (const command of ["status --verbose", "peers"]) {
    const text = await printed(command, stopped);
    assert.match(text, FULL.slice(0, -1));
    assert.match(text, "edso 0.7.1 on dep2; edso 0.7.0 on dep3, dep4");
  }
  assert.match(await printed("status", stopped), "its disk is full");
  assert.match(await printed("peers --json", stopped), /"release": ?"0.7.1", ?"blocker": ?"DISK_SPACE_LOW"/);
  const causes = healthOf(stopped).flatMap((part) => part.causes);
  assert.equal(
    causes.flatMap(({ subject, blocker }) => (blocker ? `${subject} ${blocker}` : [])),
    ["dep2 DISK_SPACE_LOW"],
  );

  setFreeBytes(1_000_000_000);
  await street.pass(30, {});
  assert.equal([(await home())?.blocker, await fault("NEIGHBOUR_NOT_VOTING")], [undefined, undefined]);
  await street.stop();
});

test("a report reaches a home through others, outlasts its author's restart, and costs nothing while idle", async () => {
  const { street, counts, home, fault, passUntil, setFreeBytes } = await reportingStreet();
  street.hub.cut("dep1", "dep2");
  setFreeBytes(1_000_000);
  await passUntil("NEIGHBOUR_NOT_VOTING");
  const { severity, says } = (await fault("NEIGHBOUR_NOT_VOTING")) ?? {};
  assert.equal([severity, says], ["info", FULL]);

  // The restarted gateway has forgotten its counter.
  await street.gateway("dep2").stop();
  setFreeBytes(1_000_000_000);
  await street.restart("dep2");
  await street.pass(8, {});
  assert.equal([(await home())?.release, (await home())?.blocker], ["0.7.1", undefined]);

  const before = counts.requests;
  await street.pass(8, {});
  assert.is(counts.requests, before);
  await street.stop();
});

test("an older neighbour that returns during a standstill is not accused of its earlier absence", async () => {
  const { street, home, fault, passUntil } = await reportingStreet(new Set(["dep2"]));
  await street.gateway("dep2").stop();
  await street.pass(6, {});
  street.cutPower("dep3");
  street.cutPower("dep4");
  await street.restart("dep2");
  await passUntil("LEDGER_STANDS");

  const { release, vote } = (await home()) ?? {};
  assert.equal([release, vote, await fault("NEIGHBOUR_NOT_VOTING")], [undefined, null, undefined]);
  await street.stop();
});

for (const link of ["direct", "indirect"])
  test(`the last report of a gateway that returns to an older release is dropped, if its link is ${link}`, async () => {
    const older = new Set<string>();
    const { street, home, passUntil, setFreeBytes } = await reportingStreet(older);
    if (link === "indirect") {
      street.hub.cut("dep1", "dep2");
      setFreeBytes(1_000_000);
      await passUntil("NEIGHBOUR_NOT_VOTING");
    }
    assert.is((await home())?.release, "0.7.1");

    await street.gateway("dep2").stop();
    await street.pass(2, {});
    older.add("dep2");
    setFreeBytes(1_000_000_000);
    await street.restart("dep2");
    await street.pass(10, {});
    assert.equal([(await home())?.release, (await home())?.blocker], [undefined, undefined]);
    await street.stop();
  });

test.run();
