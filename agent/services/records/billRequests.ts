/** Sends the signed requests for a bill, a list or a status, and opens their responses. */

import type { MemberId } from "../../core/membership/address.ts";
import {
  type BillsRequest,
  readForm,
  requestSignBytes,
  responseSignBytes,
  unwrapResponse,
} from "../../core/records/billDelivery.ts";
import {
  STATUS_REQUEST,
  TREASURER_STATUS,
  type TreasurerStatus,
} from "../../core/records/treasurerStatus.ts";
import { wrappingKeyOf } from "../../core/sealing.ts";
import type { BillServer } from "./billServer.ts";
import { askGateway, type PeerModules } from "./peerRequests.ts";
import type { RecordsContext } from "./recordsContext.ts";

export type RequestModules = PeerModules &
  Pick<RecordsContext, "signer" | "drawNonce" | "refusals"> & { readonly server: Pick<BillServer, "answer"> };

/** Returns the content of a response that the gateway has signed, or the code of a refusal. */
export async function askForBills(
  modules: RequestModules,
  gateway: MemberId,
  asked: Pick<BillsRequest, "bill" | "stored">,
): Promise<Uint8Array | string> {
  const { self, ledger, signer, drawNonce, server, refusals } = modules;
  const { roster, voters } = ledger.next;
  const secret = drawNonce();
  const request = { member: self, replyKey: wrappingKeyOf(secret), ...asked };
  const signature = await signer.sign(requestSignBytes(roster.chainId, request));
  const question = { kind: "bills", request, signature } as const;
  const answer = await (gateway === self ? server.answer(question) : askGateway(modules, gateway, question));
  if (answer.kind === "refused") return answer.code;
  const key = roster.byId.get(gateway)?.publicKey;
  if (answer.kind !== "bills" || key === undefined) return "BAD_SHAPE";
  if (voters.verify(key, responseSignBytes(roster.chainId, request, answer.wrapped), answer.signature))
    return unwrapResponse(answer.wrapped, request, secret) ?? "BAD_SHAPE";
  refusals.note("BAD_SIGNATURE", "records", gateway);
  return "BAD_SIGNATURE";
}

/** Returns null if the gateway gives no usable response. */
export async function askStatus(modules: RequestModules, gateway: MemberId): Promise<TreasurerStatus | null> {
  const content = await askForBills(modules, gateway, { bill: STATUS_REQUEST, stored: [] });
  return typeof content === "string" ? null : readForm(TREASURER_STATUS, content);
}
