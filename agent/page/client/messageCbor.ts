/**
 * What a browser gets in the place of dag-cbor, whose links and maps no message has. `decode` of core/codec.ts still takes
 * only bytes that its own encoder would have written.
 */

export { decode } from "cborg";

/** Asked only for what the core's own encoder does not write. */
export function encode(): never {
  throw new RangeError("no message has such a value");
}
