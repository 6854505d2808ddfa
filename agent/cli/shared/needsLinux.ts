/** Refuses the commands that cannot work on this computer's operating system. */
import { AppError } from "../../app/failures/appError.ts";

/** These use systemd or the devices of Linux. */
const OF_LINUX = ["board", "logs", "selftest", "update"];
/** These create or run a gateway, whose private keys and socket need the file modes that Windows lacks. */
const OF_UNIX = ["demo", "doctor", "init", "page", "relay", "restore", "site", "start"];

/** @throws AppError `CLI_NEEDS_LINUX` */
export function assertRunsHere(command: string): void {
  const { platform } = process;
  if (
    (platform !== "linux" && OF_LINUX.includes(command)) ||
    (platform === "win32" && OF_UNIX.includes(command))
  )
    throw new AppError("CLI_NEEDS_LINUX", { why: `\`edso ${command}\` cannot run on this operating system` });
}
