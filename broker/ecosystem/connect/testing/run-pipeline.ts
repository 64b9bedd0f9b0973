/** Runs converters and transforms without a cluster. */

import { KafkaClient } from '../../../client/index.ts'
import { systemRuntime } from '../../../system/index.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import type { Config } from '../settings.ts'
import { ChangedValues } from '../tasks/changed-values.ts'
import { Pipeline } from '../tasks/pipeline.ts'
import { createPluginContext } from '../tasks/run-job.ts'

/** Decodes a record as a sink does, transforms it, and encodes it as a source does. Returns null if it is dropped. */
export async function runPipeline(
  settings: Config,
  record: {
    readonly topic?: string
    readonly key?: string | null
    readonly value: string | null
    readonly headers?: readonly (readonly [string, string])[]
  },
  warn: (text: string) => void = () => {},
) {
  const config = { name: 'test', 'connector.class': 'FileStreamSink', file: 'unused', ...settings }
  // It never connects.
  const own = new KafkaClient({ bootstrapServers: ['unused'], clientId: 'test', runtime: systemRuntime })
  const context = createPluginContext(
    { config, options: {} },
    { ...systemRuntime, signal: new AbortController().signal, kafka: { own, open: () => own } },
  )
  const changedValues = new ChangedValues({ warn, onChange: () => {} })
  const pipeline = new Pipeline(BUILT_IN_PLUGINS, config, { ...context, changedValues })
  const toBytes = (text: string | null = null) => (text === null ? null : Buffer.from(text))
  const decoded = await pipeline.decode({
    topic: record.topic ?? 'orders',
    partition: 2,
    offset: 7,
    timestampMs: Date.UTC(2024, 1, 29, 13, 14, 15, 123),
    key: toBytes(record.key),
    value: toBytes(record.value),
    headers: (record.headers ?? []).map(([key, value]) => ({ key, value: toBytes(value) })),
  })
  const transformed = pipeline.transform(decoded)
  changedValues.flush()
  if (transformed === null) return null
  const { key, value, headers = [] } = await pipeline.encode(transformed)
  changedValues.flush()
  const headerTexts = headers.map((header) => [header.key, header.value && String(header.value)])
  return {
    topic: transformed.topic,
    key: key && String(key),
    value: value && String(value),
    headers: headerTexts,
  }
}
