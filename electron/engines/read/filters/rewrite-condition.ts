/** Turns the operators and the long number literals of a condition into calls of `exact/operators.ts`. */
import type { AnyNode, BinaryExpression, CallExpression } from 'acorn'
import { listChildren } from './syntax-tree.ts'

/** The variable through which rewritten code reaches those functions. */
export const EXACT = '$loupe'

/** These operators do not look at the digits of a number. */
const KEPT_OPERATORS: ReadonlySet<string> = new Set(['in', '=', '&&=', '||=', '??='])

/** A double holds every number with this many digits. */
const DOUBLE_DIGITS = 15

type Print = (node: AnyNode) => string

/** Returns the new code. `root` is the syntax tree of `code`. */
export function rewriteCondition(code: string, root: AnyNode): string {
  const print: Print = (node) => {
    const call = toCall(node, print)
    if (call !== null) return ` ${call}` // the space is for `return-1`
    let text = ''
    let position = node.start
    for (const child of listChildren(node)) {
      const isName = 'computed' in node && 'key' in node && node.key === child && !node.computed
      // `{ id }` has two nodes for one word. Only a long number changes as the name of a property.
      if (isName && toCall(child, print) === null) continue
      const printed = isName ? `[${print(child)}]` : print(child)
      text +=
        code.slice(position, child.start) +
        (isBoxed(node, child) ? ` ${EXACT}.toDouble((${printed}))` : printed)
      // A line break ends `count++` even before a bracket, but it does not end a call.
      if (takesSemicolon(node, child) && code[child.end - 1] !== ';') text += ';'
      position = child.end
    }
    text += code.slice(position, node.end)
    // A list of ids is built once. Each record gets a copy, because the condition can change it.
    return isNumberList(node) ? ` ${toConstant(text)}.slice()` : text
  }
  return print(root)
}

function takesSemicolon(parent: AnyNode, child: AnyNode): boolean {
  const isLoopHead = parent.type.startsWith('For') && 'body' in parent && parent.body !== child
  return (
    !isLoopHead &&
    /^((Expression|Return|Throw)Statement|VariableDeclaration|PropertyDefinition)$/.test(child.type)
  )
}

function isNumberList(node: AnyNode): boolean {
  return (
    node.type === 'ArrayExpression' &&
    node.elements.length > 1 &&
    node.elements.every((item) => item?.type === 'Literal' && typeof item.value === 'number')
  )
}

/** A common test for an object is that `Object` returns it unchanged. No number may pass this test. */
function isBoxed(parent: AnyNode, child: AnyNode): boolean {
  if (parent.type !== 'CallExpression' || parent.arguments[0] !== child || child.type === 'SpreadElement')
    return false
  return parent.callee.type === 'Identifier' && parent.callee.name === 'Object'
}

/** Returns the digits of a limit that is written as a power, such as `2 ** 63`. */
function readPower(node: AnyNode): string | null {
  if (node.type !== 'BinaryExpression' || node.operator !== '**') return null
  const [base = '', exponent = ''] = [node.left, node.right].map(
    (side) => (side.type === 'Literal' && side.raw) || '',
  )
  return /^(2|10)$/.test(base) && /^\d\d$/.test(exponent) ? String(BigInt(base) ** BigInt(exponent)) : null
}

/** Returns the code with `?.` for each `.`, or null if nothing changes. The result can be invalid, as in `a?.b = 1`. */
export function makeOptional(code: string, root: AnyNode): string | null {
  const nodes = [root]
  for (const node of nodes) nodes.push(...listChildren(node))
  const insertions = nodes.flatMap((node) => {
    if (node.type !== 'MemberExpression' || node.optional) return []
    const index = code.indexOf(node.computed ? '[' : '.', node.object.end)
    return [{ index, text: node.computed ? '?.' : '?' }]
  })
  return insertions.length === 0
    ? null
    : insertions
        .sort((left, right) => right.index - left.index)
        .reduce((result, { index, text }) => result.slice(0, index) + text + result.slice(index), code)
}

