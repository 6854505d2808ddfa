/**
 * The founder's side of a confirmation. It proves to a neighbour that it knows the neighbour's setup code,
 * and obtains the neighbour's enrolment for the street.
 */

import { equalBytes } from "../../core/bytes.ts";
import { decode, encode } from "../../core/codec.ts";
import { SCALAR_RANDOM_BYTES } from "../../core/membership/cpace.ts";
import {
  type Enrolment,
  enrolledMember,
  enrolment,
  MAX_ENROLMENT_BYTES,
  validateEnrolment,
} from "../../core/membership/enrolment.ts";
import {
  beginRun,
  encodeHello,
  type Founder,
  founderData,
  ID_BYTES,
  keysOf,
  type NoteKind,
  openNote,
  readNote,
  writeNote,
} from "../../core/membership/pairing.ts";
import { cborRecordOffer, type RecordOffer } from "../../core/membership/recordOffer.ts";
import type { ShortCode } from "../../core/membership/shortCode.ts";
import type { Verify } from "../../core/signature.ts";
import type { SeenGateway } from "../../ports/neighbourhood.ts";
import { askNeighbour, malformed, type NeighbourAddress } from "./askNeighbour.ts";
import { FoundingError } from "./foundingError.ts";
import type { Home } from "./foundingFiles.ts";
import type { OwnGateway } from "./ownGateway.ts";
import type { StreetRefusal } from "./wire.ts";

/** The founder, the neighbour and the setup code of one confirmation. */
export type Confirmation = {
  readonly founder: Founder;
  readonly neighbour: SeenGateway;
  readonly code: ShortCode;
};

const NOTHING = new Uint8Array();

/**
 * Proves the setup code to a neighbour, and returns the neighbour with its enrolment for the street.
 *
 * @throws FoundingError `FOUNDING_CODE_WRONG`, `FOUNDING_DOOR_CLOSED`, `FOUNDING_REFUSED`,
 *   `FOUNDING_UNREACHABLE`, `FOUNDING_MALFORMED`
 */
export async function proveCode(confirmation: Confirmation, gateway: OwnGateway): Promise<Home> {
  const { founder, neighbour, code } = confirmation;
  const sessionId = gateway.drawBytes(ID_BYTES);
  const { scalar, share } = beginRun(code, sessionId, gateway.drawBytes(SCALAR_RANDOM_BYTES));
  const heard = await ask(neighbour, "hello", encodeHello({ sessionId, share }));
  const keys = keysOf({ sessionId, scalar, heard, founder: share, neighbour: heard });
  if (keys === null) throw malformed(neighbour, "its key exchange value is invalid");

  const proof = writeNote("code known", keys.proof, sessionId, founderData(founder), gateway.drawBytes);
  const body = await ask(neighbour, "code", proof);
  const content = validateResponse(neighbour, body, { kind: "enrolled", key: keys.notes, id: sessionId });
  const enrolled = validateNeighbourEnrolment(neighbour, content, founder.microgridId, gateway.verify);
  const { host, port } = neighbour;
  return { enrolment: enrolled, key: keys.notes, host, port, hasGenesis: false };
}

/**
 * Asks a confirmed home for a fresh enrolment, and returns the updated home.
 *
 * @throws FoundingError the same codes as {@link proveCode}, and `FOUNDING_LEFT` if another founder has
 *   confirmed the home since
 */
export async function renewHome(home: Home, gateway: OwnGateway): Promise<Home> {
  const { body } = home.enrolment;
  const id = gateway.drawBytes(ID_BYTES);
  const address = { ...home, name: body.name };
  const answered = await ask(address, "renew", writeNote("renew", home.key, id, NOTHING, gateway.drawBytes));
  const content = validateResponse(home, answered, { kind: "renewed", key: home.key, id });
  const enrolled = validateNeighbourEnrolment(home, content, body.microgridId, gateway.verify);
  if (enrolledMember(enrolled.body) !== enrolledMember(body)) throw malformed(home, "its key has changed");
  return { ...home, enrolment: enrolled };
}

/**
 * Sends the genesis to a confirmed home, and returns the updated home once it has stored the genesis durably.
 *
 * @param genesis the contents of `genesis.cbor`
 * @throws FoundingError the same codes as {@link renewHome}
 */
export async function sendGenesis(home: Home, genesis: Uint8Array, gateway: OwnGateway): Promise<Home> {
  const id = gateway.drawBytes(ID_BYTES);
  const address = { ...home, name: home.enrolment.body.name };
  const answered = await ask(
    address,
    "genesis",
    writeNote("genesis", home.key, id, genesis, gateway.drawBytes),
  );
  validateResponse(home, answered, { kind: "genesis kept", key: home.key, id });
  return { ...home, hasGenesis: true };
}

