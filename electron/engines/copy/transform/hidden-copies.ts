/**
 * Hides the copies of what the rules have hidden: the same value in the key, in a header or in another field. A key is always
 * hashed, so that different keys stay different. The plan decides that for all records, because a tombstone has no value
 * that could show what its key contains.
 */
import { ValueView } from '#broker/data'
import { readText } from '#broker/data/serde'
import { refusal } from '#contract/errors'
import { allowChoice } from '#contract/types/write-plan'
import type { PayloadPart } from '../../decode/index.ts'
import {
  createWordFinder,
  Hasher,
  isDistinctive,
  isRepeat,
  listRemoved,
  replaceWords,
} from '../../mask/index.ts'
import { isKeyPlace, type RulePlan } from '../plan/rule-plan.ts'
import type { Draft, HiddenValue } from './draft.ts'
import { JsonEdit } from './edit-json.ts'
import { findData } from './find-hidden.ts'
import { createHashSubstitutes, fitTypes, MASK_SUBSTITUTES } from './fit-types.ts'
import { createReplacer, isDocument, parse, replacePart } from './replacer.ts'

/** With more hidden values, parsing a part is faster than searching it for each of them. */
const MAX_SCREENED_VALUES = 64

/** A string or a number in a record. */
export interface Spot {
  readonly part: PayloadPart | 'header'
  /** Such as `key`, `key.id`, `value.customer.email` or `header trace`. */
  readonly place: string
  readonly text: string
  /** Null unless the spot is in JSON. */
  readonly view: ValueView | null
}

export function listSpots(draft: Draft, part: PayloadPart): Spot[] {
  const content = draft.readInteger(part) ?? draft.read(part)
  return typeof content === 'string' ? listTextSpots(draft, part, content) : []
}

/** Returns the spots that a part would have with this content. */
export function listTextSpots(draft: Draft, part: PayloadPart, content: string): Spot[] {
  if (!isDocument(draft, part, content)) return [{ part, place: part, text: content, view: null }]
  return findData(ValueView.open(content))
    .listScalars({ entersStrings: true })
    .filter(({ type }) => type === 'string' || type === 'number')
    .map((view) => ({ part, place: [part, ...view.storedPath].join('.'), text: view.text, view }))
}

export function listHeaderSpots({ headers }: Pick<Draft, 'headers'>): Spot[] {
  return headers.flatMap(({ key, value }) => {
    const text = value && readText(value)
    return typeof text === 'string' ? { part: 'header', place: `header ${key}`, text, view: null } : []
  })
}

/** Remembers what the masking rules of the settings have hidden, because another place can repeat it without its name. */
export function rememberMasked(
  draft: Draft,
  { before, after }: Readonly<Record<'before' | 'after', readonly Spot[]>>,
): void {
  for (const { text, part } of listRemoved(before, after))
    draft.addHidden(text, { action: 'mask', part, isFromSettings: true })
}

/** Finds the hidden values of one record in its spots. */
export class CopyFinder {
  readonly #hidden: Draft['hidden']
  readonly #findWords: (text: string) => string[]

  constructor({ hidden }: Draft) {
    this.#hidden = hidden
    this.#findWords = createWordFinder([...hidden.keys()].filter(isDistinctive))
  }

  /** Returns how the whole text of a spot was hidden elsewhere. */
  findEqual({ part, text }: Pick<Spot, 'part' | 'text'>): HiddenValue | undefined {
    const origin = this.#hidden.get(text)
    return origin?.sparesOwnPart && origin.part === part ? undefined : origin
  }

  /** Returns the hidden values that a spot does not contain by chance. */
  findCertain({ part, text }: Spot): string[] {
    const origin = this.findEqual({ part, text })
    if (origin !== undefined && isRepeat(text, origin.part !== part)) return [text]
    return this.#findWords(text).filter((each) => this.findEqual({ part, text: each }))
  }

