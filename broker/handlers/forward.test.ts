import { describe, expect, it } from 'vitest'
import type { Fields } from '../wire/schema/vocabulary.ts'
import { loadApis } from '../wire/testing/load-schemas.ts'
import { includes } from '../wire/testing/schema-arbitrary.ts'
import { brokerTable, controllerTable } from './table.ts'

/**
 * Returns the fields that exist only in older versions. They would be lost, because brokers forward requests
 * in the newest version.
 */
function fieldsOnlyInOlderVersions(fields: Fields, newest: number, path = ''): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const fieldPath = `${path}${name}`
    if (!includes(field.versions, newest)) return [fieldPath]
    const inner = field.kind === 'array' ? field.of : field
    return inner.kind === 'struct' ? fieldsOnlyInOlderVersions(inner.fields, newest, `${fieldPath}.`) : []
  })
}

describe('requests that brokers forward', () => {
  it('lose no field in the newest version, except for fields that a handler converts', async () => {
    const apis = await loadApis()
    const droppedFields = apis
      .filter(({ codec }) => brokerTable.has(codec.key) && controllerTable.has(codec.key))
      .filter(({ codec }) => codec.name !== 'Fetch' && codec.name !== 'ApiVersions') // both listeners handle this request themselves
      .flatMap(({ schema, codec }) =>
        fieldsOnlyInOlderVersions(schema.request, codec.maxVersion).map((field) => `${codec.name}.${field}`),
      )
    expect(droppedFields).toEqual([
      'DeleteTopics.topicNames', // 20-delete-topics.ts converts the names to topics
      'UpdateFeatures.featureUpdates.allowDowngrade', // 57-update-features.ts converts it to the upgrade type
    ])
  })

  it('have a controller handler for each version that the broker supports', () => {
    for (const [key, handler] of brokerTable) {
      const controllerHandler = controllerTable.get(key)
      if (controllerHandler === undefined || handler.api.name === 'Fetch') continue
      expect(controllerHandler.versions).toEqual(handler.versions)
    }
  })
})
