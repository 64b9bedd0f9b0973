/**
 * Compares the answer that a limited login gets with that of the super user. The answer may lack something only if it
 * says so, and must never contradict. Both answers come from a cluster that stands still (`standstill.ts`).
 */
import { Figure, numberOf } from '#contract/figure'

export type Answer = { readonly value: unknown } | { readonly error: string }

type Fields = Readonly<Record<string, unknown>>

/** Words that name a missing right or API, or say that Loupe has not looked. */
const ADMISSION =
  /authoriz|does not support|not checked|could not (check|read)|some \w+ could not be read|needs the (operation|\w+ permission)|^"denied"$|Unknown producers/i
/** Fields in which a result speaks about itself. */
const REMARKS = new Set([
  'error',
  'errors',
  'problem',
  'problems',
  'warnings',
  'notes',
  'caveats',
  'stderr',
  'rest',
  'nextCursor',
])
const FLAGS = new Set(['isPartial'])
/** Fields that describe the call, its connection or the axis of a chart, and not the cluster. */
const VOLATILE = /^(elapsedMs|durationMs|runId|command|connectionId|port|fromMs|toMs)$/
/** What Loupe concludes from the entries that it sees: the worst of them, or that a group reads only plumbing. */
const DERIVED = /\.lags\[[^\]]*\]\.groupId$|\.worstTopic$|\.nodes\[.*\]\.isInternal$/
const IDENTITY = [
  'id',
  'name',
  'groupId',
  'group',
  'transactionalId',
  'topic',
  'partition',
  'brokerId',
  'offset',
  'from',
  'to',
  'target',
]

/** What encloses a value has admitted: the subjects of its caveats, or `any` for words and flags. */
type Admissions = ReadonlySet<string>

export function findUntruths(mine: Answer, truth: Answer): string[] {
  if ('error' in mine)
    return ADMISSION.test(mine.error) || ('error' in truth && truth.error === mine.error)
      ? []
      : [`fails without naming the missing right: ${mine.error}`]
  if ('error' in truth) return [`succeeds, although the super user gets: ${truth.error}`]
  return compare(mine.value, truth.value, { path: '', admitted: new Set() })
}

/** Returns the messages of the caveats about a subject, anywhere in a value. */
export function listGaps(value: unknown): string[] {
  if (!isObject(value)) return []
  if ('effect' in value && 'subject' in value) return [String(value['message'])]
  return Object.values(value).flatMap(listGaps)
}

interface Place {
  readonly path: string
  readonly admitted: Admissions
}

function compare(mine: unknown, truth: unknown, place: Place): string[] {
  if (mine === truth || mine === null || mine === undefined) return []
  const [myFigure, trueFigure] = [Figure.safeParse(mine).data, Figure.safeParse(truth).data]
  if (myFigure !== undefined && trueFigure !== undefined)
    return isTrueFigure(myFigure, trueFigure)
      ? []
      : [`${place.path} is ${show(mine)}, but really ${show(truth)}`]
  if (Array.isArray(mine) && Array.isArray(truth))
    return isPositional(mine, place)
      ? mine.flatMap((cell, index) =>
          compare(parseCell(cell), parseCell(truth[index]), { ...place, path: `${place.path}#${index}` }),
        )
      : compareLists(mine, truth, place)
  if (isObject(mine) && isObject(truth)) {
    if (isRefused(mine, truth)) return []
    if ('delayAccuracy' in mine) return compare(withDelayFigure(mine), withDelayFigure(truth), place)
    if ('lagAccuracy' in mine) return compare(withLagFigure(mine), withLagFigure(truth), place)
    const admitted = new Set([...place.admitted, ...listAdmissions(mine, truth)])
    return Object.keys(mine)
      .filter((key) => !REMARKS.has(key) && !FLAGS.has(key) && !VOLATILE.test(key))
      .flatMap((key) => compare(mine[key], truth[key], { path: `${place.path}.${key}`, admitted }))
  }
  const isLowerBound = typeof mine === 'number' && typeof truth === 'number' && mine < truth
  const isProse = typeof mine === 'string' && /\s|^$|^unknown$/i.test(mine)
  if (place.admitted.size > 0 && (isLowerBound || isProse)) return []
  if (truth === null && ADMISSION.test(show(mine))) return []
  if (place.admitted.has('controller') && place.path.endsWith('isController') && mine === false) return []
  if (/(Exact|Complete)$/.test(place.path) && mine === false) return []
  if (place.admitted.size > 0 && DERIVED.test(place.path)) return []
  return [`${place.path} is ${show(mine)}, but really ${show(truth)}`]
}

