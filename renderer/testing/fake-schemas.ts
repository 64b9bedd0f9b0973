import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import {
  CompatibilityLevel,
  type CompatibilityProblem,
  type DraftCheck,
  type SchemaVersion,
  type SubjectDetails,
} from '#contract/schemas'
import type { FakeContext } from './fake-context.ts'
import { sleep } from './fake-stream.ts'

type SubjectFixture = readonly [
  subject: string,
  type: SubjectDetails['type'],
  versionCount: number,
  level: CompatibilityLevel | null,
  latestId: number,
]

/** Subjects of every schema type. A null compatibility level means that the subject inherits the default. */
const SUBJECT_FIXTURES: readonly SubjectFixture[] = [
  ['addresses-value', 'AVRO', 3, null, 25],
  ['carts-value', 'JSON', 4, 'NONE', 47],
  ['clicks-value', 'AVRO', 6, null, 53],
  ['customers-key', 'AVRO', 1, null, 3],
  ['customers-value', 'AVRO', 5, 'FULL', 52],
  ['inventory-value', 'PROTOBUF', 3, null, 45],
  ['invoices-value', 'AVRO', 2, 'FULL_TRANSITIVE', 20],
  ['order-events-value', 'AVRO', 4, null, 44],
  ['parcels-value', 'PROTOBUF', 2, null, 37],
  ['payments-value', 'AVRO', 2, null, 24],
  ['prices-value', 'AVRO', 3, null, 39],
  ['products-value', 'AVRO', 7, null, 55],
  ['refunds-value', 'AVRO', 1, null, 9],
  ['returns-value', 'PROTOBUF', 2, null, 32],
  ['reviews-value', 'JSON', 2, 'FORWARD', 16],
  ['shipments-value', 'AVRO', 3, null, 42],
  ['shop.Address', 'AVRO', 2, null, 35],
  ['shop.Money', 'AVRO', 1, null, 6],
  ['vouchers-value', 'JSON', 2, null, 33],
]

const decimalType = { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 }
const methodType = { type: 'enum', name: 'Method', symbols: ['CARD', 'PAYPAL', 'INVOICE'] }

/** The fields of both versions of `payments-value`. */
const PAYMENT_FIELDS: readonly (readonly object[])[] = [
  [
    { name: 'paymentId', type: 'long' },
    { name: 'orderId', type: 'long' },
    { name: 'amount', type: decimalType },
    { name: 'currency', type: 'string' },
    { name: 'method', type: methodType },
    { name: 'paidAt', type: 'int' },
  ],
  [
    { name: 'paymentId', type: 'long' },
    { name: 'orderId', type: 'long' },
    { name: 'amount', type: decimalType },
    { name: 'currency', type: 'string' },
    { name: 'method', type: methodType },
    { name: 'cardLast4', type: ['null', 'string'], default: null },
    { name: 'paidAt', type: { type: 'long', logicalType: 'timestamp-millis' } },
  ],
]

function createSchemaText(type: SubjectDetails['type'], version: number): string {
  if (type === 'PROTOBUF')
    return `syntax = "proto3";\npackage shop;\n\nmessage Parcel {\n  int64 parcel_id = 1;\n  string carrier = 2;\n}\n`
  if (type === 'JSON')
    return JSON.stringify({ type: 'object', properties: { cartId: { type: 'integer' } } }, null, 2)
  const fields = PAYMENT_FIELDS[Math.min(version, PAYMENT_FIELDS.length) - 1]
  return JSON.stringify({ type: 'record', name: 'Payment', namespace: 'shop.payments', fields }, null, 2)
}

const toSubjectDetails = ([
  subject,
  type,
  versionCount,
  level,
  latestId,
]: SubjectFixture): SubjectDetails => ({
  subject,
  type,
  latestVersion: versionCount,
  latestId,
  versionCount,
  compatibility: level ?? 'BACKWARD',
  isCompatibilityInherited: level === null,
  topics: subject.startsWith('shop.') ? [] : [subject.replace(/-(key|value)$/, '')],
  referencedByCount: subject === 'shop.Address' ? 3 : subject === 'shop.Money' ? 4 : 0,
  isDeleted: false,
  error: subject === 'returns-value' ? 'money.proto is missing.' : null,
})

