/** Builds NTP responses, so that a guest's own time daemon sets its clock as it would in a home. */

/** The length of a packet without extensions. @source RFC 5905, section 7.3 */
const PACKET_BYTES = 48;
/** The seconds from the NTP epoch in 1900 to 1970. @source RFC 5905, figure 4 */
const SECONDS_BEFORE_1970 = 2_208_988_800;
/** The header has no leap second warning, version 4 and server mode. */
const HEADER = (0 << 6) | (4 << 3) | 4;
const STRATUM_OF_A_CLOCK = 1;
/** The precision is 2 to this power in seconds, or about a millisecond. */
const PRECISION = -10;
const IDENTITY = "LOCL";
const FRACTIONS_PER_SECOND = 2 ** 32;
const AT = {
  stratum: 1,
  poll: 2,
  precision: 3,
  identity: 12,
  reference: 16,
  origin: 24,
  received: 32,
  sent: 40,
};

/** Returns the response for the Unix time `nowMs`, or null if the packet is not a request. */
export function timeAnswer(request: Uint8Array, nowMs: number): Uint8Array | null {
  if (request.length < PACKET_BYTES) return null;
  const asked = Buffer.from(request);
  const answer = Buffer.alloc(PACKET_BYTES);
  answer.writeUInt8(HEADER, 0);
  answer.writeUInt8(STRATUM_OF_A_CLOCK, AT.stratum);
  answer.writeUInt8(asked.readUInt8(AT.poll), AT.poll);
  answer.writeInt8(PRECISION, AT.precision);
  answer.write(IDENTITY, AT.identity, "ascii");
  // The client's transmit timestamp is returned as the origin timestamp.
  asked.copy(answer, AT.origin, AT.sent, PACKET_BYTES);
  for (const place of [AT.reference, AT.received, AT.sent]) writeTime(answer, place, nowMs);
  return answer;
}

function writeTime(packet: Buffer, place: number, nowMs: number): void {
  packet.writeUInt32BE((Math.floor(nowMs / 1000) + SECONDS_BEFORE_1970) % FRACTIONS_PER_SECOND, place);
  packet.writeUInt32BE(Math.floor(((nowMs % 1000) / 1000) * FRACTIONS_PER_SECOND), place + 4);
}
