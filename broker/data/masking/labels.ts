/**
 * Finds the values that are named by a text beside them, as in `{"key": "pin", "value": 1}` or `["pin", 1]`. This is the only
 * place that decides what a pair is: JSON, XML, other text and Connect's structs all pass their members to `findLabels`.
 * It knows the names that pairs are built from, and no words of any business.
 */
import { BoundedCache } from '../../base/index.ts'
import type { JsonType } from '../paths/json-outline.ts'
import { isSecretSetting } from '../text/config-secrets.ts'

/** A property of an object, or an item of a list. */
export interface Member {
  readonly name: string
  readonly type: JsonType
  /** The content of a string. Null for any other value. */
  readonly labelText: string | null
}

/** A name that a value gets from a text beside it. */
export interface Label {
  readonly name: string
  /**
   * `pair`: the structure says that the text names the value. `guess`: it only suggests that. `neighbour`: the text is the name of a
   * credential in an ordinary field, and counts only if it equals a rule. `unknown`: see `UNKNOWN_LABEL`.
   */
  readonly basis: 'pair' | 'guess' | 'neighbour' | 'unknown'
}

/** A longer text is no name. */
export const MAX_LABEL_CHARACTERS = 500

/** The most labels of one object that each name more than this many values. Without a limit, the time would be quadratic. */
export const MAX_SHARED_LABELS = 128
/** Stands for the labels beyond that limit. Any of them could match a rule, so its value is hidden. */
export const UNKNOWN_LABEL: Label = { name: '', basis: 'unknown' }

const MAX_CACHED_NAMES = 10_000

/** In an object with more members beside it, a text such as "password" is a category. */
const MAX_NEIGHBOURS = 3

/** Credentials that can be numbers. No setting has such a name, so `isSecretSetting` lacks them. */
const CODE_NAME = /^(?:pin|otp|cv[cv])$/i

const KEY_WORDS = 'key|field|attr|attribute|prop|property|param|parameter|header|column|col'
/** A member that makes its object a pair, whatever the other members are called. */
const KEY_NAME = new RegExp(`^(?:k|(?:${KEY_WORDS})[_-]?(?:name)?)$`, 'i')
/** A member that is a key if its object has a value. */
const LABEL_NAME = new RegExp(
  `^[kn]$|(?:${KEY_WORDS}|path|name|label|tag|variable|setting|option)_?\\d*$`,
  'i',
)
/** A member that is a key if its object has only one other text. */
const OWN_NAME = /^(?:n|name|label)$/i
/** These describe a pair, as in JSON Patch. A type can also be its key, as in `{"type": "phone", "value": …}`. */
const TYPE_NAME = /^op$|(?:type|kind)$/i

/** A member that makes its object a pair: `value`, `oldValue`, OpenTelemetry's `stringValue`, FHIR's `valueString`, Jaeger's `vStr`. */
const VALUE_NAME =
  /^(?:old|new|previous|current|default|raw|string|str|text|int|long|double|number|bytes|binary)?_?val(?:ue)?s?$|^v(?:alue)?(?:_?(?:str|string|text|int|int64|integer|long|double|float64|binary))?$/i
/** A member that is a value if its object has a key, such as `rejectedValue`. */
const VALUE_WORD = /[vV]al(?:ue)?s?(?![a-z])|VAL(?:UE)?S?(?![A-Z])|^v[A-Z_](?!t?ype$)/
/** The same for a member that is no object. An object under such a name is the body of an event. */
const CONTENT_NAME = /^(?:content|data|text|string|number|integer)$/i
/** The two sides of a changed field, as in an audit log. */
const SIDE_NAME = /^(?:old|new|before|after|from|to|previous|current)$/i

/** Most objects have none of these, and their names repeat. */
const PAIR_NAMES = [KEY_NAME, OWN_NAME, VALUE_NAME, VALUE_WORD, CONTENT_NAME, SIDE_NAME]
const pairNames = new BoundedCache<string, boolean>(MAX_CACHED_NAMES)

/** The name of a list that names the items of the lists beside it, as `columnnames` does in wal2json's events. */
export const COLUMNS_NAME = /(?:columns|cols|fields|headers?|keys?|names?)$/i

