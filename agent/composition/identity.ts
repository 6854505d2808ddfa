/** Derives a gateway's public identity and its signing functions from its keys. */
import { openSigner } from "../adapters/signer/fileSigner.ts";
import { type GatewayKeys, recordsPublicKey } from "../adapters/signer/keyFiles.ts";
import { peerIdOf } from "../adapters/transport/peerId.ts";
import { readerOf } from "../core/membership/sealedDirectory.ts";
import { isSecretKey } from "../core/signature.ts";
import type { Identity, PublicIdentity } from "../ports/signer.ts";

export function publicIdentity(keys: GatewayKeys): PublicIdentity {
  return {
    publicKey: openSigner(keys.ledger).publicKey,
    peerId: peerIdOf(keys.transport),
    recordsKey: recordsPublicKey(keys.records),
  };
}

export function identityOf(keys: GatewayKeys): Identity {
  return {
    ...publicIdentity(keys),
    ...readerOf(keys.ledger),
    ...(isSecretKey(keys.transport) && { formerKey: readerOf(keys.transport) }),
    sign: (message) => openSigner(keys.ledger).sign(message),
  };
}
