/** FileStreamSinkConnector: appends each value to a file, as one line. */
import fs from 'node:fs/promises'
import { describeError } from '../../../../base/index.ts'
import { formatJavaText } from '../../../../data/serde/index.ts'
import { RetriableError } from '../../errors.ts'
import type { SinkPlugin } from '../../plugin.ts'

/** The plugin. */
export const fileSink: SinkPlugin = {
  type: 'sink',
  name: 'org.apache.kafka.connect.file.FileStreamSinkConnector',
  config: [{ name: 'file', required: true, doc: 'A file in an allowed folder.' }],
  validate: (settings, context) => void context.allowPath('file', settings.text('file')),
  // One task, so that a failed write can be cut off without removing the lines of another.
  taskConfigs: () => [{}],
  async open(settings, context) {
    const file = context.allowPath('file', settings.text('file'))
    const handle = await fs.open(file, 'a')
    return {
      put: async (records) => {
        const { size } = await handle.stat()
        try {
          await handle.appendFile(
            records.map(({ value }) => `${formatJavaText(value.schema, value.value)}\n`).join(''),
          )
        } catch (cause) {
          await fs.truncate(file, size).catch(() => null) // the error of the write says more
          throw new RetriableError(`${file} cannot be written: ${describeError(cause)}`, { cause })
        }
      },
      flush: () => handle.datasync(),
      close: () => handle.close(),
    }
  },
}
