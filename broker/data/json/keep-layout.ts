/**
 * Carries the edits of a JSON text into the text that it was made from. An editor can so show JSON indented, while
 * every character that the user has not changed stays as it was. Only white space comes from the original: the names
 * and values are always those of the edited text. The UI bundles this file.
 */

import { PayloadError } from '../payload-error.ts'
import { type JsonNode, parseJsonNode } from './json-node.ts'

/** A difference, with its place in the edited text. A removed member has the place of the character before it. */
export interface JsonEdit {
  readonly kind: 'changed' | 'added' | 'removed' | 'moved'
  readonly start: number
  readonly end: number
  /** The original text of what was changed or removed. */
  readonly before: string
}

/** The original text with the edits, and the list of them. */
export interface KeptLayout {
  readonly text: string
  readonly edits: readonly JsonEdit[]
}

/**
 * Returns null unless both texts are JSON. `standIn` is parsed in place of `edited`: a text of the same length, in
 * which template values are replaced by valid JSON.
 */
export function keepLayout(original: string, edited: string, standIn = edited): KeptLayout | null {
  const [from, to] = [original, standIn].map(tryParse)
  if (!from || !to) return null
  const writer = new LayoutWriter(original, edited, findStyle(original, from))
  const text =
    original.slice(0, from.start) + writer.merge(from, to, writer.rootGap) + original.slice(from.end)
  return { text, edits: writer.edits }
}

function tryParse(text: string): JsonNode | null {
  try {
    return parseJsonNode(text, { allowsDuplicateKeys: true })
  } catch (error) {
    if (error instanceof PayloadError) return null
    throw error
  }
}

/** An entry of an object, or an item of an array, whose name and colon are empty. */
interface Member {
  /** All between the member and the bracket or the member before it, with the comma. */
  readonly gap: string
  readonly start: number
  readonly name: string
  readonly colon: string
  readonly value: JsonNode
}

function listMembers(text: string, node: JsonNode): Member[] {
  const entries =
    node.kind === 'object'
      ? node.entries
      : node.kind === 'array'
        ? node.items.map((value) => ({ keyText: '', value }))
        : []
  return entries.map(({ keyText, value }, index) => {
    const gapStart = entries[index - 1]?.value.end ?? node.start + 1
    const start = keyText === '' ? value.start : text.indexOf('"', gapStart)
    const nameEnd = start + keyText.length
    const [gap, name, colon] = [
      text.slice(gapStart, start),
      text.slice(start, nameEnd),
      text.slice(nameEnd, value.start),
    ]
    return { gap, start, name, colon, value }
  })
}

/** How the original is written, for the parts that it lacks. */
interface Style {
  readonly colon: string
  readonly comma: string
  /** Empty if the original has one line. */
  readonly lineBreak: string
  readonly indent: string
}

function findStyle(text: string, root: JsonNode): Style {
  const [first, second] = listMembers(text, root)
  const [, lineBreak = '', indent = ''] =
    /(\r?\n)([ \t]*)$/.exec(first?.gap.slice(-MAX_INDENT_LENGTH) ?? '') ?? []
  const inner = first && listMembers(text, first.value)[0]
  const colon = first?.colon || inner?.colon || (second?.gap === ', ' ? ': ' : ':')
  return { colon, comma: colon.endsWith(' ') ? ', ' : ',', lineBreak, indent }
}

/** Limits the cost of the pattern that finds an indentation. */
const MAX_INDENT_LENGTH = 64

class LayoutWriter {
  readonly edits: JsonEdit[] = []
  readonly rootGap: string
  readonly #original: string
  readonly #edited: string
  readonly #style: Style

  constructor(original: string, edited: string, style: Style) {
    this.#original = original
    this.#edited = edited
    this.#style = style
    this.rootGap = style.lineBreak
  }

  /** `gap` is the white space before the member that holds the value. */
  merge(from: JsonNode, to: JsonNode, gap: string): string {
    if (from.kind === to.kind && (to.kind === 'object' || to.kind === 'array'))
      return this.#mergeMembers(from, to, gap)
    const before = this.#original.slice(from.start, from.end)
    const text = this.#write(to, gap)
    if (text !== before) this.edits.push({ kind: 'changed', start: to.start, end: to.end, before })
    return text
  }