/** True for the name of a member that can be the key of a pair. */
export function isKeyName(name: string): boolean {
  return LABEL_NAME.test(name)
}

/** True for the name of a member that can be the value of a pair. */
export function isValueName(name: string): boolean {
  return VALUE_NAME.test(name) || VALUE_WORD.test(name)
}

/** The last word of a metric's name: a participle, a plural or a total. */
const COUNT_WORD = /^(?:[a-z]{2,}ed|[a-z]{2,}[^su]s|sent|total|count|sum|rate|ratio|avg|ms)$/
/** These still name the data itself. */
const DATA_WORD =
  /^(?:digits|numbers|codes|details|values|keys|ids|(?:un)?(?:hashed|encrypted|encoded|masked|formatted))$/

/** Returns the last word of a label that says how often something has happened, such as `cards_issued`, or null. */
export function findCountWord(label: string): string | null {
  const words = label.split(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])/)
  const word = words.at(-1)?.toLowerCase() ?? ''
  return words.length > 1 && COUNT_WORD.test(word) && !DATA_WORD.test(word) ? word : null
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

/** Returns the labels of each member that has any. */
export function findLabels<Each extends Member>(
  members: readonly Each[],
  container: 'list' | 'object',
): ReadonlyMap<Each, readonly Label[]> {
  const labelsByMember = new Map<Each, Label[]>()
  const add = (value: Each, labels: readonly Label[]) => {
    labelsByMember.getOrInsert(value, []).push(...labels)
  }
  // Pairs with the same values share one array.
  const unlabelledLists = new Set<readonly Each[]>()
  let sharedCount = 0
  for (const { key, values, basis } of container === 'list' ? findInList(members) : findInObject(members)) {
    if (values.length > MAX_SHARED_LABELS) {
      sharedCount += 1
      if (sharedCount > MAX_SHARED_LABELS) {
        unlabelledLists.add(values)
        continue
      }
    }
    const labels = listLabelNames(key.labelText ?? '').map((name) => ({ name, basis }))
    for (const value of values) if (value !== key) add(value, labels)
  }
  for (const value of [...unlabelledLists].flat()) labelsByMember.set(value, [UNKNOWN_LABEL])
  return labelsByMember
}

/** Returns the members of a cut object whose key the cut can have taken. `members` lacks a member that is cut itself. */
export function listValuesWithoutKey<Each extends Member>(
  members: readonly Each[],
  cutMember?: Each,
): Each[] {
  if (members.some((member) => isKeyName(member.name) && hasText(member))) return []
  const labelled = cutMember === undefined ? null : findLabels([...members, cutMember], 'object')
  const isCutValue = cutMember !== undefined && isValueName(cutMember.name) && !labelled?.has(cutMember)
  return [...members.filter(({ name }) => isValueName(name)), ...(isCutValue ? [cutMember] : [])]
}

interface Pair<Each> {
  readonly key: Each
  readonly values: readonly Each[]
  readonly basis: Label['basis']
}

/** In a longer list, only a flag of a command line or the name of a credential labels the next item. */
function findInList<Each extends Member>(items: readonly Each[]): Pair<Each>[] {
  return items.flatMap((key, index): Pair<Each> | [] => {
    const [text, value] = [key.labelText ?? '', items[index + 1]]
    if (value === undefined || !hasNameText(key)) return []
    if (items.length === 2 || text.startsWith('-')) return { key, values: [value], basis: 'pair' }
    return namesCredential(text) ? { key, values: [value], basis: 'guess' } : []
  })
}

