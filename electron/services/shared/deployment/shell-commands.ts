/**
 * Lists the commands of a shell script without running it. It follows variables, `for` loops, functions, `sh -c` and
 * mounted scripts, and takes every branch. A value that only a running shell knows keeps its `$`.
 */
import path from 'node:path'
import { type ComposeService, findMountedFile } from './compose-file.ts'
import { readText, refuse } from './local-files.ts'

const MAX_STEPS = 20_000
const MAX_DEPTH = 12
const MAX_WORD_CHARACTERS = 100_000

const TOKEN =
  /#[^\n]*|\w+=\([^)]*\)|[\w-]+[ \t]*\(\)|\d*[<>]+&[\d-]|(?:'[^']*'|"(?:\\.|[^"\\])*"|\$\([^)]*\)+|\$\{[^}]*\}|`[^`]*`|\\.|[^\s;&|()'"`\\])+|[\n;&|()]/gs
const WORD_PART = /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)|((?:\$\{[^}]*\}|[^'"\\])+)/gs
const VARIABLE = /\\([$"\\`])|\$(?:([A-Za-z_]\w*|[\d@])|\{(\w+)(?:\[[@*]\])?(?:(:?[-=]|%%?|##?)([^}]*))?\})/g
const BRACE_RANGE = /^\{(0|[1-9]\d{0,2})\.\.([1-9]\d{0,2})\}$/
const SEQ_RANGE = /^\$\(seq (?:(\d{1,3}) )?(\d{1,3})\)$/
const KEYWORD = /^(do|done|if|then|elif|else|fi|while|until|function|exec|time|[!{}])$/
const SHELL = /^(ba|a|da|z)?sh$/

type Command = readonly string[]
type Scope = Map<string, readonly string[]>

/** Returns each command as its words. @throws AppError with code `invalid-input` for a script without an end. */
export function listCommands(service: ComposeService): Command[] {
  const found: Command[] = []
  const functions = new Map<string, readonly Command[]>()
  const scope: Scope = new Map([...service.environment].map(([name, value]) => [name, [value]]))
  let stepCount = 0

  const call = (words: Command, depth: number): void => {
    const [program = '', ...args] = words
    const body = functions.get(program)
    const scriptIndex = args.findIndex((word) => !word.startsWith('-') && word !== 'pipefail')
    const script = readScript(service, program)
    // Otherwise the variable would keep an earlier value, or take its default.
    if (program === 'read') for (const name of args) scope.set(name, [`$${name}`])
    if (depth >= MAX_DEPTH) found.push(words)
    else if (body !== undefined) {
      for (let index = 1; index <= 9; index += 1) scope.set(String(index), args.slice(index - 1, index))
      scope.set('@', args)
      run(body, depth + 1)
    } else if (SHELL.test(path.posix.basename(program)) && scriptIndex >= 0) {
      const rest = args.slice(scriptIndex)
      if (args.slice(0, scriptIndex).some((flag) => /^-\w*c/.test(flag)))
        run(parse(rest.join(' ')), depth + 1)
      else call(rest, depth + 1)
    } else if (script !== null) run(parse(script), depth + 1)
    else if (program !== '') found.push(words)
  }

  const run = (commands: readonly Command[], depth: number): void => {
    for (let index = 0; index < commands.length; index += 1) {
      stepCount += 1
      if (stepCount > MAX_STEPS) refuse(`The command of ${service.name} has more than ${MAX_STEPS} steps.`)
      const [first = '', ...rest] = commands[index] ?? []
      if (first === 'for' || (first.endsWith('()') && !first.includes('='))) {
        const body = takeBlock(commands.slice(index + 1), first === 'for' ? ['do', 'done'] : ['{', '}'])
        index += body.length
        if (first !== 'for') functions.set(first.replace(/\s*\(\)/, ''), body)
        else
          for (const value of rest.slice(2).flatMap((word) => expandRange(word) ?? expand(word, scope))) {
            scope.set(rest[0] ?? '', [value])
            run(body, depth + 1)
          }
      } else if (!KEYWORD.test(first)) call(assign([first, ...rest], scope), depth)
    }
  }

  call(service.command, 0)
  return found
}

/** Returns the values of a flag, written as `--name value` or `--name=value`. */
export function flagValues(words: Command, ...names: readonly string[]): string[] {
  return words.flatMap((word, index) => {
    const [name = '', value = words[index + 1]] = word.split(/=(.*)/s)
    return names.includes(name) && value !== undefined ? [value] : []
  })
}

/** Returns null for a program that is not a mounted script. */
function readScript(service: ComposeService, program: string): string | null {
  const file = findMountedFile(service, path.posix.resolve('/', service.workingFolder, program))
  try {
    const text = file === null ? null : readText(file)
    return file?.endsWith('.sh') || /^#!.*\b(ba|a|da|z)?sh\b/.test(text ?? '') ? text : null
  } catch {
    return null // a binary, which counts as a command that Loupe does not know
  }
}

function parse(script: string): Command[] {
  const commands: string[][] = [[]]
  const text = script.replaceAll(/\\[ \t]*\n/g, ' ').replaceAll(/<<-?\s*['"]?(\w+)['"]?.*?\n\s*\1\b/gs, '')
  for (const [token] of text.matchAll(TOKEN)) {
    const words = commands.at(-1) ?? []
    if (/^[\n;&|()]$/.test(token)) commands.push([])
    else if (words.length === 0 && (KEYWORD.test(token) || /^[\w-]+\s*\(\)$/.test(token)))
      commands.push([token], [])
    else if (!/^(#|\d*[<>])/.test(token)) words.push(token)
  }
  return commands.filter((words) => words.length > 0)
}

function takeBlock(commands: readonly Command[], [opener, closer]: readonly string[]): readonly Command[] {
  let depth = 0
  const end = commands.findIndex(([word]) => {
    depth += Number(word === opener) - Number(word === closer)
    return word === closer && depth === 0
  })
  return end < 0 ? commands : commands.slice(0, end + 1)
}

/** Stores the assignments at the start of a command, and returns its other words. */
function assign(command: Command, scope: Scope): Command {
  const words = /^(export|local|readonly|declare)$/.test(command[0] ?? '')
    ? command.slice(1).filter((word) => word.includes('='))
    : [...command]
  for (let match; (match = /^(\w+)=(.*)$/s.exec(words[0] ?? '')); words.shift()) {
    const [, name = '', value = ''] = match
    const items = value.startsWith('(') ? parse(value).flat() : null
    scope.set(name, items?.flatMap((item) => expand(item, scope)) ?? [expand(value, scope).join(' ')])
  }
  return words.flatMap((word) => expand(word, scope))
}

/** Reads `{1..3}` and `$(seq 1 3)`. Returns null for another word. */
function expandRange(word: string): string[] | null {
  const match = BRACE_RANGE.exec(word) ?? SEQ_RANGE.exec(word)
  const [first, last] = [Number(match?.[1] ?? 1), Number(match?.[2])]
  return first <= last ? Array.from({ length: last - first + 1 }, (_, index) => String(first + index)) : null
}

function expand(word: string, scope: Scope): readonly string[] {
  const list = scope.get(/^"?\$(?:\{(\w+)\[@\]\}|@)"?$/.exec(word)?.[1] ?? (word === '"$@"' ? '@' : ''))
  if (list !== undefined) return list
  const substitute = (text: string) =>
    text.replaceAll(VARIABLE, (all, escaped?: string, ...[short, long, operator, operand]: string[]) => {
      const value = scope.get(short ?? long ?? '')?.join(' ')
      if (escaped !== undefined || operator === undefined) return escaped ?? value ?? all
      if (/[-=]/.test(operator)) return value || (operand ?? '')
      return (value === undefined ? null : trim(value, operator, operand ?? '')) ?? all
    })
  // A NUL stands for the spaces at which the shell splits a word.
  const text = word.replaceAll(
    WORD_PART,
    (_, single?: string, double?: string, ...[escaped, bare = '']: string[]) =>
      single ??
      escaped ??
      (double === undefined ? substitute(bare).replaceAll(/\s+/g, '\0') : substitute(double)),
  )
  if (text.length > MAX_WORD_CHARACTERS)
    refuse(`A word of a command has more than ${MAX_WORD_CHARACTERS} characters.`)
  return text
    .split('\0')
    .map((each) => each.trim())
    .filter((each) => each !== '' || word.includes('"'))
}

/** Applies `${x%:*}` and its relatives. Returns null for another kind of pattern. */
function trim(value: string, operator: string, pattern: string): string | null {
  const isSuffix = operator.startsWith('%')
  const separator = (isSuffix ? /^([^*?[]+)\*$/ : /^\*([^*?[]+)$/).exec(pattern)?.[1]
  if (separator === undefined) return null
  const index = ['%%', '#'].includes(operator) ? value.indexOf(separator) : value.lastIndexOf(separator)
  if (index < 0) return value
  return isSuffix ? value.slice(0, index) : value.slice(index + separator.length)
}
