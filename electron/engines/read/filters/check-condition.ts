/** Looks at a JavaScript condition before it runs, and refuses two slips that would find the wrong records without an error. */
import type { AnyNode, AssignmentExpression } from 'acorn'
import { AppError } from '#contract/errors'
import { listChildren } from './syntax-tree.ts'

const RECORD_PARTS = ['key', 'value', 'headers', 'partition', 'offset', 'timestamp']
const TESTING_METHOD = /[.](some|every|filter|find(Last)?(Index)?)$/
/** Besides an assignment, these names let a condition draw lots, or reach and change an object that outlives its call. */
const STATEFUL_NAME = /^(random|globalThis|Reflect|assign|define\w+|\w*[pP]rototype\w*|__proto__|call|apply)$/

interface Scope {
  readonly textOf: (node: AnyNode) => string
  /** The variables that hold a part of the record. */
  readonly names: readonly string[]
  /** True in a function whose result is read as true or false. */
  readonly isTest: boolean
  /** All nodes of the condition. */
  readonly nodes: readonly AnyNode[]
}

/** `root` is the syntax tree of the function body `code`. @throws AppError with code `invalid-input`. */
export function checkCondition(code: string, root: AnyNode): void {
  const textOf = ({ start, end }: AnyNode) => code.slice(start, end)
  const scope = { textOf, names: RECORD_PARTS, isTest: true, nodes: listNodes(root) }
  visit(root, scope)
  checkTextEquality(root, scope)
}

/**
 * Returns true if the result for a record may depend on earlier records or on chance, as in a condition that looks for repeated
 * keys or takes a sample. The variables of a condition end with its call, so it can keep something only in a global object.
 */
export function mayKeepState(root: AnyNode): boolean {
  return listNodes(root).some((node) => {
    if (node.type === 'AssignmentExpression') return node.left.type !== 'Identifier'
    if (node.type === 'UpdateExpression') return node.argument.type !== 'Identifier'
    return node.type === 'ThisExpression' || (node.type === 'Identifier' && STATEFUL_NAME.test(node.name))
  })
}

function listNodes(root: AnyNode): AnyNode[] {
  const nodes = [root]
  for (const node of nodes) nodes.push(...listChildren(node))
  return nodes
}

/** A variable or a parameter hides the part of the record with the same name. */
function enterScope(node: AnyNode, scope: Scope): Scope {
  if (node.type === 'Program') return scope
  const parameters = 'params' in node && !scope.isTest ? node.params : []
  const variables = listChildren(node)
    .flatMap((child) => (child.type === 'VariableDeclaration' ? child.declarations : []))
    .map(({ id }) => id)
  const ownNames = new Set([...parameters, ...variables].flatMap((id) => scope.textOf(id).split(/[^\w$]+/)))
  return { ...scope, names: scope.names.filter((name) => !ownNames.has(name)) }
}

function visit(node: AnyNode, outerScope: Scope): void {
  const scope = enterScope(node, outerScope)
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') checkTest(node.test, scope, true)
  if (scope.isTest && node.type === 'ReturnStatement' && node.argument) checkTest(node.argument, scope, true)
  if (scope.isTest && node.type === 'ArrowFunctionExpression') checkTest(node.body, scope, true)
  const isTest = node.type === 'CallExpression' && TESTING_METHOD.test(scope.textOf(node.callee))
  for (const child of listChildren(node)) {
    if (!('params' in child)) visit(child, scope)
    else
      visit(child, {
        ...scope,
        isTest,
        names: [...scope.names, ...(isTest ? child.params.map(scope.textOf) : [])],
      })
  }
}

/**
 * Finds `=` that means `===`. `decidesResult` is false for a part of the test after which another part can still fail,
 * such as the left side of `&&`.
 */
function checkTest(node: AnyNode, scope: Scope, decidesResult: boolean): void {
  if (node.type === 'LogicalExpression') {
    checkTest(node.left, scope, decidesResult && node.operator === '||')
    checkTest(node.right, scope, decidesResult)
  } else if (node.type === 'ConditionalExpression') {
    for (const branch of [node.consequent, node.alternate]) checkTest(branch, scope, decidesResult)
  } else if (node.type === 'UnaryExpression' && node.operator === '!') {
    checkTest(node.argument, scope, decidesResult)
  } else if (node.type === 'AssignmentExpression' && node.operator === '=') {
    const target = scope.textOf(node.left)
    const changesRecord = scope.names.includes(target.split(/[.[\s]/)[0] ?? '')
    if (changesRecord && (isConstant(node.right) || (decidesResult && !isPreparation(node, scope))))
      throw new AppError(
        'invalid-input',
        `The condition assigns to ${target}, so it would find the wrong records. Compare with === instead of =.`,
      )
  }
}

/** An assignment is meant as one if it steps into its own target (`value = value.lines`), or if later code reads it. */
function isPreparation({ left, right, end }: AssignmentExpression, { textOf, nodes }: Scope): boolean {
  const target = textOf(left)
  const source = textOf(right).replace(/^(JSON\.parse\(|String\((?=\w+\)\.))/, '')
  if (['.', '?.', '[', ')', '&&', ' &&'].some((next) => source.startsWith(target + next))) return true
  const isPropertyName = (node: AnyNode) =>
    nodes.some((parent) => parent.type === 'MemberExpression' && !parent.computed && parent.property === node)
  const readsTarget = (node: AnyNode) => textOf(node) === target && !isPropertyName(node)
  return RECORD_PARTS.includes(target) && nodes.some((node) => node.start >= end && readsTarget(node))
}

function isConstant(node: AnyNode): boolean {
  return node.type === 'Identifier' ? node.name === 'undefined' : listChildren(node).every(isConstant)
}

/** Refuses `key === 9007199254740993` only if it gives all records the same result. */
function checkTextEquality(root: AnyNode, scope: Scope): void {
  const [first] = listChildren(root)
  if (first?.type !== 'ReturnStatement' || !first.argument) return
  if (scope.nodes.some(({ type }) => type === 'AssignmentExpression')) return
  const number =
    findDecidingNumber(first.argument, '===', scope) ?? findDecidingNumber(first.argument, '!==', scope)
  if (number)
    throw new AppError(
      'invalid-input',
      `Keys and headers are text, so they never equal a number. Write '${scope.textOf(number).replaceAll(/_|n$/g, '')}'.`,
    )
}

/** Returns the long number that makes a test always false (`===`) or always true (`!==`). */
function findDecidingNumber(node: AnyNode, operator: '===' | '!==', scope: Scope): AnyNode | undefined {
  if (node.type === 'LogicalExpression') {
    const [left, right] = [node.left, node.right].map((side) => findDecidingNumber(side, operator, scope))
    const isOneSideEnough = node.operator === (operator === '===' ? '&&' : '||')
    return isOneSideEnough ? (left ?? right) : right && left
  }
  if (node.type !== 'BinaryExpression' || node.operator !== operator) return undefined
  const sides = [node.left, node.right]
  if (!sides.some((side) => /^(key|headers[.]\w+)$/.test(scope.textOf(side)))) return undefined
  return sides.find(
    (side) =>
      side.type === 'Literal' &&
      typeof side.value !== 'string' &&
      Number(side.value) > Number.MAX_SAFE_INTEGER,
  )
}
