import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ReadEvent } from '#contract/kafka/messages'
import { RecordFilter } from '#contract/types/record-filter'
import { exportTopics } from './export-topics.ts'

it('refuses matches that differ only in letter case, and leaves no file', async () => {
  const folder = createTemporaryFolder()
  const records = ['ab12', 'AB12'].map((id, offset) => ({
    topic: 'orders',
    partition: 0,
    offset,
    timestampMs: 1,
    headers: [],
    key: { kind: 'null', text: '' },
    value: { kind: 'json', text: JSON.stringify({ id }) },
  }))
  async function* read() {
    yield { type: 'records', records } as unknown as ReadEvent
  }
  const filter = { target: { type: 'field', path: ['id'] }, operator: 'equals', value: 'ab12' }
  const filters = [RecordFilter.parse({ ...filter, isNegated: false, isCaseSensitive: false })]
  const target = {
    filePath: path.join(folder, 'a.ndjson'),
    format: 'ndjson',
    csvForm: 'raw',
    filters,
  } as const
  const { signal } = new AbortController()
  await expect(exportTopics(read(), target, signal)).rejects.toMatchObject({ code: 'refused' })
  expect(fs.readdirSync(folder)).toEqual([])
  expect(await exportTopics(read(), { ...target, allow: ['any-case'] }, signal)).toMatchObject({
    recordCount: 2,
  })
})
