/** `edso admin protocol-version`: schedules the street's move to a newer protocol version. */
import { Command } from "commander";
import { contractLabel, contractsOf, NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import { height } from "../../core/units.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { type AdminFlags, adminOf, signDecision, withSigning } from "./signing.ts";

type Flags = AdminFlags & { readonly fromHeight: string };

export function protocolVersionCommand(dependencies: CliDependencies): Command {
  const command = new Command("protocol-version")
    .description("schedule a newer protocol version")
    .argument(
      "<version>",
      `1 to ${NEWEST_PROTOCOL_VERSION}, see docs/reference/protocol/versions.md; the version in force cancels a scheduled change`,
    )
    .requiredOption(
      "--from-height <n>",
      "first block that may use it; `edso status` shows the current height",
    );
  return withSigning(command).action(async (named: string, flags: Flags) => {
    const protocolVersion = wholeNumber("the protocol version", named, 1, NEWEST_PROTOCOL_VERSION);
    const from = height(wholeNumber("--from-height", flags.fromHeight, 1, Number.MAX_SAFE_INTEGER));
    await signDecision(await adminOf(flags, dependencies), {
      content: { kind: "rules", edition: protocolVersion, from },
      what: `protocol version ${protocolVersion}`,
      shown: [
        `version    ${protocolVersion}: ${contractsOf(protocolVersion).map(contractLabel).join(", ")}`,
        `from       height ${from}, or later once a quorum supports it; it cannot be undone after that`,
      ],
      outcome: "`edso street-info` shows which gateways need an update first",
    });
  });
}
