/** `loupe trace` */

import { countOf } from '#broker/base'
import { hasFailed } from '#contract/caveat'
import type { TraceEvent } from '#contract/kafka/flow'
import { readCommand } from '../command.ts'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import { listFlag, switchFlag, textFlag } from '../flags.ts'
import { traceValue } from '../records/trace-value.ts'
import { listJsonFields, printRows } from '../terminal/output.ts'

export const trace = readCommand({
  usage: 'trace <value>',
  summary: 'find an id in the records of all topics, and see which groups have passed it',
  examples: ['trace order-1042 --from "2h ago"'],
  flags: {
    topic: listFlag('TOPIC', 'search only this topic'),
    from: textFlag('TIME', 'search only newer records'),
    'allow-large': switchFlag('read all records instead of stopping after 1 GiB or one minute'),
  },
  run: async (call) => {
    const { topic: topics, from, 'allow-large': allowsLarge } = call.flags
    const { terminal } = call
    let recordCount = 0
    let isOverBudget = false
    const reportWait = createWaitReporter(terminal)
    const onEvent = (event: TraceEvent) => {
      if (event.type === 'plan') recordCount = event.recordCount
      isOverBudget ||= event.type === 'budget'
      if (event.type === 'progress' && recordCount > 0)
        terminal.progress(`${event.readCount.toLocaleString('en')} of ${countOf(recordCount, 'record')} read`)
      if (event.type === 'progress') reportWait(event.waitingFor)
      // The table is in the order of time, so it must wait for the end. A person need not.
      if (event.type === 'matches' && terminal.isWatched)
        terminal.note(
          `Found in ${event.topic}: ${event.records.map(({ partition, offset }) => `${partition}@${offset}`).join(', ')}`,
        )
    }
    const { records, caveats } = await traceValue(call, {
      value: call.args[0] ?? '',
      topics,
      from,
      allowsLarge,
      onEvent,
    })
    terminal.progress('')

    await printRows(
      call,
      [
        'time',
        ...listJsonFields(call, 'timestampMs'),
        'topic',
        'partition',
        'offset',
        'place',
        'passedBy',
        'awaitedBy',
        'key',
        'value',
      ],
      records.map((record) => ({
        ...record,
        time: new Date(Number(record.timestampMs ?? Number.NaN)).toJSON(),
      })),
    )
    if (records.length === 0)
      terminal.note(
        `No key, header or field equals ${call.args[0]}${hasFailed(call.listCaveats()) ? ' in the records that were read' : ''}.`,
      )
    terminal.report([...call.listCaveats(), ...caveats])
    if (isOverBudget)
      terminal.note('To read all records, pass --allow-large. To read fewer records, use --topic or --from.')
  },
})
