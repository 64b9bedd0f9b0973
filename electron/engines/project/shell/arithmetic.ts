/** Bash's arithmetic on integers of 64 bits. */
import { type ArithmeticExpression, parse, type Word } from 'unbash'
import { type Shell, UNKNOWN } from './shell.ts'

const OPERATORS: Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean | null>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => (b === 0n ? null : a / b),
  '%': (a, b) => (b === 0n ? null : a % b),
  '**': (a, b) => (b < 0n || b > 64n ? null : a ** b),
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  ',': (_, b) => b,
}

/** Returns the first word of a text. */
export function parseWord(text: string): Word | undefined {
  const command = parse(`: ${text}`).commands[0]?.command
  const [word, ...others] = command?.type === 'Command' ? command.suffix : []
  return word?.type === 'Word' && others.length === 0 ? word : undefined
}

/** Calculates a text whose `$` are expanded. Returns null for a result that Loupe does not know. */
export function calculate(shell: Shell, text: string): bigint | null {
  if (text.includes(UNKNOWN)) return null
  if (/^(-?[1-9]\d{0,17}|0)?$/.test(text.trim())) return BigInt(text)
  const { commands, errors } = parse(`((${text}))`)
  const command = commands[0]?.command
  const result =
    command?.type === 'ArithmeticCommand' && errors === undefined && !/[\w)]\s+\w/.test(text)
      ? shell.step(() => evaluate(shell, command.expression))
      : null
  if (result === null && shell.touched === null) shell.giveUp('a calculation')
  if (result === null) shell.unknown('a calculation')
  return result
}

export function compare(operator: string, a: bigint | string, b: bigint | string): boolean {
  return OPERATORS[operator]?.(BigInt(a), BigInt(b)) === true
}

function evaluate(shell: Shell, node: ArithmeticExpression | undefined): bigint | null {
  const apply = (operator: string, a: bigint | null, b: bigint | null) => {
    const result = a === null || b === null ? null : (OPERATORS[operator]?.(a, b) ?? null)
    return result === null ? null : BigInt.asIntN(64, BigInt(result))
  }
  const store = (target: ArithmeticExpression, value: bigint | null) => {
    if (target.type !== 'ArithmeticWord' || !/^[A-Za-z_]\w*$/.test(target.value)) return null
    shell.write(target.value, value === null ? shell.unknown('a calculation') : String(value))
    return value
  }
  if (node === undefined || node.type === 'ArithmeticCommandExpansion') return null
  if (node.type === 'ArithmeticGroup') return evaluate(shell, node.expression)
  if (node.type === 'ArithmeticWord') {
    if (/^(0[0-7]*|[1-9]\d*|0x[\da-f]+|10#\d+)$/i.test(node.value))
      return BigInt.asIntN(64, BigInt(node.value.replace(/^0(?=\d)/, '0o').replace('10#', '')))
    return /^[A-Za-z_]\w*$/.test(node.value) ? calculate(shell, shell.readText(node.value) ?? '') : null
  }
  if (node.type === 'ArithmeticTernary') {
    const test = evaluate(shell, node.test)
    return test === null ? null : evaluate(shell, test === 0n ? node.alternate : node.consequent)
  }
  const { operator } = node
  if (node.type === 'ArithmeticUnary') {
    const value = evaluate(shell, node.operand)
    if (operator === '!') return apply('==', value, 0n)
    if (operator.length === 1)
      return apply(operator === '~' ? '^' : operator, operator === '~' ? -1n : 0n, value)
    const next = store(node.operand, apply(operator.charAt(0), value, 1n))
    return node.prefix || next === null ? next : value
  }
  if (operator === '=') return store(node.left, evaluate(shell, node.right))
  const left = evaluate(shell, node.left)
  if (operator === '&&' || operator === '||')
    return apply(
      '!=',
      left === null || (left === 0n) === (operator === '&&') ? left : evaluate(shell, node.right),
      0n,
    )
  const right = evaluate(shell, node.right)
  return operator in OPERATORS
    ? apply(operator, left, right)
    : store(node.left, apply(operator.slice(0, -1), left, right))
}
