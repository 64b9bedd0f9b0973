// A source that counts. It continues after its stored offset.
import { setTimeout as sleep } from 'node:timers/promises'

/** @type {import('loupe').SourcePlugin} */
export default {
  type: 'source',
  name: 'example.CounterSourceConnector',
  version: '1.0.0',
  supportsExactlyOnce: true,
  config: [
    { name: 'topic', required: true, doc: 'The topic for the numbers.' },
    { name: 'interval.ms', type: 'INT', default: '1000', min: 1, doc: 'The time between two numbers.' },
  ],
  async *read(settings, context) {
    const partition = { counter: 'main' }
    let count = Number(context.storedOffset(partition)?.count ?? 0)
    while (!context.signal.aborted) {
      count += 1
      const record = {
        topic: settings.text('topic'),
        partition: null,
        timestampMs: null,
        key: { schema: { type: 'string' }, value: 'main' },
        value: { schema: { type: 'string' }, value: `number ${count}` },
        headers: [],
      }
      yield { records: [record], partition, offset: { count } }
      await sleep(settings.number('interval.ms'), null, { signal: context.signal })
    }
  },
}
