import { suite } from "uvu";
import * as assert from "uvu/assert";
import { workingLinks } from "../../../../../../agent/adapters/transport/links/routes.ts";

const test = suite("soundLinks");

test("a link is not usable without its topics, or on a relay beside a direct connection", () => {
  const peers = ["direct", "relayed", "relayed and direct", "direct and deaf"].map((peerId) => ({
    peerId,
    addresses: [],
    connected: !peerId.endsWith("deaf"),
    link: { direction: "inbound", isOnLan: false, isRelayed: peerId.startsWith("relayed") } as const,
  }));
  assert.equal(
    [...workingLinks(peers, { isDirect: (peerId) => peerId.includes("direct") })],
    ["direct", "relayed"],
  );
});

test.run();
