/** The region's texts in the user's language. */

import { translated } from "../../../ui/shared/translated.ts";

import { de } from "./texts/de.ts";
import { en, type Texts } from "./texts/en.ts";

export const t: Texts = translated({ en, de });
