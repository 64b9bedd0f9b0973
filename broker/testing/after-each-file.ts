/**
 * Vitest runs this around each test file. Several files share a process. A
 * file fails if it leaves a server, a thread or a child process running, which would slow down or disturb the next one.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { aroundAll, expect } from 'vitest'
import { removeTemporaryFolders } from './temporary-folder.ts'
import { WAIT_TIMEOUT_MS } from './time-limits.ts'

/** Node's names for the resources that count. A running thread has a message port. */
const RUNNING_KINDS = ['TCPServerWrap', 'ProcessWrap', 'MessagePort']
const CHECK_INTERVAL_MS = 20

const countRunning = (kind: string) => process.getActiveResourcesInfo().filter((name) => name === kind).length
const countsBefore = RUNNING_KINDS.map(countRunning)
const listLeftovers = () =>
  RUNNING_KINDS.filter((kind, index) => countRunning(kind) > (countsBefore[index] ?? 0))

aroundAll(async (runFile) => {
  await runFile()
  // What a test has stopped without waiting takes a moment to end.
  for (
    let waitedMs = 0;
    listLeftovers().length > 0 && waitedMs < WAIT_TIMEOUT_MS;
    waitedMs += CHECK_INTERVAL_MS
  )
    await sleep(CHECK_INTERVAL_MS)
  removeTemporaryFolders()
  expect(listLeftovers(), 'what the file has left running').toEqual([])
})
