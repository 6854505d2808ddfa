/** Gateways that find each other by real mDNS, on loopback alone. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { systemClock } from "../../../../agent/adapters/clock/systemClock.ts";
import { MdnsNeighbourhood } from "../../../../agent/adapters/mdns/mdnsNeighbourhood.ts";
import { memberIdOf } from "../../../../agent/core/membership/address.ts";
import type { Neighbourhood } from "../../../../agent/ports/neighbourhood.ts";

const test = suite("mDNS on loopback");
const clock = systemClock({ trust: "assume" });
const HAUS1 = { name: "haus1", member: memberIdOf(new Uint8Array(33).fill(2)), port: 8081 };
const HAUS2 = { name: "haus2", member: memberIdOf(new Uint8Array(33).fill(3)), port: 8082 };
const host = "127.0.0.1";

function join(): Neighbourhood {
  return new MdnsNeighbourhood({ clock, addresses: () => [host] });
}

async function untilSeen(neighbourhood: Neighbourhood, names: readonly string[]): Promise<void> {
  const seen = async () => (await neighbourhood.seen()).map(({ name }) => name).sort();
  while ((await seen()).join() !== names.join()) await new Promise((later) => setTimeout(later, 50));
}

test("each is seen by the other until it says goodbye", async () => {
  const first = join();
  const second = join();
  const third = join();
  try {
    first.announce(HAUS1);
    second.announce(HAUS2);
    await untilSeen(third, ["haus1", "haus2"]);
    const found = (await first.seen()).find(({ name }) => name === "haus2");
    assert.equal(found, { ...HAUS2, host });
    second.announce(null);
    await untilSeen(third, ["haus1"]);
    first.announce({ ...HAUS1, name: "haus9" });
    await untilSeen(third, ["haus9"]);
  } finally {
    await Promise.all([first, second, third].map((one) => one.stop()));
  }
});

test("a gateway that never browses or announces opens no socket", async () => {
  const faults: unknown[] = [];
  const quiet = new MdnsNeighbourhood({
    clock,
    addresses: () => [assert.unreachable() as never],
    onFault: (error) => faults.push(error),
  });
  quiet.announce(null);
  await quiet.stop();
  assert.equal(faults, []);
});

test.run();
