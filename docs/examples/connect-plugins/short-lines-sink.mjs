// A sink that appends text values to a file, and rejects long ones.
import fs from 'node:fs/promises'

/** @type {import('loupe').SinkPlugin} */
export default {
  type: 'sink',
  name: 'example.ShortLinesSinkConnector',
  config: [{ name: 'file', required: true, doc: 'A file in an allowed folder.' }],
  async open(settings, context) {
    const file = await fs.open(context.allowPath('file', settings.text('file')), 'a')
    return {
      async put(records) {
        for (const record of records) {
          const { value } = record.value
          if (typeof value === 'string' && value.length <= 80) await file.appendFile(`${value}\n`)
          else context.reject(record, new Error('The value is no text of at most 80 characters.'))
        }
      },
      flush: () => file.sync(),
      close: () => file.close(),
    }
  },
}
