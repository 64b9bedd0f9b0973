/** The commands that change the shell itself. Source: the Bash manual, "Shell Builtin Commands". */
import { type Assignment, type CommandArgument, parse, type Word } from 'unbash'
import { calculate } from './arithmetic.ts'
import { isMissing, resolveName, testWords } from './conditions.ts'
import { expandIndex, expandText, expandWords, splitText } from './expand.ts'
import { Jump, type Shell, type Status, SUCCESS, toItems, UNKNOWN } from './shell.ts'

export const DECLARATION = /^(export|local|readonly|declare|typeset)$/

const OPTION_NAMES: Readonly<Record<string, string>> = {
  errexit: 'e',
  nounset: 'u',
  allexport: 'a',
  xtrace: 'x',
}

/** Returns the exit code, or the whole status if the doubt of the arguments is not its doubt. */
type Builtin = (shell: Shell, args: readonly string[]) => number | Status

const jump =
  (kind: Jump['kind']): Builtin =>
  (shell, [text]) => {
    if (/break|continue/.test(kind) && text !== undefined && text !== '1')
      return shell.giveUp(`${kind} with a number`)
    const status = /exit|return/.test(kind) ? shell.lastStatus : SUCCESS
    throw new Jump(
      kind,
      text === undefined || kind === 'break' || kind === 'continue'
        ? status
        : { code: Number(text) & 255, doubt: shell.touched },
    )
  }

export const BUILTINS: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', () => SUCCESS],
  ['true', () => SUCCESS],
  ['false', () => ({ code: 1, doubt: null })],
  ['exit', jump('exit')],
  ['return', jump('return')],
  ['break', jump('break')],
  ['continue', jump('continue')],
  ['test', testWords],
  ['[', (shell, args) => (args.at(-1) === ']' ? testWords(shell, args.slice(0, -1)) : 2)],
  ['let', (shell, args) => Number(!args.map((text) => calculate(shell, text)).at(-1))],
  ['wait', (shell, args) => ({ code: 0, doubt: args.length > 0 ? shell.container.jobDoubt : null })],
  ['set', setOptions],
  ['read', readLine],
  [
    'shift',
    (shell, [count = '1']) => {
      const values = [...(shell.read('@')?.values() ?? [])]
      if (!(Number(count) <= values.length)) return 1
      shell.write('@', toItems(values.slice(Number(count))))
      return 0
    },
  ],
  [
    'unset',
    (shell, names) => {
      if (!names.every((name) => /^\w+$/.test(name))) return shell.giveUp('a form of unset')
      for (const name of names) shell.write(name, null)
      return SUCCESS
    },
  ],
  [
    'cd',
    (shell, args) => {
      const name = args.at(-1) ?? '-'
      // The script may have made the folder.
      const doubt = name !== '-' && isMissing(shell, name) ? `the folder ${name}` : null
      shell.write('PWD', name === '-' ? shell.unknown('a form of cd') : resolveName(shell, name))
      return { code: 0, doubt }
    },
  ],
  [
    'pwd',
    (shell) => {
      shell.print(`${resolveName(shell, '.')}\n`)
      return SUCCESS
    },
  ],
  ...['mapfile', 'readarray'].map((name): [string, Builtin] => [
    name,
    (shell, [flag, target, ...others]) => {
      if (flag !== '-t' || target === undefined || others.length > 0) return shell.giveUp(`a form of ${name}`)
      shell.write(
        target,
        toItems(
          shell
            .readText(shell.stdin)
            ?.match(/[^\n]+\n?|\n/g)
            ?.map((line) => line.replace('\n', '')) ?? [],
        ),
      )
      shell.write(shell.stdin, '')
      return SUCCESS
    },
  ]),
  // These change how later lines work.
  ...['alias', 'shopt', 'getopts', 'builtin', 'enable', 'pushd', 'popd'].map((name): [string, Builtin] => [
    name,
    (shell) => shell.giveUp(name),
  ]),
])

/** `prepare` runs after the expansion, so that `local x=$x` reads the outer variable. */
export function assign(shell: Shell, node: Assignment, prepare = () => {}): void {
  const { name, append, index, value: assigned } = node
  shell.track(() => {
    const text = assigned.type === 'Word' ? expandText(shell, assigned) : ''
    const entries =
      assigned.type === 'Word' ? undefined : assigned.elements.flatMap((word) => toEntries(shell, name, word))
    prepare()
    if (shell.cell(name).isReadOnly || shell.frames[0]?.get(name)?.isReadOnly)
      shell.giveUp(`a change of the read-only variable ${name}`)
    if (entries !== undefined && !shell.isBash) shell.unknown('an array in sh, which may not be bash')
    const keepsItems =
      append || index !== undefined || (entries === undefined && (shell.cell(name).items?.size ?? 0) > 1)
    const items = new Map(keepsItems ? shell.read(name) : null)
    if (entries === undefined) {
      const key = index === undefined ? '0' : expandIndex(shell, name, index.text)
      items.set(key, (append ? (items.get(key) ?? '') : '') + text)
    }
    let next = Math.max(-1, ...[...items.keys()].map(Number)) + 1
    for (const [key = String(next), value] of entries ?? []) {
      items.set(key, value)
      next = Number(key) + 1
    }
    shell.write(name, items)
    if (shell.cell('-a').items?.get('0')) shell.cell(name).isExported = true
  })
}