function findInObject<Each extends Member>(all: readonly Each[]): Pair<Each>[] {
  const members = all.filter(({ type }) => type !== 'null')
  const texts = members.filter(hasText)
  if (texts.length === 0 || members.length === 1) return []
  const isSmall = members.filter(({ type }) => type !== 'boolean').length <= 2 * MAX_NEIGHBOURS
  const mayBePair = members.some(
    ({ name }) =>
      name.length <= MAX_LABEL_CHARACTERS &&
      pairNames.getOrCreate(name, () => PAIR_NAMES.some((each) => each.test(name))),
  )
  if (!mayBePair && !(isSmall && texts.some(({ labelText }) => namesCredential(labelText ?? '')))) return []
  const keys = texts.filter(({ name }) => isKeyName(name))
  const otherTexts = texts.filter((each) => !isKeyName(each.name) && !isValueName(each.name))
  const plainValues = members.filter(({ name }) => VALUE_NAME.test(name))
  const values = members.filter(({ name }) => isValueName(name))
  const contents = members.filter(({ name, type }) => type !== 'object' && CONTENT_NAME.test(name))
  const data = members.filter(({ name, type }) => type !== 'boolean' && !TYPE_NAME.test(name))
  const sides = members.filter(({ name }) => SIDE_NAME.test(name))
  const valuesAndSides = [...values, ...sides]

  const pairOfKey = (key: Each): Pair<Each> => {
    const isKey = KEY_NAME.test(key.name)
    const named = isKey ? valuesAndSides : values
    if (named.some((each) => each !== key)) return { key, values: named, basis: 'pair' }
    if (sides.length > 0) return { key, values: sides, basis: 'guess' }
    if (contents.length > 0) return { key, values: contents, basis: isKey ? 'pair' : 'guess' }
    if (isKey) return { key, values: data, basis: data.length === 2 ? 'pair' : 'guess' }
    const isAlone = data.length === 2 && OWN_NAME.test(key.name)
    return { key, values: isAlone ? data.filter(({ type }) => type === 'string') : [], basis: 'guess' }
  }
  const hasOwnKey = keys.some(({ name }) => KEY_NAME.test(name))
  const pairOfText = (key: Each): Pair<Each> => {
    const isType = TYPE_NAME.test(key.name)
    if (plainValues.length > 0 && (isType || !hasOwnKey))
      return { key, values: plainValues, basis: isType || data.length === 2 ? 'pair' : 'guess' }
    const isLabel = contents.length > 0 && (isType || namesCredential(key.labelText ?? ''))
    return { key, values: isLabel ? contents : [], basis: 'guess' }
  }
  const pairOfCredential = (key: Each): Pair<Each> => {
    if (values.length > 0) return { key, values, basis: 'neighbour' }
    const others = data.slice(0, MAX_NEIGHBOURS + 2).filter((each) => each !== key)
    const isLater = (each: Each) => (positions.get(each) ?? 0) > (positions.get(key) ?? 0)
    const next = others.length === 1 ? others[0] : others.find(isLater)
    const canBeValue = next?.type !== 'number' || CODE_NAME.test(key.labelText ?? '')
    const neighbours = next !== undefined && canBeValue && others.length <= MAX_NEIGHBOURS ? [next] : []
    return { key, values: neighbours, basis: 'neighbour' }
  }
  const hasValues = plainValues.length + contents.length > 0
  const credentials = texts.filter((each) => !isValueName(each.name) && namesCredential(each.labelText ?? ''))
  const pairs = [
    ...keys.map(pairOfKey),
    ...(hasValues ? otherTexts.filter(hasNameText).map(pairOfText) : []),
  ].filter((pair) => pair.values.some((value) => value !== pair.key))
  const pairedKeys = new Set(pairs.map(({ key }) => key))
  const unpaired = credentials.filter((each) => !pairedKeys.has(each))
  const positions = new Map(unpaired.length === 0 ? [] : members.map((each, index) => [each, index]))
  return [...pairs, ...unpaired.map(pairOfCredential)]
}

function hasText({ labelText }: Member): boolean {
  return labelText !== null && labelText.length <= MAX_LABEL_CHARACTERS
}

/** True for a text with the form of a name, a path, a JSON pointer or a flag. */
function hasNameText(member: Member): boolean {
  const text = member.labelText ?? ''
  return (
    hasText(member) && /^[\p{L}\d_.:/$[\]-]+$/u.test(text) && /\p{L}/u.test(text) && !text.includes('://')
  )
}

function namesCredential(text: string): boolean {
  return /^[A-Za-z][A-Za-z_.-]{1,40}$/.test(text) && (CODE_NAME.test(text) || isSecretSetting(text))
}
