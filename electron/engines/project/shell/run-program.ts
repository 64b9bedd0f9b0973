/** Evaluates one command whose words are known: a function, a builtin, a script, or a program of the container. */
import path from 'node:path'
import { parse } from 'unbash'
import { applyOptions, BUILTINS } from './builtins.ts'
import { openFile, resolveName } from './conditions.ts'
import {
  type Cell,
  Jump,
  LimitError,
  type Shell,
  type Status,
  SUCCESS,
  toCell,
  toItems,
  UNKNOWN,
} from './shell.ts'
import { runTextTool } from './text-tools.ts'

/** Brackets in quotes count too, so this is well above the limit for levels. */
const MAX_OPEN_BRACKETS = 300

const SHELL = /^(ba|a|da)?sh$/
/** These run the rest of their words. */
const WRAPPER = /^(exec|command|nohup|env|timeout|tini|dumb-init|__cacert_entrypoint\.sh)$/
/** These wait for a port, and then run the words after `--`. */
const WAITER = /^wait-for(-it)?(\.sh)?$/

/** `shell.touched` is the doubt of the words. */
export function runProgram(shell: Shell, words: readonly string[]): Status {
  const [name, ...args] = words
  if (name === undefined) return SUCCESS
  const program = path.posix.basename(name)
  const body = shell.functions.get(name)
  if (body !== undefined) {
    const frame = new Map([['@', { items: toItems(args), doubt: shell.touched }]])
    return withFrame(shell, frame, () => shell.until('return', () => shell.container.run(shell, [body])))
  }
  if (name === 'printf' && args[0] === '-v') return shell.giveUp('printf -v')
  const result = BUILTINS.get(program)?.(shell, args)
  if (result !== undefined)
    return typeof result === 'number' ? { code: result, doubt: shell.touched } : result
  if (name === 'eval') return runText(shell, args.join(' '))
  if (name === 'source' || name === '.') return runSource(shell, args)
  if (name === 'trap') {
    const child = shell.fork()
    child.until('exit', () =>
      child.doubtfully('trap', false, () => (args[0] === '-' ? SUCCESS : runText(child, args[0] ?? ''))),
    )
    return SUCCESS
  }
  if (WAITER.test(program))
    return args.includes('--') ? runProgram(shell, args.slice(args.indexOf('--') + 1)) : SUCCESS
  if (WRAPPER.test(program) && !/^-[vV]$/.test(args[0] ?? '')) return runWrapped(shell, program, args)
  if (SHELL.test(program)) return runShell(shell, program, args)
  const script = name.includes('/') || name.endsWith('.sh') ? readScript(shell, name) : null
  const [, interpreter = '', flags = ''] = /^#!\s*(?:\S*\/env\s+)?(\S+)[ \t]*(\S*)/.exec(script ?? '') ?? []
  if (
    script !== null &&
    (interpreter === '' ? name.endsWith('.sh') : SHELL.test(path.posix.basename(interpreter)))
  )
    return runShell(shell, path.posix.basename(interpreter || 'bash'), [flags || [], name, args].flat())
  return startProgram(shell, words)
}

export function withFrame(shell: Shell, frame: Map<string, Cell>, body: () => Status): Status {
  shell.frames.push(frame)
  try {
    return body()
  } finally {
    shell.frames.pop()
  }
}

export function listExports({ frames }: Shell): [string, Cell][] {
  return [...new Map(frames.flatMap((frame) => [...frame]))].filter(
    ([, cell]) => cell.isExported && cell.items !== null,
  )
}

function startProgram(shell: Shell, words: readonly string[]): Status {
  const { container, isTaken, isBackground } = shell
  const program = path.posix.basename(words[0] ?? '')
  const cause = `the program ${/^[\w.-]{1,40}$/.test(program) ? program : 'with an unknown name'}`
  const environment = new Map(
    listExports(shell).map(([name, cell]) => [name, cell.doubt ? UNKNOWN : (cell.items?.get('0') ?? '')]),
  )
  const answer =
    runTextTool(shell, [program, ...words.slice(1)]) ??
    container.answer({
      words,
      doubt: shell.touched ?? shell.doubt,
      isTaken,
      isBackground,
      missingFile: container.missingFile,
      environment,
    })
  if (answer === null)
    // It can change each file that it gets.
    for (const word of words.slice(1)) {
      const target = resolveName(shell, word)
      const isKnown = container.files.has(target) || container.service.mounts.all.has(target)
      if (isKnown)
        container.files.set(
          target,
          Object.assign(container.files.get(target) ?? toCell(UNKNOWN), { doubt: cause }),
        )
    }
  if (answer?.isEndless) throw new Jump('exit', SUCCESS)
  const { code = 0, doubt = null, output } = answer ?? { doubt: cause }
  shell.touched ??= doubt
  shell.print(output ?? shell.unknown(cause))
  return { code, doubt }
}

