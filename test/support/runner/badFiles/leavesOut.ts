/** A file whose tests the machine cannot run. */
import { suite } from "uvu";
import { leaveOut } from "../leaveOut.ts";

leaveOut("a counterpart", "missing mbpoll");
suite("counterparts").run();
