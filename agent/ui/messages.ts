/** The setup wizard's texts in the user's language. */
import { language } from "./shared/locale.ts";
import { de } from "./texts/de.ts";
import { en, type Texts } from "./texts/en.ts";

export const t: Texts = language === "de" ? de : en;
