/**
 * Publishes this home's display name and collects those of the other homes.
 *
 * @source docs/reference/protocol/display-names.md
 */

import type { DisplayNames } from "../../core/membership/displayName.ts";
import {
  displayNameSignBytes,
  encodeDisplayNameRecords,
  MAX_DISPLAY_NAME_COUNTER,
  MAX_DISPLAY_NAME_RECORDS_BYTES,
  readDisplayNameRecords,
  validateDisplayNameRecord,
} from "../../core/wire/displayNameRecords.ts";
import type { DisplayNameStore } from "../../ports/displayNameStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Transport } from "../../ports/transport.ts";
import { type MemberRecordModules, MemberRecordSharing, type RecordKind } from "./memberRecordSharing.ts";

/** The dependencies of {@link DisplayNameSharing}. */
export type DisplayNameModules = MemberRecordModules & {
  readonly displayNameStore?: DisplayNameStore | undefined;
  readonly transport: Pick<Transport, "displayNameChannel">;
  readonly logger: Logger;
};

type Name = { readonly displayName: string };

/** Keeps the street's display names current. Its failures are logged, and never stop the agent. */
export class DisplayNameSharing {
  readonly #modules: DisplayNameModules;
  #sharing: MemberRecordSharing<Name> | null = null;

  constructor(modules: DisplayNameModules) {
    this.#modules = modules;
  }

  /** Returns the display names of the current members. Pass them to `shownName`. */
  all(): DisplayNames {
    const named = this.#modules.members().flatMap(({ id, name }) => {
      const displayName = this.#sharing?.of(id)?.displayName;
      return displayName ? [[name, displayName] as const] : [];
    });
    return Object.fromEntries(named);
  }

  start(): void {
    const { displayNameStore: store } = this.#modules;
    if (store === undefined) return;
    this.#sharing = new MemberRecordSharing(this.#recordKind(store), this.#modules);
    this.#sharing.start();
  }

  async stop(): Promise<void> {
    await this.#sharing?.stop();
  }

  #recordKind(store: DisplayNameStore): RecordKind<Name> {
    const { transport, logger } = this.#modules;
    return {
      origin: "names",
      channel: transport.displayNameChannel,
      maxBytes: MAX_DISPLAY_NAME_RECORDS_BYTES,
      maxCounter: MAX_DISPLAY_NAME_COUNTER,
      encode: encodeDisplayNameRecords,
      read: readDisplayNameRecords,
      signBytes: displayNameSignBytes,
      validate: validateDisplayNameRecord,
      next: (last) => {
        const displayName = store.own();
        // Without a choice, as after a restore, the name that the street knows remains.
        return displayName === null || displayName === (last?.displayName ?? "") ? null : { displayName };
      },
      stored: () => store.records(),
      keep: (records) => store.keep(records, this.all()),
      onFailure: (error) => logger.warn("display-names.failed", { reason: String(error) }),
    };
  }
}