function runWrapped(shell: Shell, program: string, args: readonly string[]): Status {
  const rest = args.filter((word, index) => index > 0 || word !== '--').slice(program === 'timeout' ? 1 : 0)
  if (args[0]?.startsWith('-') && args[0] !== '--') return startProgram(shell, [program, ...args])
  const child = shell.fork()
  child.touched = shell.touched
  child.functions.clear()
  while (program === 'env' && /^\w+=/.test(rest[0] ?? '')) {
    const [name = '', value = ''] = rest.shift()?.split(/=(.*)/s) ?? []
    child.write(name, value)
    child.cell(name).isExported = true
  }
  if (program === 'env' && rest.length === 0) shell.print(shell.unknown('a list of variables'))
  const status = child.until('exit', () => shell.step(() => runProgram(child, rest)))
  if (program === 'exec' && rest.length > 0) throw new Jump('exit', status)
  return status
}

function runShell(shell: Shell, program: string, args: readonly string[]): Status {
  const child = shell.fork()
  child.frames = [new Map(listExports(child))]
  child.functions.clear()
  child.conditionDepth = 0
  // Confluent's images have bash as their sh.
  child.isBash = program === 'bash' || shell.container.service.image.includes('confluent')
  const [first, ...rest] = applyOptions(child, args).filter((word, index) => index > 0 || word !== '--')
  const isInline = Boolean(child.readText('-c'))
  const text = isInline
    ? (first ?? '')
    : first === undefined
      ? (shell.readText(shell.stdin) ?? '')
      : readScript(shell, first)
  if (text === null) return startProgram(shell, [first ?? '', ...rest])
  if (isInline && rest.length > 0 && !/\$\{?[\d@*]/.test(text))
    shell.container.service.problems.add(
      `The words after the first one of "${program} -c". The shell takes only the first as its script.`,
    )
  child.touched = shell.touched
  const scriptName = (isInline ? rest.shift() : first) ?? program
  for (const name of ['0', 'BASH_SOURCE']) child.write(name, scriptName)
  child.write('@', toItems(rest))
  return child.until('exit', () => runText(child, text))
}

function runSource(shell: Shell, [name = '', ...args]: readonly string[]): Status {
  const text = readScript(shell, name)
  // The images' own files only define helpers and defaults.
  if (text === null && /^\/(etc\/confluent\/docker|etc\/kafka\/docker|opt\/bitnami\/scripts)\//.test(name))
    return SUCCESS
  if (text === null || args.length > 0) return shell.giveUp(`the script ${name.replaceAll(UNKNOWN, '…')}`)
  return shell.until('return', () => runText(shell, text))
}

function runText(shell: Shell, text: string): Status {
  checkBrackets(text)
  const { commands, errors } = parse(text)
  if (errors !== undefined) shell.giveUp('a syntax error')
  else if (shell.touched !== null) shell.giveUp(shell.touched)
  // The parser reads this like `for NAME`, which walks the arguments.
  else if (/^[^#\n\r\u2028\u2029]*\bfor \w+ in(?:\s*;|[^\S\n]*\n)\s*do\b/m.test(text))
    shell.giveUp('a for loop without words')
  return shell.container.run(shell, commands)
}

/** For each open bracket, the parser reads the text again. */
function checkBrackets(text: string): void {
  for (const brackets of [/[()]/g, /[[\]]/g, /[{}]/g]) {
    let depth = 0
    for (const [bracket] of text.matchAll(brackets)) {
      depth = Math.max(0, depth + ('([{'.includes(bracket) ? 1 : -1))
      if (depth > MAX_OPEN_BRACKETS) throw new LimitError(`more than ${MAX_OPEN_BRACKETS} open brackets`)
    }
  }
}

function readScript(shell: Shell, name: string): string | null {
  const cell = openFile(shell, name)
  return cell.items?.get('0') === UNKNOWN ? null : (shell.readText(cell) ?? null)
}
