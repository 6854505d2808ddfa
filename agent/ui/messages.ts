/** The setup wizard's texts in the user's language. */

import { translated } from "./shared/translated.ts";
import { de } from "./texts/de.ts";
import { en, type Texts } from "./texts/en.ts";

export const t = translated<Texts>({ en, de });
