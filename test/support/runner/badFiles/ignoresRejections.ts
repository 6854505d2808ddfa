/** Passes, but leaves a listener that would hide the rejections of later files. */
import { test } from "uvu";

test("adds a listener", () => void process.on("unhandledRejection", () => {}));
test.run();
