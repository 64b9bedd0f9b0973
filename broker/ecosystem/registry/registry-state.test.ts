import { expect, it } from 'vitest'
import { StoredSchema } from '../../client/registry/registry-types.ts'
import { decodeChange, encodeChange, type RegistryChange } from './registry-record.ts'
import { RegistryState } from './registry-state.ts'

/** Writes the changes as `SchemaLog` does, compacts the topic, and returns the state after a restart. */
function restartAfterCompaction(changes: readonly RegistryChange[]) {
  const state = new RegistryState()
  const valueByKey = new Map<string, Buffer | null>()
  for (const change of changes) {
    for (const writtenChange of [...state.highestIdChanges([change]), change]) {
      state.apply(writtenChange)
      const { key, value } = encodeChange(writtenChange)
      valueByKey.set(key.toString(), value)
    }
  }
  const restartedState = new RegistryState()
  for (const [key, value] of valueByKey) {
    const change = value === null ? null : decodeChange(Buffer.from(key), value)
    if (change !== null) restartedState.apply(change)
  }
  return restartedState
}

const setVersion = (subject: string, id: number | null): RegistryChange => ({
  type: 'schema',
  subject,
  version: 1,
  value: id === null ? null : StoredSchema.parse({ subject, version: 1, id, schema: '"int"' }),
})

it('does not use the id of a permanently deleted schema again after compaction', () => {
  const state = restartAfterCompaction([
    setVersion('kept', 1),
    setVersion('deleted', 2),
    setVersion(':.eu:deleted', 7),
    setVersion('deleted', null),
    setVersion(':.eu:deleted', null),
  ])
  expect(state.subjects({ withDeleted: true })).toEqual(['kept'])
  expect([state.nextId('.'), state.nextId('.eu')]).toEqual([3, 8])
})

it('does not use the id of an overwritten version again after compaction', () => {
  expect(restartAfterCompaction([setVersion('imported', 9), setVersion('imported', 4)]).nextId('.')).toBe(10)
})

it.each<RegistryChange>([
  { type: 'config', subject: 'x-value', value: { compatibilityLevel: 'NONE' } },
  { type: 'config', subject: null, value: { compatibilityLevel: 'FULL' } },
  { type: 'mode', subject: 'x-value', value: 'READONLY' },
])('reads the $type of $subject as it was written', (change) => {
  const { key, value } = encodeChange(change)
  expect(decodeChange(key, value)).toEqual(change)
})
