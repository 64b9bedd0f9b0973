/** Sends the values of records to a URL, in their order. */

import { DataError, writeReadableJson } from '../../../../data/serde/index.ts'
import { describeCause } from '../../errors.ts'
import type { SinkPlugin, SinkRecord } from '../../plugin.ts'
import { HTTP_SETTINGS, openHttpServer, RECORD_STATUSES } from './http-settings.ts'

/** The plugin. */
export const httpSink: SinkPlugin = {
  type: 'sink',
  name: 'loupe.connect.HttpSinkConnector',
  config: [
    ...HTTP_SETTINGS,
    {
      name: 'http.method',
      default: 'POST',
      choices: ['POST', 'PUT', 'PATCH'],
      doc: 'The HTTP method of each request.',
    },
    {
      name: 'batch.size',
      type: 'INT',
      default: '1',
      min: 1,
      importance: 'MEDIUM',
      doc: 'With more than 1, the body is a JSON array of up to that many values.',
    },
  ],
  validate: (settings, context) => void openHttpServer(settings, context),
  open: (settings, context) => {
    const { server, headers } = openHttpServer(settings, context)
    const batchSize = settings.number('batch.size')
    const send = async (records: readonly SinkRecord[]): Promise<void> => {
      const [first] = records
      if (first === undefined) return
      const { value } = first.value
      const isRaw = batchSize === 1 && (typeof value === 'string' || Buffer.isBuffer(value))
      const texts = isRaw
        ? []
        : records.map((record) => writeReadableJson(record.value.schema, record.value.value))
      const { topic, partition, offset } = first.origin
      const response = await server.send({
        method: settings.text('http.method'),
        headers: {
          'content-type': isRaw
            ? typeof value === 'string'
              ? 'text/plain; charset=utf-8'
              : 'application/octet-stream'
            : 'application/json',
          // Delivery is at least once, and a receiver can drop repeats by this.
          ...(batchSize === 1 ? { 'idempotency-key': `${topic}+${partition}+${offset}` } : {}),
          ...headers,
        },
        body: isRaw ? value : batchSize === 1 ? texts[0] : `[${texts.join(',')}]`,
        isRepeatable: true,
        expectedStatuses: RECORD_STATUSES,
      })
      if (response.isOk) return
      if (records.length === 1)
        return context.reject(first, new DataError(describeCause(server.describeRefusal(response))))
      for (const record of records) await send([record])
    }
    return {
      put: async (records) => {
        for (let start = 0; start < records.length; start += batchSize)
          await send(records.slice(start, start + batchSize))
      },
    }
  },
}
