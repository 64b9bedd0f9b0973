/**
 * Custom lint rules for this repository. Each finding has a suggestion. `tidy.test.ts`
 * applies the rules to the repository, and tests each rule with an example of a violation.
 */
import fs from 'node:fs'
import path from 'node:path'
import { sourceFiles } from './import-graph.ts'
import { phraseFindings, type SourceFile } from './tidy-phrases.ts'

export interface RepositoryTree {
  readonly files: readonly SourceFile[]
  /** Markdown files. */
  readonly documents: readonly SourceFile[]
  /** True when a path, relative to the root, exists. */
  readonly exists: (name: string) => boolean
  readonly read: (name: string) => string
}

/** Maximum number of lines in a file. Generated files have no limit. */
const MAX_FILE_LINES = 600

/** A forbidden call, the files in which it is allowed, and the replacement. */
interface ForbiddenUse {
  readonly pattern: RegExp
  readonly allowedFiles: RegExp
  readonly replacement: string
}

const MAY_USE_SYSTEM_CLOCK =
  /^broker\/(node|cluster)\/|^electron\/|^scripts\/|^e2e\/|^bench\/|^renderer\/|[.]test[.]tsx?$/

const FORBIDDEN_USES: readonly ForbiddenUse[] = [
  {
    pattern: /\bDate\.now\(|\bperformance\.now\(/,
    allowedFiles: MAY_USE_SYSTEM_CLOCK,
    replacement: 'accept a Clock as a parameter and use nowMs() or monotonicMs()',
  },
  {
    pattern: /\bMath\.random\(/,
    allowedFiles: /^scripts\/tidy/,
    replacement: 'accept a Random as a parameter, because it can have a seed',
  },
  {
    pattern: /\b(setTimeout|setInterval|setImmediate)\(/,
    allowedFiles: MAY_USE_SYSTEM_CLOCK,
    replacement: 'accept a Clock as a parameter and use after() or every()',
  },
  {
    pattern: /\bPromise\.withResolvers\b/,
    allowedFiles: /^scripts\/tidy|^renderer\//,
    replacement: 'use deferred() of broker/base, because Node 20 does not have Promise.withResolvers()',
  },
  {
    pattern: /\bnew Worker\(/,
    allowedFiles: /^broker\/cluster\/launch[.]ts$|^(bench|renderer)\/|[.]test[.]ts$/,
    replacement: 'use launchThread() or startWorker()',
  },
  {
    pattern: /\bipcMain\b|\bipcRenderer\b/,
    allowedFiles: /^electron\/(host\/ipc-host|preload)[.]ts$|^scripts\//,
    replacement: 'use the MessagePort of ipc-host',
  },
  {
    pattern: /\bconsole\.(log|warn|error|info|debug)\(/,
    allowedFiles: /^scripts\/tidy/,
    replacement: 'log through a Logger, or write to process.stdout in a command',
  },
  {
    pattern: /\bthrow new Error\(/,
    allowedFiles: /^scripts\/tidy/,
    replacement: 'throw a KafkaError, an AppError, or assert()',
  },
  {
    pattern: /\bBigInt\(|\b(read|write)BigU?Int64/,
    allowedFiles:
      /^broker\/(base\/int64|wire\/record)[.]ts$|^broker\/config\/|^broker\/serde\/avro\/|^electron\/services\/(messages\/|payload-format)|^(contract|renderer|e2e|resources)\/|[.]test[.]tsx?$/,
    replacement:
      'use broker/base/int64.ts: it uses a bigint only for values that a number cannot hold exactly (ADR 4)',
  },
]

const MARKERS = new RegExp(
  `\\b(${['TO', 'FIX'].map((start) => `${start}${start === 'TO' ? 'DO' : 'ME'}`).join('|')}|XXX)\\b`,
)
const FOCUSED_TEST = /\b(it|describe|test)\.(only|skip)\(/

/** Returns all findings, with one line for each. */
export function tidyFindings(tree: RepositoryTree): string[] {
  return [
    ...tree.files.flatMap((file) => fileFindings(file)),
    ...handlerFindings(tree),
    ...contractFindings(tree),
    ...decisionFindings(tree),
    ...architectureFindings(tree),
    ...tree.files.flatMap((file) => phraseFindings(file)),
    ...tree.documents.flatMap((file) => phraseFindings(file)),
  ]
}

function fileFindings({ name, text }: SourceFile): string[] {
  if (name.includes('/generated/')) return []
  const code = withoutComments(text)
  const lines = text.split('\n').length - 1
  return [
    ...(lines > MAX_FILE_LINES ? [`${name}: ${lines} lines; split it, the limit is ${MAX_FILE_LINES}`] : []),
    ...FORBIDDEN_USES.filter(
      ({ pattern, allowedFiles: allowed }) => pattern.test(code) && !allowed.test(name),
    ).map(
      ({ pattern, replacement: instead }) =>
        `${name}: ${pattern.exec(code)?.[0] ?? ''} is not allowed here; ${instead}`,
    ),
    ...(MARKERS.test(text) && !name.startsWith('scripts/tidy')
      ? [`${name}: contains TODO, FIXME or XXX; finish the work, or remove the comment`]
      : []),
    ...(FOCUSED_TEST.test(code) && !name.startsWith('scripts/tidy')
      ? [`${name}: a test is focused or skipped`]
      : []),
  ]
}

/** Every handler has a schema with the same file name, and a row in the protocol reference. */
function handlerFindings({ files, exists, read }: RepositoryTree): string[] {
  const reference = exists('docs/reference/protocol.md') ? read('docs/reference/protocol.md') : ''
  return files
    .map(({ name }) => /^broker\/handlers\/(\d\d)-([a-z-]+)[.]ts$/.exec(name))
    .filter((match) => match !== null)
    .flatMap(([, key, stem]) => [
      ...(exists(`broker/wire/schema/${key}-${stem}.ts`)
        ? []
        : [`handlers/${key}-${stem}.ts: no schema of that name`]),
      ...(new RegExp(`\\|\\s*${Number(key)}\\s*\\|`).test(reference)
        ? []
        : [`handlers/${key}-${stem}.ts: not in docs/reference/protocol.md`]),
    ])
}

/** Every API module in `contract/` has a service with the same name. */
function contractFindings({ files, exists, read }: RepositoryTree): string[] {
  if (!exists('contract/index.ts')) return []
  const areas = [...read('contract/index.ts').matchAll(/^import \{ (\w+) \} from '\.\/([a-z-]+)\.ts'/gm)].map(
    (match) => match[2] ?? '',
  )
  return areas.flatMap((area) =>
    files.some(({ name }) => name.startsWith(`electron/services/${area}/`))
      ? []
      : [`contract/${area}.ts: no electron/services/${area}/`],
  )
}

/** The ADRs are numbered without gaps. */
function decisionFindings({ exists, read }: RepositoryTree): string[] {
  if (!exists('docs/adr')) return []
  const numbers = read('docs/adr')
    .split('\n')
    .filter(Boolean)
    .map((name) => Number(name.slice(0, 4)))
    .sort((a, b) => a - b)
  return numbers
    .flatMap((number, index) => (number === index + 1 ? [] : [`docs/adr: number ${index + 1} is missing`]))
    .slice(0, 1)
}

/** Every path that ARCHITECTURE.md names exists. */
function architectureFindings({ exists, read }: RepositoryTree): string[] {
  if (!exists('ARCHITECTURE.md')) return []
  const mentionedPaths = [
    ...read('ARCHITECTURE.md').matchAll(
      /`((?:contract|broker|electron|renderer|resources|e2e|bench|scripts|docs)\/[\w./-]*)`/g,
    ),
  ]
  return mentionedPaths.flatMap((match) =>
    exists(match[1] ?? '') ? [] : [`ARCHITECTURE.md names ${match[1]}, which does not exist`],
  )
}

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|\s)\/\/.*$/gm, '')
}

/** The files on disk. Reading a folder returns the names of its files, one per line. */
export function treeAt(root: string): RepositoryTree {
  const readPath = (name: string) => {
    const file = path.join(root, name)
    return fs.statSync(file).isDirectory() ? fs.readdirSync(file).join('\n') : fs.readFileSync(file, 'utf8')
  }
  return {
    files: sourceFiles(root).map((name) => ({ name, text: readPath(name) })),
    documents: documents(root).map((name) => ({ name, text: readPath(name) })),
    exists: (name) => fs.existsSync(path.join(root, name)),
    read: readPath,
  }
}

/** Markdown files in the root folder and below `docs/`. */
function documents(root: string): string[] {
  const folders = [root, path.join(root, 'docs')]
  return folders.flatMap((folder) =>
    fs
      .readdirSync(folder, { recursive: folder !== root, encoding: 'utf8' })
      .filter((name) => name.endsWith('.md'))
      .map((name) => path.relative(root, path.join(folder, name)).replaceAll(path.sep, '/')),
  )
}
