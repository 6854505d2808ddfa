/**
 * Replaces dag-cbor in the browser bundle, because no message contains links or maps. `decode` in
 * core/codec.ts still accepts only the bytes that its own encoder would produce.
 */

export { decode } from "cborg";

/** Always throws. It is called only for values that the core's own encoder does not support. */
export function encode(): never {
  throw new RangeError("this value cannot be encoded in a message");
}
