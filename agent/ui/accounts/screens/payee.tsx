/** Shows in a review who receives the money. */

import type { VNode } from "preact";
import type { Payee } from "../../../app/accounts/payee.ts";
import { inGroupsOfFour } from "../../../input/bankIdentifiers.ts";
import { isolateName } from "../../shared/format.ts";
import { t } from "../messages.ts";

export function PayeeNote({ name, iban, former }: Payee): VNode {
  return (
    <p class={former === null ? "notice" : "notice bad"}>
      {t.payee.text(isolateName(name), inGroupsOfFour(iban))}{" "}
      {former !== null && <b>{t.payee.changed(isolateName(former.name), inGroupsOfFour(former.iban))}</b>}
    </p>
  );
}
