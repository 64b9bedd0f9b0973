/** Reads the columns of the tables that the commands of a release print into a pipe. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { assert } from '#broker/base/assert'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { JSON_FIELDS } from '../released-commands.ts'
import { DESCRIBE_FAILURE, writeInputFiles } from '../released-output.ts'
import { type Answer, run } from './ask-release.ts'

/** Those that `JSON_FIELDS` lacks. They run after them. */
const FURTHER_COMMANDS = [
  'brokers elect-leaders --dry-run',
  'compare local local',
  'connections add Staging --bootstrap 127.0.0.1:1 --dry-run',
  'connectors offsets beat',
  'connectors pause beat --yes',
  'roles list',
  'schemas delete lamps-value --yes',
  'topics delete copied --yes',
]
const HEADING = /^[A-Z][A-Z\d-]*$/
const START_ATTEMPTS = 100

export async function askTables(folder: string): Promise<Map<string, Answer>> {
  const cwd = createTemporaryFolder()
  const script = path.join(folder, 'dist/main/loupe.js')
  const options = { env: { ...process.env, LOUPE_HOME: cwd }, cwd, input: 'x\n' }
  writeInputFiles(cwd)
  const flags = '--headless --port 0 --brokers 1 --no-demo --cluster-port 0'.split(' ')
  const app = spawn(process.execPath, [script, 'app', ...flags], { ...options, stdio: 'ignore' })
  const whenEnded = once(app, 'exit')
  try {
    // Without the app's address, a command would try the default port.
    for await (const _ of fs.promises.watch(cwd))
      if (fs.existsSync(path.join(cwd, 'local-address.json'))) break
    for (let count = 0; (await run([script, 'brokers', 'list'], options)).status !== 0; count += 1)
      assert(count < START_ATTEMPTS, 'the cluster of the app starts')
    const answers = new Map<string, Answer>()
    for (const line of [...Object.keys(JSON_FIELDS), ...FURTHER_COMMANDS]) {
      const ask = () => run([script, ...line.split(' ')], options)
      if (line === DESCRIBE_FAILURE)
        for (let count = 0; !(await ask()).stdout.includes('FAILED'); count += 1)
          assert(count < START_ATTEMPTS, 'the connector fails')
      answers.set(`loupe ${line} | cat`, toAnswer(await ask()))
    }
    return answers
  } finally {
    app.kill()
    await whenEnded
  }
}

/** A table is an object by the position of each heading, so that a later version may only append columns. */
function toAnswer({ status, stdout }: Awaited<ReturnType<typeof run>>): Answer {
  const tables = stdout
    .split('\n')
    .map((text) => text.trim().split(/ +/))
    .filter((cells) => cells.length > 1 && cells.every((cell) => HEADING.test(cell)))
  return {
    status,
    json: Object.fromEntries(tables.map((cells, index) => [index, Object.fromEntries(cells.entries())])),
  }
}
