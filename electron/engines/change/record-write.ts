/** Produces one record, or one batch, so that its outcome is known after a cancellation, too. */

import { setMaxListeners } from 'node:events'
import type { Clock } from '#broker/base'
import type { Producer, ProducerRecord, SendOptions } from '#broker/client'
import { withGracePeriod } from './grace-period.ts'

interface WriteOptions {
  readonly clock: Clock
  /** Withdraws the record while no broker can have it. A record that was sent can still be acknowledged for a moment. */
  readonly signal: AbortSignal
  /** Ends the wait at once. */
  readonly deadline?: AbortSignal
}

export class RecordWrite {
  /** After a failure, false proves that the record is not written, and never will be. */
  mayBeWritten = false
  readonly #options: WriteOptions

  constructor(options: WriteOptions) {
    this.#options = options
  }

  /** Rejects with the error of the producer, or with the reason of a signal. */
  send(producer: Pick<Producer, 'send'>, record: ProducerRecord): ReturnType<Producer['send']> {
    return this.run((options) => producer.send(record, options))
  }

  /** Makes one call of a producer. A batch is withdrawn only as a whole. */
  run<Sent>(send: (options: SendOptions) => Promise<Sent>): Promise<Sent> {
    const { signal, deadline } = this.#options
    setMaxListeners(0, signal) // all records of a call listen to its signal
    return withGracePeriod(this.#options, async (lateSignal) => {
      const controller = new AbortController()
      const signals = [signal, lateSignal, ...(deadline ? [deadline] : [])]
      const check = () => {
        const aborted = signals.find((each) => each.aborted && (each !== signal || !this.mayBeWritten))
        if (aborted !== undefined) controller.abort(aborted.reason)
      }
      const onWriteStateChange = (mayBeWritten: boolean) => {
        this.mayBeWritten = mayBeWritten
        check()
      }
      for (const each of signals) each.addEventListener('abort', check)
      check()
      try {
        return await send({ signal: controller.signal, onWriteStateChange })
      } finally {
        for (const each of signals) each.removeEventListener('abort', check)
      }
    })
  }
}
