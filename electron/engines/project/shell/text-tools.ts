/** The programs that only turn text into text. A form that is not listed here gives an unknown output. */
import path from 'node:path'
import { readOptions } from '../marked.ts'
import { findFileDoubt, openFile } from './conditions.ts'
import { countFrom, withClasses } from './expand.ts'
import { type Answer, type Shell, UNKNOWN } from './shell.ts'

/** Returns the output, or null if Loupe does not know it. */
type Tool = (args: readonly string[], input: (files?: readonly string[]) => string) => string | Answer | null

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\' }

const toLines = (text: string) => (text === '' ? [] : text.replace(/\n$/, '').split('\n'))
const fromLines = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('')
const unescape = (text: string) => text.replaceAll(/\\(.)/gs, (all, key: string) => ESCAPES[key] ?? all)
const hasRareEscape = (text: string) => /\\[\dabcefuvx]/.test(text)
/** In a basic expression, these characters are special only after a backslash. */
const toExtended = (text: string) =>
  text.replaceAll(/\\?[+?(){}|]/g, (token) => (token.length === 1 ? `\\${token}` : token.charAt(1)))

const TOOLS: Readonly<Record<string, Tool>> = {
  echo: (args) => {
    const start = [...args, ''].findIndex((word) => !/^-[ne]+$/.test(word))
    const [flags, text] = [args.slice(0, start).join(), args.slice(start).join(' ')]
    if (flags.includes('e') && hasRareEscape(text)) return null
    return (flags.includes('e') ? unescape(text) : text) + (flags.includes('n') ? '' : '\n')
  },
  printf: ([format = '', ...args]) => printf(format, args),
  cat: (args, input) => (args.some((word) => word.startsWith('-')) ? null : input(args)),
  ls: () => null,
  expr: ([left = '', operator = '', right = '', ...others]) => {
    if (
      others.length > 0 ||
      !/^[-+*]$/.test(operator) ||
      ![left, right].every((text) => /^\d{1,15}$/.test(text))
    )
      return null
    const [a, b] = [Number(left), Number(right)]
    const result = operator === '*' ? a * b : a + (operator === '+' ? b : -b)
    return Number.isSafeInteger(result) ? { output: `${result}\n`, code: Number(result === 0) } : null
  },
  seq: (args) => {
    if (args.length === 0 || !args.every((word) => /^-?\d+$/.test(word))) return null
    const [last = 0, ...others] = args.map(Number).toReversed()
    const [first = 1, step = 1] = others.toReversed()
    return step === 0 ? null : fromLines(countFrom(first, last, step))
  },
  basename: ([name = '', suffix]) => (name.startsWith('-') ? null : `${path.posix.basename(name, suffix)}\n`),
  dirname: (args) => `${path.posix.dirname(args.at(-1) ?? '')}\n`,
  grep: (args, input) => {
    const flags = args.filter((word) => /^-[a-zA-Z-]/.test(word) && word !== '--').join('')
    const [text, ...files] = args.filter((word) => !/^-[a-zA-Z-]/.test(word))
    if (
      text === undefined ||
      files.length > 1 ||
      !/^(-[qxwvicoEFPs]+)*$/.test(flags) ||
      /\\[<>]|\n/.test(text)
    )
      return null
    const isPerl = flags.includes('P')
    if (isPerl && /\\[^KdsSwb.]|\(\?[^:<=!]|[*+]\+/.test(text)) return null
    // Perl's `\K` leaves what precedes it out of the match.
    const extended = isPerl ? text.replace(/^(.*)\\K/, '(?<=$1)') : text
    let source = flags.includes('F')
      ? RegExp.escape(text)
      : withClasses(/[EP]/.test(flags) ? extended : toExtended(text))
    if (flags.includes('w')) source = String.raw`(?<!\w)(?:${source})(?!\w)`
    // Pattern cost: `runScripts` has a time limit.
    const pattern = new RegExp(
      flags.includes('x') ? `^(?:${source})$` : source,
      flags.includes('i') ? 'i' : '',
    )
    const whole = input(files)
    const lines = toLines(whole).filter((line) => pattern.test(line) !== flags.includes('v'))
    // Pattern cost: `runScripts` has a time limit.
    const everyMatch = new RegExp(pattern, `${pattern.flags}g`)
    const shownLines = flags.includes('o')
      ? lines.flatMap((line) => line.match(everyMatch) ?? []).filter(Boolean)
      : lines
    const output = flags.includes('c') ? `${lines.length}\n` : fromLines(shownLines)
    return {
      output: flags.includes('q') ? '' : output,
      code: Number(lines.length === 0 && !whole.includes(UNKNOWN)),
    }
  },
  cut: (args, input) => {
    const { options, operands, last } = readOptions(args, /^$/)
    const [separator = '\t', field = ''] = [last('-d'), last('-f')]
    const [, first, range] = /^([1-9]\d*)(-?)$/.exec(field) ?? []
    if (first === undefined || separator.length !== 1 || options.listUnused().length > 0) return null
    const cut = (line: string) =>
      line.split(separator).slice(Number(first) - 1, range ? undefined : Number(first))
    return fromLines(
      toLines(input(operands)).map((line) => (line.includes(separator) ? cut(line).join(separator) : line)),
    )
  },
  tr: (args, input) => {
    const [from = '', to = ''] = args.map(unescape)
    if (args.length !== 2) return null
    if (from === '-d')
      // Pattern cost: `runScripts` has a time limit.
      return input().replaceAll(new RegExp(`[${withClasses(to).replace(/^\^/, '\\^')}]`, 'g'), '')
    if (/.-.|\[|^-./s.test(from) || /.-.|\[/s.test(to) || to === '') return null
    return input().replaceAll(/./gs, (each) =>
      from.includes(each) ? (to[from.lastIndexOf(each)] ?? to.slice(-1)) : each,
    )
  },
  head: (args, input) => {
    const [, count] = /^-(?:n ?)?(\d+)$/.exec(args.join(' ')) ?? []
    return count === undefined ? null : fromLines(toLines(input()).slice(0, Number(count)))
  },
  wc: (args, input) => (args.join() === '-l' ? `${input().split('\n').length - 1}\n` : null),
  awk: (args, input) => {
    const { options, operands, last } = readOptions(args, /^$/)
    const separator = last('-F')
    const [, word = '', field] =
      /^(?:\/([\w: -]+)\/\s*)?\{\s*print \$([1-9])\s*\}$/.exec(operands[0] ?? '') ?? []
    // A separator of several characters is a pattern, so it must be plain text.
    if (
      field === undefined ||
      options.listUnused().length > 0 ||
      !/^(\S?|[\w:= ]{2,})$/.test(separator ?? '')
    )
      return null
    const split = (line: string) => (separator ? line.split(separator) : line.trim().split(/\s+/))
    const lines = toLines(input(operands.slice(1))).filter((line) => line.includes(word))
    return fromLines(lines.map((line) => split(line)[Number(field) - 1] ?? ''))
  },
  xargs: (_, input) => {
    const text = input()
    return /["'\\]/.test(text) ? null : `${text.trim().split(/\s+/).join(' ')}\n`
  },
}

/** Returns null for another program, and for a form that can start one. */
export function runTextTool(shell: Shell, [program = '', ...args]: readonly string[]): Answer | null {
  const tool = Object.hasOwn(TOOLS, program) ? TOOLS[program] : undefined
  if (
    tool === undefined ||
    (program === 'xargs' && args.length > 0) ||
    (program === 'awk' && /system|[|>]/.test(args.join()))
  )
    return null
  let isKnown = true
  let fileDoubt =
    program === 'ls'
      ? findFileDoubt(
          shell,
          args.filter((word) => !word.startsWith('-')),
        )
      : null
  const result = tool(args, (files = []) => {
    const cells = files.length > 0 ? files.map((name) => openFile(shell, name)) : [shell.stdin]
    const text = cells.map((cell) => shell.readText(cell) ?? '').join('')
    fileDoubt ??= findFileDoubt(shell, files)
    if (files.length === 0) shell.write(shell.stdin, '')
    isKnown &&= !text.includes(UNKNOWN)
    return text
  })
  const answer: Answer = typeof result === 'string' ? { output: result } : (result ?? {})
  // Only these answer a question with their exit code. The others fail if a file is missing.
  const doubt = /^(grep|expr)$/.test(program)
    ? (shell.touched ?? (result === null ? `a form of ${program}` : null))
    : fileDoubt
  return { ...answer, doubt, ...(isKnown ? {} : { output: UNKNOWN }) }
}

/** Knows `%s`, `%%`, and `%d` with a width of one digit, for whole numbers without a sign. */
function printf(format: string, args: readonly string[]): string | null {
  if (hasRareEscape(format) || /%(?!s|0?\d?d)/.test(format.replaceAll('%%', ''))) return null
  const unusedArgs = [...args]
  let isKnown = true
  const fill = (_: string, zero: string, width: string, type: string) => {
    const value = type === '%' ? '%' : (unusedArgs.shift() ?? '')
    isKnown &&= type !== 'd' || /^(0|[1-9]\d*)$/.test(value)
    return value.padStart(Number(width), zero || ' ')
  }
  const printOnce = () => unescape(format).replaceAll(/%(0?)(\d?)([sd%])/g, fill)
  let output = printOnce()
  // A format that takes arguments repeats until it has taken all of them.
  const takesArgs = unusedArgs.length < args.length
  if (takesArgs) while (unusedArgs.length > 0) output += printOnce()
  return isKnown ? output : null
}
