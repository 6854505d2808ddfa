/** Tests completion in the real shells, and the man pages with mandoc. */
import { spawnSync } from "node:child_process";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { Tmux } from "../../support/processes/tmux.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

/** How each shell is started and loads the completion script. */
const SHELLS = {
  bash: ["bash --norc", "source ./script"],
  zsh: ["zsh -f", "autoload compinit; compinit -u -D; source ./script"],
  fish: ["fish --no-config", "source ./script"],
} as const;

if (hasPrograms("completion and man pages", "tmux", "zsh", "fish", "mandoc")) {
  const manual = suite("manual");

  for (const [shell, [start, load]] of Object.entries(SHELLS))
    manual(`${shell} completes commands, options, choices and files`, () =>
      withTemporaryDirectory(async (directory) => {
        await writeFile(join(directory, "script"), (await edso(["completion", shell])).out);
        const terminal = new Tmux(directory);
        try {
          await terminal.start([`env HOME=${directory} HISTFILE= ${start}`]);
          await terminal.type(`${load}; cd .; clear; echo loaded\r`);
          await terminal.shows(/^loaded\n./m);
          await terminal.type("edso met\tte\t--pari\tev\t--config scr\t");
          await terminal.shows(/edso meter test --parity even --config script/);
        } finally {
          await terminal.stop();
        }
      }),
    );

  manual("every command has a valid man page with its options", () =>
    withTemporaryDirectory(async (cwd) => {
      assert.is((await edso(["manual", "--out", cwd])).exit, 0);
      const mandoc = (...args: string[]) => spawnSync("mandoc", args, { cwd, encoding: "utf8" }).stdout;
      // A date would make two builds differ.
      assert.is(
        mandoc("-Tlint", "-Wwarning", ...(await readdir(cwd))).replace(/.*missing date.*\n/g, ""),
        "",
      );
      assert.match(mandoc("-Thtml", "edso-meter-test.1"), /--sign-seconds\s+&lt;s&gt;/);
      assert.match(mandoc("-Thtml", "edso.1"), "edso-doctor(1)");
    }),
  );

  manual.run();
}