function toCall(node: AnyNode, print: Print): string | null {
  if (node.type === 'Literal' && typeof node.value === 'number') {
    const text = (node.raw ?? '').replaceAll('_', '')
    const isLong = text.length > DOUBLE_DIGITS || node.value > Number.MAX_SAFE_INTEGER
    return isLong ? `${EXACT}.literal('${text}')` : null
  }
  if (readPower(node) !== null) return `${EXACT}.literal('${readPower(node)}')`
  if (node.type === 'CallExpression') return toListLookup(node, print)
  if (!('operator' in node) || KEPT_OPERATORS.has(node.operator)) return null
  switch (node.type) {
    case 'BinaryExpression':
      return toBinaryCalls(node, print)
    case 'UnaryExpression':
      return toUnaryCall(node.operator, node.argument, print)
    case 'AssignmentExpression':
      return toUpdate(
        node.left,
        { operator: node.operator.slice(0, -1), operand: print(node.right), returnsOld: false },
        print,
      )
    case 'UpdateExpression':
      // A subtraction, because `+` would append to a text.
      return toUpdate(
        node.argument,
        { operator: '-', operand: node.operator === '++' ? '-1' : '1', returnsOld: !node.prefix },
        print,
      )
    case 'LogicalExpression':
      return null
  }
}

/** `[1, 2].includes(id)` and `new Set([1, 2]).has(id)` use one set for all records. */
function toListLookup({ callee, arguments: [item, second] }: CallExpression, print: Print): string | null {
  if (callee.type !== 'MemberExpression' || callee.computed) return null
  if (!item || second || item.type === 'SpreadElement') return null
  const { object, property } = callee
  const isSet = object.type === 'NewExpression' && print(object.callee) === 'Set'
  const list = isSet ? object.arguments[0] : object
  if (!list || !isNumberList(list) || print(property) !== (isSet ? 'has' : 'includes')) return null
  return `${toConstant(`new Set(${print(list)})`)}.has((${print(item)}))`
}

function toConstant(code: string): string {
  return `${EXACT}.once(${JSON.stringify(code)}, () => ${code})`
}

/** `a + b + c` becomes a list of steps, because V8 cannot compile a thousand nested calls. */
function toBinaryCalls(node: BinaryExpression, print: Print): string {
  const subtotal = `${EXACT}.subtotal`
  const steps: string[] = []
  let step = node
  for (
    ;
    step.left.type === 'BinaryExpression' && step.left.operator !== 'in' && readPower(step.left) === null;
    step = step.left
  )
    steps.unshift(callOperator(step.operator, subtotal, print(step.right)))
  const first = callOperator(step.operator, print(step.left), print(step.right))
  if (steps.length === 0) return first
  return `${EXACT}.first((${[first, ...steps].map((call) => `${subtotal} = ${call}`).join()}))`
}

function toUnaryCall(operator: string, argument: AnyNode, print: Print): string | null {
  if (operator === '-') return callOperator('*', print(argument), '-1')
  if (operator === '~') return callOperator('^', print(argument), '-1')
  if (operator === '+') return `${EXACT}.toNumber((${print(argument)}))`
  if (operator !== 'typeof') return null
  // Only `typeof` itself accepts a name that is not declared.
  const guard = argument.type === 'Identifier' ? `typeof ${argument.name} === 'undefined' ? void 0 : ` : ''
  return `${EXACT}.typeOf(${guard}(${print(argument)}))`
}

function toUpdate(
  target: AnyNode,
  {
    operator,
    operand,
    returnsOld,
  }: { readonly operator: string; readonly operand: string; readonly returnsOld: boolean },
  print: Print,
): string {
  if (
    target.type === 'MemberExpression' &&
    target.object.type !== 'Super' &&
    target.property.type !== 'PrivateIdentifier'
  ) {
    // The object and the name can have side effects, so they run only once.
    const name = target.computed ? `(${print(target.property)})` : `'${print(target.property)}'`
    return `${EXACT}.update((${print(target.object)}), ${name}, '${operator}', ${returnsOld})((${operand}))`
  }
  const name = print(target)
  const old = returnsOld ? `${EXACT}.toNumeric(${name}), ` : ''
  return `${EXACT}.first(${old}${name} = ${callOperator(operator, name, operand)})`
}

/** The tree has no nodes for parentheses, so each operand gets new ones. */
function callOperator(operator: string, left: string, right: string): string {
  return `${EXACT}['${operator}']((${left}), (${right}))`
}
