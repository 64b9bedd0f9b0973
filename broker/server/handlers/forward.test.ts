import { describe, expect, it } from 'vitest'
import type { Fields } from '../../protocol/schema/schema-dsl.ts'
import { loadApis } from '../../protocol/testing/load-schemas.ts'
import { includesVersion } from '../../protocol/testing/schema-arbitrary.ts'
import { brokerHandlerTable, controllerHandlerTable } from './table.ts'

/**
 * Returns the fields that exist only in older versions. Brokers forward requests in the newest version, so these fields
 * are lost unless a handler converts them.
 */
function fieldsOnlyInOlderVersions(fields: Fields, newestVersion: number, path = ''): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const fieldPath = `${path}${name}`
    if (!includesVersion(field.versions, newestVersion)) return [fieldPath]
    const valueType = field.kind === 'array' ? field.elementType : field
    return valueType.kind === 'struct'
      ? fieldsOnlyInOlderVersions(valueType.fields, newestVersion, `${fieldPath}.`)
      : []
  })
}

describe('requests that brokers forward', () => {
  it('lose no field when they are encoded in the newest version, except for fields that a handler converts', async () => {
    const apis = await loadApis()
    const droppedFields = apis
      .filter(({ codec }) => brokerHandlerTable.has(codec.key) && controllerHandlerTable.has(codec.key))
      .filter(({ codec }) => codec.name !== 'Fetch' && codec.name !== 'ApiVersions') // Brokers never forward these requests.
      .flatMap(({ schema, codec }) =>
        fieldsOnlyInOlderVersions(schema.request, codec.maxVersion).map((field) => `${codec.name}.${field}`),
      )
    expect(droppedFields).toEqual([
      'DeleteTopics.topicNames', // 20-delete-topics.ts converts this field to `topics`.
      'UpdateFeatures.featureUpdates.allowDowngrade', // 57-update-features.ts converts this field to `upgradeType`.
    ])
  })

  it('have a controller handler for each version that the broker supports', () => {
    for (const [key, handler] of brokerHandlerTable) {
      const controllerHandler = controllerHandlerTable.get(key)
      if (controllerHandler === undefined || handler.api.name === 'Fetch') continue
      expect(controllerHandler.versions).toEqual(handler.versions)
    }
  })
})
