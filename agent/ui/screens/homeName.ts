/** The fields for a home's display name and for its permanent member name. */

import type { ComponentChildren } from "preact";
import { displayNameOf, MAX_DISPLAY_NAME, shownName, spellsName } from "../../core/membership/displayName.ts";
import { memberNameOf } from "../household.ts";
import { t } from "../messages.ts";
import { field } from "../shared/formControls.tsx";
import { type Ui, updateDraft } from "../ui.ts";

/** Renders the name. The member name gets a field only if it does not simply follow from the name. */
export function homeName({ draft }: Ui): ComponentChildren {
  const [displayName, name] = [displayNameOf(draft.home), memberNameOf(draft)];
  const isSeparate = draft.shortName !== null || (!!displayName && !spellsName(displayName, name));
  const seen = name === "" || !displayName ? null : shownName(name, { [name]: displayName });
  return [
    field({
      ...{ id: "home", label: t.meters.name, value: draft.home, maxlength: MAX_DISPLAY_NAME },
      hint: seen === null ? t.meters.nameHint : t.meters.nameSeen(seen),
      fault: displayName === null ? t.own.nameInvalid : null,
      onInput: (text) => updateDraft({ home: text }),
    }),
    isSeparate &&
      field({
        ...{ id: "short-name", label: t.meters.shortName, hint: t.meters.shortNameHint },
        value: draft.shortName ?? name,
        onInput: (text) => updateDraft({ shortName: text }),
      }),
  ];
}
