/**
 * Orders the columns by what a person can read in them. A sample of the values decides what a field is. Its own name only
 * chooses among fields of one kind, and the names of its parents do not count.
 */
import { MASK } from '#broker/data'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import type { Cell } from '#logic/records/cells'

export interface SampledField {
  readonly id: string
  readonly name: string
  /** The values of the sampled records that have one. */
  readonly cells: readonly Cell[]
  readonly isConstant: boolean
  readonly isAround: boolean
}

export interface Sample {
  readonly rowCount: number
  /** True if the key column shows an id already. */
  readonly isKeyAnId: boolean
}

/** A `code` is a short id that people quote, such as an invoice number. */
type Role = 'status' | 'amount' | 'words' | 'flag' | 'number' | 'code' | 'time' | 'id' | 'link' | 'nested'

/** After the leading columns. Fields of one rank keep the order of the record. */
const RANKS: Readonly<Record<Role, number>> = {
  status: 0,
  amount: 0,
  words: 0,
  flag: 0,
  number: 0,
  code: 0,
  time: 1,
  nested: 2,
  id: 3,
  link: 3,
}
const LESSER_RANKS = { rare: 4, constant: 5, around: 6 }

/** A field that a smaller share of the records has would be a nearly empty column. */
const MIN_SHARE = 0.25
/** A field with more different values is no status, unless its name says so and its values repeat. */
export const MAX_STATUS_COUNT = 12
/** A longer status, such as the full name of an event, follows the amount and the name. */
const MAX_SHORT_STATUS_LENGTH = 20
const MAX_CODE_LENGTH = 24
const LEADING_STATUS_COUNT = 2

/** A date, Jackson's array of a date, or the seconds to nanoseconds of the years 2001 to 2033. */
const TIME =
  /^(?:\d{4}-\d\d-\d\d(?:$|[T ]\d)|\[\s*(?:19|20)\d\d\s*,\s*\d\d?\s*,|1\d{9}(?:\d{3}){0,3}(?:\.\d{3,9})?$)/
const RANDOM_PART = /[\da-f]{8}-[\da-f]{4}-|^(?=.{0,15}\d)[\da-f]{16}|^[\w+/]{11,43}={1,2}$/i
const LINK = /^https?:\/\//
const ID_NAME =
  /(?:^|[_.-])(?:id|key|ref|no|uuid|version)$|[a-z](?:Id|ID|Key|Ref|No|Number|Version)$|^ID$|_ID$/
const STATUS_NAME = /^op$|status|state$|level$|severity|result|outcome/i
const TYPE_NAME = /type$|event|action|kind$/i
const EVENT_NAME = /^(?:action|event|(?:event_?)?type)$/i
const AMOUNT_NAME = /amount|total|price|balance|cents$|^sum$/i
const WORDS_NAME = /name$|title$|message$|^msg$|subject$/i
const MESSAGE_NAME = /^(?:@?message|msg|log)$/i
const LOG_FIELD_NAME = /(?:^|[._])(?:level|severity)|^logger|^pod[_.]?(?:name|id)?$/i

/** Returns the ids in order: one id, up to two statuses, an amount, a name, and then the others. A log starts with its level and message. */
export function rankFields(
  sampledFields: readonly SampledField[],
  { rowCount, isKeyAnId }: Sample,
): string[] {
  const fields = sampledFields.map((field) => {
    const role = findRole(field)
    const isRare = field.cells.length < MIN_SHARE * rowCount
    const lesser = field.isAround ? 'around' : field.isConstant ? 'constant' : isRare ? 'rare' : null
    return { ...field, role, rank: lesser === null ? RANKS[role] : LESSER_RANKS[lesser] }
  })
  const candidates = fields.filter(({ rank }) => rank < LESSER_RANKS.rare)
  const listBest = (roles: readonly Role[], ...patterns: readonly RegExp[]) => {
    const ofRole = candidates.filter(({ role }) => roles.includes(role))
    const named = patterns.flatMap((pattern) => ofRole.filter(({ name }) => pattern.test(name)))
    return [...new Set([...named, ...ofRole])]
  }
  const statuses = listBest(['status'], STATUS_NAME, TYPE_NAME)
    .filter(({ name }, index, all) => all.findIndex((other) => other.name === name) === index)
    .slice(0, LEADING_STATUS_COUNT)
  const [firstStatus, ...otherStatuses] = statuses.filter(({ cells }) =>
    cells.every(({ text }) => text.length <= MAX_SHORT_STATUS_LENGTH),
  )
  // The operation of a change event says nothing about the row, so the row's own status stays beside it.
  const statusesOfRow = firstStatus?.name === 'op' ? otherStatuses : []
  const isLog = fields.some(({ name }) => LOG_FIELD_NAME.test(name))
  const message = isLog ? candidates.find(({ name }) => MESSAGE_NAME.test(name)) : undefined
  const leading = [
    ...(message === undefined ? [] : [statuses.find(({ name }) => STATUS_NAME.test(name)), message]),
    isKeyAnId ? undefined : (listBest(['code'], ID_NAME)[0] ?? listBest(['id'], /^id$/i, ID_NAME)[0]),
    firstStatus,
    ...statusesOfRow,
    listBest(['amount'], AMOUNT_NAME)[0],
    listBest(['words'], WORDS_NAME)[0],
    ...statuses,
  ]
  const ranked = [...leading, ...fields.toSorted((left, right) => left.rank - right.rank)]
  return [...new Set(ranked.flatMap((field) => field?.id ?? []))]
}

function findRole({ name, cells }: SampledField): Role {
  const isMostly = (test: (cell: Cell) => boolean) => 2 * cells.filter(test).length > cells.length
  const fits = (pattern: RegExp) => isMostly(({ text }) => pattern.test(text))
  const valueCount = new Set(cells.map(({ text }) => text)).size
  const isRepeated = valueCount <= MAX_STATUS_COUNT && 2 * valueCount <= cells.length
  const isNamedStatus = valueCount <= MAX_STATUS_COUNT && (STATUS_NAME.test(name) || TYPE_NAME.test(name))
  if (fits(TIME) && !ID_NAME.test(name)) return 'time'
  if (isMostly(({ type }) => type === 'array' || type === 'object')) return 'nested'
  if (isMostly(({ type }) => type === 'boolean')) return 'flag'
  if (isMostly(({ text }) => text.includes(MASK))) return 'number'
  if (fits(LINK)) return 'link'
  if (fits(JSON_NUMBER_PATTERN)) {
    if (ID_NAME.test(name)) return isRepeated ? 'number' : 'code'
    if (isNamedStatus && STATUS_NAME.test(name)) return 'status'
    return AMOUNT_NAME.test(name) || cells.some(({ text }) => text.includes('.')) ? 'amount' : 'number'
  }
  if (isMostly(({ text }) => !text.includes(' ') && RANDOM_PART.test(text))) return 'id'
  if (WORDS_NAME.test(name) && !isNamedStatus) return 'words'
  if (isRepeated || isNamedStatus) return 'status'
  if (EVENT_NAME.test(name) && 2 * valueCount <= cells.length) return 'status'
  if (fits(/[ @]/) || !fits(/\d/)) return 'words'
  return isMostly(({ text }) => text.length > MAX_CODE_LENGTH) ? 'id' : 'code'
}
