/** The operations that only the web UI offers. They are called as its routes call them. */
import { nameSpareKey } from "../../../agent/app/admin/succession.ts";
import { planApproval } from "../../../agent/app/meters/approveMeters.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { encode } from "../../../agent/core/codec.ts";
import { isAgentError } from "../../../agent/core/errors.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { cborEnrolment, enrolmentSignBytes } from "../../../agent/core/membership/enrolment.ts";
import { ADDRESS, enrolmentNamed, identityNamed, writeReplacement } from "./homes.ts";
import { type Told, toldBy } from "./model.ts";
import type { User } from "./operations.ts";

export async function approveMeter(user: User): Promise<Told | null> {
  const { street, gateway, draw } = user;
  const guest = await anyGuest(user);
  if (guest === undefined) return null;
  const former = enrolmentNamed(guest.name).body;
  const serial = `roof${draw.unused()}`;
  const body = {
    ...former,
    meters: [...former.meters, { serial, role: "generation", fuel: "solar" } as const],
  };
  const signature = await identityNamed(guest.name).sign(enrolmentSignBytes(body));
  const access = { agent: () => gateway.api, street: async () => street.memory.context };
  const approve = async () =>
    (await planApproval(access, encode(cborEnrolment({ body, signature })))).commit(
      identityNamed("grid-admin"),
    );
  return toldOf(approve(), `meter ${serial}`);
}

export async function replaceGateway(user: User): Promise<Told | null> {
  const { street, gateway, draw } = user;
  const guest = await anyGuest(user);
  if (guest === undefined) return null;
  const { name, address } = guest;
  const code = await gateway.invite({
    name,
    replaces: address as MemberId,
    addresses: [ADDRESS],
    validSeconds: 86_400,
  });
  const keysName = `replacement${draw.unused()}`;
  const directory = await writeReplacement(street.root, name, keysName);
  const joined = await gateway.edso(`street join ${code}`, directory);
  return toldBy(joined, `gateway ${identityNamed(keysName).peerId}`);
}

export function nameSpare({ street, gateway, draw }: User): Promise<Told> {
  const { publicKey } = identityNamed(`spare${draw.unused()}`);
  const own = { agent: gateway.api, context: street.memory.context };
  const labels = ["grid-admin", "regulator"].map((role) => `successor ${role} ${toHex(publicKey)}`);
  return toldOf(nameSpareKey(own, identityNamed("grid-admin"), publicKey), ...labels);
}

/** Chooses a guest, because the rig cannot give a running gateway another meter or key. */
async function anyGuest({ gateway, draw }: User) {
  return draw.one((await gateway.api.charter()).members.filter(({ name }) => name.startsWith("guest")));
}

async function toldOf(operation: Promise<void>, ...labels: readonly string[]): Promise<Told> {
  try {
    await operation;
    return { labels, error: null };
  } catch (error) {
    if (!isAgentError(error)) throw error;
    return { labels, error: String(error.detail.apiCode ?? error.code) };
  }
}
