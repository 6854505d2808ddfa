/** `npm run rig -- site-meters DIR` simulates 24 meters on DIR/line-a until Ctrl-C, and lists them in DIR/flats.csv. */

import { once } from "node:events";
import { mkdir, rm, symlink, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { optionsOrExit, parseFlags, whole } from "../rig.ts";
import { startHouse } from "./simulatedHouse.ts";

const { directory, seconds } = optionsOrExit({
  name: "site-meters",
  usage: `npm run rig -- site-meters [DIR] [--seconds N]
Without --seconds the meters answer until Ctrl-C.`,
  read: (args) => {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: { seconds: { type: "string" } },
    });
    return {
      directory: resolve(positionals[0] ?? "."),
      seconds: values.seconds === undefined ? null : whole("seconds", values.seconds, 0, 86_400),
    };
  },
});
const port = join(directory, "line-a");
const list = join(directory, "flats.csv");
const house = await startHouse({ flats: 22, lines: 1 });
await mkdir(directory, { recursive: true });
await symlink(house.lines[0]?.path ?? "", port);
await writeFile(list, house.list);
console.log(`24 meters answer at 9600 baud on ${port}; their list is ${list}`);
const timeouts = seconds === null ? [] : [sleep(seconds * 1_000, null, { ref: false })];
await Promise.race([once(process, "SIGINT"), once(process, "SIGTERM"), ...timeouts]);
await rm(port);
await house.stop();
