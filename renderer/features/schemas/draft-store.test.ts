import { expect, it } from 'vitest'
import { ConnectionId } from '#contract/values'
import { readStored } from '../../lib/local-store.ts'
import { hasDraft, saveDraft } from './draft-store.ts'

const connectionId = ConnectionId.parse('local')
const draft = { type: 'AVRO', text: '"int"', references: [] } as const
const startDraftFor = (subject: string) => saveDraft(connectionId, subject, { ...draft, references: [] })

it('stores one draft for each subject and connection', () => {
  startDraftFor('orders-value')
  expect(hasDraft(connectionId, 'orders-value')).toBe(true)
  expect(hasDraft(ConnectionId.parse('other'), 'orders-value')).toBe(false)
  expect(readStored('schema-draft.local/orders-value', (value) => value)).toEqual(draft)
})

it('removes the oldest draft when there are more than 50', () => {
  for (let subjectNumber = 1; subjectNumber <= 50; subjectNumber++) startDraftFor(`subject-${subjectNumber}`)
  expect(readStored('schema-draft.local/orders-value', (value) => value)).toBeNull()
  expect(readStored('schema-draft.local/subject-50', (value) => value)).toEqual(draft)
})
