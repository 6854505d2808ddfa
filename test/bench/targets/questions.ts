/** Measures what commands and the web UI cost on an old ledger. */
import { AGES, withAgedGateway } from "../agedLedger/agedGateway.ts";
import { type Questions, withQuestions } from "../agedLedger/questions.ts";
import { type Figure, type Ratio, type Run, ratioFigure, type Target } from "./figure.ts";

const ROUNDS = { whole: 7, quick: 3, smoke: 1 };

const RATIOS = {
  "old-day": async (questions) => {
    const today = await questions.withAgentMs(questions.asked.today);
    const statement = await questions.withAgentMs(questions.asked.oldDay);
    const explain = await questions.withAgentMs(await questions.explainOld());
    return [
      ["CPU time of an old day's `statement`, relative to today's summary", statement, today, 1.5],
      ["CPU time of `explain` for an old line, relative to today's summary", explain, today, 1.5],
    ];
  },
  dues: async (questions) => {
    const dues = await questions.withAgentMs(questions.asked.dues);
    return [
      ["CPU time of a month's `dues`, relative to `node -e 0`", dues, await questions.bareNodeMs(), 30],
    ];
  },
  history: async (questions) => {
    const { historyMs, startMs } = await questions.history();
    return [["CPU time of a year of History, relative to the start of the web UI", historyMs, startMs, 2]];
  },
  "year-memory": async (questions) => {
    const { year, today } = questions.asked;
    const ofYear = await questions.memoryMiB(year);
    const ofDay = await questions.memoryMiB(today);
    return [["anonymous memory of a year's summary, relative to a day's", ofYear, ofDay, 1.5, "MiB"]];
  },
  commands: async (questions) => {
    const bare = await questions.bareNodeMs();
    return [
      [
        "CPU time of `status`, relative to `node -e 0`",
        await questions.commandMs(questions.asked.status),
        bare,
        4,
      ],
      [
        "CPU time of `--help`, relative to `node -e 0`",
        await questions.commandMs(questions.asked.help),
        bare,
        4,
      ],
    ];
  },
} satisfies Partial<Record<Target, (questions: Questions) => Promise<readonly Ratio[]>>>;

export const QUESTIONS = Object.keys(RATIOS) as readonly (keyof typeof RATIOS)[];

export function measureQuestions(
  { program, size, tell }: Run,
  wanted: readonly Target[],
): Promise<readonly Figure[]> {
  return withAgedGateway(AGES[size].old, tell, (gateway) =>
    withQuestions(program, gateway, ROUNDS[size], async (questions) => {
      const figures: Figure[] = [];
      for (const id of QUESTIONS.filter((one) => wanted.includes(one)))
        figures.push(...(await RATIOS[id](questions)).map((ratio) => ratioFigure(id, ratio)));
      return figures;
    }),
  );
}
