/**
 * The generator writes each text from pieces, and so knows the expected bytes without parsing anything: an edit
 * replaces one piece in the record, and the same piece in the editor.
 */

import { expect, it } from 'vitest'
import type { Payload, RecordDetail } from '#contract/kafka/messages'
import { indentXml } from '#logic/records/xml-text'
import { draftFromRecord, EMPTY_PAYLOAD, type ProduceDraft } from './draft.ts'
import { markEdits } from './mark-edits.ts'
import { prepareRecord, toUnexpandedInput } from './prepare-record.ts'
import { restoreLayout } from './restore-layout.ts'

const SEED_COUNT = 400
const SCALARS = [
  '10.10',
  '-0',
  '1E+3',
  '9223372036854775807',
  'null',
  'true',
  '""',
  '"\\u00e4\\/"',
  '"a, b: {c}"',
  '"日本\u2028😀"',
  '"\\"\\\\"',
]
const NAMES = ['"a"', '"a"', '"\\u0061"', '"start"', '"b c"', '""', '"2"', '"1"', '"x\\":"']
const SPACES = ['', '', ' ', '  ', '\t', '\n', '\r\n    ', '\r']

type Value = { scalar: string } | { isObject: boolean; members: Member[]; end: string }
interface Member {
  /** White space: before the comma, after it, before the colon and after it. */
  spaces: string[]
  name: string
  value: Value
}

function createGenerator(seed: number) {
  let state = seed * 2_654_435_761
  const below = (count: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * count)
  }
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)] ?? expect.unreachable()
  const value = (depth: number): Value => {
    if (depth > 0 && (depth > 3 || below(3) > 0)) return { scalar: pick(SCALARS) }
    const members = Array.from({ length: below(5) + (depth === 0 ? 1 : 0) }, () => ({
      spaces: Array.from({ length: 4 }, () => pick(SPACES)),
      name: pick(NAMES),
      value: value(depth + 1),
    }))
    return { isObject: below(3) > 0, members, end: pick(SPACES) }
  }
  return { below, pick, root: value(0) }
}

function writeStored(value: Value): string {
  if ('scalar' in value) return value.scalar
  const texts = value.members.map(({ spaces: [a, b, c, d], name, value: child }, index) =>
    [index === 0 ? '' : `${a},`, b, value.isObject ? `${name}${c}:${d}` : '', writeStored(child)].join(''),
  )
  return value.isObject ? `{${texts.join('')}${value.end}}` : `[${texts.join('')}${value.end}]`
}

/** Without `indent`, the text has no white space. */
function writeShown(value: Value, indent?: string): string {
  if ('scalar' in value) return value.scalar
  const inner = indent && `${indent}  `
  const texts = value.members.map(
    ({ name, value: child }) =>
      (inner ?? '') + (value.isObject ? `${name}:${indent ? ' ' : ''}` : '') + writeShown(child, inner),
  )
  const body = texts.length === 0 ? '' : texts.join() + (indent ?? '')
  return value.isObject ? `{${body}}` : `[${body}]`
}

const listValues = (value: Value): Value[] => [
  value,
  ...('members' in value ? value.members.flatMap((member) => listValues(member.value)) : []),
]

function copy(bytes: Uint8Array | string, fields: Partial<Payload> = {}): ProduceDraft {
  const buffer = typeof bytes === 'string' ? new TextEncoder().encode(bytes) : bytes
  const base64 = btoa(String.fromCharCode(...buffer))
  const text = new TextDecoder().decode(buffer)
  const value: Payload = {
    kind: 'json',
    sizeBytes: buffer.length,
    text,
    base64,
    undecodedReason: null,
    ...fields,
  }
  const record: RecordDetail = {
    topic: 'orders',
    topicId: null,
    partition: 0,
    offset: 0,
    timestampMs: 1,
    timestampType: 'createTime',
    leaderEpoch: 0,
    compression: 'none',
    producerId: 1,
    isTransactional: false,
    sizeBytes: 0,
    key: value,
    value,
    headers: [],
  }
  return draftFromRecord(record)
}

const typed = (draft: ProduceDraft, text: string) => ({ ...draft, value: { ...draft.value, text } })
const prepare = (draft: ProduceDraft) => prepareRecord(draft, { seed: 1, nowMs: 0 })

function send(draft: ProduceDraft, text: string): string {
  const { record, problems } = prepare(typed(draft, text))
  expect(problems).toEqual([])
  return record.value.type === 'text' && record.value.sourceBase64 === undefined ? record.value.text : ''
}

function forEachRecord(
  check: (made: ReturnType<typeof createGenerator> & { stored: () => string; draft: ProduceDraft }) => void,
) {
  for (let seed = 1; seed <= SEED_COUNT; seed++) {
    const generator = createGenerator(seed)
    const [start, end] = [generator.pick(['', '', '\ufeff', ' ', '\ufeff\r\n']), generator.pick(SPACES)]
    const stored = () => start + writeStored(generator.root) + end
    check({ ...generator, stored, draft: copy(stored()) })
  }
}

it('opens JSON with one field on a line, and sends it unchanged in any layout of the editor', () =>
  forEachRecord(({ root, stored, draft }) => {
    expect(draft.value.text).toBe(writeShown(root, '\n'))
    expect(send(draft, draft.value.text)).toBe(stored())
    expect(send(draft, writeShown(root))).toBe(stored())
    expect(markEdits(draft.value).summary).toBe('Unchanged')
  }))

