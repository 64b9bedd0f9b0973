/**
 * Vitest runs this around each test file. Several files share a process. A
 * file fails if it leaves a server, a thread or a child process running, which would slow down or disturb the next one.
 */
import fs from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { aroundAll, aroundEach, expect } from 'vitest'
import { removeTemporaryFolders } from './temporary-folder.ts'
import { WAIT_TIMEOUT_MS } from './time-limits.ts'

/** Node's names for the resources that count. A running thread has a message port. */
const RUNNING_KINDS = ['TCPServerWrap', 'ProcessWrap', 'MessagePort']
const CHECK_INTERVAL_MS = 20

const countRunning = (kind: string) => process.getActiveResourcesInfo().filter((name) => name === kind).length
const countsBefore = RUNNING_KINDS.map(countRunning)
const listLeftovers = () =>
  RUNNING_KINDS.filter((kind, index) => countRunning(kind) > (countsBefore[index] ?? 0))

/**
 * The queue prints this file if it has to kill the job. Vitest's own reports would not do: a test that blocks its thread
 * never sends them.
 */
function noteProgress(step: string): void {
  const file = process.env['LOUPE_PROGRESS_FILE']
  if (file !== undefined) fs.writeFileSync(file, `${expect.getState().testPath}: ${step}`)
}

noteProgress('before its first test')

aroundEach(async (runTest, { task }) => {
  noteProgress(task.fullTestName)
  await runTest()
  noteProgress(`after ${task.fullTestName}`)
})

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
