/** Evaluates the commands of a service without running anything. `shell.ts` explains how doubts spread. */

import type { ArithmeticFor, Case, Command, For, If, Redirection, While } from 'unbash'
import { assertNever, isStackOverflow } from '#broker/base'
import { TimeLimitError, TimeLimiter } from '#broker/system'
import type { ComposeService } from '../compose-service.ts'
import { parseWord } from './arithmetic.ts'
import { assign, DECLARATION, declare } from './builtins.ts'
import { openFile, resolveName, testExpression } from './conditions.ts'
import { compileGlob, expandArithmetic, expandPattern, expandText, expandWords } from './expand.ts'
import { runProgram, withFrame } from './run-program.ts'
import {
  type Cell,
  type Container,
  Jump,
  LimitError,
  MAX_DEPTH,
  type Node,
  Shell,
  type Status,
  SUCCESS,
  toCell,
  UNKNOWN,
} from './shell.ts'

/** A loop that changes nothing in this many rounds never ends. */
const MAX_IDLE_ROUNDS = 3
/** A loop that may already have ended is followed for this many rounds. */
const MAX_DOUBTFUL_ROUNDS = 100
/** In each round, a doubt can reach one more variable. */
const SPREAD_ROUNDS = 3
/** Ends a regular expression of a script that backtracks, which no count of steps can do. */
const MAX_SCRIPT_SECONDS = 10

let limiter: TimeLimiter | undefined

/**
 * Passes each program to `answer`, in the order of the scripts. Returns what Loupe has not understood, and the status with
 * which the container exits.
 */
export function runScripts(service: ComposeService, answer: Container['answer']) {
  let status = SUCCESS
  const container: Container = {
    service,
    answer,
    run,
    files: new Map(),
    writes: [],
    gaps: new Set(),
    jobDoubt: null,
    missingFile: null,
    stepCount: 0,
    depth: 0,
  }
  for (const words of [service.command, ...service.laterCommands]) {
    // The time limit skips `finally` blocks.
    container.depth = 0
    const shell = new Shell(container)
    for (const [name, value] of [...service.environment.all, ['PWD', service.workingFolder || '/'] as const])
      shell.frames[0]?.set(name, { ...toCell(value), isExported: true })
    try {
      limiter ??= new TimeLimiter()
      limiter.run(MAX_SCRIPT_SECONDS * 1_000, () => {
        const result = shell.until('exit', () => runProgram(shell, words))
        if (words === service.command) status = result
      })
    } catch (error) {
      if (error instanceof LimitError) container.gaps.add(error.message)
      else if (error instanceof TimeLimitError)
        container.gaps.add(`more than ${MAX_SCRIPT_SECONDS} seconds of work`)
      // The parser of scripts has no limit for the nesting of a calculation.
      else if (isStackOverflow(error)) container.gaps.add(`more than ${MAX_DEPTH} levels`)
      // JavaScript refuses some patterns that a shell takes.
      else if (error instanceof SyntaxError) container.gaps.add('a pattern')
      else throw error
    }
  }
  const written = [...container.files].filter(
    ([name, { items }]) => !name.startsWith('/dev/') && items?.get('0') !== UNKNOWN,
  )
  service.writtenFiles.replace(
    written.map(([name, { items, doubt }]) => [name, (items?.get('0') ?? '') + (doubt ? UNKNOWN : '')]),
  )
  return { gaps: [...container.gaps], status }
}

function run(shell: Shell, nodes: readonly Node[]): Status {
  let status = SUCCESS
  for (const node of nodes) {
    ;[status] = shell.step(() => shell.track(() => runNode(shell, node)))
    shell.lastStatus = status
  }
  return status
}

