/** Invitations into a street that was founded with member voting. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { joinStreet } from "../../../../../agent/app/founding/invitations/joinStreet.ts";
import { councilInGenesis } from "../../../../../agent/cli/shared/options/councilOptions.ts";
import { motionHash } from "../../../../../agent/core/council/motion.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { signTransaction } from "../../../../support/ledger/chainBuilder.ts";
import { withInvitingStreet } from "../../../../support/streets/invitingStreet.ts";

const test = suite("an invitation where households decide");

test("leads to a proposal, and to a member once that is carried", () =>
  withInvitingStreet(
    async (street) => {
      await joinStreet(await street.home("ben"), await street.invite("ben"));
      for (let block = 0; block < 4; block += 1) await street.commit();
      const { constitution, open } = street.state.council!;
      const { members } = street.next.roster;
      assert.equal([constitution, open.length, members.length], [{ share: [2, 3], period: 672 }, 1, 1]);
      const act = { kind: "vote", number: 1, motion: motionHash(open[0]!.motion), isYes: true } as const;
      await street.commit(
        signTransaction(street.next, {
          signer: members[0]!.id,
          sequence: 1,
          content: { kind: "council", act },
        }),
      );
      await street.commit();
      assert.equal(street.next.roster.members.map(({ name }) => name).sort(), ["anna", "ben"]);
    },
    undefined,
    [2, 3],
  ));

test("the required majority is typed as a fraction or in percent, and a time with its unit", async () => {
  assert.equal(councilInGenesis({ majority: "75%", openFor: "36h" }, 900_000), {
    constitution: { share: [75, 100], period: 144 },
  });
  const slips = [
    ...["0.66", "66", "1/3", "0/0", "101%", ""].map((majority) => ({ majority })),
    ...["7", "45m", "31d"].map((openFor) => ({ majority: "1/2", openFor })),
    { openFor: "1d" },
  ];
  for (const flags of slips) await failsWith(() => councilInGenesis(flags, 900_000), "CLI_USAGE");
});

test.run();
