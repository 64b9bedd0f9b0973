/** Gives each key of a service one syntax, and merges definitions. Source: the Compose specification, "Merge". */
import path from 'node:path'
import { fieldsOf, isObject } from '#broker/base'
import { resolvePath } from './local-files.ts'

export type Fields = Readonly<Record<string, unknown>>

/** A key with this prefix stands for the tag `!reset` or `!override`: the earlier value of the key is dropped. */
export const RESET_PREFIX = '\0'

/** Marks an environment that Compose holds as a list. It cannot reset a single variable of a list. */
const LIST_MARK = RESET_PREFIX

const REPLACED_LISTS: ReadonlySet<string> = new Set(['command', 'entrypoint', 'test'])
/** A later item with the same target replaces the earlier one. */
const MOUNT_LISTS: ReadonlySet<string> = new Set(['volumes', 'configs', 'secrets'])

/** Paths become absolute, because they are relative to the file that has them. */
export function toLongSyntax(fields: Fields, folder: string): Fields {
  const toMap = (value: unknown) =>
    Array.isArray(value) ? Object.fromEntries(value.map((name) => [name, {}])) : value
  const toFileMount = (parent: string) => (value: unknown) =>
    listOf(value).map((item) => {
      const mount = isObject(item) ? item : { source: item }
      return { ...mount, target: path.posix.resolve(parent, textOf(mount['target'] ?? mount['source'])) }
    })
  const converters = new Map<string, (value: unknown) => unknown>([
    [
      'environment',
      (value) =>
        Array.isArray(value)
          ? {
              [LIST_MARK]: true,
              ...Object.fromEntries(
                value.map((item) => textOf(item).split(/=(.*)/s)).map(([name, text = null]) => [name, text]),
              ),
            }
          : value,
    ],
    [
      'env_file',
      (value) =>
        listOf(value)
          .map((item) => (isObject(item) ? item : { path: item }))
          .map((item) => ({ ...item, path: resolvePath(folder, textOf(item['path'])) })),
    ],
    [
      'build',
      (value) => {
        const build = isObject(value) ? value : { context: value }
        return 'context' in build
          ? { ...build, context: resolvePath(folder, textOf(build['context'])) }
          : build
      },
    ],
    ['volumes', (value) => listOf(value).map((item) => toVolume(item, folder))],
    ['configs', toFileMount('/')],
    ['secrets', toFileMount('/run/secrets')],
    ['depends_on', toMap],
    ['networks', toMap],
  ])
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key,
      value === null ? null : (converters.get(key)?.(value) ?? value),
    ]),
  )
}

/** The result keeps the resets of `later`, because they also apply to the files before its own. */
export function merge(earlier: Fields, later: Fields, parentKey = ''): Fields {
  const result = new Map(
    Object.entries(earlier).filter(([key]) => LIST_MARK in earlier || !(RESET_PREFIX + key in later)),
  )
  if (parentKey === 'environment') result.set(LIST_MARK, true)
  for (const [key, value] of Object.entries(later)) {
    const old = result.get(key)
    if (parentKey === 'environment' || REPLACED_LISTS.has(key)) result.set(key, value)
    else if (Array.isArray(old) && Array.isArray(value)) {
      const identify = (item: unknown) =>
        MOUNT_LISTS.has(key) ? fieldsOf(item)['target'] : JSON.stringify(item)
      result.set(key, [...new Map([...old, ...value].map((item) => [identify(item), item])).values()])
    } else if (isObject(old) && isObject(value)) result.set(key, merge(old, value, key))
    else result.set(key, value ?? old ?? null)
  }
  return Object.fromEntries(result)
}

export function entriesOf(value: unknown): [string, unknown][] {
  return Object.entries(fieldsOf(value)).filter(([key]) => !key.startsWith(RESET_PREFIX))
}

export function listOf(value: unknown): readonly unknown[] {
  return [value ?? []].flat()
}

export function textOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'boolean' ? String(value) : ''
}

/**
 * Splits a command that is one text, as Compose does. That differs from a shell: a backslash also escapes in double
 * quotes, and the command ends at an operator such as `&&`. `rest` is the text that Compose drops.
 */
export function splitCommand(text: string): { words: string[]; rest: string } {
  const word = /\s*((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;&|<>])+)/sy
  const unescape = (part: string) =>
    part.replaceAll(/\\(.)/gs, (_, character: string) => ({ n: '\n', t: '\t' })[character] ?? character)
  const words: string[] = []
  let end = 0
  for (let match = word.exec(text); match !== null; match = word.exec(text)) {
    end = word.lastIndex
    words.push(
      (match[1] ?? '').replaceAll(
        // Pattern cost: the pattern `word` has matched, so each quote is closed.
        /'([^']*)'|"((?:\\.|[^"\\])*)"|\\./gs,
        (all, single?: string, double?: string) => single ?? unescape(double ?? all),
      ),
    )
  }
  // The 2 of `2>&1` belongs to the operator.
  if (text[end] === '>' && /^\d/.test(words.at(-1) ?? '')) words.pop()
  return { words, rest: text.slice(end).trim() }
}

function toVolume(item: unknown, folder: string): Fields {
  const [, name = '', place] = /^(?:(.+?):)?(\/[^:]*)(?::[\w,]+)?$/.exec(textOf(item)) ?? []
  const volume = isObject(item)
    ? item
    : { type: /^[.~]|[/\\]/.test(name) ? 'bind' : 'volume', source: name, target: place ?? item }
  return {
    ...volume,
    target: path.posix.resolve('/', textOf(volume['target'])),
    ...(volume['type'] === 'bind' && { source: resolvePath(folder, textOf(volume['source'])) }),
  }
}
