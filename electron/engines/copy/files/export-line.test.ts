import { expect, it } from 'vitest'
import { Masker } from '#broker/data/masking/masker'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { CSV_HEADER } from '#logic/records/record-text'
import { createRowReader } from '../../../testing/row-reader.ts'
import { PayloadReader } from '../payload-reader.ts'
import { SourceRecord } from '../source-record.ts'
import { createLineConverter } from './export-line.ts'

const read = createRowReader(createTemporaryFolder())

it('keeps the apostrophe of a masked text in raw CSV, without the hidden text', async () => {
  const convert = createLineConverter(
    { format: 'csv', csvForm: 'raw' },
    {
      payloads: new PayloadReader(null, { topic: 't' }),
      masker: new Masker({ fields: ['pin'], patterns: [] }),
    },
  )
  const content = { key: null, value: Buffer.from("'=a pin=4711"), headers: [], timestampMs: 1 }
  const line = convert(SourceRecord.create(content, { partition: 0, offset: 0, details: null }))
  const { values } = await read('a.csv', `${CSV_HEADER.trimEnd()},original\r\n${line}`)
  expect(values).toEqual(["'=a pin=••••"])
})
