/** Computes the values that an expression can have, as far as the source text shows them. */
import type { ESTree } from 'vite'
import { findArguments, findDeclaration, type LoadModule, type Node, type Scope } from './source-module.ts'

/** Stands in a text for a part that is known only at run time. It is a private-use character. */
export const UNKNOWN_TEXT = '\uE000'
/** Stands for escaped text, which matches only itself. */
const LITERAL_TEXT = 'text'
const MAX_VARIANTS = 32
const MAX_DEPTH = 24

type Value = string | { readonly items: readonly Value[] } | { readonly fields: ReadonlyMap<string, Value> }

interface Context {
  readonly scope: Scope
  readonly load: LoadModule
  /** The arguments of the calls that are being evaluated, by parameter. */
  readonly bindings: ReadonlyMap<Node, Value>
  readonly depth: number
  /** True inside the argument of a caller. The evaluation does not go on to that caller's callers. */
  readonly isInCaller: boolean
}

const UNKNOWN: readonly Value[] = [UNKNOWN_TEXT]

/** Returns one text for each outcome of the conditions in the expression. A regular expression gives its source. */
export function evaluateExpression(node: Node, scope: Scope, load: LoadModule): string[] {
  return evaluate(node, { scope, load, bindings: new Map(), depth: 0, isInCaller: false }).map((value) =>
    toText(readField(value, 'source') ?? value),
  )
}

export function isRegExpCall(node: Node): node is ESTree.NewExpression | ESTree.CallExpression {
  const isCall = node.type === 'NewExpression' || node.type === 'CallExpression'
  return isCall && node.callee.type === 'Identifier' && node.callee.name === 'RegExp'
}

function evaluate(node: Node | null | undefined, outerContext: Context): readonly Value[] {
  if (node === null || node === undefined || outerContext.depth > MAX_DEPTH) return UNKNOWN
  const context = { ...outerContext, depth: outerContext.depth + 1 }
  const combine = (nodes: readonly (Node | null | undefined)[]) =>
    listCombinations(nodes.map((each) => evaluate(each, context)))
  if (node.type === 'Literal')
    return ['regex' in node ? toRegExpValue(node.regex.pattern) : String(node.value)]
  if (node.type === 'TemplateLiteral' || isRawTemplate(node)) {
    const { quasis, expressions } = node.type === 'TemplateLiteral' ? node : node.quasi
    const raw = quasis.map(({ value }) => (node.type === 'TemplateLiteral' ? value.cooked : value.raw) ?? '')
    return combine(expressions).map((values) => String.raw({ raw }, ...values.map(toText)))
  }
  if (node.type === 'BinaryExpression' && node.operator === '+')
    return combine([node.left, node.right]).map((values) => values.map(toText).join(''))
  if (node.type === 'ConditionalExpression')
    return [...evaluate(node.consequent, context), ...evaluate(node.alternate, context)]
  if (node.type === 'LogicalExpression')
    return [...evaluate(node.left, context), ...evaluate(node.right, context)]
  if (node.type === 'TSAsExpression' || node.type === 'TSSatisfiesExpression')
    return evaluate(node.expression, context)
  if (node.type === 'ArrayExpression') return combine(node.elements).map((items) => ({ items }))
  if (node.type === 'ObjectExpression') return [evaluateObject(node, context)]
  if (node.type === 'Identifier') return evaluateName(node.name, context)
  if (node.type === 'MemberExpression' && !node.computed)
    return evaluate(node.object, context).map((value) => readField(value, node.property.name) ?? UNKNOWN_TEXT)
  if (node.type === 'CallExpression' && !isRegExpCall(node)) return evaluateCall(node, context)
  if (!isRegExpCall(node)) return UNKNOWN
  return evaluate(node.arguments[0], context).map((value) =>
    typeof value === 'string' ? toRegExpValue(value) : value,
  )
}

function evaluateName(name: string, context: Context): readonly Value[] {
  const declaration = findDeclaration(name, context.scope, context.load)
  if (declaration === null) return UNKNOWN
  const argument = context.bindings.get(declaration.node)
  if (argument !== undefined) return [argument]
  // A parameter is its own declaration.
  const isParameter = declaration.node.type === 'Identifier' && declaration.node.name === name
  if (!isParameter) return evaluate(declaration.node, { ...context, scope: declaration.scope })
  const args = context.isInCaller ? null : findArguments(declaration)
  return (
    args?.flatMap(({ node, scope }) => evaluate(node, { ...context, scope, isInCaller: true })) ?? UNKNOWN
  )
}

function evaluateObject(node: ESTree.ObjectExpression, context: Context): Value {
  const fields = node.properties.map((property): [string, Value] => {
    if (property.type !== 'Property' || property.computed) return [UNKNOWN_TEXT, UNKNOWN_TEXT]
    const { key, value } = property
    const name = key.type === 'Identifier' ? key.name : toOnlyValue(evaluate(key, context))
    return [toText(name), toOnlyValue(evaluate(value, context))]
  })
  return { fields: new Map(fields) }
}

