/** How a home joins a street from another network: a member invites it, and it visits that member once. */
import type { Pass } from "../core/membership/pass.ts";
import type { RequestHandler, RosterEntry } from "./transport.ts";

/** Whom the installer invites. */
export type InvitationOrder = {
  readonly name: string;
  readonly validSeconds: number;
  /** Under which this gateway is called from outside; none: what it knows itself. */
  readonly addresses: readonly string[];
};

/** An invitation that was made; no gateway keeps its code. */
export type MadeInvitation = {
  readonly name: string;
  readonly microgridId: string;
  readonly code: string;
  /** ISO 8601. */
  readonly validUntil: string;
  readonly ways: readonly string[];
};

/** A gateway whose admission is signed, and which has its genesis. */
export type Joined = {
  readonly name: string;
  readonly microgridId: string;
  readonly through: Visit["through"];
};

/** Everything that may fail does so with a code, a reason, and what to do next. */
export interface Invitations {
  /** An earlier invitation of this gateway for that name is void afterwards. */
  invite(order: InvitationOrder, sealedAdminKey: Uint8Array, passphrase: string): Promise<MadeInvitation>;
  /** @param code as typed @param addresses to call in place of those that it names */
  join(code: string, addresses?: readonly string[]): Promise<Joined>;
}

/** A line to the inviter. */
export type Visit = {
  readonly inviter: string;
  readonly way: string;
  readonly through: "door" | "relay";
  /** Its answer to the first request. */
  readonly answer: Uint8Array;
  /** @returns null when no answer comes */
  ask(request: Uint8Array): Promise<Uint8Array | null>;
  end(): Promise<void>;
};

/** Whom a visitor calls, and as who. */
export type VisitPlan = {
  /** Ed25519 seed of the invitation. */
  readonly secretKey: Uint8Array;
  readonly way: string;
  readonly isInviter: (peerId: string) => boolean;
  readonly request: Uint8Array;
};

/** Calls by one way; `turned-away` when a gateway or relay is there and does not know that key. */
export type CallInviter = (plan: VisitPlan) => Promise<Visit | "turned-away" | "unreachable">;

/** Where a running gateway meets its visitors. */
export interface Reception {
  /** @param passes of the visitors that are let in from now on, and of those that were admitted; relays are shown all */
  expect(passes: readonly Pass[]): void;
  /** @param handler of what visitors ask; null refuses it */
  serve(handler: RequestHandler | null): void;
  /** @returns false for a PeerId or an address that no transport can read */
  isCallable(entry: RosterEntry): boolean;
}
