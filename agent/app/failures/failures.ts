/**
 * Explains any failure to a person or a script: what happened, why, what to do next, the error code and the
 * exit code.
 */

import { CODES, type CodeText, codeText } from "../../codes/codes.ts";
import { connectionAdvice } from "../../codes/connectionAdvice.ts";
import { type ErrorDetail, isAgentError } from "../../core/errors.ts";
import { ConfigError, type ConfigFault, faultText } from "../../input/configError.ts";
import { escapeControls } from "./escapeControls.ts";
import { freshInstallation } from "./freshInstallation.ts";
import { deniedPermission } from "./permission.ts";

/** A failure in the form in which it is printed. */
export type Explanation = {
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly next: string;
  /**
   * The exit code.
   *
   * @source sysexits(3)
   */
  readonly exit: number;
  readonly detail: ErrorDetail;
  /** Set only for configuration errors. */
  readonly faults: readonly ConfigFault[];
};

/** A failure that another edso process has already explained. */
export class ExplainedFailure extends Error {
  readonly explanation: Explanation;

  constructor(explanation: Pick<Explanation, "code" | "what" | "why" | "next" | "exit">) {
    super(explanation.what);
    this.name = "ToldFailure";
    this.explanation = { ...explanation, detail: {}, faults: [] };
  }
}

/**
 * Details that are left out of the `why` line, because the cause or the list of faults already gives them.
 */
const DETAILS_SHOWN_ELSEWHERE: readonly string[] = ["errno", "fact", "faults", "fix", "hint"];
const AGENT_REPLACES_LEDGER =
  "the agent moves the damaged ledger aside and downloads it again; run `edso status` to see its progress";
const WITHOUT_LINUX =
  "a gateway needs Linux, so run the command there, or name a community's directory with --data";
/**
 * The exit code for an internal error.
 *
 * @source sysexits(3), EX_SOFTWARE
 */
const EXIT_FAULT = 70;

export function explain(error: unknown): Explanation {
  if (error instanceof ExplainedFailure) return error.explanation;
  const detail = isAgentError(error) ? error.detail : {};
  const code = codeOf(error);
  const known = codeText(code) ?? CODES.UNEXPECTED;
  const { fix, what, ...facts } = detail;
  const subject =
    known === CODES.UNEXPECTED || typeof what !== "string" ? known.what : `${known.what}: ${what}`;
  return {
    code,
    what: subject,
    why: whyOf(error, facts),
    next: typeof fix === "string" ? fix : (adviceForPort(code, detail) ?? known.next),
    ...refusedByAgent(code, detail),
    ...deniedPermission(error),
    ...freshInstallation(code, detail),
    ...(code === "CONFIG_MISSING" && process.platform !== "linux" && { next: WITHOUT_LINUX }),
    exit: exitOf(detail, known),
    detail,
    faults: error instanceof ConfigError ? error.faults : [],
  };
}

export function explanationText(explanation: Explanation): string {
  const faults = explanation.faults
    .map(
      (fault) =>
        `  ${faultText(fault, String(explanation.detail.path ?? ""))
          .split("\n")
          .map(escapeControls)
          .join("\n")}\n`,
    )
    .join("");
  const omitted = Number(explanation.detail.faults ?? 0) - explanation.faults.length;
  const more = omitted > 0 ? `  and ${omitted} more\n` : "";
  return `edso: ${escapeControls(explanation.what)}\n${faults}${more}  why:  ${escapeControls(explanation.why)}\n  next: ${escapeControls(explanation.next)}\n  code: ${explanation.code}\n`;
}

export function explanationJson(explanation: Explanation): string {
  const { faults, ...rest } = explanation;
  const body = { schema: "edso.error/1", ...rest, ...(faults.length === 0 ? {} : { faults }) };
  return `${JSON.stringify(body, (_, value) => (typeof value === "bigint" ? value.toString() : value))}\n`;
}

/** A driver names its port as `path`. */
function adviceForPort(code: string, { path }: ErrorDetail): string | null {
  return typeof path === "string" ? connectionAdvice(code, path) : null;
}

function codeOf(error: unknown): string {
  if (error instanceof Error && "code" in error && typeof error.code === "string") return error.code;
  return "UNEXPECTED";
}

/** Explains an `API_REFUSED` error by the agent's own error code, which is more specific. */
function refusedByAgent(code: string, { apiCode, reason }: ErrorDetail) {
  const known = code === "API_REFUSED" ? codeText(String(apiCode)) : null;
  if (known === null) return null;
  const why = String(reason).startsWith(String(apiCode)) ? String(reason) : `${apiCode}: ${reason}`;
  if (apiCode !== "STORE_DAMAGED") return { what: known.what, why, next: known.next };
  // The store's usual advice applies only when no agent is running.
  return { what: known.what, why: why.replace(/ fix=.*$/, ""), next: AGENT_REPLACES_LEDGER };
}

/** Returns the exit code. A denied permission has the same one, whichever driver reported it. */
function exitOf(detail: ErrorDetail, known: CodeText): number {
  return detail.errno === "EACCES" || detail.errno === "EPERM"
    ? CODES.EACCES.exit
    : (known.exit ?? EXIT_FAULT);
}

function whyOf(error: unknown, facts: ErrorDetail): string {
  if (!(error instanceof Error)) return String(error);
  if (!isAgentError(error)) return error.message;
  const parts = [reasonText(facts), causeText(error.cause)].filter((part) => part !== "");
  return [...new Set(parts)].join("; ") || error.message;
}

function causeText(cause: unknown): string {
  if (isAgentError(cause)) return reasonText(cause.detail);
  return cause instanceof Error ? cause.message : "";
}

function reasonText(facts: ErrorDetail): string {
  if (typeof facts.why === "string") return facts.why;
  return Object.entries(facts)
    .filter(([key, value]) => !DETAILS_SHOWN_ELSEWHERE.includes(key) && value !== null && value !== "")
    .map(([key, value]) => `${key} ${String(value)}`)
    .join(", ");
}
