/** The keys and the data directory of a home. Both follow from its name. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { encode } from "../../../agent/core/codec.ts";
import {
  cborEnrolment,
  type Enrolment,
  enrolmentSignBytes,
} from "../../../agent/core/membership/enrolment.ts";
import type { Identity } from "../../../agent/ports/signer.ts";
import { SOUND_CONFIG, writeConfig } from "../../support/commands/cliWorld.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { identityOf } from "../../support/storage/realDisk.ts";
import { enrolmentOf, secretKeyOf } from "../../support/streets/memoryStreet.ts";

/** An address that invitations accept. Nothing dials it, because the network is in memory. */
export const ADDRESS = "/ip4/127.0.0.1/tcp/4001";
const SITE_CONFIG = `name: dep1
dataDirectory: .
lines:
  - name: a
    port: /dev/ttyUSB0
    meters: []
`;

const identities = new Map<string, Identity>();
const enrolments = new Map<string, Enrolment>();

/** Returns the identity of a home or of `grid-admin`. */
export function identityNamed(name: string): Identity {
  const key = secretKeyOf(name);
  const identity = identities.get(name) ?? identityOf({ ledger: key, transport: key, records: key });
  identities.set(name, identity);
  return identity;
}

/** Returns an enrolment with a real PeerId, which an invitation requires. */
export function enrolmentNamed(name: string, isSite = false): Enrolment {
  const known = enrolments.get(`${name} ${isSite}`);
  if (known !== undefined) return known;
  const { peerId, recordsKey } = identityNamed(name);
  const body = {
    ...enrolmentOf(name).body,
    peerId,
    recordsKey,
    addresses: [ADDRESS],
    ...(isSite && { meters: [] }),
  };
  const enrolment = { body, signature: signMessage(secretKeyOf(name), enrolmentSignBytes(body)) };
  enrolments.set(`${name} ${isSite}`, enrolment);
  return enrolment;
}

/** Writes the data directory of a new gateway for a home, with the keys of `keysName`. Returns the directory. */
export async function writeReplacement(root: string, name: string, keysName: string): Promise<string> {
  const body = { ...enrolmentNamed(keysName).body, name, meters: enrolmentNamed(name).body.meters };
  const signature = signMessage(secretKeyOf(keysName), enrolmentSignBytes(body));
  await writeConfig(join(root, keysName), SOUND_CONFIG.replaceAll("dep1", name));
  await writeFile(join(root, keysName, "enrolment.cbor"), encode(cborEnrolment({ body, signature })));
  return join(root, keysName);
}

/** Writes a home's data directory below `root`, and returns the path of its enrolment. */
export async function writeHome(root: string, name: string, isSite = false): Promise<string> {
  const path = join(root, name, "enrolment.cbor");
  await writeConfig(join(root, name), (isSite ? SITE_CONFIG : SOUND_CONFIG).replaceAll("dep1", name));
  if (isSite) {
    await writeFile(join(root, name, "bill.yaml"), "issuer: Elm House\n");
    await mkdir(join(root, name, "ledger"));
  }
  await writeFile(path, encode(cborEnrolment(enrolmentNamed(name, isSite))));
  return path;
}
