/** The calls of the local API about records; a street without terms refuses each with `RECORDS_NOT_PERMITTED`. */

import { MAX_RECORDS_MESSAGE_BYTES } from "../core/records/message.ts";
import { type Call, toldAs } from "./call.ts";
import { encodedAs } from "./history.ts";
import {
  type AccessView,
  accessView,
  type RecordsOrder,
  type RecordsOrderView,
  type RecordsView,
  recordsOrder,
  recordsOrderView,
  recordsView,
} from "./records.ts";

const records: Call<void, RecordsView> = {
  method: "GET",
  path: "/api/v1/records",
  says: "The own records, who holds them, and the receipts of erasures.",
  asked: { in: "nothing" },
  answer: toldAs(recordsView),
};

const access: Call<void, AccessView> = {
  method: "GET",
  path: "/api/v1/access",
  says: "Who may read the own records, who asks, and who has.",
  asked: { in: "nothing" },
  answer: toldAs(accessView),
};

const orderRecords: Call<RecordsOrder, RecordsOrderView> = {
  method: "POST",
  path: "/api/v1/records/orders",
  says: "Grants, confirms, refuses, revokes, erases or seals.",
  asked: {
    in: "json",
    schema: recordsOrder,
    maxBytes: 1_024,
    refusal: {
      code: "API_BAD_RECORDS_ORDER",
      message: "an order has a kind, and as that needs a reader, a span and untilSeconds",
    },
  },
  answer: toldAs(recordsOrderView),
};

const askDesk: Call<Uint8Array, Uint8Array> = {
  method: "POST",
  path: "/api/v1/records/desk",
  says: "Takes one question of the protocol that readers and holders speak.",
  asked: { in: "cbor", maxBytes: MAX_RECORDS_MESSAGE_BYTES },
  answer: encodedAs("edso.records-answer/1"),
};

export const RECORD_CALLS = { records, access, orderRecords, askDesk };