/** The arguments of `local` and its relatives are assignments, so they are not split. */
export function declare(shell: Shell, program: string, words: readonly CommandArgument[]): Status {
  const flags = words
    .filter(({ text }) => /^[-+]/.test(text))
    .map(({ text }) => text)
    .join('')
  if (!/^(-[aAxrg]+)*$/.test(flags)) return shell.giveUp(`${program} ${flags}`)
  if (words.length === 0) shell.print(shell.unknown('a list of variables'))
  const isLocal = !/export|readonly/.test(program) && !flags.includes('g') && shell.frames.length > 1
  for (const word of words.filter(({ text }) => !text.startsWith('-'))) {
    const assignment = word.type === 'Assignment' ? word : undefined
    const [texts, doubt] = shell.track(() =>
      word.type === 'Assignment' ? [word.name] : expandWords(shell, [word]),
    )
    if (doubt !== null) return shell.giveUp(doubt)
    for (const [name = '', value] of texts.map((text) => text.split(/=(.*)/s))) {
      const prepare = () => {
        const { isExported = false } = shell.cell(name)
        if (isLocal && !shell.frames.at(-1)?.has(name)) {
          shell.frames.at(-1)?.set(name, { items: null, doubt: null, isExported })
          shell.write(name, null)
        }
        if (flags.includes('A')) shell.cell(name).isAssociative = true
        if (program === 'export' || flags.includes('x')) {
          // Whether a program sees the variable can be in doubt too.
          shell.track(() => shell.write(name, shell.read(name)))
          shell.cell(name).isExported = true
        }
      }
      if (assignment === undefined || flags.includes('A')) prepare()
      if (assignment !== undefined) assign(shell, assignment, prepare)
      else if (value !== undefined) shell.write(name, value)
      if (program === 'readonly' || flags.includes('r')) shell.cell(name).isReadOnly = true
    }
  }
  return SUCCESS
}

function toEntries(shell: Shell, name: string, word: Word): [string | undefined, string][] {
  const command = word.text.startsWith('[') ? parse(name + word.text).commands[0]?.command : undefined
  const item = command?.type === 'Command' ? command.prefix[0] : undefined
  return item?.type !== 'Assignment' || item.index === undefined || item.value.type !== 'Word'
    ? expandWords(shell, [word]).map((value) => [undefined, value])
    : [[expandIndex(shell, name, item.index.text), expandText(shell, item.value)]]
}

/** Applies the options at the start of `args`, for `set` and for a new shell. Returns the other words. */
export function applyOptions(shell: Shell, args: readonly string[]): string[] {
  const rest = [...args]
  while (/^[-+][a-zA-Z]+$|^--(login|norc|noprofile)$/.test(rest[0] ?? '')) {
    const word = rest.shift() ?? ''
    for (const letter of word.startsWith('--') ? [] : word.slice(1)) {
      const long = letter === 'o' ? (rest.shift() ?? '') : letter
      const name = OPTION_NAMES[long] ?? long
      if (!/^([euacsxvEmli]|pipefail|errtrace|verbose)$/.test(name))
        shell.giveUp(`the option ${name} of the shell`)
      shell.write(`-${name}`, word.startsWith('-') ? 'on' : '')
    }
  }
  return rest
}

function setOptions(shell: Shell, args: readonly string[]): Status {
  if (args.length === 0) shell.print(shell.unknown('a list of variables'))
  const rest = applyOptions(shell, args)
  if (rest.length > 0) shell.write('@', toItems(rest.slice(rest[0] === '--' ? 1 : 0)))
  return SUCCESS
}

function readLine(shell: Shell, args: readonly string[]): number | Status {
  const flags = args.filter((word) => word.startsWith('-')).join('')
  const names = args.filter((word) => !word.startsWith('-'))
  if (!/^(-[ra]+)*$/.test(flags)) return shell.giveUp('a form of read')
  const text = shell.readText(shell.stdin) ?? ''
  const [whole = '', line = '', end] = /^([^\n]*)(\n?)/.exec(text) ?? []
  const isKnown = !line.includes(UNKNOWN)
  if (line.includes('\\') && !flags.includes('r')) shell.unknown('a backslash in the input of read')
  shell.track(() => shell.write(shell.stdin, isKnown ? text.slice(whole.length) : text), shell.stdin.doubt)
  const fields = splitText(shell, line, flags.includes('a') ? undefined : names.length)
  if (names.length === 0) shell.write('REPLY', line)
  else if (flags.includes('a')) shell.write(names[0] ?? '', toItems(fields))
  else
    for (const [index, name] of names.entries()) shell.write(name, isKnown ? (fields[index] ?? '') : UNKNOWN)
  return Number(end === '')
}
