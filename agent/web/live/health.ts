/** Groups the agent's faults by the parts that the dashboard shows. */
import { type FaultView, healthPart } from "../../api/health.ts";
import type { FindingView } from "../../api/household/now.ts";
import type { StatusView } from "../../api/status.ts";
import { needsNoAction } from "../../app/doctor/statusText.ts";
import { codeText } from "../../codes/codes.ts";
import { isHomeFault } from "../../core/homeFaults.ts";

const ORDER = ["bad", "unusual", "well"] as const;
const STATES = { error: "bad", warning: "unusual", info: "well" } as const;
/** The limit for each code. A site can have hundreds of silent meters, and an event stream can send this list every second. */
const MAX_CAUSES = 20;

/**
 * Returns the state of every part, worst first. The region is a part only in a street that uploads to one. The
 * faults of other homes are left to the administration area, because this household cannot fix them, unless they
 * stop the street.
 */
export function healthOf({ health, region, uploads }: StatusView): readonly FindingView[] {
  const isUploading = region !== undefined || (uploads?.recipients.length ?? 0) > 0;
  const shown = healthPart.options.filter((part) => part !== "region" || isUploading);
  const parts = shown.map((part) =>
    findingOfPart(
      part,
      health.faults.filter((one) => one.part === part && (!isHomeFault(one.code) || one.severity !== "info")),
    ),
  );
  return ORDER.flatMap((wanted) => parts.filter(({ state }) => state === wanted));
}

/**
 * Builds a finding that does not come from the agent.
 *
 * @param codes the error codes of its causes, which are described with the same texts as in the CLI
 */
export function finding(
  part: FindingView["part"],
  state: FindingView["state"],
  codes: readonly (string | null | undefined)[] = [],
  since: string | null = null,
): FindingView {
  const causes = [...new Set(codes.flatMap((code) => code ?? []))].map((code) => {
    const { what = null, next = null } = codeText(code) ?? {};
    return { code, what, next, state, subject: null, since };
  });
  return { part, state, since, causes };
}

function findingOfPart(part: FindingView["part"], faults: readonly FaultView[]): FindingView {
  const causes = [...new Set(faults.map(({ code }) => code))].flatMap((wanted) =>
    faults
      .filter(({ code }) => code === wanted)
      .slice(0, MAX_CAUSES)
      .map(causeOf),
  );
  const [worst] = ORDER.flatMap((wanted) => causes.filter(({ state }) => state === wanted));
  const state = worst?.state ?? "well";
  return { part, state, since: state === "well" ? null : (worst?.since ?? null), causes };
}

/** An error that ends by itself is only unusual, because `bad` asks the household to act. */
function causeOf(fault: FaultView): FindingView["causes"][number] {
  const { code, says, next, severity, subject, since, blocker } = fault;
  const state = severity === "error" && needsNoAction({ next }) ? "unusual" : STATES[severity];
  return { code, what: says.replace(/\.$/, ""), next, state, subject, since, ...(blocker && { blocker }) };
}
