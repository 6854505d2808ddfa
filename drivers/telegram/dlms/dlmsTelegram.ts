/**
 * Finds and reads the DLMS/COSEM messages that a meter pushes: in HDLC frames, in M-Bus frames, or without
 * framing.
 *
 * @source docs/reference/telegram-formats.md
 */
import type { MeterKey } from "../../../agent/ports/commissioning.ts";
import type { BegunTelegram, FoundTelegram, Telegram, TelegramFault } from "../telegram.ts";
import { type Data, decodeNotification, NOTIFICATION } from "./axdr.ts";
import { bareStarts } from "./bareMessage.ts";
import { type Envelope, envelopeAt, openEnvelope } from "./ciphering.ts";
import { readFixedList } from "./fixedLists.ts";
import { findFramedMessage } from "./framedMessage.ts";
import { readLabelledList } from "./labelledLists.ts";

/** Returns the first DLMS message in `bytes`, or null if there is none. */
export function findDlms(bytes: Buffer, key: MeterKey | null): FoundTelegram | BegunTelegram | null {
  const message = findFramedMessage(bytes);
  const bare = findBare(bytes.subarray(0, message?.start));
  if (bare !== null || message === null) return bare;
  if (message.end === undefined) return message;
  const { link, start, end, apdu } = message;
  // The 8-bit sum of an M-Bus frame misses one in 256 multiple errors, so it does not count as a check.
  const content = apdu === null ? "checksum" : readMessage(apdu, key, link === "hdlc");
  return { format: "dlms", start, end, content };
}

/** Returns true if `apdu` is exactly one data notification. */
export function isNotification(apdu: Buffer): boolean {
  return decodeNotification(apdu)?.end === apdu.length;
}

/**
 * Reads a data notification.
 *
 * @param isChecked whether a CRC has verified it
 * @param envelope the envelope from which it was decrypted, if any
 */
export function readNotification(
  apdu: Buffer,
  isChecked: boolean,
  envelope: Envelope | null,
): Telegram | TelegramFault {
  const body = decodeNotification(apdu);
  if (body?.end !== apdu.length) return "unknown-message";
  const list = readList(body.value, envelope?.title.toString("latin1", 0, 3) ?? "");
  if (typeof list === "string") return list;
  if (envelope === null) return { ...list, isChecked };
  const { protection } = envelope;
  return { ...list, protection, isChecked: isChecked || protection === "authenticated" };
}

function readMessage(apdu: Buffer, key: MeterKey | null, isChecked: boolean): Telegram | TelegramFault {
  if (apdu[0] === NOTIFICATION) return readNotification(apdu, isChecked, null);
  const envelope = envelopeAt(apdu, 0);
  if (envelope?.end !== apdu.length) return "unknown-message";
  const plaintext = openEnvelope(envelope, key, isNotification);
  return typeof plaintext === "string" ? plaintext : readNotification(plaintext, isChecked, envelope);
}

function readList(items: readonly Data[], maker: string) {
  return readFixedList(items, maker) ?? readLabelledList(items, maker) ?? "unknown-list";
}

function findBare(bytes: Buffer): FoundTelegram | null {
  for (const start of bareStarts(bytes)) {
    const body = decodeNotification(bytes, start);
    const list = body === null ? "malformed" : readList(body.value, "");
    // Without a checksum, only a list that can be read is distinguishable from noise.
    if (body !== null && typeof list !== "string")
      return { format: "dlms", start, end: body.end, content: { ...list, isChecked: false } };
  }
  return null;
}
