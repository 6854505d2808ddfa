/**
 * Presses the buttons of the playable demo in English. It compares each sentence with the faults that it has caused,
 * with the gateways' ledgers and logs, and with the simulated flows of energy.
 */
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { IntervalView } from "../../../agent/api/interval.ts";
import { finalLines } from "../../../agent/core/ledger/reports/difference.ts";
import { changeOf } from "../../../agent/core/ledger/reports/statementLine.ts";
import { blocksAbove } from "../../../agent/demo/play/narrator.ts";
import type { DemoAction, DemoStory, LateTrades } from "../../../agent/web/demo/demoRoutes.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { eventually } from "../base/until.ts";
import { DEMO_CALENDAR, DEMO_HOMES, surplusKwh, trueAmounts } from "../processes/demoFlows.ts";
import { agentAt } from "../processes/nextBlock.ts";
import { askDemo } from "../processes/playableDemo.ts";
import type { Tab } from "./chromium.ts";

const OWN = "solar-house";
const MAX_QUARTER_HOURS = 3;
/** A fifth of a cent allows for registers in whole Wh. */
const TOLERANCE_EUROS = 0.002;
const TOLERANCE_WH = 10;
const BUTTONS: Readonly<Record<DemoAction, string>> = {
  "next-interval": "Next quarter hour",
  cheat: "Make the DSO cheat",
  "cut-internet": "Cut a home’s internet",
  "restore-internet": "Restore the internet",
  "unplug-meter": "Unplug a meter",
  "stop-dso": "Stop the DSO",
  "plug-meter": "Plug the meter in",
  "start-gateway": "Start ",
};

/** Every button once. In this order, the meter is plugged in while another home's gateway is still stopped. */
export const EVERY_BUTTON = Object.keys(BUTTONS) as readonly DemoAction[];

type Demo = { readonly link: string; readonly data: string; readonly log: () => string };
type Outcome = Readonly<{
  action: DemoAction;
  dso: string;
  intervals: readonly IntervalView[];
  story: DemoStory;
}>;

/** The demo must be paused, and must still have its first prices when the internet is restored. */
export class DemoVisitor {
  readonly #tab: Tab;
  readonly #demo: Demo;
  #offline: string | null = null;
  #isUnplugged = false;
  /** The quarter hours that each home has missed since its last repair. */
  readonly #gaps = new Map<string, readonly IntervalView[]>();

  constructor(tab: Tab, demo: Demo) {
    this.#tab = tab;
    this.#demo = demo;
  }

