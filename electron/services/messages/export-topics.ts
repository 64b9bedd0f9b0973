/** Writes the merged records of several topics to one file. The export of one topic is a copy, which can resume. */

import { open, rm } from 'node:fs/promises'
import type { z } from 'zod'
import { rename } from '#broker/system'
import type { Caveat } from '#contract/caveat'
import { listChoices } from '#contract/errors'
import type { messages, ReadEvent } from '#contract/kafka/messages'
import type { RecordFilter } from '#contract/types/record-filter'
import {
  CSV_HEADER,
  recordAsCsv,
  recordAsJson,
  withCsvTopic,
  withJsonTopic,
} from '#logic/records/record-text'
import { LetterCases } from '../../engines/read/index.ts'
import { toFileError } from '../../runtime/file-error.ts'
import { partialPath } from '../../runtime/partial-path.ts'

type Target = Pick<z.infer<typeof messages.export.input>, 'format' | 'csvForm' | 'allow'> & {
  readonly filters: readonly RecordFilter[]
  readonly filePath: string
}

/** A file that is not complete is removed. */
export async function exportTopics(
  events: AsyncIterable<ReadEvent>,
  { filePath, format, csvForm, filters, allow }: Target,
  signal: AbortSignal,
): Promise<z.infer<typeof messages.export.output>> {
  const partPath = partialPath(filePath)
  const fail = (error: unknown) => Promise.reject(toFileError(error, filePath, 'written'))
  const file = await open(partPath, 'wx').catch(fail)
  const letterCases = new LetterCases(allow?.includes('any-case') ? [] : filters)
  let recordCount = 0
  let caveats: readonly Caveat[] = []
  try {
    await file.writeFile({ csv: `topic,${CSV_HEADER}`, json: '[', ndjson: '' }[format])
    for await (const event of events) {
      if (event.type === 'progress') caveats = event.caveats
      if (event.type !== 'records') continue
      const lines = event.records.map((record, index) => {
        const listHeaders = () => record.headers.map(({ key, value }) => ({ key, text: value.text }))
        letterCases.check({ listHeaders, readPart: (part) => record[part].text }, true)
        if (format === 'csv') return withCsvTopic(recordAsCsv(record, csvForm), record, csvForm)
        const line = withJsonTopic(recordAsJson(record), record)
        return format === 'json' ? `${recordCount + index === 0 ? '' : ','}\n${line}` : `${line}\n`
      })
      await file.writeFile(lines.join(''))
      recordCount += lines.length
    }
    signal.throwIfAborted() // a cancelled read ends without an error
    if (format === 'json') await file.writeFile('\n]\n')
    await file.close()
    await rename(partPath, filePath)
    return { filePath, recordCount, caveats }
  } catch (error) {
    await file.close()
    await rm(partPath, { force: true })
    return listChoices(error).length > 0 ? Promise.reject(error) : fail(error)
  }
}
