/** Formats a street's protocol version for `edso status` and `edso street-info`. */
import type { ProtocolVersionView } from "../../api/streetInfo.ts";
import { paint } from "../shared/terminal/terminal.ts";

/** Returns the `protocol` line, followed by any warnings about gateways that need an update. */
export function protocolVersionLines(rules: ProtocolVersionView, hasColour: boolean): readonly string[] {
  const { inForce, coming, known, needsUpdate, outdated } = rules;
  const ahead =
    coming === null
      ? known > inForce.edition
        ? `; this release supports version ${known}`
        : ""
      : `; version ${coming.edition} from height ${coming.fromHeight}, once a quorum supports it`;
  const warnings = [
    ...(needsUpdate
      ? [`this gateway needs an update: it only supports protocol versions up to ${known}`]
      : []),
    ...(outdated.length === 0
      ? []
      : [`update needed on ${outdated.join(", ")}; their readings are still settled`]),
  ];
  return [
    `  protocol     version ${inForce.edition} since height ${inForce.fromHeight}${ahead}`,
    ...warnings.map((warning) => paint(`               ${warning}`, "yellow", hasColour)),
  ];
}
