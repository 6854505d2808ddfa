/** Names are looked up one at a time, and each once however many wait for it. */
import type { LookupAddress } from "node:dns";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { lookupInTurn } from "../../../../../../agent/adapters/transport/links/nameLookup.ts";

const test = suite("name lookup");
const ADDRESS: LookupAddress = { address: "192.168.1.20", family: 4 };

test("a second name waits until the first is found, and a third caller shares its answer", async () => {
  const asked: string[] = [];
  const answers: ((addresses: readonly LookupAddress[]) => void)[] = [];
  const lookup = lookupInTurn((hostname) => {
    asked.push(hostname);
    return new Promise((resolve) => answers.push(resolve));
  });
  const found = (hostname: string) =>
    new Promise((resolve) => lookup(hostname, { family: 4 }, (_, address) => resolve(address)));
  const all = [found("haus1.local"), found("haus2.local"), found("haus1.local")];
  await new Promise(setImmediate);
  assert.equal(asked, ["haus1.local"]);
  answers[0]?.([ADDRESS]);
  assert.equal([await all[0], await all[2]], [ADDRESS.address, ADDRESS.address]);
  await new Promise(setImmediate);
  assert.equal(asked, ["haus1.local", "haus2.local"]);
  answers[1]?.([ADDRESS]);
  await all[1];
});

test("a name that is not found fails, and the next one is looked up", async () => {
  const lookup = lookupInTurn(async (hostname) => {
    if (hostname === "off.local") throw Object.assign(new Error("no such name"), { code: "ENOTFOUND" });
    return [ADDRESS];
  });
  const failure = new Promise<string | undefined>((resolve) =>
    lookup("off.local", {}, (error) => resolve(error?.code)),
  );
  const all = new Promise((resolve) =>
    lookup("on.local", { all: true }, (_, addresses) => resolve(addresses)),
  );
  assert.is(await failure, "ENOTFOUND");
  assert.equal(await all, [ADDRESS]);
});

test.run();
