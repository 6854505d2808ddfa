/** `edso restriction`: restricts the sources of the energy that this household buys from its neighbours. */

import { Command } from "commander";
import type { RestrictionRequest } from "../../api/grid.ts";
import { usageError } from "../../app/failures/appError.ts";
import { namesNothing } from "../../core/grid/restriction.ts";
import { restrictionText } from "../../core/ledger/reports/gridText.ts";
import { FUELS, MEMBER_NAME } from "../../core/membership/enrolment.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { collect } from "../shared/options/values.ts";
import { print, waitingText } from "../shared/terminal/print.ts";

type Flags = AgentFlags & { readonly fuel?: readonly string[]; readonly area?: string };

export function restrictionCommand(dependencies: BaseDependencies): Command {
  const place = async (flags: AgentFlags, request: RestrictionRequest) => {
    const view = await agentOf(flags, dependencies).placeCondition(request);
    print(
      flags,
      dependencies,
      view,
      () => `${waitingText({ ...view, kind: "source restriction" })}${restrictionText(request)}\n`,
    );
  };
  return new Command()
    .addCommand(
      withAgentOptions(new Command("set"), "buy only from these sources; the supplier covers the rest")
        .option("--fuel <fuels>", `one or more of ${FUELS.join(", ")}`, collect)
        .option("--area <area>", "buy only from this area of the street")
        .action((flags: Flags) => place(flags, requestOf(flags))),
    )
    .addCommand(
      withAgentOptions(
        new Command("withdraw"),
        "remove the restriction and buy from any source again",
      ).action((flags: AgentFlags) => place(flags, { fuels: [], area: null })),
    );
}

function requestOf({ fuel = [], area }: Flags): RestrictionRequest {
  const named = fuel.flatMap((given) => given.split(",")).map((name) => name.trim().toLowerCase());
  const unknown = named.find((name) => !FUELS.some((known) => known === name));
  if (unknown !== undefined)
    throw usageError(`invalid --fuel ${JSON.stringify(unknown)}`, `choose from ${FUELS.join(", ")}`);
  if (area !== undefined && !MEMBER_NAME.test(area))
    throw usageError(`invalid --area ${JSON.stringify(area)}`, "use an area name from a gateway's enrolment");
  const request = { fuels: FUELS.filter((known) => named.includes(known)), area: area ?? null };
  if (namesNothing(request))
    throw usageError(
      "the restriction names no energy source and no area",
      "add --fuel solar,wind, or --area, or both",
    );
  return request;
}
