/** The texts about the gateway's Wi-Fi in the user's language. */

import { translated } from "../shared/translated.ts";
import { de } from "./texts/de.ts";
import { en } from "./texts/en.ts";

export const t = translated({ en, de });
