/** How long a tab holds the admin key. */
import { mock } from "node:test";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { owner } from "../../../../agent/ui/frame/session.ts";

const MINUTE_MS = 60_000;
const KEY = { sealedKey: "a2V5", passphrase: "copper lantern meadow river" };
const tab = new EventTarget();
Object.assign(globalThis, { addEventListener: tab.addEventListener.bind(tab) });
const { held, secretsHolder } = await import("../../../../agent/ui/adminKey/heldKey.ts");

const test = suite("the held admin key");
test.before(() => mock.timers.enable({ apis: ["setTimeout", "Date"], now: Date.now() }));
test.after(() => mock.timers.reset());
test.before.each(() => {
  changeSession({ right: "change", isInstaller: true });
  secretsHolder()(KEY);
});

test("it stays for as long as the tab is used", () => {
  for (const input of ["pointerdown", "keydown", "click"]) {
    mock.timers.tick(14 * MINUTE_MS);
    tab.dispatchEvent(new Event(input));
    changeSession({ wordKey: input });
  }
  assert.equal(held.value, KEY);
});

for (const [cause, happen] of Object.entries({
  "the tab is idle": () => mock.timers.tick(15 * MINUTE_MS),
  "the device has slept": () => {
    mock.timers.setTime(Date.now() + 16 * MINUTE_MS);
    tab.dispatchEvent(new Event("pointerdown"));
  },
  "the page is left": () => tab.dispatchEvent(new Event("pagehide")),
  "the owner signs out": () => changeSession({ right: "look" }),
  "the setup session ends": () => changeSession({ isInstaller: false }),
}))
  test(`it is forgotten when ${cause}, and a request that was under way does not bring it back`, () => {
    const hold = secretsHolder();
    assert.equal(held.value, KEY);
    happen();
    hold(KEY);
    assert.equal(held.value, {});
  });

test.run();

function changeSession(change: object): void {
  owner.value = { ...owner.value, ...change };
}
