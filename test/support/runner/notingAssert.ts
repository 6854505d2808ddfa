/**
 * Replaces "uvu/assert" while the reached error codes are measured. It also records the actual value of each assertion.
 */
import * as assert from "uvu/assert";

export { Assertion, fixture, instance, not, ok, snapshot, throws, type, unreachable } from "uvu/assert";
export const is = noting(assert.is);
export const equal = noting(assert.equal);
export const match = noting(assert.match);

function noting<Check extends (...args: never[]) => void>(check: Check): Check {
  return new Proxy(check, {
    apply: (target, _this, args: never[]) => {
      target(...args);
      globalThis.noteCodes?.(args[0]);
    },
  });
}
