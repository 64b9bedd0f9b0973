import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { REQUIRES_LINUX } from '#broker/testing/requirements'

/** Runs a shell script from a launcher process, and returns what `onExit` receives. */
async function launch(script: string, setUp = ''): Promise<unknown> {
  const launcher = `
    import { runProgram } from ${JSON.stringify(new URL('run-program.mjs', import.meta.url))}
    ${setUp}
    runProgram('/bin/sh', ['-c', process.argv[1]], {
      cwd: '/',
      onExit: (code, signal, wasAskedToStop) => process.stdout.write(JSON.stringify({ code, wasAskedToStop })),
    })`
  const args = ['--input-type=module', '-e', launcher, script]
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout)
}

describe('runProgram', REQUIRES_LINUX, () => {
  it('reports a failure that nobody asked for', async () => {
    expect(await launch('exit 1')).toEqual({ code: 1, wasAskedToStop: false })
  })

  it('notices a Ctrl-C that arrives after the exit which it caused', async () => {
    const interruptLate = `process.once('SIGCHLD', () => setImmediate(() => process.kill(process.pid, 'SIGINT')))`
    expect(await launch('exit 1', interruptLate)).toEqual({ code: 1, wasAskedToStop: true })
  })

  it('forwards a signal that arrives while the program is spawned', async () => {
    const stopEarly = `
      import { subscribe } from 'node:diagnostics_channel'
      subscribe('child_process', () => process.kill(process.pid, 'SIGTERM'))`
    expect(await launch('exec sleep 60', stopEarly)).toEqual({ code: 143, wasAskedToStop: true })
  })
})