function runNode(shell: Shell, node: Node): Status {
  const toStatus = (isTrue: boolean) => ({ code: Number(!isTrue), doubt: shell.touched })
  switch (node.type) {
    case 'Statement': {
      const body = (each: Shell) => run(each, [node.command])
      if (!node.background) return body(shell)
      const job = inSubshell(shell, (child) => body(Object.assign(child, { isBackground: true })))
      shell.container.jobDoubt ??= job.doubt ?? (job.code === 0 ? null : 'a job that fails')
      return SUCCESS
    }
    case 'Redirected':
      return withRedirects(shell, node.redirects, () => run(shell, [node.command]))
    case 'CompoundList':
      return run(shell, node.commands)
    case 'BraceGroup':
      return run(shell, [node.body])
    case 'Subshell':
      return checkError(
        shell,
        inSubshell(shell, (child) => run(child, [node.body])),
      )
    case 'Command':
      return checkError(shell, runCommand(shell, node))
    case 'TestCommand':
      return checkError(shell, toStatus(testExpression(shell, node.expression)))
    case 'ArithmeticCommand':
      return checkError(shell, toStatus(expandArithmetic(shell, node.body) !== '0'))
    case 'Pipeline': {
      const negationCount = node.prefixes.filter(({ type }) => type === 'Negation').length
      if (negationCount % 2 === 0) return checkError(shell, runPipeline(shell, node.commands))
      const { code, doubt } = asCondition(shell, () => runPipeline(shell, node.commands))
      return { code: Number(code === 0), doubt }
    }
    case 'AndOr':
      return node.commands.reduce((status: Status, command, index) => {
        const next = () =>
          index === node.operators.length
            ? run(shell, [command])
            : asCondition(shell, () => run(shell, [command]))
        shell.lastStatus = index === 0 ? shell.lastStatus : status
        return node.operators[index - 1] === '||'
          ? choose(shell, status, [() => SUCCESS, next])
          : choose(shell, status, [next, () => ({ ...status, code: status.code || 1 })])
      }, SUCCESS)
    case 'If':
      return runIf(shell, node)
    case 'Case':
      return runCase(shell, node)
    case 'For':
      return runFor(shell, node)
    case 'While':
    case 'ArithmeticFor':
      return shell.until('break', () => runLoop(shell, node))
    case 'Function':
      if ((shell.doubt !== null && shell.functions.has(node.name.value)) || !shell.isTaken)
        shell.giveUp(`the function ${node.name.value}`)
      shell.functions.set(node.name.value, node.body)
      return SUCCESS
    case 'Select':
    case 'Coproc':
      return shell.giveUp(node.type.toLowerCase())
    default:
      return assertNever(node)
  }
}

function runIf(shell: Shell, node: If): Status {
  const branches = [node, ...node.elif]
  const tryFrom = (index: number): Status => {
    const branch = branches[index]
    if (branch === undefined) return run(shell, node.else ? [node.else] : [])
    const condition = asCondition(shell, () => run(shell, [branch.clause]))
    return choose(shell, condition, [() => run(shell, [branch.then]), () => tryFrom(index + 1)])
  }
  return tryFrom(0)
}

function choose(
  shell: Shell,
  { code, doubt }: Status,
  [ifTrue, ifFalse]: readonly [() => Status, () => Status],
): Status {
  const [guessed, other] = code === 0 ? [ifTrue, ifFalse] : [ifFalse, ifTrue]
  if (doubt === null) return guessed()
  const { lastStatus } = shell
  const results: Status[] = []
  const [, status = SUCCESS] = [other, guessed].map((way) => {
    shell.lastStatus = lastStatus
    return shell.doubtfully(doubt, way === guessed, () => {
      const result = way()
      results.push(result)
      return result
    })
  })
  // `program || true` succeeds on both ways.
  return results.length === 2 && results.every((each) => each.code === 0 && each.doubt === null)
    ? SUCCESS
    : status
}

function asCondition(shell: Shell, body: () => Status): Status {
  shell.conditionDepth += 1
  try {
    return body()
  } finally {
    shell.conditionDepth -= 1
  }
}

/** Applies `set -e`. */
function checkError(shell: Shell, status: Status): Status {
  if (shell.conditionDepth > 0 || (status.code === 0 && status.doubt === null)) return status
  const [isOn, optionDoubt] = shell.track(() => shell.readText('-e'))
  const exit = () => {
    throw new Jump('exit', { ...status, code: status.code || 1 })
  }
  const doubt = optionDoubt ?? (isOn ? status.doubt : null)
  if (doubt !== null) shell.doubtfully(doubt, false, exit)
  else if (isOn) exit()
  return status
}

function inSubshell(shell: Shell, body: (child: Shell) => Status): Status {
  const child = shell.fork()
  return child.until('exit', () => body(child))
}

function runPipeline(shell: Shell, commands: readonly Node[]): Status {
  if (commands.length === 1) return run(shell, commands)
  let input = shell.stdin
  const statuses = commands.map((command, index) =>
    inSubshell(shell, (child) => {
      child.stdin = input
      input = toCell('')
      if (index < commands.length - 1) child.stdout = input
      return run(child, [command])
    }),
  )
  const counted = shell.readText('-pipefail') ? statuses : statuses.slice(-1)
  return {
    code: counted.findLast(({ code }) => code !== 0)?.code ?? 0,
    doubt: counted.find(({ doubt }) => doubt !== null)?.doubt ?? shell.touched,
  }
}

