/** Writes the CREATE statement for a topic, from its newest records or its schemas. */
import { writeCapturedStatement } from '../engine/captured-source.ts'
import { describeCapture } from '../engine/describe-capture.ts'
import { inferSource, writeCreateStatement } from '../engine/infer-source.ts'
import type { KsqlServer } from './ksql-server.ts'
import { sampleTopic } from './sample-topic.ts'

/** Returns the statement, for a name that is free. @throws KsqlError */
export async function inferStream(server: KsqlServer, topic: string, signal: AbortSignal): Promise<string> {
  const records = await sampleTopic(server, topic, { signal })
  const registry = server.parts.options.schemaRegistry ? server.registry : null
  const { sources } = server.engine.catalog
  const base = topic
    .toUpperCase()
    .replaceAll(/\W/g, '_')
    .replace(/^(?=\d)/, '_')
  let name = base
  for (let number = 2; sources.has(name); number += 1) name = `${base}_${number}`
  const captured = await describeCapture(records, registry, topic)
  if (captured?.isRecognised && captured.value !== null) {
    const origin = captured.value.format === 'JSON' ? `${records.length} of the newest records` : 'its schema'
    const statement = writeCapturedStatement({ name, kind: 'TABLE', topic }, captured, '  ')
    return `-- The topic has the changes of a database table. The columns are from ${origin}.\n${statement}`
  }
  const parts = await inferSource(topic, records, registry)
  const { value } = parts
  const remark =
    value === null
      ? 'The topic has no values yet, so its columns are not known.'
      : `The columns are from ${value.format === 'JSON' || value.format === 'KAFKA' ? `${records.length} of the newest records` : 'the latest schema'}.`
  const statement = writeCreateStatement({ name, kind: 'STREAM', topic }, parts, '  ')
  return `-- ${[remark, ...(value?.hints ?? [])].join('\n-- ')}\n${statement}`
}
