/**
 * Custom lint rules for this repository. Each violation message suggests a fix. `tidy.test.ts`
 * applies the rules to the repository, and tests each rule with an example of a violation.
 */

import fs from 'node:fs'
import path from 'node:path'
import { checkDroppedErrors } from './dropped-errors.ts'
import { listSourceFiles } from './import-graph.ts'
import { checkMatchedSentences } from './matched-sentences.ts'
import { checkServiceNeeds } from './service-graph.ts'

/** A file of the repository, with its path relative to the root. */
export interface SourceFile {
  readonly name: string
  readonly text: string
}

export interface RepositoryTree {
  readonly files: readonly SourceFile[]
  /** True if the path exists. The path is relative to the repository root. */
  readonly exists: (name: string) => boolean
  readonly read: (name: string) => string
}

/** Maximum number of lines in a file. Generated files have no limit. */
const MAX_FILE_LINES = 600

/** Maximum number of source files directly in a folder, including tests. Numbered and generated files do not count. */
const MAX_FOLDER_FILES = 40

/** Maximum number of words in a guide, as `wc -w` counts them. */
const MAX_GUIDE_WORDS = 1_000

/** Maximum number of words in the README, the changelog and `docs/`, without the internals and the ADRs. */
const MAX_MANUAL_WORDS = 110_000

/** A forbidden call, the files in which it is allowed, and the replacement. */
interface ForbiddenUse {
  readonly pattern: RegExp
  readonly allowedPaths: RegExp
  readonly suggestion: string
}

const SYSTEM_CLOCK_ALLOWED_PATHS =
  /^broker\/(server\/(node|cluster|loupe-file)|system\/(runtime|threads|files|tunnels)|launch\/services)\/|\/(parser-gate|busy-server-fixture)[.]ts$|^electron\/|^scripts\/|^e2e\/|^bench\/|^renderer\/|[.]test[.]tsx?$/