function runCommand(shell: Shell, { name, prefix, args, redirects }: Command): Status {
  if (name !== undefined && DECLARATION.test(name.text)) return declare(shell, name.text, args)
  const assignments = prefix.filter((each) => each.type === 'Assignment')
  shell.substitutionStatus = SUCCESS
  const [first, nameDoubt] = shell.track(() => expandWords(shell, name ? [name] : []))
  // Another value could be any command. The choice between two paths of a Kafka tool is common, and safe.
  if (nameDoubt !== null && !/kafka-[\w.-]{1,255}$/.test(first[0] ?? '')) shell.giveUp(nameDoubt)
  shell.touched = nameDoubt
  const words = [
    ...first,
    ...expandWords(
      shell,
      args.flatMap((each) => (each.type === 'Word' ? each : (parseWord(each.text) ?? []))),
    ),
  ]
  if (words.length === 0) {
    for (const assignment of assignments) assign(shell, assignment)
    // `$(< file)` prints the file.
    const printInput = () =>
      redirects[0]?.operator === '<' ? runProgram(shell, ['cat']) : shell.substitutionStatus
    return withRedirects(shell, redirects, printInput)
  }
  if (words.join() === 'exec' && redirects.some(({ operator }) => operator.startsWith('<')))
    shell.giveUp('exec with an input')
  const { stdout } = shell
  const start = () =>
    withRedirects(shell, redirects, () => {
      // The rest of the script writes to this file.
      if (words.join() === 'exec' && shell.stdout && shell.stdout !== stdout) shell.stdout.doubt ??= 'exec'
      return runProgram(shell, words)
    })
  if (assignments.length === 0) return start()
  const frame = new Map<string, Cell>()
  return withFrame(shell, frame, () => {
    for (const each of assignments)
      assign(shell, each, () => frame.set(each.name, { ...shell.cell(each.name), isExported: true }))
    return start()
  })
}

function withRedirects(shell: Shell, redirects: readonly Redirection[], body: () => Status): Status {
  const { stdin, stdout, stderr } = shell
  try {
    for (const redirect of redirects) shell.track(() => applyRedirect(shell, redirect))
    return body()
  } finally {
    Object.assign(shell, { stdin, stdout, stderr })
  }
}

