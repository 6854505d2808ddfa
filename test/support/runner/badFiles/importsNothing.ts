/** Imports a file that does not exist. */
import { suite } from "uvu";
// @ts-expect-error: there is no such file.
import { sum } from "./noSuchFile.ts";

const sums = suite("sums");
sums("adds", () => sum(1, 1));
sums.run();
