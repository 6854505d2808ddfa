/** Under the runner, a test file that imports "uvu" gets this module, which wraps uvu to observe it. */
import * as uvu from "uvu";
import { countSuites } from "./countSuites.ts";
import { record } from "./testEvents.ts";

const counted = countSuites(uvu.suite, record);

export const suite = counted.suite;
export const exec = uvu.exec;
export let test = counted.adopt(uvu.test, "");

/** Gives the next file a `test` of its own, so that it inherits no test or hook from the previous file. */
export function beginFile(): void {
  test = counted.adopt(uvu.suite(), "");
}
