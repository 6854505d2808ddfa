/** Where edso begins. The agent runs for years on little memory, so `edso start` loads no other command. */
import "./compat.ts";

/** What Node ends with when an `await` outside of any function is never answered. */
const EXIT_UNFINISHED = 13;

const commands =
  process.argv[2] === "start"
    ? import("./composition/startOnly.ts")
    : import("./composition/everyCommand.ts");

// Should nothing be left to wait for before the command has ended, that is no success.
process.exitCode = EXIT_UNFINISHED;
void commands.then(async ({ runCommand }) => {
  process.exitCode = await runCommand(process.argv);
});