/** A figure speaks for itself, so no admission around it excuses a wrong one. */
function isTrueFigure(mine: Figure, truth: Figure): boolean {
  const [myNumber, trueNumber] = [numberOf(mine), numberOf(truth)]
  if (myNumber === null || mine.kind === 'estimate') return true
  if (trueNumber === null) return false
  if (mine.kind === 'exact') return myNumber === trueNumber
  return mine.kind === 'atLeast' ? myNumber <= trueNumber : myNumber >= trueNumber
}

/** The command and MCP give a delay as two fields. */
function withDelayFigure({ delayAccuracy: kind, delaySeconds: value, ...fields }: Fields): Fields {
  return { ...fields, delay: { kind, value, roughValue: value, reason: '', readAtMs: 0 } }
}

function withLagFigure({ lagAccuracy: kind, lag, lagRecords: value = lag, ...fields }: Fields): Fields {
  return { ...fields, lag: { kind, value, roughValue: value, reason: '', readAtMs: 0 } }
}

/** A row of a SQL result, or a list with one entry for each question, in which null is unknown. */
function isPositional(list: readonly unknown[], { path }: Place): boolean {
  return /\.rows\[[^\]]*\]$/.test(path) || list.includes(null)
}

/** SQL results have numbers and lists as text. */
function parseCell(cell: unknown): unknown {
  return typeof cell === 'string' && /^(\d+|\[.*\])$/.test(cell) ? JSON.parse(cell) : cell
}

function compareLists(
  mine: readonly unknown[],
  truth: readonly unknown[],
  { path, admitted }: Place,
): string[] {
  const unmatched = [...mine]
  const untruths = truth.flatMap((entry) => {
    const identity = identify(entry)
    const index = unmatched.findIndex((each) => identify(each) === identity)
    if (index >= 0)
      return compare(unmatched.splice(index, 1)[0], entry, { path: `${path}[${identity}]`, admitted })
    return listExcuses(entry).some((subject) => admitted.has(subject))
      ? []
      : `${path} silently lacks ${show(entry)}`
  })
  const isProse = (entry: unknown) => typeof entry === 'string' && entry.includes(' ') && admitted.size > 0
  const invented = unmatched.filter((entry) => !ADMISSION.test(show(entry)) && !isProse(entry))
  return [...untruths, ...invented.map((entry) => `${path} has ${show(entry)}, which does not exist`)]
}

/** A missing entry needs a caveat of its own subject: that sizes are unknown does not excuse a missing group. */
function listExcuses(entry: unknown): string[] {
  if (!isObject(entry)) return ['any', 'topics', 'groups']
  // The producers that Kafka knows are those of transactions.
  if ('producerId' in entry || String(entry['id'] ?? entry['from']).startsWith('producer:'))
    return ['any', 'transactions', ...('state' in entry ? [] : ['topics'])]
  if ('transactionalId' in entry && 'state' in entry) return ['any', 'transactions']
  if ('groupId' in entry || 'group' in entry)
    return ['any', 'groups', ...('topic' in entry ? ['topics'] : [])]
  if ('topic' in entry || 'replicationFactor' in entry) return ['any', 'topics']
  return ['any', 'topics', 'groups', 'sizes', 'configs', 'controller']
}

/** A result that consists of its refusal, such as a plan that cannot be applied, claims nothing. */
function isRefused(mine: Fields, truth: Fields): boolean {
  return ['error', 'problem', 'problems', 'state'].some(
    (key) => show(mine[key]) !== show(truth[key]) && ADMISSION.test(show(mine[key])),
  )
}

function listAdmissions(mine: Fields, truth: Fields): string[] {
  return Object.entries(mine).flatMap(([key, value]) => {
    if (show(value) === show(truth[key])) return []
    if (key === 'caveats' && Array.isArray(value))
      return value.flatMap(({ subject, message }) => subject ?? (ADMISSION.test(message) ? 'any' : []))
    if (FLAGS.has(key)) return value ? 'any' : []
    return (REMARKS.has(key) || typeof value === 'string') && ADMISSION.test(show(value)) ? 'any' : []
  })
}

function identify(entry: unknown): string {
  if (!isObject(entry)) return show(entry)
  if (Array.isArray(entry)) return show(entry[0]) // a row of a table
  return IDENTITY.filter((key) => key in entry && entry[key] !== null)
    .filter(
      (key) =>
        !(key === 'transactionalId' && 'partition' in entry) && !(key === 'groupId' && 'groupCount' in entry),
    )
    .map((key) => entry[key])
    .join('/')
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null
}

function show(value: unknown): string {
  return JSON.stringify(value ?? null, (_, each) => (typeof each === 'bigint' ? String(each) : each))
}
