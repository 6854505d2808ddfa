/** Creates the findings of `edso doctor`. */
import type { Finding } from "../../../api/diagnostics.ts";
import { CODES, type Code } from "../../../codes/codes.ts";
import { faultText } from "../../../input/configError.ts";
import { explain } from "../../failures/failures.ts";

/**
 * Returns constructors for the findings of one check. The text and advice default to those of the error code.
 */
export function findingsOf(check: Finding["check"]) {
  const plain =
    (state: Finding["state"]) =>
    (says: string): Finding => ({ check, state, says, code: null, next: null });
  const coded =
    (state: Finding["state"]) =>
    (code: Code, says = CODES[code].what, next = CODES[code].next): Finding => ({
      check,
      state,
      says,
      code,
      next,
    });
  return {
    ok: plain("ok"),
    unknown: plain("unknown"),
    warn: coded("warn"),
    fail: coded("fail"),
    thrown: (error: unknown): Finding => {
      const { code, what, why, next, faults, detail } = explain(error);
      const lines = faults.map((fault) => faultText(fault, String(detail.path ?? "")).split("\n")[0]);
      return { check, state: "fail", says: [`${what}: ${why}`, ...lines].join("; "), code, next };
    },
  };
}
