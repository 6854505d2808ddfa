/** The contract of `Founding`, tested on the fake that the web UI's tests use and on two real gateways. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { MemberId } from "../../agent/core/membership/address.ts";
import type { Founding } from "../../agent/ports/founding.ts";
import { failsWith } from "../support/base/failure.ts";
import { FakeFounding, fakeHome } from "../support/fakes/fakeFounding.ts";
import { Board, initGateway, startPage } from "../support/web/foundingStreet.ts";

/** A waiting gateway, and its neighbour `haus-7` with its setup code. */
type Subject = { readonly founding: Founding; readonly code: string };

const TERMS = { microgridId: "lindenweg", mode: "grid-tied" } as const;
const PASSPHRASE = "teapot violin harbour moss";

const subjects: readonly (readonly [
  name: string,
  use: (act: (subject: Subject) => Promise<void>) => Promise<void>,
])[] = [
  [
    "in memory",
    (act) => {
      const founding = new FakeFounding("/nowhere");
      founding.place = { kind: "waiting", name: "haus-5", member: "meter1a" as MemberId, code: "K7QM-2X9F" };
      founding.homes = [fakeHome("haus-7", "H7CD-4MNP")];
      return act({ founding, code: "H7CD-4MNP" });
    },
  ],
  [
    "between gateways",
    async (act) => {
      const root = await mkdtemp(join(tmpdir(), "edso-founding-"));
      const board = new Board();
      const own = await startPage(board, await initGateway(root, "haus-5"));
      const other = await startPage(board, await initGateway(root, "haus-7"));
      try {
        await act({ founding: own.running.founding, code: await other.code() });
      } finally {
        await own.stop();
        await other.stop();
        await rm(root, { recursive: true });
      }
    },
  ],
];

for (const [name, withSubject] of subjects) {
  const test = suite(`founding ${name}`);
  const check = (what: string, act: (subject: Subject) => Promise<void>) =>
    test(what, () => withSubject(act));

  check(
    "sees a neighbour, which belongs to no street until its setup code is given",
    async ({ founding }) => {
      assert.is((await founding.own()).kind, "waiting");
      assert.equal(await neighbours(founding), [["haus-7", false, null]]);
    },
  );

  check("adds a neighbour only by its setup code, in upper or lower case", async ({ founding, code }) => {
    const { microgridId } = TERMS;
    await failsWith(() => founding.confirm("haus-9", code, microgridId), "FOUNDING_NOT_FOUND");
    await failsWith(() => founding.confirm("haus-7", "AAAA-AAAA", microgridId), "FOUNDING_CODE_WRONG");
    await failsWith(() => founding.confirm("haus-7", "A", microgridId), "FOUNDING_CODE_MALFORMED");
    assert.equal(await neighbours(founding), [["haus-7", false, null]]);
    const typed = code.toLowerCase().replace("-", " ");
    assert.ok((await founding.confirm("haus-7", typed, microgridId)).isConfirmed);
    assert.equal(await neighbours(founding), [["haus-7", true, null]]);
    await founding.forget();
    assert.equal(await neighbours(founding), [["haus-7", false, null]]);
  });

  check(
    "starts only with at least one neighbour, and hands over the key before the street exists",
    async ({ founding, code }) => {
      await failsWith(() => founding.createStreet(TERMS, PASSPHRASE), "FOUNDING_ALONE");
      await founding.confirm("haus-7", code, TERMS.microgridId);
      const kept: [string, Uint8Array][] = [];
      const begun = await founding.createStreet(TERMS, PASSPHRASE, async (sealed) => {
        kept.push([(await founding.own()).kind, sealed]);
      });
      assert.equal(kept, [["waiting", begun.sealedAdminKey]]);
      const own = await founding.own();
      assert.equal(own.kind === "member" && [own.microgridId, [...own.members].sort()], [
        "lindenweg",
        ["haus-5", "haus-7"],
      ]);
      assert.equal(await neighbours(founding), [["haus-7", true, true]]);
      await failsWith(() => founding.createStreet(TERMS, PASSPHRASE), "FOUNDING_IN_STREET");
    },
  );

  test.run();
}

async function neighbours(founding: Founding): Promise<readonly (readonly unknown[])[]> {
  const found = await founding.neighbours();
  return found
    .filter(({ name }) => name === "haus-7")
    .map(({ name, isConfirmed, hasGenesis }) => [name, isConfirmed, hasGenesis]);
}
