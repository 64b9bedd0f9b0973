import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { REQUIRES_LINUX } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { runJob } from './run-job.ts'

/** Starts a server in a process group of its own, as a browser does, and then blocks. */
const HANGING_PROGRAM = `
  const server = require('child_process').spawn('sleep', ['600'], { detached: true })
  require('fs').writeFileSync(process.env.LOUPE_PROGRESS_FILE, 'the test with server ' + server.pid)
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)`

const readIfExists = (file: string) => (fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '')

it(
  'kills a job and its processes at its cap, which a busy machine delays, and says what it was doing',
  REQUIRES_LINUX,
  async () => {
    const folder = createTemporaryFolder()
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    const run = runJob(['node', '-e', HANGING_PROGRAM], { name: 'hang', env: {}, capSeconds: 3_600, folder })
    const print = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    onTestFinished(() => print.mockRestore())
    onTestFinished(() => void vi.useRealTimers())
    const readProgress = () => readIfExists(path.join(folder, 'hang.progress'))
    await expect.poll(readProgress).toContain('server')
    const load = vi.spyOn(os, 'loadavg').mockReturnValue([2 * os.availableParallelism()])
    onTestFinished(() => load.mockRestore())
    vi.advanceTimersByTime(3_600_000)
    expect(vi.getTimerCount()).toBe(1)
    vi.advanceTimersByTime(3_600_000)

    expect(await run).toMatchObject({
      hasHitCap: true,
      failures: [expect.stringMatching(/cap of 3600 s.\nIt was at: the test with server \d+\n[^]*sleep 600/)],
    })
    // A process that nobody has collected yet has an empty command.
    await expect.poll(() => readIfExists(`/proc/${readProgress().split(' ').at(-1)}/cmdline`)).toBe('')
  },
)
