import { describe, expect, it } from 'vitest'
import { schemaFormats } from '../formats/schema-formats.ts'
import { changeTags, findTags } from './schema-tags.ts'

const entityTags = (entityType: string, entityPath: string, ...tags: string[]) => ({
  schemaEntity: { entityPath, entityType },
  tags,
})

describe.each([
  [
    'AVRO',
    '{"type":"record","name":"shop.Order","fields":[{"name":"line","type":["null",{"type":"record","name":"Line","fields":[{"name":"id","type":"long","default":9007199254740993}]}]}]}',
    'shop.Line',
  ],
  [
    'JSON',
    '{"properties":{"lines":{"items":{"oneOf":[{"properties":{"id":{}}}]}}}}',
    'object.lines.array.oneof.0.object',
  ],
  [
    'PROTOBUF',
    'syntax = "proto3"; package shop; message Order { message Line { oneof key { /* } */ int64 id = 1 [deprecated = true]; } } }',
    'Order.Line',
  ],
] as const)('tags in %s', (schemaType, originalSchema, recordPath) => {
  const tags = [
    entityTags('sr_record', recordPath, 'PRIVATE'),
    entityTags('sr_field', `${recordPath}.id`, 'PII', 'a "b"'),
  ]
  const schemaWithAddedTags = () => changeTags({ schemaType, schema: originalSchema }, { tagsToAdd: tags })

  it('are added and found, and the schema stays valid', () => {
    const schema = schemaFormats[schemaType].parse(schemaWithAddedTags(), []).text
    expect(findTags({ schemaType, schema }, ['*'])).toEqual(tags)
    expect(findTags({ schemaType, schema }, ['PII'])).toEqual([tags[1]])
  })

  it('can be removed again, which restores the original schema', () => {
    const schema = changeTags({ schemaType, schema: schemaWithAddedTags() }, { tagsToRemove: tags })
    const withoutImport = schema.replace('import "confluent/meta.proto";', '') // the import of the tags stays
    expect(schemaFormats[schemaType].parse(withoutImport, []).canonicalKey).toBe(
      schemaFormats[schemaType].parse(originalSchema, []).canonicalKey,
    )
  })

  it('are rejected for an unknown field', () => {
    expect(() =>
      changeTags({ schemaType, schema: originalSchema }, { tagsToAdd: [entityTags('sr_field', 'x', 'PII')] }),
    ).toThrow('no sr_field with the path x')
  })
})

it.each([
  '(confluent.field_meta).tags = "A", (confluent.field_meta).doc = "a, b"',
  '(confluent.field_meta) = { tags: ["A"], doc: "a, b" }',
])('keeps the other Protobuf field options when a tag is added to %s', (options) => {
  const schema = `message M { optional string id = 1 [${options}]; }`
  expect(
    changeTags({ schemaType: 'PROTOBUF', schema }, { tagsToAdd: [entityTags('sr_field', 'M.id', 'B')] }),
  ).toBe(
    'import "confluent/meta.proto";\nmessage M { optional string id = 1 [(confluent.field_meta) = { doc: "a, b", tags: ["A","B"] }]; }',
  )
})
