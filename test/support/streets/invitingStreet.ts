/**
 * A street of one home that invites others, with real files, keys and ledger rules. Connections are in memory, and the
 * test decides when a block is committed.
 */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { generateKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { addressFile } from "../../../agent/adapters/transport/addressFile.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import { GatewayVisitorAccess } from "../../../agent/adapters/transport/visits/gatewayVisitorAccess.ts";
import type { JoiningHome } from "../../../agent/api/joining.ts";
import { foundingOf } from "../../../agent/app/founding/founding.ts";
import { InvitationService } from "../../../agent/app/founding/invitations/invitationService.ts";
import { type InviteOptions, invite } from "../../../agent/app/founding/invitations/invite.ts";
import type { JoinOptions } from "../../../agent/app/founding/invitations/joinStreet.ts";
import { genesisPath, type OwnGateway } from "../../../agent/app/founding/ownGateway.ts";
import { memberHousehold } from "../../../agent/app/founding/preconditions.ts";
import { addRelays } from "../../../agent/config/settings/addRelays.ts";
import { loadReach } from "../../../agent/config/settings/partialLoad.ts";
import { setAutomatic } from "../../../agent/config/settings/setAutomatic.ts";
import { equalBytes } from "../../../agent/core/bytes.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { contextOfNext, type LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { successionsOf } from "../../../agent/core/ledger/state/successions.ts";
import type { SignedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { transactionOrder } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { Majority } from "../../../agent/core/membership/constitution.ts";
import { AUTOMATIC_ROUTE, visitSecret } from "../../../agent/core/membership/invitationCode.ts";
import type { Height } from "../../../agent/core/units.ts";
import type { DialInviter } from "../../../agent/ports/invitations.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import type { RequestHandler } from "../../../agent/ports/transport.ts";
import { ChangeQueue } from "../../../agent/services/changes/changeQueue.ts";
import { type TransactionPool, transactionPool } from "../../../agent/services/pools/transactionPool.ts";
import { changesApi } from "../../../agent/services/views/changesApi.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { FakeClock } from "../fakes/fakeClock.ts";
import { memoryChanges } from "../fakes/memoryChanges.ts";
import { ChainBuilder } from "../ledger/chainBuilder.ts";
import { identityOf } from "../storage/realDisk.ts";
import { Board, type InitOptions, initGateway, optionsOf } from "../web/foundingStreet.ts";
import { secretKeyOf } from "./memoryStreet.ts";

export const VALID_SECONDS = 3_600;
export const RELAY =
  "/dns4/relay.example.org/tcp/4001/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA";
export const ADDRESSES = Uint8Array.of(0x80);
export const ADMIN = { ...generateKeys(), ledger: secretKeyOf("grid-admin") };

/** Runs `use` with a street that accepts invited gateways. `changed` may alter the original genesis file. */
export function withInvitingStreet(
  use: (street: InvitingStreet) => Promise<void>,
  changed = (genesis: Uint8Array) => genesis,
  share?: Majority,
): Promise<void> {
  return withTemporaryDirectory(async (parent) => {
    const options = optionsOf(await initGateway(parent, "anna"), new Board());
    const drawAdmin = () => ({ identity: identityOf(ADMIN), seal: async () => new Uint8Array(1) });
    await foundingOf({ ...options, drawAdmin }).createStreet(
      { microgridId: "lindenweg", mode: "islanded", mayBeAlone: true, share },
      "",
    );
    const path = genesisPath(options.gateway.dataDirectory);
    await writeFile(path, changed(Uint8Array.from(await readFile(path))));
    const street = new InvitingStreet(
      parent,
      options.gateway,
      (await memberHousehold(options.gateway)).street,
    );
    await street.restart();
    await use(street).finally(() => street.stop());
  });
}

export class InvitingStreet {
  readonly clock = new FakeClock();
  readonly gateway: OwnGateway;
  readonly #parent: string;
  readonly #chain: ChainBuilder;
  readonly #changeStore = memoryChanges();
  readonly #blocks: Uint8Array[] = [];
  #onHeight = (_: Height) => {};
  readonly onHeight = (listener: (at: Height) => void) => {
    this.#onHeight = listener;
    return () => {};
  };
  #pool!: TransactionPool;
  changes!: ChangeQueue;
  /** The secrets under which the gateway can be found through automatic connections. */
  listening: readonly Uint8Array[] = [];
  #handler: RequestHandler | null = null;
  #desk: InvitationService | null = null;

  constructor(parent: string, gateway: OwnGateway, context: LedgerContext) {
    this.#parent = parent;
    this.gateway = gateway;
    this.#chain = new ChainBuilder(context);
  }

  get state() {
    return this.#chain.state;
  }

  get next(): LedgerContext {
    return contextOfNext(this.#chain.context, this.state);
  }

  /** Restarts the gateway. Its pool is lost, as after a power cut. */
  async restart(): Promise<void> {
    await this.stop();
    await this.#startQueue();
    const { dataDirectory } = this.gateway;
    const modules = { clock: this.clock, logger: eventLog() };
    const reception = new GatewayVisitorAccess([], modules);
    reception.serve = (handler) => {
      this.#handler = handler;
    };
    reception.listenUnder = (secrets) => {
      this.listening = secrets;
    };
    const genesis = Uint8Array.from(await readFile(genesisPath(dataDirectory)));
    this.#desk = new InvitationService({
      ...modules,
      dataDirectory,
      reception,
      ledger: this,
      changes: this.changes,
      listChanges: changesApi({
        standstill: () => null,
        changes: this.changes,
        ledger: this,
        clock: this.clock,
        releases: { isReadable: () => true },
      }).settledList,
      papers: async () => ({ genesis, addresses: ADDRESSES, relays: [RELAY] }),
    });
    await this.#desk.start();
  }

  async stop(): Promise<void> {
    await this.#desk?.stop();
    await this.changes?.stop();
  }

  async #startQueue(): Promise<void> {
    this.#pool = transactionPool(this.#chain.context, () => 0);
    this.changes = new ChangeQueue({
      ledger: this,
      enrolled: this.#chain.context.roster.members[0]!,
      clock: this.clock,
      logger: eventLog(),
      publish: () => {},
      changeStore: this.#changeStore,
      transactionPool: this.#pool,
      store: { block: async (at) => ({ block: this.#blocks[at - 1] }) as StoredBlock },
      releases: { isReadable: () => true } as never,
    });
    await this.changes.start();
  }

  /** Commits the next block, with the transactions that the invitation service has submitted and with `others`. */
  async commit(...others: readonly SignedTransaction[]): Promise<void> {
    const own = this.#pool
      .next(this.state)
      .filter((one) => !others.some((other) => transactionOrder(one, other) === 0));
    const { state, block } = this.#chain.assembleOf([[]], 0, [...own, ...others].sort(transactionOrder));
    this.#chain.state = state;
    this.#blocks.push(encodeBlock(block));
    this.#pool.forgetSettled(state);
    this.#onHeight(state.height);
    await this.changes.settled();
  }

  async joining(): Promise<readonly JoiningHome[]> {
    return (await this.#desk?.joining())?.homes ?? [];
  }

  /** Creates an invitation and returns its code. */
  async invite(
    name: string,
    changed: Partial<InviteOptions> = {},
    replaces?: MemberId,
    addresses: readonly string[] = [],
  ): Promise<string> {
    const options: InviteOptions = {
      gateway: this.gateway,
      clock: this.clock,
      peerIdOf,
      openAdminSecret: async () => Uint8Array.from(ADMIN.ledger),
      memberNames: async () => this.next.roster.members.map((member) => member.name),
      gridAdminLine: async () => successionsOf(this.state)["grid-admin"].line,
      isAutomatic: () => false,
      relays: () => [RELAY],
      openedPort: async () => null,
      addressStore: addressFile(join(this.#parent, "none")),
      ...changed,
    };
    return (
      await invite(
        options,
        { name, ...(replaces && { replaces }), validSeconds: VALID_SECONDS, addresses },
        new Uint8Array(),
        "",
      )
    ).code;
  }

  /** Returns a gateway that waits for a street. */
  async home(name: string, household: InitOptions = {}): Promise<JoinOptions> {
    const directory = await initGateway(this.#parent, name, household);
    return {
      gateway: optionsOf(directory, new Board()).gateway,
      clock: this.clock,
      callInviter: this.#call,
      addressStore: addressFile(join(directory, "addresses.cbor")),
      addRelays: (relays) => addRelays(join(directory, "edso.yaml"), relays),
      isAutomatic: () => loadReach(join(directory, "edso.yaml"), {}).autoConnect,
      turnOnAutomatic: () => setAutomatic(join(directory, "edso.yaml"), true),
    };
  }

  /** Sends a request to the inviting gateway, as the peer with this id. */
  async ask(peerId: string, bytes: Uint8Array): Promise<Uint8Array | null> {
    return (await this.#handler?.({ peerId, bytes })) ?? null;
  }

  readonly #call: DialInviter = async ({ secretKey, address, request }) => {
    const isAutomatic = address === AUTOMATIC_ROUTE;
    if (isAutomatic) await this.joining();
    if (isAutomatic && !this.listening.some((one) => equalBytes(one, visitSecret(secretKey))))
      return "unreachable";
    const ask = (bytes: Uint8Array) => this.ask(peerIdOf(secretKey), bytes);
    const answer = await ask(request);
    const { peerId: inviter } = await this.gateway.identity();
    return answer === null
      ? "unreachable"
      : { inviter, address, through: isAutomatic ? "automatic" : "door", answer, ask, end: async () => {} };
  };
}
