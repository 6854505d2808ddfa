/**
 * Lets a home on another network join a street. A member invites it, and it connects to that member once as a
 * visitor.
 */

import type { MemberId } from "../core/membership/address.ts";
import type { Pass } from "../core/membership/pass.ts";
import type { ConsentNeed } from "../core/membership/recordOffer.ts";
import type { RequestHandler, RosterEntry } from "./transport.ts";

/** The parameters of a new invitation. */
export type InvitationRequest = {
  readonly name: string;
  /** The member whose gateway the invited one replaces. The home keeps its name and its account. */
  readonly replaces?: MemberId;
  readonly validSeconds: number;
  /**
   * The addresses at which this gateway is reachable from outside. If the list is empty, the gateway uses
   * those that it knows, and automatic connections if they are on.
   */
  readonly addresses: readonly string[];
};

/** A newly created invitation. No gateway stores its invitation code. */
export type CreatedInvitation = {
  readonly name: string;
  readonly microgridId: string;
  readonly code: string;
  /** The expiry time in ISO 8601. */
  readonly validUntil: string;
  readonly ways: readonly string[];
};

/** A gateway whose admission is signed and which has received the genesis. */
export type Joined = {
  readonly name: string;
  readonly microgridId: string;
  readonly through: InviterConnection["through"];
};

/** The invitation operations. Every failure has an error code, a reason and a next step. */
export interface Invitations {
  /** Creates an invitation. It invalidates any earlier invitation from this gateway for the same name. */
  invite(
    order: InvitationRequest,
    sealedAdminKey: Uint8Array,
    passphrase: string,
  ): Promise<CreatedInvitation>;
  /**
   * Joins a street with an invitation code, as the user typed it.
   *
   * @param addresses addresses to dial instead of those in the code
   * @param needsConsent whether the household must first accept the street's terms for records
   * @param isAutomatic true if the household has agreed to turn on automatic connections
   */
  join(
    code: string,
    addresses?: readonly string[],
    needsConsent?: ConsentNeed,
    isAutomatic?: boolean,
  ): Promise<Joined>;
}

/** An open connection to the inviter. */
export type InviterConnection = {
  readonly inviter: string;
  readonly address: string;
  readonly through: "door" | "relay" | "automatic";
  /** The inviter's response to the first request. */
  readonly answer: Uint8Array;
  /** Sends another request. Returns null if there is no response. */
  ask(request: Uint8Array): Promise<Uint8Array | null>;
  end(): Promise<void>;
};

/** The address that a visitor dials, and the key that it uses. */
export type InviterDialPlan = {
  /** The invitation's Ed25519 seed. */
  readonly secretKey: Uint8Array;
  /** A multiaddress, or `AUTOMATIC_ROUTE`. */
  readonly address: string;
  readonly isInviter: (peerId: string) => boolean;
  readonly request: Uint8Array;
  /** Ends the attempt early. */
  readonly signal?: AbortSignal;
};

/**
 * Dials one address. The result is `turned-away` if a gateway or relay responds but does not know the key.
 */
export type DialInviter = (
  plan: InviterDialPlan,
) => Promise<InviterConnection | "turned-away" | "unreachable">;

/** Carries a member's own pass from its inviter to its relays. */
export interface PassChannel {
  /** Asks a connected neighbour for this gateway's pass. Returns the untrusted response, or null if there is none. */
  fetch(peerId: string): Promise<Uint8Array | null>;
  /** Presents a pass to the relay at `address`. */
  present(address: string, pass: Pass): Promise<"accepted" | "turned-away" | "unreachable">;
}

/** Admits and serves the visitors of a running gateway. */
export interface VisitorAccess {
  /**
   * Sets the passes of the visitors to let in from now on, and of the members that were admitted by
   * invitation. All of them are submitted to the relays.
   */
  expect(passes: readonly Pass[]): void;
  /** Sets the secrets under which invited gateways can find this one through automatic connections from now on. */
  listenUnder(secrets: readonly Uint8Array[]): void;
  /** Sets the handler for visitors' requests. With null, they are refused. */
  serve(handler: RequestHandler | null): void;
  /** Returns false if the transport cannot use the entry's peer id or one of its addresses. */
  isDialable(entry: RosterEntry): boolean;
}
