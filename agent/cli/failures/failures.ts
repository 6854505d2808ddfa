/** Every failure as a person or a script needs it: what, why, what to do next, a stable code, an exit code. */
import { ConfigError, type ConfigFault, faultText } from "../../config/configError.ts";
import { type ErrorDetail, isAgentError } from "../../core/errors.ts";
import { BACKUP_FAILURES } from "./backupFailures.ts";
import { FOUNDING_FAILURES } from "./foundingFailures.ts";
import { CHECK_DISK, type FailureText, GATEWAY_FAILURES } from "./gatewayFailures.ts";
import { inert } from "./inert.ts";
import { STREET_FAILURES } from "./streetFailures.ts";
import { refusedTransaction } from "./submitFailures.ts";

/** A failure, told. */
export type Explanation = {
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly next: string;
  /** @source sysexits(3) */
  readonly exit: number;
  readonly detail: ErrorDetail;
  /** Of a configuration only. */
  readonly faults: readonly ConfigFault[];
};

/** A failure that another program of edso has explained already. */
export class ToldFailure extends Error {
  readonly explanation: Explanation;

  constructor(told: Pick<Explanation, "code" | "what" | "why" | "next" | "exit">) {
    super(told.what);
    this.name = "ToldFailure";
    this.explanation = { ...told, detail: {}, faults: [] };
  }
}

const REPORT = "this is a fault of edso: please report it with this output";

/** The longest match holds. */
const FAILURES: Readonly<Record<string, FailureText>> = {
  ...GATEWAY_FAILURES,
  ...STREET_FAILURES,
  ...BACKUP_FAILURES,
  ...FOUNDING_FAILURES,
};

/** Errors of the operating system. @source errno(3), sysexits(3) */
const ERRNO: Readonly<Record<string, FailureText>> = {
  EACCES: {
    exit: 77,
    what: "permission is denied",
    next: "run as the user of edso, or change the permissions",
  },
  EPERM: {
    exit: 77,
    what: "permission is denied",
    next: "run as the user of edso, or change the permissions",
  },
  ENOENT: { exit: 66, what: "a file is missing", next: "check the path" },
  EEXIST: { exit: 73, what: "a file is there already", next: "name another place" },
  ENOSPC: { exit: 74, what: "the disk is full", next: "make room" },
  EROFS: { exit: 74, what: "the disk is read-only", next: CHECK_DISK },
  EIO: { exit: 74, what: "the disk fails", next: CHECK_DISK },
};

/** Facts that the cause's own words, or the list of faults, tell better. */
const TOLD_OTHERWISE: readonly string[] = ["errno", "fact", "faults", "fix", "hint"];
const SOFTWARE: FailureText = { exit: 70, what: "edso failed", next: REPORT };

export function explain(error: unknown): Explanation {
  if (error instanceof ToldFailure) return error.explanation;
  const detail = isAgentError(error) ? error.detail : {};
  const code = codeOf(error);
  const known = isAgentError(error) ? knownOf(code) : (ERRNO[code] ?? SOFTWARE);
  const { fix, what, ...facts } = detail;
  const subject = known === SOFTWARE || typeof what !== "string" ? known.what : `${known.what}: ${what}`;
  return {
    code,
    what: subject,
    why: whyOf(error, facts),
    next: typeof fix === "string" ? fix : known.next,
    ...refusedTransaction(detail),
    exit: exitOf(detail, known),
    detail,
    faults: error instanceof ConfigError ? error.faults : [],
  };
}

export function explanationText(told: Explanation): string {
  const faults = told.faults
    .map(
      (fault) =>
        `  ${faultText(fault, String(told.detail.path ?? ""))
          .split("\n")
          .map(inert)
          .join("\n")}\n`,
    )
    .join("");
  return `edso: ${inert(told.what)}\n${faults}  why:  ${inert(told.why)}\n  next: ${inert(told.next)}\n  code: ${told.code}\n`;
}

export function explanationJson(told: Explanation): string {
  const { faults, ...rest } = told;
  const body = { schema: "edso.error/1", ...rest, ...(faults.length === 0 ? {} : { faults }) };
  return `${JSON.stringify(body, (_, value) => (typeof value === "bigint" ? value.toString() : value))}\n`;
}

function codeOf(error: unknown): string {
  if (error instanceof Error && "code" in error && typeof error.code === "string") return error.code;
  return "UNEXPECTED";
}

function knownOf(code: string): FailureText {
  const words = code.split("_");
  for (let count = words.length; count > 0; count--) {
    const found = FAILURES[words.slice(0, count).join("_")];
    if (found !== undefined) return found;
  }
  return SOFTWARE;
}

/** A line that may not be opened is a matter of rights, whichever driver found it. */
function exitOf(detail: ErrorDetail, known: FailureText): number {
  return detail.errno === "EACCES" || detail.errno === "EPERM" ? 77 : known.exit;
}

function whyOf(error: unknown, facts: ErrorDetail): string {
  if (!(error instanceof Error)) return String(error);
  if (!isAgentError(error)) return error.message;
  const parts = [reasonText(facts), causeText(error.cause)].filter((part) => part !== "");
  return parts.join("; ") || error.message;
}

function causeText(cause: unknown): string {
  if (isAgentError(cause)) return reasonText(cause.detail);
  return cause instanceof Error ? cause.message : "";
}

function reasonText(facts: ErrorDetail): string {
  if (typeof facts.why === "string") return facts.why;
  return Object.entries(facts)
    .filter(([key, value]) => !TOLD_OTHERWISE.includes(key) && value !== null && value !== "")
    .map(([key, value]) => `${key} ${String(value)}`)
    .join(", ");
}
