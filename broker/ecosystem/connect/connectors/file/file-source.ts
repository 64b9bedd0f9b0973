/** FileStreamSourceConnector: one record for each complete line of a file that can grow. */
import fs from 'node:fs/promises'
import { delay, MIB } from '../../../../base/index.ts'
import { ConnectError, NULL_DATA, STRING_SCHEMA } from '../../../../data/serde/index.ts'
import type { SourcePlugin } from '../../plugin.ts'

const READ_BYTES = MIB / 4
const MAX_LINE_BYTES = 64 * MIB
const POLL_INTERVAL_MS = 250
const LINE_FEED = 10

/** The plugin. */
export const fileSource: SourcePlugin = {
  type: 'source',
  name: 'org.apache.kafka.connect.file.FileStreamSourceConnector',
  supportsExactlyOnce: true,
  config: [
    {
      name: 'file',
      required: true,
      doc: 'A UTF-8 file in an allowed folder. The task waits until it exists.',
    },
    { name: 'topic', required: true, doc: 'The topic for the lines.' },
    {
      name: 'batch.size',
      type: 'INT',
      default: '2000',
      min: 1,
      doc: 'The maximum number of lines in one batch.',
    },
  ],
  validate: (settings, context) => void context.allowPath('file', settings.text('file')),
  checkOffset: ({ filename }, { position }) => {
    if (
      typeof filename !== 'string' ||
      typeof position !== 'number' ||
      !Number.isInteger(position) ||
      position < 0
    )
      throw new ConnectError('The partition needs a filename, and the offset a position of 0 or more.')
  },
  async *read(settings, context) {
    const [topic, partition] = [settings.text('topic'), { filename: settings.text('file') }]
    let position = Number(context.storedOffset(partition)?.['position'] ?? 0)
    while (!context.signal.aborted) {
      const bytes = await readLines(context.allowPath('file', partition.filename), position)
      if (bytes.length === 0) await delay(context.clock, POLL_INTERVAL_MS, context.signal)
      for (let start = 0; start < bytes.length;) {
        const records = []
        while (start < bytes.length && records.length < settings.number('batch.size')) {
          const end = bytes.indexOf(LINE_FEED, start)
          const line = bytes.toString('utf8', start, bytes[end - 1] === 13 && end > start ? end - 1 : end)
          const value = {
            schema: STRING_SCHEMA,
            value: position + start === 0 ? line.replace(/^\ufeff/, '') : line,
          }
          records.push({ topic, partition: null, timestampMs: null, key: NULL_DATA, value, headers: [] })
          start = end + 1
        }
        yield { records, partition, offset: { position: position + start } }
      }
      position += bytes.length
    }
  },
}

/** Returns the next complete lines. The file is opened each time, so that it can be created or replaced. */
async function readLines(file: string, position: number): Promise<Buffer> {
  const handle = await fs
    .open(file)
    .catch((error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? null : Promise.reject(error)))
  if (handle === null) return Buffer.alloc(0)
  try {
    const remainingBytes = (await handle.stat()).size - position
    if (remainingBytes < 0)
      throw new ConnectError(
        `${file} is shorter than the stored position ${position}. To read it again, reset the offsets of the connector.`,
      )
    for (let size = READ_BYTES; size <= MAX_LINE_BYTES; size *= 2) {
      const { buffer, bytesRead } = await handle.read({
        buffer: Buffer.allocUnsafe(Math.min(size, remainingBytes)),
        position,
      })
      if (position === 0 && /^(fffe|feff)/.test(buffer.toString('hex', 0, Math.min(2, bytesRead))))
        throw new ConnectError(`${file} is UTF-16. Save it as UTF-8.`)
      const end = buffer.subarray(0, bytesRead).lastIndexOf(LINE_FEED) + 1
      if (end > 0 || bytesRead < size) return buffer.subarray(0, end)
    }
    throw new ConnectError(`The line at position ${position} of ${file} is longer than 64 MiB.`)
  } finally {
    await handle.close()
  }
}
