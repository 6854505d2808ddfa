/** The mutation operators: which changes the rig can make at one node of a syntax tree. */
import { type BinaryExpression, type CallExpression, type Node, SyntaxKind } from "typescript/ast";
import * as is from "typescript/ast/is";

/** Replaces an expression with `replacement`, or removes a statement when `replacement` is null. */
export type Change = { readonly operator: string; readonly node: Node; readonly replacement: string | null };

/** The name under which a mutated file imports agent/core/integers.ts. */
export const INTEGERS = "$integers";

const EXCHANGED_OPERATORS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  relational: { "<": ">=", "<=": ">", ">": "<=", ">=": "<", "===": "!==", "!==": "===" },
  boundary: { "<": "<=", "<=": "<", ">": ">=", ">=": ">" },
  arithmetic: { "+": "-", "-": "+", "*": "/", "/": "*", "%": "*", "+=": "-=", "-=": "+=" },
  logical: { "&&": "||", "||": "&&" },
};
const EXCHANGED_FUNCTIONS = new Map([
  ["Math.min", "Math.max"],
  ["Math.max", "Math.min"],
  ["least", `${INTEGERS}.greatest`],
  ["greatest", `${INTEGERS}.least`],
]);

/** Returns the changes that begin at this node. The changes of its children are not included. */
export function changesAt(node: Node): readonly Change[] {
  if (is.isBinaryExpression(node)) return [...exchangedOperators(node), ...ignoredOperands(node)];
  if (is.isIfStatement(node)) return changedConditions(node.expression);
  if (is.isConditionalExpression(node)) return changedConditions(node.condition);
  if (is.isCallExpression(node)) return changedCalls(node);
  if (is.isPrefixUnaryExpression(node)) {
    const replacement = node.operand.getText();
    if (node.operator === SyntaxKind.MinusToken) return [{ operator: "arithmetic", node, replacement }];
    if (node.operator === SyntaxKind.ExclamationToken) return [{ operator: "negation", node, replacement }];
  }
  if (isRemovable(node)) return [{ operator: "statement", node, replacement: null }];
  const constant = otherConstant(node);
  return constant === null ? [] : [{ operator: "constant", node, replacement: constant }];
}

function exchangedOperators(node: BinaryExpression): readonly Change[] {
  const [left, right] = [node.left, node.right].map((operand) =>
    is.isBinaryExpression(operand) ? `(${operand.getText()})` : operand.getText(),
  );
  return Object.entries(EXCHANGED_OPERATORS).flatMap(([operator, table]) => {
    const token = table[node.operatorToken.getText()];
    return token === undefined ? [] : [{ operator, node, replacement: `${left} ${token} ${right}` }];
  });
}

/** Each clause of `a && b` in turn is always true, and each clause of `a || b` is always false. */
function ignoredOperands({ left, operatorToken, right }: BinaryExpression): readonly Change[] {
  const token = operatorToken.getText();
  if (token !== "&&" && token !== "||") return [];
  return [left, right]
    .filter(
      (operand) => !(is.isBinaryExpression(operand) && operand.operatorToken.kind === operatorToken.kind),
    )
    .map((node) => ({ operator: "condition", node, replacement: String(token === "&&") }));
}

function changedConditions(node: Node): readonly Change[] {
  const constants = ["true", "false"].map((replacement) => ({ operator: "condition", node, replacement }));
  // Other operators already negate a comparison and remove a `!`.
  const isNegatedElsewhere = changesAt(node).some(({ operator }) => /^(relational|negation)$/.test(operator));
  if (isNegatedElsewhere) return constants;
  return [...constants, { operator: "negation", node, replacement: `!(${node.getText()})` }];
}

function changedCalls({ expression: callee, arguments: [first] }: CallExpression): readonly Change[] {
  const opposite = EXCHANGED_FUNCTIONS.get(callee.getText());
  if (opposite !== undefined) return [{ operator: "min/max", node: callee, replacement: opposite }];
  const isFilter = is.isPropertyAccessExpression(callee) && callee.name.getText() === "filter";
  return isFilter && first !== undefined
    ? [{ operator: "filter", node: first, replacement: "() => true" }]
    : [];
}

function isRemovable(node: Node): boolean {
  if (is.isExpressionStatement(node)) return !node.getText().startsWith("super(");
  return is.isBreakStatement(node) || is.isContinueStatement(node) || is.isThrowStatement(node);
}

function otherConstant(node: Node): string | null {
  if (node.kind === SyntaxKind.TrueKeyword) return "false";
  if (node.kind === SyntaxKind.FalseKeyword) return "true";
  if (is.isBigIntLiteral(node)) return `${BigInt(node.text.slice(0, -1)) + 1n}n`;
  if (!is.isNumericLiteral(node)) return null;
  const { parent } = node;
  const isPropertyName =
    (is.isPropertyAssignment(parent) && parent.name.pos === node.pos) ||
    (is.isBindingElement(parent) && parent.propertyName?.pos === node.pos);
  return isPropertyName ? null : String(Number(node.text) + 1);
}
