/**
 * Runs the examples of the guides. The `text` block after each example is what its last command prints, with … for any
 * text.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { readLocalAddress } from '../../electron/platform/local-address.ts'
import { repositoryRoot, UserProject } from '../install/user-project.ts'

const OPTIONS = {
  ...skipUnless(process.platform !== 'win32', 'this test uses bash and signals'),
  timeout: scaleTimeout(300_000),
}

const EXAMPLES = fs.globSync(path.join(repositoryRoot, 'docs/guides/*.md')).flatMap((file) => {
  const text = fs.readFileSync(file, 'utf8')
  const examples = text.matchAll(
    /^### Example\n\n[^`]*(?:`[^`]+`[^`]*)*?```sh\n([^`]*)\n```\n\n```text\n([^]*?)\n```/gm,
  )
  return [...examples].map(([, commands = '', output = '']) => ({
    name: path.basename(file),
    commands: commands.split('\n'),
    output,
  }))
})

/** Starts Loupe for a user, and returns a function that checks an example. */
async function start(args: readonly string[]) {
  const project = new UserProject()
  onTestFinished(() => project.remove())
  const home = path.join(project.parentFolder, 'data')
  const script = path.join(repositoryRoot, 'dist/main/loupe.js')
  project.write('bin/loupe', `#!/bin/sh\nexec '${process.execPath}' '${script}' "$@"\n`, 0o755)
  Object.assign(project.env, { LOUPE_HOME: home, PATH: `${project.folder}/bin:${project.env['PATH']}` })
  await project.start(['loupe', ...args, '--brokers', '1']).waitFor(/Loupe is ready|"bootstrap"/)
  const bootstrap = () => readLocalAddress(home)?.bootstrapServers ?? ''
  await expect.poll(bootstrap, { timeout: scaleTimeout(60_000) }).toBeTruthy()
  const run = (line: string) =>
    spawnSync('bash', ['-c', `exec 2>&1; ${line.replace('localhost:9092', bootstrap())}`], {
      cwd: project.folder,
      env: project.env,
      encoding: 'utf8',
      timeout: scaleTimeout(60_000),
    })
  return async ({ name, commands, output }: (typeof EXAMPLES)[number]) => {
    for (const line of commands.slice(0, -1)) expect(run(line), line).toMatchObject({ status: 0 })
    const parts = output
      .split(/\s*…\s*/)
      .map((part) => part.replaceAll(/[^\w\s]/g, '\\$&').replaceAll(/\s+/g, '\\s+'))
    // The demo and a connector need a moment before they print what the guide shows.
    await expect
      .poll(() => run(commands.at(-1) ?? '').stdout.trim(), { message: name, timeout: scaleTimeout(30_000) })
      .toMatch(new RegExp(`^${parts.join('.*')}$`, 's'))
  }
}

it('prints what the examples of the guides show', OPTIONS, async () => {
  expect(EXAMPLES.length).toBeGreaterThanOrEqual(14)
  const check = await start(['app', '--headless', '--cluster-port', '0'])
  // The output of `loupe health` depends on when the demo last wrote a dead letter.
  for (const example of EXAMPLES.filter(({ name }) => !['acls.md', 'health.md'].includes(name)))
    await check(example)
})

it('prints what the example of the guide on ACLs shows', OPTIONS, async () => {
  const check = await start(['cluster', '--port', '0', '--security', 'sasl_plaintext'])
  for (const example of EXAMPLES.filter(({ name }) => name === 'acls.md')) await check(example)
})
