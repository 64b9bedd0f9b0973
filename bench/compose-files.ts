/**
 * `node bench/compose-files.ts FILE…`, after `npm run build`: starts the cluster of each Compose file on its ports, and lets
 * kcat write and read a record at the address for applications. It connects only to names of this machine.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { describeError } from '#broker/base/logger'
import { type Deployment, readDeployment } from '../electron/engines/project/read-deployment.ts'

const CLUSTER = path.join(import.meta.dirname, '../dist/main/cluster.js')
const KCAT_TIMEOUT_MS = 30_000

/** Logs in as the file's first user. The certificates of a public file have often expired. */
function toKcatOptions({ listeners: [listener], scramUsers, evaluate }: Deployment): string[] {
  const stepUsers = evaluate().setup.steps.flatMap((step) => (step.kind === 'set-password' ? step.user : []))
  const [plain] = Object.entries(listener?.logins?.plainUsers ?? {})
  const user = plain
    ? { name: plain[0], password: plain[1], mechanism: 'PLAIN' }
    : [...scramUsers, ...stepUsers].find(({ mechanism }) => listener?.logins?.mechanisms.includes(mechanism))
  return [
    `security.protocol=${listener?.protocol}`,
    'enable.ssl.certificate.verification=false',
    ...(user
      ? [`sasl.mechanism=${user.mechanism}`, `sasl.username=${user.name}`, `sasl.password=${user.password}`]
      : []),
  ].flatMap((option) => ['-X', option])
}

/** Returns the address, or throws the cause. */
async function tryFile(file: string): Promise<string> {
  const deployment = await readDeployment({ kind: 'compose', paths: [file] })
  const cluster = spawn(process.execPath, [CLUSTER, '--for-tests', '--compose', file])
  const whenClosed = once(cluster, 'close')
  let errors = ''
  cluster.stderr.on('data', (chunk) => (errors += chunk))
  try {
    const { value: line } = await createInterface({ input: cluster.stdout })[Symbol.asyncIterator]().next()
    if (line === undefined) throw new RangeError(await whenClosed.then(() => errors))
    const { bootstrap, controlPort, controlToken } = JSON.parse(line)
    await fetch(`http://127.0.0.1:${controlPort}/topics`, {
      method: 'POST',
      headers: { authorization: `Bearer ${controlToken}` },
      body: '{"topic":"probe"}',
    })
    const kcat = (...args: string[]) =>
      spawnSync('kcat', ['-b', bootstrap, '-t', 'probe', ...toKcatOptions(deployment), ...args], {
        input: 'lamp\n',
        encoding: 'utf8',
        timeout: KCAT_TIMEOUT_MS,
      })
    const written = kcat('-P', '-X', 'message.timeout.ms=10000')
    const read = written.status === 0 ? kcat('-C', '-c1') : written
    if (read.stdout !== 'lamp\n')
      throw new RangeError(`It started at ${bootstrap}, but kcat says: ${read.stderr}`)
    return bootstrap
  } finally {
    cluster.stdin.end()
    await whenClosed
  }
}

const files = process.argv.slice(2)
let passedCount = 0
for (const file of files) {
  const result = await tryFile(file).then(
    (address) => `ok ${address}`,
    (error: unknown) => `FAILED ${describeError(error).trim().split('\n')[0]}`,
  )
  passedCount += Number(result.startsWith('ok'))
  process.stdout.write(`${file}: ${result}\n`)
}
process.stdout.write(`${passedCount} of ${files.length} files start, and kcat writes and reads.\n`)
