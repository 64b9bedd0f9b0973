/** Sends the requests that schemathesis generates from the OpenAPI description to a REST proxy on loopback. */
import { execFile, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { CACHE_FOLDER } from '../interop/toolchains.ts'

const VERSION = '4.32.5'
const FOLDER = path.join(CACHE_FOLDER, `schemathesis-${VERSION}`)
/** The phase `coverage` tries every boundary of every field, and takes three times as long. */
const PHASES = process.env['LOUPE_SCHEMATHESIS_PHASES'] ?? 'fuzzing'
const REQUIRES_PYTHON = skipUnless(
  process.platform !== 'win32' &&
    spawnSync('python3', ['-c', 'import ensurepip, sys; assert sys.version_info >= (3, 10)']).status === 0,
  'Python 3.10 with the module venv is not installed, or this is Windows',
)
const run = promisify(execFile)

it('answers generated requests without a server error', {
  ...REQUIRES_PYTHON,
  timeout: scaleTimeout(600_000),
}, async () => {
  const program = path.join(FOLDER, 'bin/schemathesis')
  if (!fs.existsSync(program)) {
    await run('python3', ['-m', 'venv', FOLDER])
    await run(path.join(FOLDER, 'bin/pip'), ['install', '-q', `schemathesis==${VERSION}`])
  }
  const folder = createTemporaryFolder()
  const cluster = await startTestCluster({
    brokers: 1,
    port: 0,
    profile: 'fast',
    schemaRegistry: true,
    restProxy: true,
  })
  onTestFinished(async () => {
    await cluster.stop()
  })
  const post = (target: string, body: object) =>
    fetch(`${cluster.restProxy}${target}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
  await post('/topics/orders', { records: [{ value: 1 }] })
  await post('/consumers/shop', { name: 'one', 'consumer.request.timeout.ms': 0 })
  const fuzz = async (parameters: object, ...flags: string[]) => {
    const lines = Object.entries(parameters).map(([name, value]) => `${name} = "${value}"`)
    fs.writeFileSync(path.join(folder, 'schemathesis.toml'), ['[parameters]', ...lines].join('\n'))
    const args = [
      'run',
      `${cluster.restProxy}/openapi`,
      '--checks=not_a_server_error',
      `--phases=${PHASES}`,
      `--seed=${pickSeed()}`,
      '--suppress-health-check=all',
      '--no-color',
      '--max-examples=10',
      ...flags,
    ]
    const { stdout } = await run(program, args, { cwd: folder }).catch((error) =>
      expect.fail(`${error.stdout}${error.stderr}`),
    )
    process.stdout.write(`schemathesis: ${/\d+ generated.*/.exec(stdout)?.[0]}\n`)
    expect(stdout).toMatch(/\d{3,} generated, \d+ passed/)
  }
  // Requests get past the lookups only with names that exist. They must not delete these, or wait for records.
  const known = {
    cluster: cluster.clusterId,
    topic: 'orders',
    partition: 0,
    group: 'shop',
    instance: 'one',
    name: 'retention.ms',
    timeout: 0,
  }
  await fuzz(known, '--exclude-method=DELETE')
  await fuzz({ cluster: cluster.clusterId })
})
