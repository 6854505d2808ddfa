/** A gateway at which somebody administers the street. It has a data directory, the local API and the command line. */

import { join } from "node:path";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { adoptWaiting } from "../../../agent/app/admin/adoptWaiting.ts";
import { changeFile } from "../../../agent/config/stored/changeFile.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import type { ChangeStore } from "../../../agent/ports/changeStore.ts";
import type { InvitationRequest } from "../../../agent/ports/invitations.ts";
import type { UploadNoticeStore } from "../../../agent/ports/uploadNoticeStore.ts";
import type { StartedAgent } from "../../../agent/services/startAgent.ts";
import { readerTools } from "../../support/accounts/billedStreet.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { stopped } from "../../support/commands/cliStreet.ts";
import { type CliOverrides, type CliRun, edso } from "../../support/commands/cliWorld.ts";
import type { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { identityNamed } from "./homes.ts";
import { Inviter } from "./invitations.ts";

const WITHOUT_JSON =
  /^(books erase|admin upgrade|site import|street (treasurer|recipient|region genesis)|sepa details|books adjust|recover)/;

/** Owns what a gateway runs besides its agent. */
export class AdminGateway {
  readonly name: string;
  readonly directory: string;
  readonly api: LocalApi;
  /** False for a home whose user has only its own password. */
  readonly hasAdminKey: boolean;
  /** Set this to make the power fail around the next write of the changes. After that, nothing is written. */
  powerFailure: "before-write" | "after-write" | "happened" | null = null;
  /** Holds the household's consent across restarts. */
  readonly uploadNotices: UploadNoticeStore = { notices: memoryFile(), choices: memoryFile() };
  readonly #street: MemoryStreet;
  #run: { readonly server: ApiServer; readonly inviter: Inviter } | null = null;

  constructor(street: MemoryStreet, root: string, name: string, hasAdminKey = true) {
    this.#street = street;
    this.name = name;
    this.hasAdminKey = hasAdminKey;
    this.directory = join(root, name);
    this.api = agentClient(join(this.directory, "agent.sock"));
  }

  /** Opens the real file of changes. The clock stands still while it is written. */
  openChanges(): ChangeStore {
    const file = changeFile(this.directory);
    const keep: ChangeStore["keep"] = async (changes) => {
      if (this.powerFailure === null) return file.keep(changes);
      if (this.powerFailure === "after-write") await file.keep(changes);
      this.powerFailure = "happened";
      throw new Error("the power has failed");
    };
    return { ...file, keep: (changes) => this.#street.clock.hold(keep(changes)) };
  }

  async start(agent: StartedAgent): Promise<void> {
    const logger = this.#street.gateway(this.name).log;
    await adoptWaiting(this.directory, agent, [], logger);
    const served = { view: agent.view, lender: { lend: async () => null }, logger };
    this.#run = {
      server: new ApiServer({ socketPath: join(this.directory, "agent.sock") }, served),
      inviter: new Inviter(this.#street, this.directory, agent),
    };
    await this.#run.inviter.service.start();
    await this.#run.server.start();
  }

  /** Creates an invitation as the web UI does. Returns null while the gateway is off. */
  async invite(request: InvitationRequest): Promise<string | null> {
    return (
      (await this.#run?.inviter.open(this.directory).invite(request, new Uint8Array(), ""))?.code ?? null
    );
  }

  async stop(): Promise<void> {
    await this.#run?.inviter.service.stop();
    await this.#run?.server.stop();
    this.#run = null;
  }

  /**
   * Runs a command with `--json` if it has that option. All keys but the gateway's own are the GridAdmin's.
   *
   * @param line the arguments, separated by spaces
   * @param directory the value of `--data`, or null for an offline command
   */
  edso(
    line: string,
    directory: string | null = this.directory,
    overrides: CliOverrides = {},
  ): Promise<CliRun> {
    const admin = async () => identityNamed("grid-admin");
    const json = WITHOUT_JSON.test(line) ? [] : ["--json"];
    const inviter = this.#run?.inviter;
    return edso([...line.split(" "), ...json, ...(directory === null ? [] : ["--data", directory])], {
      agentClient,
      readerTools,
      nowMs: () => this.#street.clock.nowMs(),
      openAdminKey: admin,
      answers: "any passphrase",
      ...(inviter && { openInvitations: async (path) => inviter.open(path) }),
      loadIdentity: async (path) =>
        identityNamed(path === join(this.directory, "keys") ? this.name : "grid-admin"),
      ...(this.#run === null
        ? stopped(this.#street.gateway(this.name).storeDisk, null)
        : { openLedger: () => Promise.reject(new AgentError("STORE_LOCKED")) }),
      verify: this.#street.context.voters.verify,
      ...overrides,
    });
  }

  /** Runs a command that signs as the GridAdmin. */
  sign(line: string, overrides?: CliOverrides): Promise<CliRun> {
    return this.edso(`${line} --admin-keys keys --yes`, this.directory, overrides);
  }
}

function memoryFile(): UploadNoticeStore["choices"] {
  let stored: Uint8Array | null = null;
  return {
    load: async () => stored,
    keep: async (bytes) => {
      stored = bytes;
    },
  };
}
