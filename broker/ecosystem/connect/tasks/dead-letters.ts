/** Writes the records that a sink skips to its dead letter topic, with Kafka's headers. */
import type { Producer } from '../../../client/index.ts'
import { describeCause, formatTrace } from '../errors.ts'
import type { RawRecord, RecordError } from './pipeline.ts'
import { ensureTopic, readClientOptions, type TaskContext } from './task-context.ts'

/** Collects dead letters until the next commit. */
export class DeadLetters {
  readonly #context: TaskContext
  readonly #topic: string
  readonly #records: RawRecord[] = []
  #producer: Producer | null = null

  constructor(context: TaskContext) {
    this.#context = context
    this.#topic = context.pipeline.settings.text('errors.deadletterqueue.topic.name')
  }

  add(record: RawRecord, { step, cause }: RecordError): void {
    if (this.#topic === '') return
    const { job, plugin, pipeline } = this.#context
    const details = {
      topic: record.topic,
      partition: record.partition,
      offset: record.offset,
      'connector.name': plugin.connectorName,
      'task.id': job.taskId,
      stage: step.stage,
      'class.name': step.className,
      'exception.class.name': toJavaClass(cause instanceof Error ? cause.name : 'Error'),
      'exception.message': this.#context.hideSecrets(describeCause(cause)),
      'exception.stacktrace': this.#context.hideSecrets(formatTrace(cause)),
    }
    const headers = pipeline.settings.flag('errors.deadletterqueue.context.headers.enable')
      ? Object.entries(details).map(([name, value]) => ({
          key: `__connect.errors.${name}`,
          value: Buffer.from(String(value)),
        }))
      : []
    this.#records.push({ ...record, headers: [...record.headers, ...headers] })
  }

  /** Resolves when Kafka has stored all dead letters so far. */
  async flush(): Promise<void> {
    if (this.#records.length === 0) return
    const { client, job, pipeline } = this.#context
    if (this.#producer === null) {
      const replicationFactor = pipeline.settings.number('errors.deadletterqueue.topic.replication.factor')
      await ensureTopic(client, { name: this.#topic, partitionCount: 1, replicationFactor })
      this.#producer = client.producer(readClientOptions(job, 'producer').producer)
    }
    const records = this.#records.map(({ key, value, headers, timestampMs }) => ({
      key,
      value,
      headers,
      ...(timestampMs < 0 ? {} : { timestampMs }),
    }))
    await this.#producer.sendBatch(this.#topic, records)
    this.#records.splice(0, records.length)
  }
}

function toJavaClass(name: string): string {
  return /^(Connect|Data|Retriable)Exception$/.test(name) ? `org.apache.kafka.connect.errors.${name}` : name
}
