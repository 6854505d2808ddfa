/** The web UI's access to the updater, through systemd/edso-update-request.socket. */
import { existsSync } from "node:fs";
import { connect } from "node:net";
import { basename, join } from "node:path";
import type { UpdateConnection, UpdateOutcome, Updater, UpdateSetup } from "../../ports/updater.ts";
import { updateKeyFiles } from "./updateKeyFiles.ts";
import { resultIn, STATES, textOf, updateReport } from "./updateReport.ts";

const SOCKET = "run/edso-update.sock";
const MAX_ANSWER_CHARACTERS = 16_384;

/** @param root the folder that stands for `/` */
export function socketUpdater(root = "/"): Updater {
  const report = updateReport(join(root, "run/edso-update"), root);
  return {
    setup: async () => (existsSync(join(root, SOCKET)) ? setupIn(root) : null),
    step: async () => {
      if (!(await report.isProved())) return "on-trial";
      return existsSync(join(root, "run/edso-update-request")) ? "preparing" : null;
    },
    last: report.last,
    systemUndone: report.systemUndone,
    open: (source) => open(join(root, SOCKET), source),
  };
}

async function setupIn(root: string): Promise<UpdateSetup> {
  const url =
    /^EDSO_UPDATE_URL=["']?([^"'\s]+)/m.exec(await textOf(join(root, "etc/edso/update.conf")))?.[1] ?? "";
  const host = URL.canParse(url) ? new URL(url).host : null;
  return {
    keys: updateKeyFiles(root).map((path) => basename(path)),
    host,
    isAutomatic:
      host !== null && existsSync(join(root, "etc/systemd/system/timers.target.wants/edso-update.timer")),
  };
}

function open(path: string, source: string): UpdateConnection {
  const socket = connect({ path, allowHalfOpen: true }).setEncoding("utf8");
  let answer = "";
  socket.on("data", (text: string) => {
    answer = `${answer}${text}`.slice(0, MAX_ANSWER_CHARACTERS);
  });
  socket.on("error", () => {}).on("end", () => socket.destroy());
  // The updater restarts the web UI, which must not wait for the updater in turn.
  socket.unref().write(`${source}\n`);
  return {
    write: (bytes) => new Promise((resolve) => socket.write(bytes, () => resolve())),
    end: () => void socket.end(),
    outcome: new Promise((resolve) =>
      socket.once("close", () => resolve(resultIn(answer, [...STATES, "current"]) ?? withoutResult())),
    ),
  };
}

function withoutResult(): UpdateOutcome {
  const at = new Date().toISOString();
  const what = "the updater reported no result";
  return { state: "refused", from: null, to: null, at, code: "UPDATE_ENDED", what, why: null, next: null };
}
