import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState, type LedgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import type { EnrolmentBody } from "../../../../../agent/core/membership/enrolment.ts";
import { readerOf } from "../../../../../agent/core/membership/sealedDirectory.ts";
import { readDirectoryRequest } from "../../../../../agent/core/wire/directoryRequest.ts";
import { answerDirectory, DirectoryKeeper } from "../../../../../agent/services/network/directoryKeeper.ts";
import { ownMember } from "../../../../../agent/services/ownMember.ts";
import { enrolmentNotices } from "../../../../../agent/services/views/notices.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { memberNamed, testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import { aliasedGenesis, readBy } from "../../../../support/streets/aliasedStreet.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const test = suite("the directory's keeper");
const ledgerOf = (next: LedgerContext) => ({ next, state: genesisState(next) });

/** `dep2` has lost its directory, and asks `dep1`, which knows one name too many. */
async function asking(isAnswered: boolean) {
  const file = await aliasedGenesis();
  const knowing = readBy(file, "dep1");
  const own = readBy(file, "nobody");
  knowing.genesis.directory!.learn(["unasked"]);
  const seen = { asked: 0, kept: [] as readonly string[] };
  const clock = new FakeClock();
  const transport = {
    peers: () => [{ peerId: "dep1", connected: true, addresses: [] }],
    request: async (_: string, bytes: Uint8Array) => {
      seen.asked += 1;
      const peerId = isAnswered ? memberNamed(knowing, "dep2").peerId : "stranger";
      return (
        answerDirectory(ledgerOf(knowing), peerId, readDirectoryRequest(bytes)!.wantsKey) ??
        Promise.reject(new Error("refused"))
      );
    },
  };
  const ledger = { ...ledgerOf(own), onCommit: () => () => {}, onHeight: () => () => {} };
  const keeper = new DirectoryKeeper(
    { ledger, transport, clock, logger: {} as never, onFault: (error) => assert.unreachable(`${error}`) },
    own.genesis.directory!,
    {
      ...readerOf(secretKeyOf("dep2")),
      plainNames: ["own"],
      keep: async ({ plainNames }) => void Object.assign(seen, { kept: plainNames }),
    },
  );
  keeper.start();
  await clock.advance(600_000);
  await keeper.stop();
  return { ...seen, names: own.roster.members.map(({ name }) => name).sort(), timers: clock.pendingCount() };
}

test("gets the key and the names with one request, and accepts no name that the ledger does not use", async () => {
  const { asked, kept, names } = await asking(true);
  assert.equal(
    [asked, names, kept.includes("own"), kept.includes("unasked")],
    [1, ["dep1", "dep2"], true, false],
  );
});

test("gets nothing as a non-member, and backs off", async () => {
  const { asked, kept, timers } = await asking(false);
  assert.equal([asked, kept, timers], [10, [], 0]);
});

test("a home is warned when the ledger's entry differs from its enrolment", async () => {
  const context = readBy(await aliasedGenesis(), "dep1");
  const told = (changes: Partial<EnrolmentBody>) => {
    const own = testEnrolment("dep1", undefined, changes);
    const enrolled = ownMember(context, own.body, "dep1", own);
    return enrolmentNotices({ enrolled, ledger: ledgerOf(context) }).map(
      ({ code, says }) => `${code} ${says.split(": ")[1]}`,
    );
  };
  assert.equal(told({}), []);
  assert.equal(told({ area: "hill", connectionRatingW: 1 }), ["ENROLMENT_DIFFERS area, rating."]);
});

test.run();