it('changes only the bytes of the changed values, and marks exactly those', () =>
  forEachRecord(({ root, stored, draft, below }) => {
    const hints: string[] = []
    for (const value of listValues(root)) {
      if (!('scalar' in value) || below(4) > 0) continue
      hints.push(`was ${value.scalar}`)
      value.scalar = `7.${hints.length}0`
    }
    const text = writeShown(root, '\n')
    expect(send(draft, text)).toBe(stored())
    const { changedRanges = [], lineHints = [] } = markEdits({ ...draft.value, text }).editor
    expect(changedRanges.map(({ start, end }) => text.slice(start, end))).toEqual(
      hints.map((_, index) => `7.${index + 1}0`),
    )
    expect(lineHints.map((hint) => hint.text)).toEqual(hints)
  }))

it('keeps the bytes around an added or a removed member', () =>
  forEachRecord(({ root, stored, draft, pick, below }) => {
    const before = stored()
    const parent = pick(
      listValues(root).flatMap((value) => ('members' in value && value.members.length > 0 ? value : [])),
    )
    const member = { spaces: ['', '', '', ''], name: '"new"', value: { scalar: '"added"' } }
    parent.members.splice(1 + below(parent.members.length), 0, member)
    const added = send(draft, writeShown(root, '\n'))
    expect(added.replace(/\s{0,9},\s{0,9}(?:"new"\s{0,9}:\s{0,9})?"added"/, '')).toBe(before)
    const withMember = copy(stored())
    parent.members.splice(parent.members.indexOf(member), 1)
    expect(send(withMember, writeShown(root, '\n'))).toBe(before)
  }))

it('sends the names, values and order of the editor after any edits', () =>
  forEachRecord(({ root, draft, pick, below }) => {
    for (let count = 1 + below(4); count > 0; count--) {
      const { members } = pick(listValues(root).flatMap((value) => ('members' in value ? value : [])))
      const removed = members.splice(below(members.length), below(3))
      const fresh = { spaces: [], name: pick(NAMES), value: createGenerator(below(1_000)).root }
      members.splice(below(members.length + 1), 0, ...pick([removed, [], [fresh]]))
    }
    const tokens = send(draft, writeShown(root, '\n')).match(/"(?:[^"\\]|\\.)*"|\S/g)
    expect(tokens?.join('')).toBe(writeShown(root))
  }))

it.each([
  ['{"a": 1}', '{"a": 1, "b": {"c": [1, 2]}}'],
  ['{"a":1}', '{"b":{"c":[1,2]},"a":1}'],
  ['{\r\n\t"a": 1\r\n}', '{\r\n\t"a": 1,\r\n\t"b": {\r\n\t\t"c": 2\r\n\t}\r\n}'],
])('writes new fields in the style of %j', (stored, expected) => {
  expect(send(copy(stored), JSON.stringify(JSON.parse(expected), null, 2))).toBe(expected)
})

it('keeps the layout in the template of a run', () => {
  const { value } = typed(copy('{"n":1,"s":"x"}'), '{\n  "n": {{seq 1}},\n  "s": "{{uuid}}"\n}')
  expect(toUnexpandedInput(value)).toMatchObject({ text: '{"n":{{seq 1}},"s":"{{uuid}}"}' })
})

it('refuses invalid JSON in a large copy, whose layout would be lost', () => {
  const draft = copy('[1]')
  expect(prepare(typed(draft, `[${'1,\n'.repeat(100_000)}`)).problems).toHaveLength(1)
})

it('sends the stored bytes of a value with a schema until its text or its schema changes', () => {
  const schema = {
    key: 7,
    isInHeader: false,
    subject: 's',
    version: 1,
    message: null,
    type: 'PROTOBUF',
  } as const
  const draft = copy(Uint8Array.of(0, 0, 0, 0, 7, 0, 8, 0x81, 0), { text: '{"n":1}', schema })
  const sourceBase64 = 'AAAAAAcACIEA'
  expect(prepare(draft).record).toMatchObject({ key: { sourceBase64 }, value: { sourceBase64 } })
  const otherSchema = { ...draft, value: { ...draft.value, schema: { ...schema, id: 8 } } }
  // Masking puts the bytes of the masked text in place of the stored ones.
  for (const changed of [typed(draft, '{"n":2}'), otherSchema, copy('{"n":"••••"}', { schema })])
    expect(prepare(changed).record.value).not.toHaveProperty('sourceBase64')
})

it('sends XML on one line again after the editor has indented it', () => {
  const source = { text: '<a><b>1</b><c><![CDATA[ ]]></c></a>' }
  const text = indentXml(source.text)
  expect(text).toContain('\n')
  expect(restoreLayout({ text, source }).text).toBe(source.text)
  expect(restoreLayout({ text: text.replace('1', '2\n'), source }).text).toBe(source.text.replace('1', '2\n'))
})

it('marks the edits of XML against the indented document', () => {
  const source = { text: '<a><b>1</b><c>2</c></a>' }
  const text = indentXml(source.text)
  const { editor } = markEdits({ ...EMPTY_PAYLOAD, source, text: text.replace('1', '3') })
  expect(editor.diffBaseText).toBe(text)
})
