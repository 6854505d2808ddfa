/** Lists every mutation of some source files with the TypeScript compiler's parser, and draws a sample of them. */
import { createHash } from "node:crypto";
import type { Node, SourceFile } from "typescript/ast";
import { isTypeNode } from "typescript/ast/is";
import { API } from "typescript/sync";
import { changesAt } from "./operators.ts";

/** One change of one source file. */
export type Mutation = {
  readonly file: string;
  readonly line: number;
  /** The offsets of `original` in the file. */
  readonly start: number;
  readonly end: number;
  readonly operator: string;
  readonly original: string;
  /** Null when the mutation removes a statement. */
  readonly replacement: string | null;
};

const MOST_SHOWN_CHARACTERS = 100;

/** Returns all mutations of these sources. `sources` maps each relative path to the file's text. */
export function mutationsOf(sources: ReadonlyMap<string, string>): readonly Mutation[] {
  const compiler = new API({ cwd: "/" });
  try {
    return [...sources].flatMap(([file, text]) =>
      mutationsIn(file, compiler.createSourceFile(`/${file}`, text).sourceFile),
    );
  } finally {
    compiler.close();
  }
}

/** Draws `count` different mutations, each with the same probability. The result keeps the order of `all`. */
export function drawMutations(all: readonly Mutation[], count: number, seed: number): readonly Mutation[] {
  const drawn = all
    .map((mutation, index) => ({ mutation, key: createHash("sha256").update(`${seed} ${index}`).digest() }))
    .sort((left, right) => Buffer.compare(left.key, right.key))
    .slice(0, count);
  const chosen = new Set(drawn.map(({ mutation }) => mutation));
  return all.filter((mutation) => chosen.has(mutation));
}

/** Returns one line with the file, the line number and the change. */
export function describeMutation({ file, line, operator, original, replacement }: Mutation): string {
  const change = replacement === null ? "is removed" : `becomes \`${shortened(replacement)}\``;
  return `${file}:${line} (${operator}) \`${shortened(original)}\` ${change}`;
}

function mutationsIn(file: string, tree: SourceFile): readonly Mutation[] {
  const found: Mutation[] = [];
  const visit = (parent: Node): void => {
    if (isTypeNode(parent)) return;
    for (const { operator, node, replacement } of changesAt(parent)) {
      const start = node.getStart();
      const end = node.getEnd();
      const line = tree.getLineAndCharacterOfPosition(start).line + 1;
      found.push({ file, line, start, end, operator, original: node.getText(), replacement });
    }
    parent.forEachChild(visit);
  };
  visit(tree);
  return found;
}

function shortened(code: string): string {
  const line = code.replace(/\s+/g, " ");
  return line.length > MOST_SHOWN_CHARACTERS ? `${line.slice(0, MOST_SHOWN_CHARACTERS)}…` : line;
}
