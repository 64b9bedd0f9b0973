/**
 * Finds the values that are named by a text beside them, as in `{"key": "pin", "value": 1}` or `["pin", 1]`. Only masks ask for
 * these names. No shape proves that a text is such a label, so a text counts wherever a pair can be meant.
 */
import type { JsonType } from './json-outline.ts'

/** A property of an object, or an item of a list. */
export interface Member {
  readonly name: string
  readonly type: JsonType
  /** The content of a string. Null for any other value. */
  readonly labelText: string | null
}

/** `item` is an object in a list. */
export type Container = 'list' | 'item' | 'object'

/** A longer text is no name. */
export const MAX_LABEL_CHARACTERS = 500

/** An object with more properties that are not null is a row. There, only a property such as `key` or `field` is a label. */
const MAX_PAIR_MEMBERS = 8
/** In an item with more properties beside the label, a text such as "card" is a category. */
const MAX_UNNAMED_OTHERS = 3

const FIELD_WORDS = 'key|field|path|attr|attribute|prop|property|param|parameter|header|column|col'
const FIELD_LABEL = new RegExp(`^(?:k|(?:${FIELD_WORDS})(?:_?name)?)$`, 'i')

/** The name of a property whose text can be a label. */
export const LABEL_NAME = new RegExp(`^[kn]$|(?:${FIELD_WORDS}|name|label|tag|variable|setting|option)$`, 'i')

/** The name of a property that has a labelled value: `value`, `values`, `oldValue`, `v`, and Jaeger's `vStr`. */
export const VALUE_NAME = /[vV]al(?:ue)?s?(?![a-z])|VAL(?:UE)?S?(?![A-Z])|^[vV]$|^v[A-Z_](?!t?ype$)/

/** The name of a list that names the items of the lists beside it, as `columnnames` does in wal2json's events. */
export const COLUMNS_NAME = /(?:columns|cols|fields|headers?|keys?|names?)$/i

/** The two sides of a changed field, as in an audit log. */
const SIDE_NAME = /^(?:old|new|before|after|from|to|previous|current)$/i
/** These describe a pair, as in JSON Patch. */
const DESCRIPTION_NAME = /^op$|type$/i

/** These say what they hold, so they are not the value of a pair. */
const FACT_NAME =
  /^(?:status|state|outcome|provider|currency|price|qty|quantity|sku|country|version|timestamp)$/i
/** An amount can be the value of `"type": "salary"`, but not that of `"method": "card"`. */
const AMOUNT_NAME = /^(?:amount|total)$/i
/** As in `AddressChanged`, `EMAIL_SENT` and `card.created`. */
const EVENT_TEXT = /(?:[^e]ed|sent|event)$/i

/** False if the names show that a neighbour is a field of its own, as the status in `{"channel": "email", "status": "sent"}`. */
export function canLabel(
  label: { readonly name: string; readonly text: string },
  neighbourName: string,
): boolean {
  if (LABEL_NAME.test(label.name) || VALUE_NAME.test(neighbourName)) return true
  if (/(?:type|event)$/i.test(label.name) && EVENT_TEXT.test(label.text)) return false
  return !FACT_NAME.test(neighbourName) && !(/method$/i.test(label.name) && AMOUNT_NAME.test(neighbourName))
}

/** True for a text with the form of a name, a path, a JSON pointer or a flag. */
export function isLabelText(text: string): boolean {
  return /^[\p{L}\d_.:/$[\]-]+$/u.test(text) && /\p{L}/u.test(text) && !text.includes('://')
}

/** Returns the label, and its form with dots: `/user/pin`, `user[pin]` and `user:pin` mean `user.pin`, and `--pin` means `pin`. */
export function listLabelNames(label: string): string[] {
  if (!/^[$-]|[./:[\]]/.test(label)) return [label]
  const path = label
    .replace(/^[$-]+/, '')
    .split(/[./:[\]]/)
    .filter((name) => !/^(?:\d*|-)$/.test(name))
    .join('.')
  return path === label || path === '' ? [label] : [label, path]
}

/** Returns the names that its neighbours give to each member. */
export function findLabels<Each extends Member>(
  members: readonly Each[],
  container: Container,
): ReadonlyMap<Each, readonly string[]> {
  const namesByMember = new Map<Each, readonly string[]>()
  const present = container === 'list' ? members : members.filter(({ type }) => type !== 'null')
  const add = (text: string, values: readonly Each[]) => {
    for (const value of values)
      namesByMember.set(value, [...(namesByMember.get(value) ?? []), ...listLabelNames(text)])
  }
  const seenNames = new Set<string>()
  for (const [index, label] of present.entries()) {
    const isRow = container !== 'list' && present.length > MAX_PAIR_MEMBERS
    if (isRow && !FIELD_LABEL.test(label.name) && label.name.toLowerCase() !== 'name') continue
    // A name that is repeated without end would take quadratic time.
    if (isRow && (seenNames.has(label.name) || seenNames.size >= MAX_PAIR_MEMBERS)) continue
    if (isRow) seenNames.add(label.name)
    const text = label.labelText
    if (text === null || text.length > MAX_LABEL_CHARACTERS) continue
    if (container !== 'list') {
      const values = findValues(present, { label, text, isItem: container === 'item' })
      add(
        text,
        values.filter(({ name }) => canLabel({ name: label.name, text }, name)),
      )
    } else if (isLabelText(text)) add(text, present.slice(index + 1, index + 2))
  }
  return namesByMember
}

function findValues<Each extends Member>(
  members: readonly Each[],
  { label, text, isItem }: { readonly label: Each; readonly text: string; readonly isItem: boolean },
): readonly Each[] {
  const isNamed = LABEL_NAME.test(label.name)
  if (!isNamed && (!isLabelText(text) || VALUE_NAME.test(label.name))) return []
  const isField = isNamed && FIELD_LABEL.test(label.name)
  const rest = members.filter((each) => each !== label)
  const values = rest.filter(({ name }) => VALUE_NAME.test(name) || (isField && SIDE_NAME.test(name)))
  const others = rest.filter(({ name, type }) => type !== 'boolean' && !DESCRIPTION_NAME.test(name))
  if (values.length > 0 && (isNamed || isItem || others.length === 1)) return values
  if (isItem && (isField || others.length === 1)) return others
  const next = others.find((each) => members.indexOf(each) > members.indexOf(label))
  if (isItem) return next && next.type !== 'number' && others.length <= MAX_UNNAMED_OTHERS ? [next] : []
  // An object has names of its own, as in `{"type": "AddressChanged", "data": {…}}`.
  if (others.length !== 1 || (others[0]?.type === 'object' && !isField)) return []
  return isNamed || (next !== undefined && next.type !== 'number') ? others : []
}
