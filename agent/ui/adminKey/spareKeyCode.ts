/** The part of the core that a browser needs for a spare key's words. Loaded on demand. */

export {
  readSpareWords,
  SPARE_ENTROPY_BYTES,
  spareSecretsOf,
  spareWordsOf,
} from "../../core/membership/spareWords.ts";
export { publicKeyOf } from "../../core/signature.ts";
