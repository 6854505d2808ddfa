/** The form with which a household downloads the encrypted backup of a neighbour whose gateway has failed. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { CopiedHome, OfferedCopy, RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { right } from "../frame/session.ts";
import { type Answer, act, askHousehold, Secret } from "../gateway.ts";
import { Select, useFields } from "../shared/fields.tsx";
import { BUSY_TEXT, FaultText, LinkRow, Notice } from "../shared/form.tsx";
import { recoveryFault, texts, timeText } from "./messages.ts";
import { PasswordForm } from "./passwordForm.tsx";
import { RECOVERY_API } from "./requests.ts";

type Props = { readonly view: RecoveryView };

const t = texts.neighbour;

/** The gateway asks all its neighbours for the list, so it is loaded only when the section is opened. */
export function NeighbourBackup({ view }: Props): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t.title}</summary>
      <p>{t.text}</p>
      {right.value === "change" ? isOpen && <Homes view={view} /> : <p class="warning">{t.needsPassword}</p>}
    </details>
  );
}

function Homes({ view }: Props): VNode {
  const [answer, setAnswer] = useState<Answer<readonly CopiedHome[]> | null>(null);
  useEffect(() => void askHousehold<readonly CopiedHome[]>(`${RECOVERY_API}/copies`).then(setAnswer), []);
  if (answer === null) return <p class="quiet">{BUSY_TEXT}</p>;
  if (answer.kind !== "done") return <FaultText>{recoveryFault(answer)?.text}</FaultText>;
  if (answer.value.length === 0) return <p class="warning">{t.none}</p>;
  return <Fetch view={view} homes={answer.value} />;
}

function Fetch({ view, homes }: Props & { readonly homes: readonly CopiedHome[] }): VNode {
  const { values, bind } = useFields({ home: homes[0]?.name ?? "" });
  const [offer, setOffer] = useState<OfferedCopy | null>(null);
  if (offer !== null) return <Download {...offer} name={values.home} />;

  const fetchCopy = async (password = "") => {
    const answer = await act<OfferedCopy>("recovery/copies", {
      name: values.home,
      password: new Secret(password),
    });
    if (answer.kind === "done") setOffer(answer.value);
    return answer;
  };
  return (
    <PasswordForm id="copy-password" view={view} submitText={t.fetch} onSubmit={fetchCopy}>
      <Select
        {...bind("home")}
        label={texts.restore.home}
        options={homes.map((one) => [one.name, one.shownName])}
      />
    </PasswordForm>
  );
}

function Download(offer: OfferedCopy & { readonly name: string }): VNode {
  const { name, ticket, madeAtMs, codeStart, outdated, invalid } = offer;
  return (
    <Notice title={t.found(name)} text={t.madeAt(timeText(madeAtMs), codeStart)}>
      {outdated.length > 0 && <p class="warning">{t.outdated(outdated.join(", "))}</p>}
      {invalid.length > 0 && <p class="warning">{t.invalid(invalid.join(", "))}</p>}
      <LinkRow kind="main" href={`${RECOVERY_API}/backup/${ticket}`} download="" text={t.download} />
    </Notice>
  );
}
