/**
 * Runs many command lines of the program in one process: `node everyCommand.mjs PROGRAM`, asked over IPC. Loading the
 * program takes longest, and Node evaluates a module again under another query: only main.ts, or the whole bundle.
 */
import { pathToFileURL } from "node:url";

const [, , program = ""] = process.argv;
const address = pathToFileURL(program).href;
const write = { stdout: process.stdout.write, stderr: process.stderr.write };
let runs = 0;

process.on("message", async (/** @type {{ args: string[], until: string | null }} */ { args, until }) => {
  let awaited = until;
  const told = { stdout: [Buffer.alloc(0)], stderr: [Buffer.alloc(0)] };
  for (const name of /** @type {const} */ (["stdout", "stderr"])) {
    process[name].write = (chunk, encoding, done) => {
      told[name].push(Buffer.from(chunk));
      // What goes on until Ctrl-C gets one when it has told what is waited for; a second would end this process.
      if (awaited !== null && Buffer.concat(told[name]).includes(awaited)) {
        awaited = null;
        setImmediate(() => process.emit("SIGINT", "SIGINT"));
      }
      (typeof encoding === "function" ? encoding : done)?.();
      return true;
    };
  }
  // Every run listens for readers that go away.
  process.stdout.removeAllListeners("error");
  process.argv = [process.execPath, program, ...args];
  process.exitCode = 0;
  runs += 1;
  const failure = await import(`${address}?${runs}`).then(({ ended }) => ended).then(() => "", String);
  const exit = process.exitCode;
  process.exitCode = 0;
  for (const name of /** @type {const} */ (["stdout", "stderr"])) process[name].write = write[name];
  const bytes = Buffer.concat(told.stdout).toString("base64");
  process.send?.({ exit, bytes, stderr: Buffer.concat(told.stderr).toString() + failure });
});
process.send?.("ready");
