/** The option with which a user corrects the encoding that was detected for an imported file. */

import { Option } from "commander";
import { ENCODINGS, type Encoding } from "../../../files/textEncoding.ts";

export type EncodingFlag = { readonly encoding?: Encoding };

export function encodingOption(): Option {
  return new Option("--encoding <name>", "encoding of the file, if names are misspelt without it").choices(
    ENCODINGS,
  );
}
