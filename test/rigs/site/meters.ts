/** `npm run site:meters -- DIR`: 24 meters on DIR/line-a and their list in DIR/flats.csv, until Ctrl-C. */

import { once } from "node:events";
import { mkdir, rm, symlink, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { startHouse } from "./simulatedHouse.ts";

const directory = resolve(process.argv[2] ?? ".");
const [port, list] = [join(directory, "line-a"), join(directory, "flats.csv")];
const house = await startHouse({ flats: 22, lines: 1 });
await mkdir(directory, { recursive: true });
await symlink(house.lines[0]?.path ?? "", port);
await writeFile(list, house.list);
console.log(`24 meters answer at 9600 baud on ${port}; their list is ${list}`);
await Promise.race([once(process, "SIGINT"), once(process, "SIGTERM")]);
await rm(port);
await house.stop();