/**
 * Shows a home the street's terms for records, and returns true if its household has accepted them.
 *
 * @throws FoundingError the same codes as {@link renewHome}
 */
export async function sendTerms(home: Home, offer: RecordOffer, gateway: OwnGateway): Promise<boolean> {
  const id = gateway.drawBytes(ID_BYTES);
  const note = writeNote("terms", home.key, id, encode(cborRecordOffer(offer)), gateway.drawBytes);
  const answered = await askNeighbour(home, "terms", note);
  if (answered.kind === "refused")
    throw refused(home.enrolment.body.name, answered.refusal, answered.seconds);
  const seen = validateResponse(home, answered.body, { kind: "terms seen", key: home.key, id });
  return equalBytes(seen, encode(true));
}

type Expected = { readonly kind: NoteKind; readonly key: Uint8Array; readonly id: Uint8Array };

function validateResponse(
  address: NeighbourAddress,
  body: Uint8Array,
  { kind, key, id }: Expected,
): Uint8Array {
  const note = readNote(body, MAX_ENROLMENT_BYTES);
  if (note.kind !== "accept" || !equalBytes(note.value.id, id))
    throw malformed(address, "its response is invalid");
  const verdict = openNote(note.value, kind, key);
  if (verdict.kind !== "accept") throw malformed(address, "its proof is invalid");
  return verdict.value;
}

function validateNeighbourEnrolment(
  address: NeighbourAddress,
  encoded: Uint8Array,
  microgridId: string,
  verify: Verify,
): Enrolment {
  const read = decode(encoded, enrolment, MAX_ENROLMENT_BYTES);
  const verdict = read.kind === "accept" ? validateEnrolment(read.value, verify) : read;
  if (verdict.kind !== "accept") throw malformed(address, `its enrolment was rejected (${verdict.code})`);
  if (verdict.value.body.microgridId !== microgridId)
    throw malformed(address, "its enrolment is for a different street");
  return verdict.value;
}

async function ask(
  address: NeighbourAddress & { readonly name: string },
  question: string,
  body: Uint8Array,
): Promise<Uint8Array> {
  const answered = await askNeighbour(address, question, body);
  if (answered.kind === "answered") return answered.body;
  throw refused(address.name, answered.refusal, answered.seconds);
}

function refused(name: string, refusal: StreetRefusal, seconds: number): FoundingError {
  const later = `wait ${seconds} seconds, then check the setup code on ${name} and try again`;
  switch (refusal) {
    case "CODE_WRONG":
      return new FoundingError(
        "FOUNDING_CODE_WRONG",
        `this is not the setup code of ${name}`,
        seconds > 0
          ? later
          : `check the setup code on ${name}; it is shown in the setup wizard, in status.txt and by \`edso street code\``,
      );
    case "DOOR_CLOSED":
      return new FoundingError(
        "FOUNDING_DOOR_CLOSED",
        `${name} has received too many incorrect setup codes`,
        later,
      );
    case "BUSY":
      return new FoundingError(
        "FOUNDING_DOOR_CLOSED",
        `${name} is handling too many requests at once`,
        later,
      );
    case "NOT_YOURS":
      return new FoundingError(
        "FOUNDING_LEFT",
        `${name} has since been confirmed by another gateway`,
        `confirm ${name} again with its setup code, or let the other gateway create the street`,
      );
    default:
      return new FoundingError("FOUNDING_REFUSED", `${name} ${WHY[refusal]}`, NEXT[refusal]);
  }
}

type Plain = Exclude<StreetRefusal, "CODE_WRONG" | "DOOR_CLOSED" | "BUSY" | "NOT_YOURS">;

const WHY: Readonly<Record<Plain, string>> = {
  MALFORMED: "did not understand the request, or the pairing timed out",
  STRANGER: "considers this gateway to be outside its LAN",
  NO_HOUSEHOLD: "has no meters yet",
  IN_STREET: "already belongs to a street",
  FOUNDS_ITSELF: "has confirmed neighbours of its own and is about to create a street",
  GENESIS_REFUSED: "rejected the genesis",
};

const NEXT: Readonly<Record<Plain, string>> = {
  MALFORMED: "try again, and compare `edso --version` on both gateways",
  STRANGER: "connect both gateways to the same router",
  NO_HOUSEHOLD: "set up that gateway first, with the setup wizard or `edso init`",
  IN_STREET: "leave it in that street, or run `edso reset` on that gateway to start again",
  FOUNDS_ITSELF:
    "create the street on that gateway, or run `edso street forget` there and confirm it again here",
  GENESIS_REFUSED: "confirm it again with its setup code, and compare `edso --version` on both gateways",
};