  /** Presses a button, checks its outcome, and returns the panel's sentences. */
  async press(action: DemoAction): Promise<string> {
    const repaired = action === "plug-meter" ? OWN : action.match(/^(start|restore)-/) && this.#offline;
    const outcome = await this.#outcomeOf(action);
    const { intervals, story } = outcome;
    assert.ok(intervals.length <= MAX_QUARTER_HOURS, `${action} has taken ${intervals.length} quarter hours`);

    // A home that is read again lacks the first sample of the quarter hour in which that began.
    for (const [index, interval] of intervals.entries()) {
      const unread = index === 0 && action !== "restore-internet" && repaired ? [repaired] : [];
      const missing = interval.members.filter(({ missing }) => missing).map(({ name }) => name);
      assert.equal(missing.sort(), [...new Set([...this.#faulty(), ...unread])].sort(), `${action}: missing`);
      for (const name of missing) this.#gaps.set(name, [...(this.#gaps.get(name) ?? []), interval]);
    }

    await this.#checkLedgers(outcome);
    if (action === "restore-internet") await this.#checkAmounts(repaired!, story.lateTrades!);
    if (repaired) await this.#checkLateEnergy(repaired);

    await this.#tab.waitsFor(
      `document.querySelector(".demo-story code")?.textContent === ${JSON.stringify(story.log.join("\n"))}`,
    );
    const shown = await this.#tab.evaluate("document.querySelector('.demo [role=status]').textContent");
    const told = shown.replace(/\s+/g, " ").trim();
    assert.is(told, this.#sentences(outcome, repaired).join(" "));

    if (repaired) this.#gaps.delete(repaired);
    return told;
  }

  async #outcomeOf(action: DemoAction): Promise<Outcome> {
    const { link, data } = this.#demo;
    const agent = agentAt(join(data, OWN));

    // The demo also skips for a change that waits, and those quarter hours do not belong to the button.
    await eventually("the end of earlier skips", async () => {
      const { changes } = await agent.changes();
      return changes.every(({ state }) => state !== "waiting") && !(await askDemo(link, "view")).isSkipping;
    });
    const before = await agent.status();
    const dso = before.office!.dsoName;
    assert.is.not(dso, OWN, "the visitor could stop the dashboard");

    await this.#tab.press(BUTTONS[action], ".demo button");
    await eventually(`the outcome of ${action}`, async () => {
      const hasBegun = (await agent.status()).ledger.height > before.ledger.height;
      return hasBegun && !(await askDemo(link, "view")).isSkipping;
    });

    const { story, withoutInternet } = await askDemo(link, "view");
    if (action === "stop-dso") this.#offline = dso;
    if (action === "cut-internet") this.#offline = withoutInternet;
    if (action === "start-gateway" || action === "restore-internet") this.#offline = null;
    if (action.endsWith("-meter")) this.#isUnplugged = action === "unplug-meter";

    const intervals: IntervalView[] = [];
    const { ledger } = await agent.status();
    for (let height = before.ledger.height + 1; height <= ledger.height; height++)
      intervals.push(...(await agent.intervals(height))!);
    return { action, dso, intervals, story: story! };
  }

  #faulty(): readonly string[] {
    return [...new Set([...(this.#isUnplugged ? [OWN] : []), ...(this.#offline ? [this.#offline] : [])])];
  }

  #sentences({ action, dso: former, intervals, story }: Outcome, repaired: string | null): readonly string[] {
    const { interval, height, dso, settlement } = intervals.at(-1)!;
    const at = `At ${time(interval + 1)},`;
    const faulty = this.#faulty();
    const missing =
      faulty.length === 0
        ? []
        : [`No meter reading came from ${list(faulty)}, so that energy is not settled yet.`];
    const recalledBy = (reason: string) =>
      list(DEMO_HOMES.filter((name) => name !== former && this.#hasRecalled(name, height, reason)));

    switch (action) {
      case "cheat":
        return [
          `${at} ${former}, the DSO, tried to charge you ${euros(5 * Number(settlement!.price))} for 5.0 kWh that it never delivered.`,
          `${recalledBy("invalid-proposal")} checked its figures and refused them.`,
          `The street elected ${dso} as DSO instead. Nobody paid for the invented sale.`,
          ...missing,
        ];
      case "stop-dso":
        return [
          `${at} ${former}, the DSO, failed to compute the trades.`,
          `${recalledBy("")} elected ${dso}, which computed them instead.`,
          ...missing,
        ];
      case "plug-meter":
      case "start-gateway":
        return [
          `The meters of ${list([repaired!])} kept counting, and the street has now settled that energy late.`,
          ...missing,
        ];
      case "restore-internet":
        return [...this.#lateTradeSentences(repaired!, story.lateTrades!), ...missing];
      default:
        // A sound DSO is never recalled, however slow the computer is.
        assert.is(dso, former);
        return [
          ...missing,
          `${at} ${dso} computed the trades from the signed meter readings, and ${this.#offline ? 2 : 3} other homes got the same result.`,
        ];
    }
  }

  /** The figures are the story's, which {@link #checkAmounts} has checked. */
  #lateTradeSentences(home: string, { homes: [late], ownChange }: LateTrades): readonly string[] {
    const { bought, sold } = late!;
    const gap = this.#gaps.get(home)!;
    const span = `from ${time(gap[0]!.interval)} to ${time(gap.at(-1)!.interval + 1)}`;
    const change = `${Number(ownChange) > 0 ? "+" : "−"}${euros(Math.abs(Number(ownChange)))}`;
    return [
      `The readings of ${home} ${span} have arrived, and the street has traded them as if they had come on time.`,
      bought.wh > 0 &&
        `${home} has bought ${energy(bought.wh)} from its neighbours for ${euros(Number(bought.amount))}.`,
      sold.wh > 0 &&
        `${home} has sold ${energy(sold.wh)} to its neighbours for ${euros(Number(sold.amount))}.`,
      bought.wh + sold.wh === 0 && `${home} had no trades with its neighbours in that time.`,
      !change.endsWith("€0.00") && `The late trades change your account by ${change}.`,
    ].filter((sentence) => sentence !== false);
  }

  /** Compares the story's amounts, and each home's statement on its own gateway, with those of a punctual street. */
  async #checkAmounts(home: string, { homes: [late], ownChange }: LateTrades): Promise<void> {
    const gap = this.#gaps.get(home)!;
    const intervals = gap.map(({ interval }) => interval);
    const { bought, sold } = trueAmounts(home, intervals);
    assertEuros(late!.bought.amount, bought, `what ${home} has bought`);
    assertEuros(late!.sold.amount, sold, `what ${home} has sold`);
    assertEuros((late!.bought.wh + late!.sold.wh) * 170, bought + sold, "the energy at 0.17 per kWh");
    const gain = trueAmounts(OWN, intervals).change - trueAmounts(OWN, intervals, home).change;
    assertEuros(ownChange, gain, "the change of the visitor's account");

    for (const name of DEMO_HOMES) {
      const change = (await this.#statement(name, gap)).reduce((sum, line) => sum + changeOf(line), 0n);
      assertEuros(change, trueAmounts(name, intervals).change, `the statement of ${name}`);
    }
  }

  /** Compares the energy that a home's statement has for its gap with the simulated power. */
  async #checkLateEnergy(home: string): Promise<void> {
    const gap = this.#gaps.get(home)!;
    const lines = await this.#statement(home, gap);
    const settledWh = Number(lines.reduce((sum, { given, received }) => sum + given - received, 0n));
    const trueWh = gap.reduce((sum, { interval }) => sum + 1_000 * surplusKwh(home, interval), 0);
    assert.ok(
      Math.abs(settledWh - trueWh) < TOLERANCE_WH,
      `${home} has ${settledWh} Wh, and not ${trueWh} Wh`,
    );
  }

  /** The story takes the other homes' part from their logs, so it is compared with their ledgers. */
  async #checkLedgers({ action, intervals, story }: Outcome): Promise<void> {
    const last = intervals.at(-1)!;
    for (const name of DEMO_HOMES.filter((name) => name !== this.#offline))
      assert.equal(await agentAt(join(this.#demo.data, name)).intervals(last.height), [last], name);

    const isInvented = last.trades.some(({ wh }) => wh >= 5_000);
    assert.not.ok(isInvented, "the ledger has the invented sale");

    if (action !== "stop-dso") return;
    const { office } = await agentAt(join(this.#demo.data, OWN)).status();
    assert.equal(story.recall!.by, office!.mandate.signedBy.toSorted(), "the signatures of the recall");
  }

  /** Returns the lines that a home's own gateway has for these quarter hours. */
  async #statement(home: string, gap: readonly IntervalView[]) {
    const [{ height, members }] = gap as [IntervalView];
    const directory = join(this.#demo.data, home);
    const blocks = await blocksAbove(height - 1, { directory, socketPath: join(directory, "agent.sock") });
    const keys = new Set(members.find(({ name }) => name === home)!.address.match(/meter1[0-9a-z]+/));
    const lines = blocks.flatMap((block) => finalLines(block, keys));
    return lines.filter((line) => gap.some(({ interval }) => interval === line.interval));
  }

  #hasRecalled(name: string, height: number, reason: string): boolean {
    const line = `^${name}: .*"dso.recalled","height":${height},.*"reason":"${reason}`;
    return new RegExp(line, "m").test(this.#demo.log());
  }
}

function assertEuros(micro: string | number | bigint, expected: number, what: string): void {
  const found = Number(micro) / 1e6;
  assert.ok(Math.abs(found - expected) < TOLERANCE_EUROS, `${what} is €${found}, and not €${expected}`);
}

function euros(micro: number): string {
  return `€${(Math.round(micro / 10_000) / 100).toFixed(2)}`;
}

function energy(wh: number): string {
  return wh < 1_000 ? `${wh} Wh` : `${(Math.round(wh / 100) / 10).toFixed(1)} kWh`;
}

function time(boundary: number): string {
  const format = new Intl.DateTimeFormat("en-GB", { timeStyle: "short", timeZone: DEMO_CALENDAR.timeZone });
  return format.format(boundary * QUARTER_MS);
}

function list(names: readonly string[]): string {
  const others = names.filter((name) => name !== OWN).sort();
  return new Intl.ListFormat("en-GB").format(names.includes(OWN) ? [`${OWN} (you)`, ...others] : others);
}