function applyRedirect(shell: Shell, redirect: Redirection): void {
  const { operator, descriptor } = redirect
  const isInput = operator.startsWith('<')
  if (redirect.type === 'HereDoc') {
    const { body, delimiter } = redirect
    const plainText = delimiter?.quoted ? body.text : body.text.replaceAll(/\\([$`\\])|\\\n/g, '$1')
    const text =
      body.parts
        ?.map((part) =>
          part.type === 'Literal'
            ? part.value
            : expandText(shell, { ...body, type: 'Word', value: '', parts: [part] }),
        )
        .join('') ?? plainText
    shell.stdin = toCell(operator === '<<-' ? text.replaceAll(/^\t+/gm, '') : text, shell.touched)
    return
  }
  if (descriptor?.type === 'FileDescriptorVariable') shell.giveUp('a file descriptor in a variable')
  const fileDescriptor = descriptor?.type === 'FileDescriptor' ? descriptor.value : undefined
  const text = expandText(shell, redirect.target)
  if (fileDescriptor === 2) shell.stderr = text === '1' ? shell.stdout : null
  if ((fileDescriptor ?? Number(!isInput)) !== Number(!isInput)) return
  if (operator === '<<<') shell.stdin = toCell(`${text}\n`, shell.touched)
  else if (isInput) {
    const file = openFile(shell, text)
    shell.stdin = { items: shell.read(file), doubt: shell.touched }
  } else if (text === (operator === '>&' ? '2' : '/dev/stderr')) shell.stdout = shell.stderr
  else if (operator === '>&' || text.startsWith('/dev/'))
    shell.stdout = /^(1|\/dev\/stdout)$/.test(text) ? shell.stdout : null
  else {
    const { files } = shell.container
    const name = resolveName(shell, text)
    const known = files.get(name) ?? openFile(shell, name)
    // Of a file of the image, Loupe keeps only what the script adds.
    const file =
      known.items?.get('0') === UNKNOWN && !files.has(name)
        ? { items: null, doubt: name.startsWith('/tmp/') ? null : known.doubt }
        : known
    files.set(name, file)
    if (!operator.endsWith('>>')) shell.write(file, '')
    shell.stdout = file
  }
}

function runCase(shell: Shell, { word, items }: Case): Status {
  if (items.some(({ terminator = ';;' }) => terminator !== ';;')) return shell.giveUp('case with ;&')
  const text = expandText(shell, word)
  const { touched } = shell
  const tryFrom = (index: number): Status => {
    const item = items[index]
    if (item === undefined) return SUCCESS
    const [isMatch, doubt] = shell.track(
      () => item.pattern.some((each) => compileGlob(expandPattern(shell, each)).test(text)),
      touched,
    )
    return choose(shell, { code: Number(!isMatch), doubt }, [
      () => run(shell, [item.body]),
      () => tryFrom(index + 1),
    ])
  }
  return tryFrom(0)
}

function runFor(shell: Shell, { name, wordlist, body }: For): Status {
  const values = wordlist ? expandWords(shell, wordlist) : [...(shell.read('@')?.values() ?? [])]
  const doubt = shell.touched
  const runRound = (value: string) => {
    shell.track(() => shell.write(name.value, value), doubt)
    return shell.until('continue', () => run(shell, [body]))
  }
  const runAll = () => values.reduce((_: Status, value) => runRound(value), SUCCESS)
  return shell.until('break', () => {
    if (doubt === null) return runAll()
    spreadDoubt(shell, doubt, () => runRound(UNKNOWN))
    return shell.doubtfully(doubt, true, runAll)
  })
}

function runLoop(shell: Shell, node: While | ArithmeticFor): Status {
  const calculatePart = (index: number): Status => {
    const text =
      node.type === 'ArithmeticFor' ? printArithmetic([node.initialize, node.test, node.update][index]) : ''
    const [result, doubt] = shell.track(() => expandArithmetic(shell, text || '1'))
    return { code: Number(result === '0'), doubt }
  }
  const test = () =>
    node.type === 'While' ? asCondition(shell, () => run(shell, [node.clause])) : calculatePart(1)
  const runRound = () => {
    const status = shell.until('continue', () => run(shell, [node.body]))
    calculatePart(2)
    return status
  }
  const { writes } = shell.container
  const jumpCount = shell.openJumpCount
  let status = SUCCESS
  calculatePart(0)
  for (let round = 0, idleCount = 0; ; round += 1) {
    const writeCount = writes.length
    const { code, doubt } = test()
    const goesOn = (code === 0) !== (node.type === 'While' && node.kind === 'until')
    const jump = shell.findOpenJump(jumpCount)
    const mayHaveEnded = jump !== undefined && (jump.isTaken || idleCount > 0 || round > MAX_DOUBTFUL_ROUNDS)
    const cause = doubt ?? (goesOn && mayHaveEnded ? jump.cause : null)
    if (cause !== null) {
      if (goesOn && doubt !== null) shell.doubtfully(cause, true, runRound)
      spreadDoubt(shell, cause, () => [runRound(), test()][0] ?? SUCCESS)
      return { code: 0, doubt: cause }
    }
    if (!goesOn) return status
    status = runRound()
    const hasChanged = writes
      .slice(writeCount)
      .some(
        ({ cell, before }) => cell.items?.get('0') !== before?.get('0') || cell.items?.size !== before?.size,
      )
    idleCount = hasChanged ? 0 : idleCount + 1
    if (idleCount === MAX_IDLE_ROUNDS) throw new Jump('exit', SUCCESS)
  }
}

/** Walks a loop whose number of rounds is unknown. */
function spreadDoubt(shell: Shell, cause: string, runRound: () => Status): void {
  for (let round = 0; round < SPREAD_ROUNDS; round += 1) shell.doubtfully(cause, false, runRound)
}

/** The parser keeps no text for the three parts of `for ((…))`, and a `$` must be expanded as text. */
function printArithmetic(node: ArithmeticFor['test']): string {
  if (node === undefined) return ''
  if (node.type === 'ArithmeticWord') return node.value
  if (node.type === 'ArithmeticCommandExpansion') return node.text
  if (node.type === 'ArithmeticGroup') return `(${printArithmetic(node.expression)})`
  if (node.type === 'ArithmeticTernary')
    return `${printArithmetic(node.test)} ? ${printArithmetic(node.consequent)} : ${printArithmetic(node.alternate)}`
  if (node.type === 'ArithmeticBinary')
    return `${printArithmetic(node.left)} ${node.operator} ${printArithmetic(node.right)}`
  return node.prefix
    ? node.operator + printArithmetic(node.operand)
    : printArithmetic(node.operand) + node.operator
}