  /** False if a part cannot contain a copy. Most parts then need no parsing. */
  mayBeIn(content: string): boolean {
    if (content.includes('\\') || this.#hidden.size > MAX_SCREENED_VALUES) return true
    return [...this.#hidden.keys()].some((text) => content.includes(text))
  }
}

/** Returns the step that follows all rules. The step throws a refusal for a key of a kind that the plan has not seen. */
export function compileCopyHiding(
  { copies }: RulePlan,
  { hashSecret, checksKeys }: { readonly hashSecret: string; readonly checksKeys: boolean },
): (draft: Draft) => void {
  const places = new Set(copies)
  const hashesKeys = copies.some(isKeyPlace)
  const hasher = new Hasher(hashSecret)
  const hiders = {
    hash: {
      replacer: createReplacer({ action: 'hash' }, hasher),
      substitutes: createHashSubstitutes(hashSecret),
    },
    mask: { replacer: createReplacer({ action: 'mask' }, hasher), substitutes: MASK_SUBSTITUTES },
  }
  const hideWords = (text: string, words: readonly string[], action: HiddenValue['action']) =>
    replaceWords(text, words, (word) => hiders[action].replacer.text(word) ?? '')
  const hide = (
    draft: Draft,
    { part, action }: { readonly part: PayloadPart; readonly action: HiddenValue['action'] },
    findWords: (spot: Spot) => readonly string[],
  ) => {
    const { replacer, substitutes } = hiders[action]
    let edited: { readonly source: ValueView; readonly edit: JsonEdit } | undefined
    for (const spot of listSpots(draft, part)) {
      const { view, text } = spot
      const words = findWords(spot).filter((word) => draft.isShown(spot.place, word))
      if (words.length === 0) continue
      const isWhole = words[0] === text || view?.type === 'number'
      if (view === null) {
        if (isWhole) replacePart(draft, part, { replacer, isSet: false })
        else draft.write(part, hideWords(text, words, action))
        continue
      }
      edited ??= { source: findRoot(view), edit: new JsonEdit(findRoot(view)) }
      const json = isWhole
        ? replacer.json(parse(view.source))
        : JSON.stringify(hideWords(text, words, action))
      edited.edit.replace(view, json)
    }
    if (edited === undefined) return
    const { source, edit } = edited
    draft.writeJson(part, fitTypes({ source, after: edit.text }, { draft, part, substitutes }))
  }
  return (draft) => {
    const { hidden } = draft
    if (hidden.size === 0 && !hashesKeys) return
    const finder = new CopyFinder(draft)
    hide(draft, { part: 'key', action: 'hash' }, (spot) => {
      if (places.has(spot.place)) return [spot.text]
      const words = checksKeys ? finder.findCertain(spot) : []
      if (words.length === 0) return []
      // A local copy and a preview cannot ask.
      if (words.every((word) => hidden.get(word)?.isFromSettings)) return [spot.text]
      throw refusal(
        'The key contains a value that a rule hides, unlike the keys of the sample. To hide it, start again with a rule that hashes the key.',
        [allowChoice('readable-copies')],
      )
    })
    for (const action of new Set([...hidden.values()].map((each) => each.action))) {
      const findWords = (spot: Spot) =>
        (places.has(spot.place) && finder.findEqual(spot) ? [spot.text] : finder.findCertain(spot)).filter(
          (word) => hidden.get(word)?.action === action,
        )
      const value = draft.read('value')
      if (typeof value === 'string' && finder.mayBeIn(draft.screenValue ?? value))
        hide(draft, { part: 'value', action }, findWords)
      draft.headers = draft.headers.map((header) => {
        const [spot] = listHeaderSpots({ headers: [header] })
        const words =
          spot === undefined ? [] : findWords(spot).filter((word) => draft.isShown(spot.place, word))
        if (spot === undefined || words.length === 0) return header
        return { key: header.key, value: Buffer.from(hideWords(spot.text, words, action)) }
      })
    }
  }
}

/** True for what can be an address, a full name, or the number of a phone or a card. */
export function looksPersonal(text: string): boolean {
  return isDistinctive(text) && (/[@ ]/.test(text) || !/\p{L}/u.test(text))
}

function findRoot(value: ValueView): ValueView {
  return value.parent === null ? value : findRoot(value.parent)
}
