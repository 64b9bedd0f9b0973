/** Expands the words of a script. Source: the Bash manual, "Shell Expansions". */
import path from 'node:path'
import type { ParameterExpansionPart, ParameterOperation, ParsedScript, Word, WordPart } from 'unbash'
import { calculate, parseWord } from './arithmetic.ts'
import { Jump, LimitError, limitText, type Shell, toCell, UNKNOWN } from './shell.ts'

const MAX_WORDS = 10_000
const CHARACTER_CLASSES: Readonly<Record<string, string>> = {
  space: String.raw`\s`,
  blank: String.raw` \t`,
  digit: '0-9',
  lower: 'a-z',
  upper: 'A-Z',
  alpha: 'A-Za-z',
  alnum: 'A-Za-z0-9',
}

/** Only the result of an expansion without quotes is split. A `break` stands between the items of `"$@"`. */
interface Piece {
  readonly text: string
  readonly kind: 'bare' | 'quoted' | 'split' | 'break'
}

export function expandWords(shell: Shell, words: readonly Word[]): string[] {
  return words
    .flatMap((word) => expandBraces(shell, word))
    .flatMap((word) => splitFields(shell, toPieces(shell, word)))
    .flatMap((pieces) => expandFileNames(shell, pieces))
}

/** Expands a word without splitting it, as in an assignment. */
export function expandText(shell: Shell, word: Word | undefined): string {
  return join(toPieces(shell, word))
}

/** Returns the source of a regular expression for a pattern such as `*.txt`. */
export function expandPattern(shell: Shell, word: Word | undefined): string {
  return toPattern(toPieces(shell, word))
}

/** Compiles the result of `expandPattern`, for whole texts. */
export function compileGlob(source: string): RegExp {
  // Pattern cost: only the last `*` backtracks (see `toPattern`).
  return new RegExp(`^${source}$`, 's')
}

/** Like `expandPattern`, for the right side of `=~`. */
export function expandRegex(shell: Shell, word: Word): string {
  return withClasses(
    join(
      toPieces(shell, word).map((piece) =>
        piece.kind === 'quoted' ? { ...piece, text: RegExp.escape(piece.text) } : piece,
      ),
    ),
  )
}

/** Returns the result of `$((text))`, or `UNKNOWN`. */
export function expandArithmetic(shell: Shell, text: string): string {
  const word = parseWord(`"${text.replaceAll('"', '')}"`)
  const expandedText = word ? shell.nest(() => expandText(shell, word)) : shell.unknown('a calculation')
  return String(calculate(shell, expandedText) ?? UNKNOWN)
}

export function expandIndex(shell: Shell, name: string, index: string): string {
  if (shell.cell(name).isAssociative) return expandText(shell, parseWord(index) ?? parseWord(`"${index}"`))
  const key = expandArithmetic(shell, index)
  return key.startsWith('-') ? String((shell.read(name)?.size ?? 0) + Number(key)) : key
}

/** Returns the output of `$(script)`. */
export function substitute(shell: Shell, script: ParsedScript | undefined): string {
  if (script === undefined || script.errors !== undefined)
    return shell.unknown(shell.giveUp('a syntax error').doubt ?? '')
  const child = shell.fork()
  const output = toCell('')
  child.stdout = output
  if (shell.isBash) child.frames[0]?.delete('-e')
  shell.substitutionStatus = child.until('exit', () => shell.container.run(child, script.commands))
  return shell.readText(output) ?? ''
}

/** Splits at the characters of `IFS`. The last of `maxCount` fields gets the rest, as for `read`. */
export function splitText(shell: Shell, text: string, maxCount = MAX_WORDS): string[] {
  const { blank, separator } = readSeparators(shell)
  const fields: string[] = []
  // Pattern cost: each run of blanks is read once.
  let rest = text.replaceAll(new RegExp(`^${blank}+|(?<!${blank})${blank}+$`, 'g'), '')
  while (rest !== '') {
    const match = separator.exec(rest)
    const after = match === null ? '' : rest.slice(match.index + match[0].length)
    if (fields.length === maxCount - 1 && after !== '') return [...fields, rest]
    fields.push(rest.slice(0, match?.index))
    rest = after
  }
  return fields
}

