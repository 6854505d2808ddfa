/** Tells what has happened after a button, and links to the proof. */

import type { VNode } from "preact";
import type { DemoAction, DemoStory, LateTrades } from "../../web/demo/demoRoutes.ts";
import { homeName, lastEvent } from "../home/live.ts";
import { listText } from "../home/messages.ts";
import { amount, clock, energy, minorUnit, signedAmount } from "../shared/format.ts";
import { translated } from "../shared/translated.ts";
import { de, en } from "./texts.ts";

const t = translated({ en, de });

/** `running` is the button whose outcome is not known yet. */
export function Story(props: Readonly<{ running: DemoAction | null; story: DemoStory | null }>): VNode {
  const { running } = props;
  const story = running === null ? props.story : null;
  const [first, ...rest] = story === null ? [] : sentencesOf(story);

  return (
    <div class={story?.cheat ? "demo-story cheated" : "demo-story"}>
      <p role="status">
        {story === null ? running === null ? t.welcome : t.running[running] : <b>{first}</b>} {rest.join(" ")}
      </p>
      {story !== null && (
        <>
          {story.reference === null ? (
            <a href="#/health">{t.health}</a>
          ) : (
            <a href={`#/why/${story.reference}`}>{t.entry}</a>
          )}
          <details key={story.endMs}>
            <summary>{t.log}</summary>
            <code>{story.log.join("\n")}</code>
          </details>
        </>
      )}
    </div>
  );
}

/** Each sentence is there only if its event has occurred, whichever button was pressed. */
function sentencesOf(story: DemoStory): readonly string[] {
  const { endMs, dso, checkedBy, cheat, recall, missing, late, lateTrades } = story;
  const time = clock(endMs);
  const sentences: string[] = [];

  if (cheat !== null) {
    const victim = isOwn(cheat.victim) ? null : homeLabel(cheat.victim);
    const charge = cheat.amount === null ? null : amount(cheat.amount);
    sentences.push(t.cheated({ time, name: homeLabel(cheat.by), victim, charge, energy: energy(cheat.wh) }));
    if (cheat.refusedBy.length > 0) sentences.push(t.refused(namesOf(cheat.refusedBy)));
    if (recall !== null) sentences.push(t.replaced(homeLabel(dso)));
  } else if (recall !== null) {
    sentences.push(t.silent(time, homeLabel(recall.former)), t.elected(namesOf(recall.by), homeLabel(dso)));
  }

  if (lateTrades !== null) sentences.push(...lateTradeSentences(lateTrades));
  if (late.length > 0) sentences.push(t.late(namesOf(late)));
  if (missing.length > 0) sentences.push(t.missing(namesOf(missing)));
  if (recall === null && late.length === 0 && lateTrades === null)
    sentences.push(t.settled(time, homeLabel(dso), checkedBy));
  return sentences;
}

function lateTradeSentences({ homes, ownChange }: LateTrades): readonly string[] {
  const sentences: string[] = [];
  for (const { name, fromMs, toMs, bought, sold } of homes) {
    const home = homeLabel(name);
    sentences.push(t.tradedAgain(home, clock(fromMs), clock(toMs)));
    if (bought.wh > 0) sentences.push(t.bought(home, energy(bought.wh), amount(bought.amount)));
    if (sold.wh > 0) sentences.push(t.sold(home, energy(sold.wh), amount(sold.amount)));
    if (bought.wh === 0 && sold.wh === 0) sentences.push(t.noTrades(home));
  }

  if (Math.abs(Number(ownChange)) >= minorUnit() / 2) sentences.push(t.ownChange(signedAmount(ownChange)));
  return sentences;
}

function isOwn(name: string): boolean {
  return name === lastEvent.value?.home?.name;
}

function homeLabel(name: string): string {
  return isOwn(name) ? t.you(homeName(name)) : homeName(name);
}

function namesOf(names: readonly string[]): string {
  return listText([...names].sort((one, other) => Number(isOwn(other)) - Number(isOwn(one))).map(homeLabel));
}
