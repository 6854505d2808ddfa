/** Calls every route of the local API, and every command that queries a running agent. */
import { type Answer, askSocket } from "./askSocket.ts";
import { fieldPhrases } from "./fieldPhrases.ts";
import type { Run } from "./programProcess.ts";
import type { Surface } from "./surface.ts";

/** The agent's socket, and the data that it can be asked for. */
export type Asked = {
  readonly socket: string;
  readonly height: number;
  /** The frames hash of a reading whose frames the agent keeps. */
  readonly framesHash: string;
  /** The name of one of its buses. */
  readonly port: string;
};

/** A request: the route's name in the phrases, the actual path, and the body. */
type Question = readonly [route: string, path: string, body?: unknown];

const LAST_INSTANT = 9_999_999_999_999;
const SWAP = { role: "consumption", oldSerial: "1", newSerial: "2", oldEndWh: [1], newStartWh: [0] };
const BID = { side: "buy", limit: "1", capWh: 1, from: null, to: null, area: null, fuel: null };
/** The read-only commands. */
const VIEWS = ["status", "dso", "evidence", "accounts", "policy show", "bid list"];

/** Returns the read-only routes of a running agent, each with the fields of its response. */
export function routeAnswers(asked: Asked): Promise<Surface> {
  const { height, framesHash, port } = asked;
  return answersOf(asked.socket, [
    ["GET /healthz", "/healthz"],
    ["GET /readyz", "/readyz"],
    ...["status", "policy", "accounts", "dso", "evidence", "bids"].map(
      (name) => [`GET /api/v1/${name}`, `/api/v1/${name}`] as const,
    ),
    ["GET /api/v1/blocks/:height", `/api/v1/blocks/${height}`],
    ["GET /api/v1/intervals/:height", `/api/v1/intervals/${height}`],
    ["GET /api/v1/frames/:hash", `/api/v1/frames/${framesHash}`],
    ["GET /api/v1/profile?from=&to=&limit=", `/api/v1/profile?from=0&to=${LAST_INSTANT}&limit=9`],
    ["GET /api/v1/commits?after=", `/api/v1/commits?after=${height - 1}`],
    ["POST /api/v1/lines/loan?port=", `/api/v1/lines/loan?port=${encodeURIComponent(port)}`, ""],
    ["GET (no route)", "/api/v1/none"],
  ]);
}

/**
 * Returns the routes that change something.
 * @param socket the socket of an agent that accepts every request
 * @param transaction a signed, encoded transaction
 */
export function postAnswers(socket: string, transaction: Uint8Array): Promise<Surface> {
  return answersOf(socket, [
    ["POST /api/v1/ballot", "/api/v1/ballot", { candidate: "dep2" }],
    ["POST /api/v1/bid", "/api/v1/bid", BID],
    ["POST /api/v1/meters/swap", "/api/v1/meters/swap", SWAP],
    ["POST /api/v1/transactions", "/api/v1/transactions", transaction],
  ]);
}

/** Returns the fields that the read-only commands print for a running agent. */
export async function viewAnswers(run: Run, socket: string): Promise<Surface> {
  const found: Surface[] = [];
  for (const words of VIEWS) found.push(await commandAnswer(run, words, ["--socket", socket]));
  return Object.assign({}, ...found);
}

/**
 * Returns the fields that the commands which change something print.
 * @param socket the socket of an agent that accepts every request
 * @param transaction the path of a transaction file
 */
export async function changeAnswers(run: Run, socket: string, transaction: string): Promise<Surface> {
  const at = ["--socket", socket];
  const registers = ["--old", "1", "--new", "2", "--old-end", "1", "--new-start", "0"];
  const found = [
    await commandAnswer(run, "bid sell", ["--limit", "0.1", "--cap", "9", ...at]),
    await commandAnswer(run, "bid buy", ["--limit", "0.1", "--cap", "9", ...at]),
    await commandAnswer(run, "bid withdraw", ["--side", "buy", ...at]),
    await commandAnswer(run, "meter swap", ["--role", "consumption", ...registers, ...at]),
    await commandAnswer(run, "meter profile", ["--until", "2026-01-01T00:00:00Z", ...at]),
    await commandAnswer(run, "submit", [transaction, ...at]),
  ];
  return Object.assign({}, ...found);
}

/**
 * Returns the fields that a command prints with `--json`.
 * @param words the command's name
 * @param rest its arguments
 * @param until see {@link Run}
 */
export async function commandAnswer(
  run: Run,
  words: string,
  rest: readonly string[],
  until?: string,
): Promise<Surface> {
  const { exit, stdout, stderr } = await run([...words.split(" "), ...rest, "--json"], until);
  if (exit !== 0) throw new Error(`edso ${words} ended with ${exit}: ${stderr}`);
  const lines = stdout.trim().split("\n");
  return fieldPhrases(
    `edso ${words}`,
    lines.map((line) => JSON.parse(line)),
  );
}

async function answersOf(socket: string, questions: readonly Question[]): Promise<Surface> {
  const found: Surface[] = [];
  for (const [route, path, body] of questions) {
    const answer = await askSocket(socket, path, body);
    found.push({ [`route ${route}`]: String(answer.status) }, fieldPhrases(route, valuesOf(answer)));
  }
  return Object.assign({}, ...found);
}

/** The values of an event stream follow `data:`. */
function valuesOf({ body }: Answer): readonly unknown[] {
  const data = [...body.matchAll(/^data: ?(.*)$/gm)].map(([, text = ""]) => text);
  return (data.length > 0 ? data : [body]).map((text) => JSON.parse(text));
}