  #mergeMembers(from: JsonNode, to: JsonNode, outerGap: string): string {
    const olds = listMembers(this.#original, from)
    const news = listMembers(this.#edited, to)
    const [first, second] = olds
    if (first === undefined) {
      for (const { start, value } of news)
        this.edits.push({ kind: 'added', start, end: value.end, before: '' })
      return news.length === 0 ? this.#original.slice(from.start, from.end) : this.#write(to, outerGap)
    }
    const partners = pairMembers(olds, news, to.kind === 'object')
    this.#reportRemoved(olds, partners, (index) => (news[index]?.value.end ?? to.start + 1) - 1)
    if (news.length === 0) return this.#write(to, outerGap)
    const comma = second?.gap ?? (first.gap.includes('\n') ? `,${first.gap}` : this.#style.comma)
    let lastPartner = -1
    const texts = news.map(({ start, name, value }, index) => {
      const partner = partners[index] ?? -1
      const old = olds[partner]
      const gap = index === 0 ? first.gap : old && old !== first ? old.gap : comma
      if (old === undefined) {
        this.edits.push({ kind: 'added', start, end: value.end, before: '' })
        return gap + name + first.colon + this.#write(value, gap)
      }
      const nameRange = { start, end: start + name.length }
      if (name !== old.name) this.edits.push({ kind: 'changed', ...nameRange, before: old.name })
      else if (partner < lastPartner) this.edits.push({ kind: 'moved', ...nameRange, before: '' })
      lastPartner = partner
      return gap + name + old.colon + this.merge(old.value, value, gap)
    })
    const closing = this.#original.slice(olds.at(-1)?.value.end, from.end)
    return this.#original.charAt(from.start) + texts.join('') + closing
  }

  #reportRemoved(
    olds: readonly Member[],
    partners: readonly number[],
    endOf: (index: number) => number,
  ): void {
    const newIndexes = new Map(partners.map((partner, index) => [partner, index]))
    let previous = -1
    for (const [index, { start, value }] of olds.entries()) {
      const newIndex = newIndexes.get(index)
      if (newIndex !== undefined) previous = newIndex
      else {
        const before = this.#original.slice(start, value.end)
        this.edits.push({ kind: 'removed', start: endOf(previous), end: endOf(previous) + 1, before })
      }
    }
  }

  /** Writes a part of the edited text in the original's style. */
  #write(node: JsonNode, gap: string): string {
    if (node.kind !== 'object' && node.kind !== 'array') return this.#edited.slice(node.start, node.end)
    const { colon, comma, lineBreak, indent } = this.#style
    const hasLines = lineBreak !== '' && gap.includes('\n')
    const outer = hasLines ? lineBreak + gap.slice(gap.lastIndexOf('\n') + 1).replace(',', ' ') : ''
    const inner = hasLines ? outer + indent : ''
    const texts = listMembers(this.#edited, node).map(
      ({ name, value }) => inner + (name && name + colon) + this.#write(value, inner),
    )
    const body = texts.length === 0 ? '' : texts.join(hasLines ? ',' : comma) + outer
    return node.kind === 'object' ? `{${body}}` : `[${body}]`
  }
}

/** Returns for each new member the index of the old one that it comes from, or -1. */
function pairMembers(olds: readonly Member[], news: readonly Member[], isObject: boolean): number[] {
  const hasSamePlaces =
    olds.length === news.length && olds.every(({ name }, index) => name === news[index]?.name)
  if (hasSamePlaces) return news.map((_, index) => index)
  const partners = news.map(() => -1)
  const taken = new Set<number>()
  const pair = (index: number, partner: number) => {
    partners[index] = partner
    taken.add(partner)
  }
  const identify = ({ name, value }: Member) => name + JSON.stringify(value, withoutPlaces)
  const [oldIds, newIds] = [olds.map(identify), news.map(identify)]
  const shorter = Math.min(olds.length, news.length)
  let head = 0
  for (; head < shorter && oldIds[head] === newIds[head]; head++) pair(head, head)
  for (let tail = 1; tail <= shorter - head && oldIds.at(-tail) === newIds.at(-tail); tail++)
    pair(news.length - tail, olds.length - tail)
  const pairEqual = (oldKeys: readonly string[], newKeys: readonly string[]) => {
    const free = Map.groupBy(
      [...oldKeys.keys()].filter((index) => !taken.has(index)).reverse(),
      (index) => oldKeys[index],
    )
    let last = -1
    for (const [index, key] of newKeys.entries()) {
      if (partners[index] !== -1) continue
      const candidates = free.get(key) ?? []
      // Items keep their order: equal ones are too common to call one of them moved.
      while (!isObject && (candidates.at(-1) ?? last) < last) candidates.pop()
      const partner = candidates.pop()
      if (partner === undefined) continue
      pair(index, partner)
      last = partner
    }
  }
  pairEqual(oldIds, newIds)
  if (isObject)
    pairEqual(
      olds.map(({ name }) => name),
      news.map(({ name }) => name),
    )
  // What is left in the same place was renamed or changed.
  for (const index of news.keys()) {
    const partner = index === 0 ? 0 : (partners[index - 1] ?? -1) + 1
    const isNext = index === 0 || partner > 0
    if (partners[index] === -1 && isNext && partner < olds.length && !taken.has(partner)) pair(index, partner)
  }
  return partners
}

function withoutPlaces(key: string, value: unknown): unknown {
  return key === 'start' || key === 'end' ? undefined : value
}