/** Replaces classes such as `[:space:]`, which JavaScript lacks. */
export function withClasses(source: string): string {
  return source.replaceAll(/\[:(\w+):\]/g, (all, name: string) => CHARACTER_CLASSES[name] ?? all)
}

function readSeparators(shell: Shell) {
  const characters = shell.readText('IFS') ?? ' \t\n'
  const toClass = (removed: RegExp) => `[${RegExp.escape(characters.replaceAll(removed, ''))}]`
  const blank = toClass(/[^ \t\n]/g)
  // The time is linear, because the second alternative takes the run of blanks on which the first has failed.
  return { blank, separator: new RegExp(`${blank}*${toClass(/[ \t\n]/g)}${blank}*|${blank}+`) }
}

function join(pieces: readonly Piece[]): string {
  return limitText(pieces.map(({ text }) => text).join(''))
}

function toPattern(pieces: readonly Piece[]): string {
  const glob = pieces
    .map(({ text, kind }) => (kind === 'quoted' ? text.replaceAll(/[^\w]/g, '\\$&') : text))
    .join('')
  const parts = ['']
  for (const [token, escaped] of withClasses(glob).matchAll(/\\(.)|\[[^\]]{1,256}\]|\*+|./gs)) {
    if (token.startsWith('*')) parts.push('')
    else if (token.startsWith('[') && token.length > 1) parts.push(parts.pop() + token.replace(/^\[!/, '[^'))
    else parts.push(parts.pop() + (token === '?' ? '.' : RegExp.escape(escaped ?? token)))
  }
  // The earliest place of a part between two stars leaves the most room. A lookahead keeps it from trying others.
  return parts
    .map((part, index) => {
      if (index === 0) return part
      return index === parts.length - 1 ? `.*${part}` : `(?=(.*?${part}))(?:\\${index})`
    })
    .join('')
}

