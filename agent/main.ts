/**
 * The entry point of edso. This part has no bytecode, because running it would run a command, so it only
 * imports the rest.
 */

/**
 * Resolves when the command has finished. The launcher awaits it, because the parts are scripts and cannot
 * use top-level `await`.
 */
export const ended = run(process.argv).then((exit) => {
  process.exitCode = exit;
});

async function run(argv: readonly string[]): Promise<number> {
  const words = argv.slice(2);
  if (words[words[0] === "help" ? 1 : 0] === "region") {
    // Only the sources have the regional service. In the gateway's program, this function is null.
    const { runRegion } = await import("./region/cli/runRegion.ts");
    if (runRegion !== null) return runRegion(words);
  }
  return (await import("./composition/runCommand.ts")).runCommand(argv);
}
