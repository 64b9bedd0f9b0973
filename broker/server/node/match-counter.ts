import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { assert, describeError } from '../../base/index.ts'
import { FaultError } from '../../model/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CounterFiles } from '../applications/control/rule-book.ts'
import type { MatchCounter } from '../applications/observer/armed-rules.ts'

/** The file grows by one byte for each match. */
const MAX_MATCHES = 100_000_000

/**
 * Opens a counter that threads and processes share. Each appends its own `mark`, and finds it again: appends are atomic,
 * so the position is unique. Processes share no memory, and the supervisor cannot count, because a test may block it.
 */
export function openMatchCounter(file: string, mark: number): MatchCounter {
  const descriptor = fs.openSync(file, 'a+')
  const markBytes = Buffer.of(mark)
  return {
    next: () => {
      const start = fs.fstatSync(descriptor).size
      if (start >= MAX_MATCHES)
        throw new KafkaError('POLICY_VIOLATION', `it has matched ${MAX_MATCHES} requests`)
      fs.writeSync(descriptor, markBytes)
      const appended = Buffer.alloc(fs.fstatSync(descriptor).size - start)
      fs.readSync(descriptor, appended, 0, appended.length, start)
      const index = appended.indexOf(mark)
      assert(index >= 0, 'an appended byte can be read')
      return start + index + 1
    },
    close: () => fs.closeSync(descriptor),
  }
}

/** The files of the counters. They are outside the data directory, so that no snapshot contains them. */
export const counterFiles: CounterFiles = {
  create: () => {
    const file = path.join(os.tmpdir(), `loupe-rule-${randomUUID()}`)
    try {
      fs.writeFileSync(file, '', { flag: 'wx', mode: 0o600 })
    } catch (cause) {
      throw new FaultError('cluster-error', `The rule needs a temporary file: ${describeError(cause)}.`, {
        cause,
      })
    }
    return file
  },
  remove: (file) => {
    try {
      fs.rmSync(file)
    } catch {
      // A small temporary file that stays does no harm.
    }
  },
}
