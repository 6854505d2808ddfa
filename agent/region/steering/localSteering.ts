/** Offers the service's side of steering to a login, for the routes and for signers in the same process. */
import { toHex } from "../../core/bytes.ts";
import { type Login, type Region, streetIdText } from "../region.ts";
import { candidatesOf } from "./candidates.ts";
import { encodeDeployable } from "./deployable.ts";
import { deploymentOf, openDeployment } from "./deployments.ts";
import { publishedKeys } from "./publishedKeys.ts";
import { byStreet, selectedStreets } from "./selectedStreets.ts";
import { type Answer, type Request, type SteeringService, toBase64 } from "./signingApi.ts";
import { type EntryRow, entryOf, positionOf, signingFacts } from "./storedQueue.ts";
import { storeSubmissions, storeTransactions } from "./storeSigned.ts";
import { queueOf } from "./streetQueue.ts";

export function localSteering(region: Region, login: Login): SteeringService {
  return {
    candidates: (request) => candidatesOf(region, login, request),
    open: (request) => openDeployment(region, login, request),
    submit: (id, request) => storeSubmissions(region, login, id, request),
    undeployed: (request) => undeployedOf(region, login, request),
    deploy: (request) => storeTransactions(region, login, request),
    deployment: (id) => deploymentOf(region, login, id),
  };
}

/** Lists what waits for the GridAdmin's signature. */
async function undeployedOf(
  { database, now }: Region,
  login: Login,
  request: Request<"undeployed">,
): Promise<Answer<"undeployed">> {
  const { streets, next } = await selectedStreets(database, login, request, true);
  const open = byStreet(
    await database.query<EntryRow>(
      "select * from deployment_street where street_id = any($1::bigint[]) and is_open order by place",
      [streets.map(({ street_id }) => street_id)],
    ),
  );
  const published = await publishedKeys(database);
  const waiting = streets.flatMap((row) => {
    const { undeployed, nextSequence } = queueOf(
      (open.get(row.street_id) ?? []).map(entryOf),
      positionOf(row),
      now(),
    );
    if (undeployed.length === 0) return [];
    const unknown = row.stated_by === null ? ("no-upload" as const) : null;
    return {
      street: streetIdText(row.street_id),
      name: row.name,
      sequence: nextSequence,
      obstacle: row.forked_at_height === null ? unknown : ("forked" as const),
      genesis: toBase64(row.genesis),
      ...signingFacts(positionOf(row), published),
      regulatorKey: toHex(positionOf(row).regulatorKey),
      supplierKeys: undeployed.flatMap(({ kind, signerKey }) => (kind === "deficit" ? toHex(signerKey) : [])),
      entries: undeployed.map(({ deployment, kind, content }) => ({
        deployment,
        kind,
        content: toBase64(encodeDeployable(content)),
      })),
    };
  });
  return { streets: waiting, next };
}
