/** `edso community hand-over` and `take-over`: move a community's accounts to a gateway or another computer. */

import { resolve } from "node:path";
import { Command } from "commander";
import { handOver, takeOver } from "../../app/community/handOver.ts";
import { gatewayOf } from "../../config/stored/communityFile.ts";
import { openOwnCommunity } from "../accounts/communitySession.ts";
import { printLines, warn } from "../accounts/session.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withDirectory } from "./start.ts";

type Flags = { readonly data: string };

export function handOverCommand(dependencies: CliDependencies): Command {
  return withDirectory(new Command("hand-over"))
    .description("close the accounts here, so that they can move to a gateway or another computer")
    .action(async ({ data }: Flags) => {
      await handOver(await openOwnCommunity(resolve(data), dependencies.nowMs));
      printLines({ flags: {}, dependencies }, [
        `closed the accounts in ${data}`,
        "next: copy that directory, and run `edso community take-over` on the copy; a gateway keeps it as /var/lib/edso/community",
      ]);
    });
}

export function takeOverCommand(dependencies: CliDependencies): Command {
  return withDirectory(new Command("take-over"))
    .description("check a copy of accounts that were handed over, and open it")
    .action(async ({ data }: Flags) => {
      const dialogue = { flags: {}, dependencies };
      const gateway = gatewayOf(resolve(data));
      if (!(await takeOver(await openOwnCommunity(resolve(data), dependencies.nowMs))))
        warn(dialogue, [
          "these accounts were not closed, so edso has not checked them; if they are a copy, it may be incomplete: run `edso community hand-over` on the original, and copy it again",
        ]);
      printLines(dialogue, [
        `the accounts in ${data} are open`,
        ...(gateway === null
          ? []
          : ["next: use the accounts in the gateway's web UI, and run `edso backup`"]),
      ]);
    });
}