function evaluateCall(
  { callee, arguments: args }: ESTree.CallExpression,
  context: Context,
): readonly Value[] {
  if (callee.type !== 'MemberExpression' || callee.computed) {
    const combinations = listCombinations(args.map((each) => evaluate(each, context)))
    return combinations.flatMap((values) => callFunction(callee, values, context))
  }
  const method = callee.property.name
  const argumentAt = (index: number) => toOnlyValue(evaluate(args[index], context))
  if (method.startsWith('replace') && argumentAt(1) === String.raw`\$&` && isEscaping(argumentAt(0)))
    return [LITERAL_TEXT]
  if (method === 'escape' && callee.object.type === 'Identifier' && callee.object.name === 'RegExp')
    return [LITERAL_TEXT]
  if (method === 'keys' && callee.object.type === 'Identifier' && callee.object.name === 'Object') {
    const object = argumentAt(0)
    return typeof object !== 'string' && 'fields' in object ? [{ items: [...object.fields.keys()] }] : UNKNOWN
  }
  return evaluate(callee.object, context).map((value) => {
    if (typeof value === 'string' && method === 'replaceAll' && typeof argumentAt(0) === 'string')
      return value.replaceAll(toText(argumentAt(0)), toText(argumentAt(1)))
    // Two unknown items stand for a list of any length.
    const items = typeof value !== 'string' && 'items' in value ? value.items : [UNKNOWN_TEXT, UNKNOWN_TEXT]
    if (method === 'join') return items.map(toText).join(args.length === 0 ? ',' : toText(argumentAt(0)))
    if (method !== 'map') return UNKNOWN_TEXT
    return { items: items.map((item) => toOnlyValue(callFunction(args[0], [item], context))) }
  })
}

/** Evaluates a function that only declares constants and returns. */
function callFunction(
  callee: Node | undefined,
  values: readonly Value[],
  context: Context,
): readonly Value[] {
  const declaration =
    callee?.type === 'Identifier'
      ? findDeclaration(callee.name, context.scope, context.load)
      : { node: callee, scope: context.scope }
  const node = declaration?.node
  if (
    declaration === null ||
    (node?.type !== 'ArrowFunctionExpression' && node?.type !== 'FunctionDeclaration')
  )
    return UNKNOWN
  if (node.body === null) return UNKNOWN
  const bindings = new Map(context.bindings)
  const bind = (parameter: Node | null, value: Value = UNKNOWN_TEXT): void => {
    if (parameter !== null) bindings.set(parameter, value)
    for (const property of parameter?.type === 'ObjectPattern' ? parameter.properties : [])
      if (property.type === 'Property' && property.key.type === 'Identifier')
        bind(property.value, readField(value, property.key.name))
    if (parameter?.type !== 'ArrayPattern' || typeof value === 'string' || !('items' in value)) return
    for (const [index, element] of parameter.elements.entries()) bind(element, value.items[index])
  }
  for (const [index, parameter] of node.params.entries()) bind(parameter, values[index])
  const scope = { ...declaration.scope, ancestors: [...declaration.scope.ancestors, node, node.body] }
  if (node.body.type !== 'BlockStatement') return evaluate(node.body, { ...context, scope, bindings })
  const statement = node.body.body.find(({ type }) => type !== 'VariableDeclaration')
  if (statement?.type !== 'ReturnStatement') return UNKNOWN
  return evaluate(statement.argument, { ...context, scope, bindings })
}

/** True if the pattern finds every character that has a meaning in a regular expression. */
function isEscaping(pattern: Value): boolean {
  const source = readField(pattern, 'source')
  // Pattern cost: one character class of Loupe's own source.
  const matcher = typeof source === 'string' && source.startsWith('[') ? new RegExp(source) : null
  return Array.from('$()*+.?[\\^{|').every((character) => matcher?.test(character))
}

function isRawTemplate(node: Node): node is ESTree.TaggedTemplateExpression {
  if (node.type !== 'TaggedTemplateExpression' || node.tag.type !== 'MemberExpression') return false
  return !node.tag.computed && node.tag.property.name === 'raw'
}

function listCombinations(choices: readonly (readonly Value[])[]): (readonly Value[])[] {
  const count = choices.reduce((product, values) => product * values.length, 1)
  if (count > MAX_VARIANTS) return [choices.map(toOnlyValue)]
  return choices.reduce<Value[][]>(
    (heads, values) => heads.flatMap((head) => values.map((value) => [...head, value])),
    [[]],
  )
}

function toRegExpValue(source: string): Value {
  return { fields: new Map([['source', source]]) }
}

function readField(value: Value, name: string): Value | undefined {
  return typeof value !== 'string' && 'fields' in value ? value.fields.get(name) : undefined
}

function toOnlyValue(values: readonly Value[]): Value {
  return (values.length === 1 ? values[0] : undefined) ?? UNKNOWN_TEXT
}

function toText(value: Value): string {
  return typeof value === 'string' ? value : UNKNOWN_TEXT
}
