/** Where edso begins. The agent runs for years on little memory, so `edso start` loads no other command. */
import "./compat.ts";

const commands =
  process.argv[2] === "start"
    ? import("./composition/startOnly.ts")
    : import("./composition/everyCommand.ts");

/** For the launcher to wait for: its parts are scripts, which cannot. */
export const ended = commands.then(async ({ runCommand }) => {
  process.exitCode = await runCommand(process.argv);
});
