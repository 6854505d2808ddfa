/** A real gateway that sees a host name, a package and a `/run` of its own, as an installed one does. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { REPORTS_URL_FILE } from "../../../agent/adapters/systemd/reportsUrl.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";

/** The data directory is in memory, so that the rig can fill it. Its size leaves the agent the space that it needs. */
const ENTER = `root=$1 name=$2 data=$3; shift 3
hostname "$name"
mount -t overlay overlay -o "lowerdir=$root/usr/lib:/usr/lib" /usr/lib
mount --bind "$root/run" /run
cp -a "$data" "$root/data"
mount -t tmpfs -o size=512m tmpfs "$data"
cp -a "$root/data/." "$data"
exec "$@"`;

export class Gateway {
  readonly name: string;
  readonly process: EdsoProcess;
  /** The folder that stands for the gateway's `/`. */
  readonly root: string;
  readonly #data: string;

  /** Starts it. `url` is null for a package without an address. */
  constructor({ program, name, data, url, inside, directory, certificate }) {
    this.name = name;
    this.root = join(directory, name);
    this.#data = data;
    for (const folder of ["usr/lib/edso", "run/edso", "run/edso-update"])
      mkdirSync(join(this.root, folder), { recursive: true });
    if (url !== null) writeFileSync(join(this.root, REPORTS_URL_FILE), `${url}\n`);

    const own = ["unshare", "--mount", "--uts", "sh", "-ec", ENTER, "sh", this.root, name, data];
    const unit = readFileSync(join(import.meta.dirname, "../../../systemd/edso.service"), "utf8");
    const ofUnit = /^Environment=(.*)/m
      .exec(unit)[1]
      .split(" ")
      .map((pair) => pair.split("="));
    this.process = new EdsoProcess(["start", "--no-page", "--data", data], {
      command: [...inside, ...own, process.execPath, program],
      settings: {
        ...Object.fromEntries(ofUnit),
        EDSO_CLOCK_TRUST: "assume",
        RUNTIME_DIRECTORY: "/run/edso",
        NODE_EXTRA_CA_CERTS: url === null ? "" : certificate,
      },
    });
  }

  /** The data directory, as this process sees it. */
  get data(): string {
    return `/proc/${this.process.pid}/root${this.#data}`;
  }

  /** Returns a figure of /proc/PID/status in MiB. */
  mib(field: string): number {
    return (
      Number(
        new RegExp(`${field}:\\s*(\\d+)`).exec(readFileSync(`/proc/${this.process.pid}/status`, "utf8"))[1],
      ) / 1024
    );
  }

  events(name: string) {
    return this.process.events.filter(({ event }) => event === name);
  }
}
