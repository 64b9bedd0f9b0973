import { expect, it } from 'vitest'
import { keepDifferingParts } from './keep-differing-parts.ts'

const avro = (...names: string[]) =>
  JSON.stringify({
    type: 'record',
    name: 'OrderPlaced',
    fields: names.map((name) => ({ name, type: 'long' })),
  })
const proto = (type: string) =>
  `syntax = "proto3";\nmessage OrderPlaced {\n  string id = 1;\n  ${type} cents = 2;\n}\n`

it.each([
  [
    avro('a', 'b', 'c', 'd'),
    avro('a', 'c'),
    '… {"name":"b","type":"long"}, … {"name":"d","type":"long"}]} …',
    '…',
  ],
  [proto('int64'), proto('int32'), '… int64 cents = 2; …', '… int32 cents = 2; …'],
  [avro('a', 'b'), avro('b', 'a'), avro('a', 'b'), avro('b', 'a')],
])('shows what differs in %s', (source, target, shownSource, shownTarget) => {
  expect(keepDifferingParts({ source, target })).toEqual({ source: shownSource, target: shownTarget })
})
