import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { listSeeds } from '../../testing/case-counts.ts'
import { JsonSplitter } from './json-splitter.ts'

const trickyText = fc.string({ unit: fc.constantFrom('"', '\\', '{', '}', '[', ']', ',', '\n', 'a') })
const cases = fc.record({
  objects: fc.array(fc.dictionary(trickyText, fc.oneof(trickyText, fc.jsonValue(), fc.constant([{}, {}])))),
  mode: fc.constantFrom('objects', 'documents', 'array'),
  indent: fc.constantFrom(null, '', '  '),
  pieceLength: fc.integer({ min: 1, max: 50 }),
})

it.each(listSeeds(2))('finds the same values wherever the pieces end, with seed %i', async (seed) => {
  const property = fc.property(cases, ({ objects, mode, indent, pieceLength }) => {
    const texts = objects.map((object) =>
      indent === null ? JSON.stringify(object) : JSON.stringify(object, null, '\t').replaceAll('\t', indent),
    )
    const text = mode === 'array' ? `[\r\n${texts.join(',\r\n')}]` : texts.join('')
    const splitter = new JsonSplitter(mode)
    const values = []
    for (let start = 0; start < text.length; start += pieceLength)
      values.push(...splitter.push(text.slice(start, start + pieceLength)))
    expect(values.map((value) => value.text)).toEqual(texts)
    expect([splitter.pending, splitter.isInArray]).toEqual([null, false])
  })
  await fc.assert(property, { seed })
})