/** The schemas of the demo shop. This fake does not compare schemas; it returns hard-coded compatibility problems. */
export function fakeSchemas({ cluster, simulateRequest }: FakeContext): AppClient['schemas'] {
  const fixtures = cluster.topics.size === 0 ? [] : SUBJECT_FIXTURES
  const findSubject = (subject: string): SubjectFixture => {
    const fixture = fixtures.find(([name]) => name === subject)
    if (fixture === undefined) throw new AppError('not-found', `The subject ${subject} does not exist.`)
    return fixture
  }
  return {
    list: async (_, call) => {
      await simulateRequest(call?.signal)
      return {
        subjects: fixtures.map(([subject]) => subject),
        compatibility: 'BACKWARD',
        url: 'http://127.0.0.1:8081',
      }
    },
    details: async ({ subjects }, call) => {
      await simulateRequest(call?.signal)
      return subjects.map((subject) => toSubjectDetails(findSubject(subject)))
    },
    search: async ({ text }, call) => {
      await simulateRequest(call?.signal)
      const matchingFixtures = fixtures.filter(([, type, , , id]) => String(id) === text || type === 'AVRO')
      return matchingFixtures.map(([subject, , , , id]) => ({
        subject,
        match: String(id) === text ? `id ${id}` : 'paymentId',
      }))
    },
    versions: async ({ subject }, call) => {
      await simulateRequest(call?.signal)
      const [, type, versionCount, , latestId] = findSubject(subject)
      return Array.from({ length: versionCount }, (_, index): SchemaVersion => {
        const version = versionCount - index
        const id = index === 0 ? latestId : Math.max(1, latestId - 17 * index)
        return { version, id, type, text: createSchemaText(type, version), references: [], isDeleted: false }
      })
    },
    compare: async ({ from }, call) => {
      await simulateRequest(call?.signal)
      const createField = (path: string, type: string, defaultValue: string | null = null) => ({
        path,
        type,
        doc: null,
        defaultValue,
      })
      return {
        fields: [
          createField('paymentId', 'long'),
          createField('orderId', 'long'),
          createField('amount', 'decimal(12, 2)'),
          createField('currency', 'string'),
          createField('method', 'enum of 3'),
          createField('cardLast4', 'string or null', 'null'),
          createField('paidAt', 'timestamp-millis'),
        ],
        changes:
          from === null
            ? []
            : [
                { path: 'cardLast4', change: 'added', before: null, after: 'string or null' },
                { path: 'paidAt', change: 'type', before: 'int', after: 'timestamp-millis' },
              ],
      }
    },
    usage: async ({ subject }, call) => {
      await simulateRequest(call?.signal)
      const { topics } = toSubjectDetails(findSubject(subject))
      const [topic = ''] = topics
      const createLaggingGroup = (groupId: string, version1Records: number, version2Records: number) => ({
        groupId,
        topic,
        lagRecords: version1Records + version2Records,
        versions: [
          { version: 2, records: version2Records },
          { version: 1, records: version1Records },
        ],
      })
      return {
        references: [],
        referencedBy: subject === 'shop.Money' ? [{ subject: 'prices-value', version: 3 }] : [],
        topics,
        groups:
          topics.length === 0
            ? []
            : [
                createLaggingGroup('data-lake', 2_110, 84_310),
                createLaggingGroup('accounting-export', 0, 48_210),
                createLaggingGroup('fraud-check', 0, 1_204),
                createLaggingGroup('billing', 0, 37),
              ],
      }
    },
    check: async ({ draft }, call) => {
      await simulateRequest(call?.signal)
      return checkDraft(draft.text)
    },
    impact: async function* ({ subject, recordCount }, call) {
      const { topics } = toSubjectDetails(findSubject(subject))
      for (const fraction of [0.4, 1]) {
        await sleep(200, call?.signal)
        const readCount = Math.round(recordCount * fraction)
        yield {
          topics,
          readCount,
          failedCount: 0,
          failure: null,
          fields: [
            { path: 'customerId', effect: 'missingWithoutDefault', records: readCount, example: null },
            {
              path: 'cardLast4',
              effect: 'lost',
              records: Math.round(readCount * 0.624),
              example: '"4242"',
            },
          ],
        }
      }
    },
    inferSchema: async ({ type }, call) => {
      await simulateRequest(call?.signal)
      return { type, text: createSchemaText(type, 2), references: [] }
    },
  }
}

/**
 * Simulates a compatibility check. The edited schema is backward incompatible if it has a `customerId` field that has
 * no default.
 */
function checkDraft(text: string): DraftCheck {
  if (text.trim() === '')
    return { type: 'invalid', message: 'A value is expected here.', position: { line: 1, column: 1 } }
  const lines = text.split('\n')
  const lineIndex = lines.findIndex(
    (sourceLine) => sourceLine.includes('customerId') && !sourceLine.includes('default'),
  )
  const line = lines[lineIndex] ?? ''
  const end = { line: lineIndex + 1, column: line.lastIndexOf('}') }
  const createProblem = (version: number): CompatibilityProblem => ({
    version,
    direction: 'backward',
    kind: 'READER_FIELD_MISSING_DEFAULT_VALUE',
    path: '/fields/2',
    position: { line: lineIndex + 1, column: line.indexOf('"customerId"') + 1 },
    message: 'The field customerId has no default value, and it is missing from the writer schema.',
    fix: { label: 'Add a default to customerId', edit: { start: end, end, text: ', "default": ""' } },
  })
  return {
    type: 'valid',
    sameAsVersion: text.includes('customerId') ? null : 2,
    levels: CompatibilityLevel.options.map((level) => {
      const isViolated = lineIndex >= 0 && /^(BACKWARD|FULL)/.test(level)
      const versions = level.endsWith('TRANSITIVE') ? [2, 1] : [2]
      const problems = isViolated ? versions.map(createProblem) : []
      return { level, problemCount: problems.length, problems }
    }),
    changes: text.includes('customerId')
      ? [{ path: 'customerId', change: 'added', before: null, after: 'string' }]
      : [],
  }
}
