/** `test`, `[ … ]` and `[[ … ]]`, and the files that a script sees. */
import path from 'node:path'
import type { TestExpression } from 'unbash'
import { calculate, compare } from './arithmetic.ts'
import { compileGlob, expandPattern, expandRegex, expandText } from './expand.ts'
import { type Cell, type Doubt, type Shell, toCell, toItems, UNKNOWN } from './shell.ts'

const COMPARISONS: Readonly<Record<string, string>> = {
  '-eq': '==',
  '-ne': '!=',
  '-lt': '<',
  '-le': '<=',
  '-gt': '>',
  '-ge': '>=',
}

export function resolveName(shell: Shell, name: string): string {
  return path.posix.resolve('/', name.startsWith('/') ? '' : (shell.readText('PWD') ?? ''), name)
}

/** A file that is neither mounted nor written belongs to the image, so its text is unknown. */
export function openFile(shell: Shell, name: string): Cell {
  const { files, service } = shell.container
  const target = resolveName(shell, name)
  const written = files.get(target)
  if (written !== undefined) {
    service.writtenFiles.use(target)
    return written
  }
  let text: string | null = null
  try {
    text = target === '/dev/null' ? '' : service.readMountedFile(target)
  } catch {
    // A large or binary file counts as unknown.
  }
  return text === null ? toCell(UNKNOWN, `the file ${target.replaceAll(UNKNOWN, '…')}`) : toCell(text)
}

/** True if a mounted folder lacks this name, and no command has written it. */
export function isMissing(shell: Shell, name: string): boolean {
  const { service, files } = shell.container
  const target = resolveName(shell, name)
  const siblings = service.listFolder(path.posix.dirname(target))
  return (
    !files.has(target) &&
    service.listFolder(target) === null &&
    siblings?.includes(path.posix.basename(target)) === false
  )
}

/** Returns null if each of the files or folders is mounted or written. */
export function findFileDoubt(shell: Shell, names: readonly string[]): Doubt {
  const { service, files } = shell.container
  const targets = names.map((name) => resolveName(shell, name))
  return (
    targets
      .filter((target) => !files.has(target) && service.listFolder(target) === null)
      .map((target) => openFile(shell, target).doubt)
      .find(Boolean) ?? null
  )
}

/** Returns the exit code of `test`. */
export function testWords(shell: Shell, words: readonly string[]): number {
  const [first = '', second = '', third = ''] = words
  const negate = (code: number) => (code > 1 ? code : 1 - code)
  if (words.length <= 1) return Number(first === '')
  if (words.length === 3 && /^(==?|!=)$/.test(second)) return Number((first === third) === (second === '!='))
  if (words.length === 3 && second in COMPARISONS)
    return [first, third].every((text) => /^\s*[-+]?\d+\s*$/.test(text))
      ? Number(!compare(COMPARISONS[second] ?? '', first, third))
      : 2
  for (const operator of ['-o', '-a']) {
    const index = words.indexOf(operator, 1)
    if (index < 0 || words.includes('(')) continue
    const codes = [words.slice(0, index), words.slice(index + 1)].map((part) => testWords(shell, part))
    return operator === '-o' && !codes.includes(2) ? Math.min(...codes) : Math.max(...codes)
  }
  if (first === '!') return negate(testWords(shell, words.slice(1)))
  if (words.length === 2) return /^-[a-zA-Z]$/.test(first) ? Number(!testUnary(shell, first, second)) : 2
  shell.unknown('a test')
  return 1
}

export function testExpression(shell: Shell, node: TestExpression): boolean {
  if (node.type === 'TestGroup') return testExpression(shell, node.expression)
  if (node.type === 'TestNot')
    return testExpression(shell, node.operand) === (node.negations.length % 2 === 0)
  if (node.type === 'TestUnary') return testUnary(shell, node.operator, expandText(shell, node.operand))
  if (node.type === 'TestLogical') {
    const isTrue = (operand: TestExpression) => testExpression(shell, operand)
    return node.operator === '&&' ? node.operands.every(isTrue) : node.operands.some(isTrue)
  }
  const { operator, right } = node
  const left = expandText(shell, node.left)
  if (/^(==?|!=)$/.test(operator))
    return compileGlob(expandPattern(shell, right)).test(left) !== (operator === '!=')
  if (operator === '=~') {
    // Pattern cost: `runScripts` has a time limit.
    const match = new RegExp(expandRegex(shell, right), 's').exec(left)
    shell.write('BASH_REMATCH', toItems([...(match ?? [])].map((text: string | undefined) => text ?? '')))
    return match !== null
  }
  const comparison = COMPARISONS[operator]
  if (comparison === undefined) return shell.unknown(`the test ${operator}`) === ''
  const [a = null, b = null] = [left, expandText(shell, right)].map((text) => calculate(shell, text))
  return a !== null && b !== null && compare(comparison, a, b)
}

function testUnary(shell: Shell, operator: string, text: string): boolean {
  if (operator === '-z' || operator === '-n') return (text === '') === (operator === '-z')
  if (operator === '-v' && /^\w+$/.test(text)) return shell.read(text) !== null
  if (!/^-[efrsdx]$/.test(operator)) return shell.unknown(`the test ${operator}`) === ''
  const target = resolveName(shell, text)
  if (shell.container.service.listFolder(target) !== null) return operator !== '-f'
  if (isMissing(shell, text)) {
    shell.container.missingFile ??= target
    return false
  }
  const content = shell.readText(openFile(shell, text))
  // The guess is that an image has Kafka's tools, and none of the files with which a script notes its earlier runs.
  if (content === UNKNOWN) return /\/bin(\/|$)/.test(target)
  if (operator === '-x') shell.unknown(`the mode of ${target}`)
  return content !== undefined && operator !== '-d' && (operator !== '-s' || content !== '')
}