const FORBIDDEN_USES: readonly ForbiddenUse[] = [
  {
    pattern: /\bDate\.now\(|\bperformance\.now\(/,
    allowedPaths: SYSTEM_CLOCK_ALLOWED_PATHS,
    suggestion: 'accept a Clock as a parameter and use nowMs() or monotonicMs()',
  },
  {
    pattern: /\b(Math\.sumPrecise|Error\.isError)\(/,
    allowedPaths: /^scripts\/checks\/tidy/,
    suggestion: 'use reduce() or instanceof, because Node 26 lacks the first function, and Safari the second',
  },
  {
    pattern: /\bMath\.random\(/,
    allowedPaths: /^scripts\/checks\/tidy/,
    suggestion: 'accept a Random as a parameter, so that tests can seed it',
  },
  {
    pattern: /\b(setTimeout|setInterval|setImmediate)\(/,
    allowedPaths: SYSTEM_CLOCK_ALLOWED_PATHS,
    suggestion: 'accept a Clock as a parameter and use after() or every()',
  },
  {
    pattern: /\b(notes|warnings|gaps|omissions): z\.array\(z\.string\(\)\)/,
    // These have a list that a file stores, or that a server of another release sends. No file may join them.
    allowedPaths:
      /^(?!contract\/)|^contract\/kafka\/(config-files|exact-copy|flow|ksql|mirror|stream-debug)[.]ts$/,
    suggestion: 'use `caveats: Caveats`, which the command and MCP show by themselves',
  },
  {
    pattern: /\bnew Worker\(/,
    // The thread of a decoder has no entry, and is called synchronously. A command's watchdog needs a flag of Node.
    allowedPaths:
      /^broker\/system\/threads\/launch[.]ts$|\/(decoder-thread|stop-deadline)[.]ts$|^(bench|renderer)\/|[.]test[.]ts$/,
    suggestion: 'use launchThread() or startWorker()',
  },
  {
    pattern: /\b(fs|promises)\.rename(Sync)?\b|\brename(Sync)?\b[\w\s,]{0,200}\} from 'node:fs/,
    allowedPaths: /^broker\/system\/files\/held-files[.]ts$|^(scripts|e2e|bench)\/|[.]test[.]ts$|\/testing\//,
    suggestion: 'use broker/system/files/held-files.ts, which waits for a virus scanner on Windows',
  },
  {
    pattern: /\bawait fetch\(/,
    allowedPaths: /^(scripts|e2e|bench|renderer)\/|[.]test[.]ts$|\/testing\//,
    suggestion: 'use HttpClient, which knows tunnels, proxies and trust stores',
  },
  {
    pattern: /\buseMutation\b|\buseBackendStore\b/,
    allowedPaths: /^renderer\/bridge\/(actions\/use-action|client-context)[.]tsx?$|^scripts\/checks\/tidy/,
    suggestion: 'use useAction(), which runs once and can be cancelled (ADR 44)',
  },
  {
    // The type of `useClient()` has no mutations, so these are the only ways around `useAction`.
    pattern: /\buse(BackgroundClient|BackendConnection)\b|\bcallByName\b|\bas AppClient\b/,
    allowedPaths:
      /^(?!renderer\/)|^renderer\/(bridge|testing)\/|^renderer\/app\/(backend-gate|shell\/(demo-signals|disconnected-banner|shell))[.]tsx?$|[.]test[.]tsx?$/,
    suggestion: 'read with useClient(), and change something with useAction() (ADR 44)',
  },
  {
    pattern: /<form\b(?!\s+data-form=)|<Modal\b/,
    // `Dialog` names its body, and the command palette only navigates.
    allowedPaths:
      /^(?!renderer\/)|^renderer\/(ui\/dialog|app\/command-palette\/command-palette)[.]tsx$|[.]test[.]tsx$/,
    suggestion: 'use Dialog, or start the form with a data-form attribute from form-names.ts (ADR 44)',
  },
  {
    pattern: /\bipcMain\b|\bipcRenderer\b/,
    allowedPaths: /^electron\/(host\/ipc-host|preload)[.]ts$|^scripts\//,
    suggestion: 'use the MessagePort of ipc-host',
  },
  {
    pattern: /\bconsole\.(log|warn|error|info|debug)\(/,
    allowedPaths: /^scripts\/checks\/tidy/,
    suggestion: 'log through a Logger, or write to process.stdout in a command',
  },
  {
    pattern: /(?<![\w.#])Object\(/,
    allowedPaths: /^scripts\/checks\/tidy|[.](test|spec)[.]tsx?$/,
    suggestion: 'use fieldsOf() from broker/base or a zod schema, because Object(x) has the type any',
  },
  {
    pattern: /\bthrow new Error\(/,
    allowedPaths: /^scripts\/checks\/tidy/,
    suggestion: 'throw a KafkaError, an AppError, or assert()',
  },
  {
    pattern: /\bBigInt\(|\b(read|write)BigU?Int64/,
    allowedPaths:
      /^broker\/(data\/(serde\/(model|values|json-text|avro)|json|text|time)|ecosystem\/streams\/serdes|ecosystem\/ksql\/(types|expressions))\/|^broker\/protocol\/(values\/int64|record)[.]ts$|^broker\/(server\/config|ecosystem\/connect)\/|^electron\/(logic\/|services\/messages\/|engines\/(read\/|project\/shell\/arithmetic|copy\/transform\/script-rule))|\/(cel-message|cel-corrections|cel-decimals|vendor-frame|raw-protobuf|decoder-runtime)[.]ts$|^(contract|renderer|e2e|resources)\/|[.]test[.]tsx?$/,
    suggestion:
      'use broker/protocol/values/int64.ts: it uses a bigint only for values that a number cannot hold exactly (ADR 4)',
  },
]

const UNFINISHED_WORK_MARKERS = new RegExp(
  `\\b(${['TO', 'FIX'].map((start) => `${start}${start === 'TO' ? 'DO' : 'ME'}`).join('|')}|XXX)\\b`,
)
/** Matches an export. Group 1 is the end of its doc comment, if it has one. Group 2 is the exported name. */
const EXPORT_DECLARATION =
  /(\*\/\n(?:\/\/.*\n)*)?^export (?:async |abstract )?(?:function\*?|class|const|interface|type) (\w+)/gm
const FOCUSED_OR_SKIPPED_TEST = /\b(it|describe|test)\.(only|skip)\(/
const SKIP_WITHOUT_REASON = /\.(skipIf|runIf)\(|\bcontext\.skip\(|\{\s*skip,?\s*\}\) =>/

/** Returns one message for each violation. */
export function findStyleViolations(tree: RepositoryTree): string[] {
  return [
    ...tree.files.flatMap((file) => checkFile(file)),
    ...tree.files.flatMap((file) => checkDocComments(file)),
    ...tree.files.flatMap(({ name, text }) => checkDroppedErrors(name, text)),
    ...tree.files.flatMap((file) => checkChildProcesses(file)),
    ...checkMatchedSentences(tree.files),
    ...checkHandlers(tree),
    ...checkContractServices(tree),
    ...checkServiceNeeds(tree.files),
    ...checkFolderSizes(tree.files),
    ...checkAdrNumbers(tree),
    ...checkGuideLengths(tree),
    ...checkManualLength(tree),
    ...checkArchitecturePaths(tree),
  ]
}

function checkFile({ name, text }: SourceFile): string[] {
  if (name.includes('/generated/')) return []
  const code = withoutComments(text)
  const lineCount = text.split('\n').length - 1
  return [
    ...(lineCount > MAX_FILE_LINES
      ? [`${name}: ${lineCount} lines; split it, the limit is ${MAX_FILE_LINES}`]
      : []),
    ...FORBIDDEN_USES.filter(
      ({ pattern, allowedPaths }) => pattern.test(code) && !allowedPaths.test(name),
    ).map(
      ({ pattern, suggestion }) =>
        `${name}: ${pattern.exec(code)?.[0] ?? ''} is not allowed here; ${suggestion}`,
    ),
    ...(UNFINISHED_WORK_MARKERS.test(text) && !name.startsWith('scripts/checks/tidy')
      ? [`${name}: contains TODO, FIXME or XXX; finish the work, or remove the comment`]
      : []),
    ...(FOCUSED_OR_SKIPPED_TEST.test(code) && !name.startsWith('scripts/checks/tidy')
      ? [`${name}: a test is focused or skipped`]
      : []),
    ...(SKIP_WITHOUT_REASON.test(code) && !name.startsWith('scripts/checks/tidy')
      ? [`${name}: a test can be skipped without a reason in the report; use skipUnless`]
      : []),
  ]
}

/**
 * Checks that every export of `broker/` and `contract/` has a doc comment. If several exports have the same name, such as
 * a zod schema and its type, only the first one needs a comment. An API's `doc` string is its comment.
 */
function checkDocComments({ name, text }: SourceFile): string[] {
  if (!/^(broker|contract)\//.test(name) || /\/generated\/|[.]test[.]ts$/.test(name)) return []
  const seenExports = new Set<string>()
  return [...text.matchAll(EXPORT_DECLARATION)].flatMap(([, commentEnd, exportName = '']) => {
    if (text.includes(`export const ${exportName} = api({`)) return []
    const isRepeated = seenExports.has(exportName)
    seenExports.add(exportName)
    return commentEnd !== undefined || isRepeated ? [] : [`${name}: add a doc comment to ${exportName}`]
  })
}

/** A command shares its own console with its children. The login shell is not for Windows, and a browser must be visible. */
const WITHOUT_NEW_CONSOLE =
  /^electron\/(cli|control|launcher)\/|\/(login-shell|headless-platform)[.]ts$|[.]test[.]ts$|\/testing\//

/** Windows opens a console window for a child of the app, unless it is hidden and inherits no stream. */
function checkChildProcesses({ name, text }: SourceFile): string[] {
  if (!/^(broker|electron)\//.test(name) || WITHOUT_NEW_CONSOLE.test(name)) return []
  if (!/^import (?!type ).*'(node:child_process|cross-spawn)'$/m.test(text)) return []
  const code = withoutComments(text)
  return code.includes('windowsHide: true') && !code.includes(`'inherit'`)
    ? []
    : [`${name}: a child process opens a console window; pass windowsHide: true, and inherit no stream`]
}

/** Checks that every request handler has a schema with the same file name, and a row in the protocol reference. */
function checkHandlers({ files, exists, read }: RepositoryTree): string[] {
  const reference = exists('docs/reference/protocol.md') ? read('docs/reference/protocol.md') : ''
  return files
    .map(({ name }) => /^broker\/server\/handlers\/(\d\d)-([a-z-]+)[.]ts$/.exec(name))
    .filter((match) => match !== null)
    .flatMap(([, apiKey, apiName]) => [
      ...(exists(`broker/protocol/schema/${apiKey}-${apiName}.ts`)
        ? []
        : [`handlers/${apiKey}-${apiName}.ts: no schema of that name`]),
      ...(new RegExp(`\\|\\s*${Number(apiKey)}\\s*\\|`).test(reference)
        ? []
        : [`handlers/${apiKey}-${apiName}.ts: not in docs/reference/protocol.md`]),
    ])
}

/** Checks that every API module in `contract/` has a service with the same name. */
function checkContractServices({ files, exists, read }: RepositoryTree): string[] {
  if (!exists('contract/index.ts')) return []
  const moduleNames = [
    ...read('contract/index.ts').matchAll(/^import \{ (\w+) \} from '\.\/(?:app|kafka)\/([a-z-]+)\.ts'/gm),
  ].map((match) => match[2] ?? '')
  return moduleNames.flatMap((moduleName) =>
    files.some(
      ({ name }) =>
        name.startsWith(`electron/services/${moduleName}/`) || name.endsWith(`/${moduleName}-service.ts`),
    )
      ? []
      : [`the contract's module ${moduleName} has no electron/services/${moduleName}/`],
  )
}

function checkFolderSizes(files: readonly SourceFile[]): string[] {
  const countedFiles = files.filter(({ name }) => !/\/(generated\/|\d+-)/.test(name))
  return [...Map.groupBy(countedFiles, ({ name }) => path.posix.dirname(name))].flatMap(
    ([folder, { length }]) =>
      length > MAX_FOLDER_FILES
        ? [`${folder}: ${length} source files; add subfolders, the limit is ${MAX_FOLDER_FILES}`]
        : [],
  )
}

/** Checks that the ADRs are numbered without gaps. */
function checkAdrNumbers({ exists, read }: RepositoryTree): string[] {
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

/** Checks that each guide is short enough to show one job. */
function checkGuideLengths({ exists, read }: RepositoryTree): string[] {
  if (!exists('docs/guides')) return []
  return read('docs/guides')
    .split('\n')
    .flatMap((name) => {
      const wordCount = countWords(read(`docs/guides/${name}`))
      return wordCount > MAX_GUIDE_WORDS
        ? [
            `docs/guides/${name}: ${wordCount} words, the limit is ${MAX_GUIDE_WORDS}; leave out what Loupe says by itself, and move limits and formats to docs/reference`,
          ]
        : []
    })
}

/** Checks the total length of the pages for users, including the generated pages. */
function checkManualLength({ exists, read }: RepositoryTree): string[] {
  const pages = ['docs', 'docs/guides', 'docs/reference'].filter(exists).flatMap((folder) =>
    read(folder)
      .split('\n')
      .filter((name) => name.endsWith('.md'))
      .map((name) => `${folder}/${name}`),
  )
  const wordCount = ['README.md', 'CHANGELOG.md', ...pages]
    .filter(exists)
    .reduce((sum, name) => sum + countWords(read(name)), 0)
  return wordCount > MAX_MANUAL_WORDS
    ? [
        `the manual has ${wordCount} words, the limit is ${MAX_MANUAL_WORDS}; remove whole passages, or move rules for rare cases to docs/internals`,
      ]
    : []
}

function countWords(text: string): number {
  return text.trim().split(/\s+/).length
}

/** Checks that every path mentioned in ARCHITECTURE.md exists. */
function checkArchitecturePaths({ exists, read }: RepositoryTree): string[] {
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

/**
 * Returns a `RepositoryTree` for the files on disk. For a folder, `read` returns the names of its files, one per line.
 */
export function readRepositoryTree(root: string): RepositoryTree {
  const readPath = (name: string) => {
    const file = path.join(root, name)
    return fs.statSync(file).isDirectory() ? fs.readdirSync(file).join('\n') : fs.readFileSync(file, 'utf8')
  }
  return {
    files: listSourceFiles(root).map((name) => ({ name, text: readPath(name) })),
    exists: (name) => fs.existsSync(path.join(root, name)),
    read: readPath,
  }
}