function expandBraces(shell: Shell, word: Word): Word[] {
  const parts = word.parts ?? []
  const index = parts.findIndex(({ type }) => type === 'BraceExpansion')
  const body = parts[index]?.text.slice(1, -1)
  if (body === undefined) return [word]
  if (!shell.isBash) shell.unknown('braces in sh, which may not be bash')
  const [, first = '', last = '', step = 1] = /^(\d+)\.\.(\d+)(?:\.\.([1-9]\d*))?$/.exec(body) ?? []
  if (first === '' && (/["'\\{]/.test(body) || !body.includes(','))) return [word]
  const width = [first, last].some((text) => /^0\d/.test(text)) ? Math.max(first.length, last.length) : 0
  const items =
    first === ''
      ? body.split(',')
      : countFrom(
          Number(first),
          Number(last),
          Number(first) > Number(last) ? -Number(step) : Number(step),
        ).map((text) => text.padStart(width, '0'))
  return items.flatMap((item) => {
    const next = parseWord(parts.map(({ text }, each) => (each === index ? item : text)).join(''))
    return next === undefined ? [] : shell.step(() => expandBraces(shell, next))
  })
}

export function countFrom(first: number, last: number, step: number): string[] {
  const length = Math.floor((last - first) / step) + 1
  if (length > MAX_WORDS) throw new LimitError(`a list of more than ${MAX_WORDS} words`)
  return Array.from({ length }, (_, index) => String(first + index * step))
}

function splitFields(shell: Shell, pieces: readonly Piece[]): Piece[][] {
  const fields: Piece[][] = [[]]
  for (const piece of pieces) {
    if (piece.kind === 'break') fields.push([])
    else if (piece.kind !== 'split') fields.at(-1)?.push(piece)
    else {
      const { blank, separator } = readSeparators(shell)
      // Pattern cost: one class of characters, with anchors.
      const isBlank = new RegExp(`^${blank}+$`)
      // Pattern cost: see `readSeparators`.
      for (const [index, text] of piece.text.split(new RegExp(`(${separator.source})`)).entries()) {
        const isSeparator = index % 2 === 1
        // A separator such as a comma also ends an empty field.
        if (isSeparator ? !isBlank.test(text) : text !== '')
          fields.at(-1)?.push({ text: isSeparator ? '' : text, kind: 'bare' })
        if (isSeparator) fields.push([])
      }
    }
  }
  return fields.filter(({ length }) => length > 0)
}

/** A pattern without a folder, such as `User:*`, is taken to match no file of an image. */
function expandFileNames(shell: Shell, pieces: readonly Piece[]): string[] {
  const text = join(pieces)
  if (!pieces.some((piece) => piece.kind === 'bare' && /[*?]/.test(piece.text))) return [text]
  const folder = text.slice(0, text.lastIndexOf('/') + 1)
  const names = shell.container.service.listFolder(
    path.posix.resolve('/', shell.readText('PWD') ?? '', folder),
  )
  if (names === null) return [folder === '' ? text : shell.unknown('a pattern for files of the image')]
  const pattern = compileGlob(toPattern(pieces))
  const matches = names.filter((name) => !name.startsWith('.') && pattern.test(folder + name))
  return matches.length > 0 ? matches.map((name) => folder + name) : [text]
}

function toPieces(shell: Shell, word: Word | undefined, isQuoted = false): Piece[] {
  if (word === undefined) return []
  const parts = word.parts ?? [
    { type: 'Literal', text: word.text, value: word.value, pos: word.pos, end: word.end },
  ]
  return parts.flatMap((part) => expandPart(shell, part, isQuoted))
}

function expandPart(shell: Shell, part: WordPart, isQuoted: boolean): Piece[] {
  const kind = isQuoted ? 'quoted' : 'split'
  switch (part.type) {
    case 'Glob':
      if (part.kind !== 'bracket') return [{ text: part.text, kind: 'bare' }]
      return [
        { text: '[', kind: 'bare' },
        ...part.parts.flatMap((each) => expandPart(shell, each, isQuoted)),
        { text: ']', kind: 'bare' },
      ]
    case 'Literal':
      if (isQuoted) return [{ text: part.value, kind }]
      return part.text
        .replaceAll('\\\n', '')
        .split(/\\(.)/s)
        .flatMap((text, index) => (text === '' ? [] : { text, kind: index % 2 === 0 ? 'bare' : 'quoted' }))
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [{ text: isQuoted ? part.text : part.value, kind: 'quoted' }]
    case 'DoubleQuoted':
    case 'LocaleString':
      return part.parts.flatMap((each) => expandPart(shell, each, true))
    case 'SimpleExpansion':
      return expandParameter(shell, { parameter: part.text.slice(1) }, isQuoted)
    case 'ParameterExpansion':
      return expandParameter(shell, part, isQuoted)
    case 'CommandExpansion':
      return [{ text: substitute(shell, part.script).replace(/(?<!\n)\n+$/, ''), kind }]
    case 'ArithmeticExpansion':
      return [{ text: expandArithmetic(shell, part.text.replace(/^\$(\(\(|\[)|(\)\)|\])$/g, '')), kind }]
    case 'ProcessSubstitution': {
      const name = `/dev/fd/${shell.container.stepCount}`
      shell.container.files.set(name, toCell(...shell.track(() => substitute(shell, part.script))))
      return [{ text: name, kind: 'quoted' }]
    }
    case 'BraceExpansion':
    case 'ExtendedGlob':
      return [{ text: shell.unknown('a pattern'), kind }]
  }
}

type Parameter = Partial<ParameterExpansionPart> & { readonly parameter: string }

function expandParameter(shell: Shell, part: Parameter, isQuoted: boolean): Piece[] {
  const { parameter: name, operation } = part
  const kind = isQuoted ? 'quoted' : 'split'
  if (operation?.type === 'Names') return [{ text: shell.unknown('a list of variables'), kind }]
  const list = /^[@*]$/.exec(part.index?.text ?? name)?.[0]
  let values = readParameter(shell, part, list !== undefined)
  if (operation?.type === 'Default') {
    const { operator, operand } = operation
    const isSet = values.length > 0 && (values.join('') !== '' || !operator.startsWith(':'))
    // The operand that is not guessed can have effects.
    if (shell.touched !== null && /\$\(|`/.test(operand.text)) shell.giveUp(`the default of $${name}`)
    if (operator.endsWith('+') ? isSet : !isSet) {
      if (operator.endsWith('?')) fail(shell)
      const pieces = toPieces(shell, operand, isQuoted).map(
        (piece): Piece => (piece.kind === 'bare' ? { ...piece, kind } : piece),
      )
      if (operator.endsWith('=')) shell.write(name, join(pieces))
      return [{ text: '', kind }, ...pieces]
    }
    if (operator.endsWith('+')) values = []
  } else if (values.length === 0 && list === undefined && shell.readText('-u')) fail(shell)
  else if (part.prefix === '#')
    values = [
      values.join().includes(UNKNOWN) ? UNKNOWN : String(list ? values.length : (values[0] ?? '').length),
    ]
  else if (operation?.type === 'Slice') {
    const [offset = 0, length] = [operation.offset, operation.length].map(
      (word) => word && Number(expandArithmetic(shell, word.text)),
    )
    const cut = <Text extends string | string[]>(whole: Text) => whole.slice(offset).slice(0, length)
    values = [
      list ? cut(name === list ? [shell.readText('0') ?? '', ...values] : values) : cut(values[0] ?? ''),
    ].flat()
  } else if (operation !== undefined)
    values = values.map((value) => transform(shell, value, { name, operation }))
  if (list === undefined || (list === '*' && isQuoted))
    return [{ text: values.join(list ? (shell.readText('IFS') ?? ' ').charAt(0) : ''), kind }]
  return values.flatMap((text, index): Piece[] => [
    ...(index > 0 ? [{ text: ' ', kind: 'break' } as const] : []),
    { text, kind },
  ])
}

function fail(shell: Shell): void {
  const exit = () => {
    throw new Jump('exit', { code: 1, doubt: null })
  }
  if (shell.touched === null) exit()
  else shell.doubtfully(shell.touched, false, exit)
}

function readParameter(
  shell: Shell,
  { parameter: name, index, prefix }: Parameter,
  isList: boolean,
): string[] {
  const indirect = prefix === '!'
  if (name === '?') {
    shell.touched ??= shell.lastStatus.doubt
    return [String(shell.lastStatus.code)]
  }
  if (name === '#') return [String(shell.read('@')?.size ?? 0)]
  const items = shell.read(/^([1-9]\d*|\*)$/.test(name) ? '@' : name) ?? new Map<string, string>()
  if (isList) {
    const entries = [...items]
    if (!shell.cell(name).isAssociative) entries.sort(([a], [b]) => Number(a) - Number(b))
    return entries.map(([key, value]) => (indirect ? key : value))
  }
  const position = /^[1-9]\d*$/.test(name) ? String(Number(name) - 1) : '0'
  const key = index === undefined ? position : expandIndex(shell, name, index.text)
  const value =
    items.get(key) ??
    ([key, ...items.values()].join().includes(UNKNOWN) && shell.touched ? UNKNOWN : undefined)
  if (value === undefined || !indirect) return value === undefined ? [] : [value]
  return /^\w+$/.test(value)
    ? readParameter(shell, { parameter: value }, false)
    : [shell.unknown(`\${!${name}}`)]
}

function transform(
  shell: Shell,
  value: string,
  { name, operation }: { readonly name: string; readonly operation: ParameterOperation },
): string {
  const { operator } = operation
  const replace = operation.type === 'Replace' ? operation : undefined
  if (value.includes(UNKNOWN)) return UNKNOWN
  const source = expandPattern(shell, 'operand' in operation ? operation.operand : replace?.pattern)
  if (/^(##?|%%?)$/.test(operator)) {
    const pattern = compileGlob(source)
    const isPrefix = operator.startsWith('#')
    const cuts = countFrom(0, value.length, 1).map(Number)
    const fits = (cut: number) => pattern.test(isPrefix ? value.slice(0, cut) : value.slice(cut))
    const cut = operator === '#' || operator === '%%' ? cuts.find(fits) : cuts.findLast(fits)
    if (cut === undefined) return value
    return isPrefix ? value.slice(cut) : value.slice(0, cut)
  }
  if (replace !== undefined && source !== '') {
    const pattern = `${operator === '/#' ? '^' : ''}(?=.)${source}${operator === '/%' ? '$' : ''}`
    const replacement = expandText(shell, replace.replacement)
    if (!replacement.includes('&'))
      // Pattern cost: `runScripts` has a time limit.
      return value.replace(new RegExp(pattern, operator === '//' ? 'gs' : 's'), () => replacement)
  }
  if (/^(\^\^?|,,?)$/.test(operator) && source === '')
    return value.replace(operator.length === 2 ? /.*/s : /./s, (text) =>
      operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase(),
    )
  return shell.unknown(`an expansion of $${name}`)
}
