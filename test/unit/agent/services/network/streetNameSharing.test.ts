/** The street's display name reaches every gateway's disk, and causes no traffic afterwards. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  displayNameFiles,
  keepStreetName,
  readStreetName,
} from "../../../../../agent/config/stored/displayNameFiles.ts";
import type { RequestHandler } from "../../../../../agent/ports/transport.ts";
import { StreetNameSharing } from "../../../../../agent/services/network/streetNameSharing.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("sharing of the street's name");
const MINUTE = 60_000;
const HOUR = 3_600_000;

/** Three gateways, of which a and c reach each other only through b. */
class Street {
  readonly clock = new FakeClock();
  readonly disks: Record<string, string> = {};
  readonly handlers = new Map<string, RequestHandler>();
  links = ["ab", "bc"];
  requests = 0;

  start(name: string, store = this.#storeOf(name)): StreetNameSharing {
    const linked = () =>
      this.links.filter((link) => link.includes(name)).map((link) => link.replace(name, ""));
    const sharing = new StreetNameSharing({
      microgridId: "muehlweg",
      clock: this.clock,
      streetNameStore: store,
      logger: { warn: assert.unreachable },
      transport: {
        peers: () => linked().map((peerId) => ({ peerId, connected: true, addresses: [] })),
        streetNameChannel: {
          serve: (handler) => void this.handlers.set(name, handler),
          ask: async (peerId, bytes) => {
            this.requests += 1;
            return (
              (await this.handlers.get(peerId)?.({ peerId: name, bytes })) ?? Promise.reject(new Error())
            );
          },
        },
      },
    });
    sharing.start();
    return sharing;
  }

  #storeOf(name: string): ReturnType<typeof displayNameFiles>["street"] {
    return {
      read: () => this.disks[name] ?? null,
      keep: async (text) => {
        this.disks[name] = text;
      },
    };
  }
}

test("the name reaches a home without a direct link and a restored gateway, and then all is quiet", async () => {
  const street = new Street();
  street.start("a");
  street.start("b");
  const c = street.start("c");
  await street.clock.advance(MINUTE);
  assert.equal([c.name, street.requests], [null, 0]);
  street.disks.a = "Mühlweg";
  await street.clock.advance(HOUR);
  assert.equal([c.name, street.disks.c, street.requests], ["Mühlweg", "Mühlweg", 4]);
  await c.stop();
  delete street.disks.c;
  street.links = ["ab"];
  await street.clock.advance(MINUTE);
  street.links = ["ab", "bc"];
  const restored = street.start("c");
  await street.clock.advance(MINUTE);
  assert.is(restored.name, "Mühlweg");
});

test("a release without the protocol is told three times", async () => {
  const street = new Street();
  street.disks.a = "Mühlweg";
  street.start("a");
  await street.clock.advance(HOUR);
  assert.is(street.requests, 3);
});

test("a gateway stores only the first valid name, and ignores a file of another street", () =>
  withTemporaryDirectory(async (parent) => {
    const street = new Street();
    const directory = join(parent, "data");
    await mkdir(directory);
    await keepStreetName(directory, "Oak Road");
    const gateway = street.start("a", displayNameFiles(directory).street);
    const tell = (text: string) => street.handlers.get("a")?.({ peerId: "b", bytes: Buffer.from(text) });
    for (const text of ["Elm Road", "", "Mühlweg\u001b", "Mühlweg\u202e", `Mühlweg${"!".repeat(40)}`])
      assert.equal([await tell(text), gateway.name], [null, null], text);
    for (const text of ["Mühlweg", "MUEHLWEG"]) await tell(text);
    assert.equal([gateway.name, readStreetName(directory, "muehlweg")], ["Mühlweg", "Mühlweg"]);
  }));

test.run();
