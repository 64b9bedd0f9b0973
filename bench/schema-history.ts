/**
 * Replays the history of a repository of `.proto` files through `loupe schemas check FOLDER`, and compares each result with
 * `buf breaking`. Run `npm run build`, and then `node bench/schema-history.ts GIT_FOLDER COMMIT_COUNT`.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { z } from 'zod'
import { startCluster } from '#broker/launch'
import { outlineSchema } from '../electron/services/schemas/schema-outline.ts'

const BUF_CONFIG = JSON.stringify({
  version: 'v1',
  breaking: {
    use: ['WIRE'],
    except: ['FIELD_NO_DELETE_UNLESS_NUMBER_RESERVED', 'ENUM_VALUE_NO_DELETE_UNLESS_NUMBER_RESERVED'],
  },
})
const Rows = z.array(
  z.object({
    file: z.string(),
    result: z.string(),
    problems: z.array(z.object({ problem: z.string() })),
    warnings: z.array(z.string()),
  }),
)
const [repository = '.', commitCount = '50'] = process.argv.slice(2)
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-schema-history-'))
const git = (...args: string[]) =>
  execFileSync('git', ['-C', repository, ...args], { encoding: 'utf8' }).trim()

function checkOut(commit: string, name: string): Map<string, string> {
  const files = git('ls-tree', '-r', '--name-only', commit)
    .split('\n')
    .filter((file) => file.endsWith('.proto'))
  const texts = new Map(files.map((file) => [file, git('show', `${commit}:${file}`)]))
  fs.rmSync(path.join(folder, name), { recursive: true, force: true })
  for (const [file, text] of texts) {
    fs.mkdirSync(path.dirname(path.join(folder, name, file)), { recursive: true })
    fs.writeFileSync(path.join(folder, name, file), text)
  }
  return texts
}

/** Registers each file under its path, after its imports. Returns false if the registry refuses a file. */
async function register(registry: string, texts: ReadonlyMap<string, string>): Promise<boolean> {
  const visitedFiles = new Set<string>()
  const visit = async (file: string): Promise<boolean> => {
    if (visitedFiles.has(file)) return true
    visitedFiles.add(file)
    const schema = texts.get(file) ?? ''
    const imports = outlineSchema({ type: 'PROTOBUF', text: schema }).imports.filter((name) =>
      texts.has(name),
    )
    for (const name of imports) if (!(await visit(name))) return false
    const body = JSON.stringify({
      schemaType: 'PROTOBUF',
      schema,
      references: imports.map((name) => ({ name, subject: name, version: 1 })),
    })
    const headers = { 'content-type': 'application/json' }
    return (
      await fetch(`${registry}/subjects/${encodeURIComponent(file)}/versions`, {
        method: 'POST',
        headers,
        body,
      })
    ).ok
  }
  for (const file of texts.keys()) if (!(await visit(file))) return false
  return true
}

async function compare(commit: string, registry: string): Promise<string> {
  const oldTexts = checkOut(`${commit}^`, 'old')
  checkOut(commit, 'new')
  const buf = spawnSync('buf', ['breaking', 'new', '--against', 'old', '--config', BUF_CONFIG], {
    cwd: folder,
    encoding: 'utf8',
  })
  if (buf.error) throw buf.error
  if (!(await register(registry, oldTexts))) return 'not compared\tThe registry refuses the parent commit.'
  const args = [
    path.join(import.meta.dirname, '../dist/main/loupe.js'),
    'schemas',
    'check',
    'new',
    '--format',
    'json',
    '--schema-registry',
    registry,
    '--data-dir',
    'data',
  ]
  const output = await new Promise<string>((resolve) =>
    execFile(process.execPath, args, { cwd: folder, maxBuffer: 1e8 }, (_, stdout, stderr) =>
      resolve(stdout || stderr),
    ),
  )
  const rows = Rows.parse(JSON.parse(output))
  const refused = rows.find(({ result }) => result === 'invalid' || result === 'incompatible')
  const warning = rows.find(({ result, warnings }) => result !== 'new' && warnings.length > 0)?.warnings[0]
  const verdict = refused?.result ?? (warning === undefined ? 'passes' : 'warns')
  return [
    `buf ${buf.status === 0 ? 'passes' : 'refuses'}, Loupe ${verdict}`,
    refused?.problems[0]?.problem ?? warning,
    (buf.stdout || buf.stderr).split('\n')[0],
  ].join('\t')
}

for (const commit of git('log', '--first-parent', `-${commitCount}`, '--format=%h', '--', '*.proto').split(
  '\n',
)) {
  const cluster = await startCluster({ brokers: 1, schemaRegistry: true })
  process.stdout.write(
    `${commit}\t${await compare(commit, cluster.schemaRegistry ?? '').finally(() => cluster.stop())}\n`,
  )
}
fs.rmSync(folder, { recursive: true })
