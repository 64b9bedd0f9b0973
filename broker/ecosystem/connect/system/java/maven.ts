/** Downloads jars with the user's Maven, which knows their mirror, proxy and logins, and resolves dependencies. */
import { execFile } from 'node:child_process'
import fs from 'node:fs/promises'
import path from 'node:path'
import { MIB, MINUTE_MS } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'

const COPY_GOAL = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies'
const DOWNLOAD_TIMEOUT_MS = 30 * MINUTE_MS
const MAX_OUTPUT_BYTES = 16 * MIB
const MAX_CAUSE_CHARACTERS = 500
/** The worker has these itself. A second Jackson would fail on the worker's modules, which it finds as services. */
const PROVIDED_GROUPS = ['org.apache.kafka', 'org.slf4j', 'com.fasterxml.jackson.core']

/** True for `GROUP:ARTIFACT:VERSION`, with an optional `:CLASSIFIER`. */
export function isCoordinates(text: string): boolean {
  return /^\w[\w.-]*(:\w[\w.+-]*){2,3}$/.test(text)
}

/** Returns the folder below `workFolder` that contains the jars. @throws ConnectError. */
export async function downloadJars(
  artifacts: readonly string[],
  {
    workFolder,
    hasDependencies,
    repository,
    signal,
  }: {
    workFolder: string
    hasDependencies: boolean
    repository?: string | undefined
    signal: AbortSignal | undefined
  },
): Promise<string> {
  const repositories = repository === undefined ? '' : toRepositories(repository)
  const exclusions = (hasDependencies ? PROVIDED_GROUPS : ['*']).map(
    (group) => `<exclusion><groupId>${group}</groupId><artifactId>*</artifactId></exclusion>`,
  )
  const dependencies = artifacts.map((coordinates) => {
    const [group, artifact, version, classifier = ''] = coordinates.split(':')
    return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>
      <classifier>${classifier}</classifier><exclusions>${exclusions.join('')}</exclusions></dependency>`
  })
  const cwd = await fs.mkdtemp(path.join(workFolder, 'maven-'))
  await fs.writeFile(
    path.join(cwd, 'pom.xml'),
    `<project><modelVersion>4.0.0</modelVersion><groupId>loupe</groupId><artifactId>download</artifactId><version>1</version>
      ${repositories}<dependencies>${dependencies.join('\n')}</dependencies></project>`,
  )
  const command = [
    'mvn',
    '--batch-mode',
    '--quiet',
    '--update-snapshots',
    '--strict-checksums',
    COPY_GOAL,
    '-DincludeScope=runtime',
    '-DoutputDirectory=jars',
    '-Dmdep.prependGroupId=true',
  ]
  const [file = '', ...args] = process.platform === 'win32' ? ['cmd', '/c', ...command] : command
  const options = {
    cwd,
    // An app that starts from the Dock does not get the PATH of a shell.
    env:
      process.platform === 'darwin'
        ? { ...process.env, PATH: `${process.env['PATH']}:/opt/homebrew/bin:/usr/local/bin` }
        : process.env,
    signal,
    timeout: DOWNLOAD_TIMEOUT_MS,
    maxBuffer: MAX_OUTPUT_BYTES,
    windowsHide: true,
  }
  return new Promise((resolve, reject) =>
    execFile(file, args, options, (cause, stdout, stderr) => {
      if (cause === null) return resolve(path.join(cwd, 'jars'))
      // Pattern cost: the first `[ERROR]` always matches, up to the end of its line.
      const reason =
        /\[ERROR\] (?:.{0,1000}loupe:download:jar:1: )?(.*?)(?: -> \[Help.*)?$/m.exec(stdout)?.[1] ??
        (stderr.trim() || cause.message)
      const message =
        cause.code === 'ENOENT'
          ? 'Loupe downloads jars with Maven, and mvn is not on the PATH. Install Maven, or add the plugin as a file and choose a Kafka folder.'
          : `The download has failed: ${reason.slice(0, MAX_CAUSE_CHARACTERS)}`
      reject(signal?.aborted ? signal.reason : new ConnectError(message, { cause }))
    }),
  )
}

/** Its id is its host, under which `settings.xml` can have a login. */
function toRepositories(text: string): string {
  const url = URL.parse(text)
  const isLocal =
    url?.protocol === 'file:' ||
    (url?.protocol === 'http:' && /^(localhost|127\.0\.0\.1)$/.test(url.hostname))
  if (url === null || !(isLocal || url.protocol === 'https:'))
    throw new ConnectError(
      'A Maven repository needs a URL that starts with https://, unless it is on this machine.',
    )
  if (url.username !== '' || url.password !== '')
    throw new ConnectError(`Put the login into ~/.m2/settings.xml, as a server with the id ${url.hostname}.`)
  // Maven would replace `${…}`.
  const escape = (part: string) =>
    part.replaceAll('{', '%7B').replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`)
  return `<repositories><repository><id>${escape(url.hostname) || 'folder'}</id><url>${escape(url.href)}</url></repository></repositories>`
}
