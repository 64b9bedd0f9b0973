/** Shows the progress of a copy until it ends. Ctrl-C pauses it, so that the command can say exactly how far it got. */

import { countOf } from '#broker/base'
import { AppError } from '#contract/errors'
import type { Copy, SkippedRecord } from '#contract/kafka/copy'
import type { ClusterCall } from '../call.ts'
import { formatChoices } from '../terminal/format-choices.ts'
import { printRows } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

/** A copy that ends sooner needs no hint. */
const RESUME_HINT_MS = 1_000

/** Returns the exit code. It is 1 if a record was skipped. */
export async function followCopy(call: ClusterCall, id: string): Promise<number> {
  const { client, terminal } = call
  const hintTimer = setTimeout(
    () => terminal.note(`If this command is interrupted, repeat it with --resume ${id}`),
    RESUME_HINT_MS,
  ).unref()
  const pause = () => void client.copy.control({ id, action: 'pause' }).catch(() => {}) // the stream reports a lost app
  terminal.signal.addEventListener('abort', pause, { once: true })
  if (terminal.signal.aborted) pause()
  const { state, message, remedy, choices, progress } = await (terminal.signal.aborted
    ? waitForEnd(call, id)
    : terminal.withoutInterruption(() => waitForEnd(call, id)))
  clearTimeout(hintTimer)
  const { skipped } = await client.copy.get({ id })
  for (const record of skipped) terminal.note(`Skipped. ${describeSkipped(record)}`)
  await printRows(
    call,
    ['state', 'read', 'written', 'filtered', 'skipped', 'id'],
    [{ state, ...progress.counts, id }],
  )
  if (message !== null) terminal.note(message)
  if (state === 'paused' || (state === 'failed' && remedy !== 'new-copy'))
    terminal.note(
      `To continue, repeat the command with --resume ${id}${remedy === 'more-skips' ? ' and a higher --max-skipped' : ''}${choices ? ` and one of these:\n${formatChoices(choices).trimEnd()}` : ''}`,
    )
  return state === 'done' && skipped.length === 0 ? 0 : EXIT_CODES.failed
}

export function describeSkipped({ partition, offset, reason }: SkippedRecord): string {
  return `${partition === null ? 'Line' : `Partition ${partition}, offset`} ${offset}: ${reason}`
}

async function waitForEnd({ client, terminal }: ClusterCall, id: string): Promise<Copy> {
  let lastReason: string | null = null
  for await (const copies of client.copy.watch({ commandCopyId: id })) {
    const copy = copies.find((candidate) => candidate.id === id)
    if (copy === undefined) break
    const { state, message, progress } = copy
    if (state !== 'running' && state !== 'waiting') return copy
    if (state === 'waiting' && message !== lastReason) terminal.note(`${message} Retrying.`)
    lastReason = message
    terminal.progress(
      `${Math.floor(100 * progress.fraction)} %, ${countOf(progress.counts.written, 'record')} written`,
    )
  }
  throw new AppError('not-found', 'The copy was removed.')
}
