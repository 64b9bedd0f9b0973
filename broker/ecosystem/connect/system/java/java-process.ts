/**
 * One run of Kafka's standalone worker. It keeps configs only in memory, so passwords reach no topic and no file. Its
 * REST API accepts only a client certificate that was made for this run.
 */

import { spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { TRACE_PHRASES } from '../../../../model/index.ts'
import { createAuthority, createCertificate, toKeyStore, toTrustStore } from '../../../../security/index.ts'
import type { HttpEndpoint } from '../../../../system/index.ts'
import { type Config } from '../../settings.ts'

const DEFAULT_HEAP_MB = 1_024
/** Longer than any start. */
const MAX_KEY_AGE_MS = 600_000
/** The folder of the stores is private, and is deleted after the start. */
const STORE_PASSWORD = 'loupe-worker'
/**
 * Removes the folder with the key (`$0`) and kills the process group when its input closes, so neither outlasts a killed
 * Loupe. On Windows, Node puts its children into a job that ends them, and the next start removes the folder.
 */
const WATCHDOG = 'exec 3<&0; (read _ <&3; rm -rf "$0"; kill -9 0) >/dev/null 2>&1 & exec "$@" </dev/null'

const LOGGERS = {
  'org.apache.kafka': 'WARN',
  'org.eclipse.jetty': 'WARN',
  'org.apache.kafka.connect.runtime.rest.RestServer': 'INFO',
  'org.apache.kafka.connect.runtime.Connect': 'INFO',
}
const LOG_CONFIG = `<Configuration shutdownHook="disable"><Appenders><Console name="out">
  <PatternLayout charset="UTF-8" alwaysWriteExceptions="false" pattern="%p %X{connector.context}%encode{%m %ex}{CRLF}%n"/></Console></Appenders>
  <Loggers>${Object.entries(LOGGERS)
    .map(([name, level]) => `<Logger name="${name}" level="${level}"/>`)
    .join('')}
  <Root level="INFO"><AppenderRef ref="out"/></Root></Loggers></Configuration>`

interface ProcessOptions {
  readonly javaFile: string
  readonly kafkaJars: string
  readonly heapMb: number | undefined
  readonly cwd: string
  readonly env: Config
  readonly properties: Config
  readonly nowMs: number
  /** Gets each entry of the log, without the frames of its stack trace. */
  readonly onLog: (text: string) => void
}

/** The result of `startJavaProcess`. */
export type JavaProcess = ReturnType<typeof startJavaProcess>

/** `whenReady` resolves with null if the process ends first, and `whenExited` with a sentence about the cause. */
export function startJavaProcess({
  javaFile,
  kafkaJars,
  heapMb = DEFAULT_HEAP_MB,
  cwd,
  env,
  onLog,
  ...options
}: ProcessOptions) {
  removeOldKeys(options.nowMs)
  const { folder, tls, logFile, propertiesFile } = writeStartFiles(options)
  const args = [
    `-Xmx${heapMb}m`,
    '-Xms32m',
    '-XX:+UseSerialGC',
    '-XX:+ExitOnOutOfMemoryError',
    '-Djava.awt.headless=true',
    '-Dfile.encoding=UTF-8',
    `-Dlog4j2.configurationFile=${logFile}`,
    '-cp',
    path.join(kafkaJars, '*'),
    'org.apache.kafka.connect.cli.ConnectStandalone',
    propertiesFile,
  ]
  const child =
    process.platform === 'win32'
      ? spawn(javaFile, args, { cwd, env, windowsHide: true })
      : spawn('/bin/sh', ['-c', WATCHDOG, folder, javaFile, ...args], { cwd, env, detached: true })
  let cause = ''
  const whenExited = new Promise<string>((resolve) => {
    child.on('error', (error) => resolve(`The Java worker cannot start: ${error.message}`))
    child.on('close', (code, signal) =>
      resolve(
        cause.includes('OutOfMemoryError')
          ? `${TRACE_PHRASES.javaOutOfMemory} its ${heapMb} MiB of memory.`
          : `The Java worker ended with ${signal ?? `code ${code}`}${cause === '' ? '.' : `: ${cause}`}`,
      ),
    )
  })
  const whenReady = new Promise<HttpEndpoint | null>((resolve) => {
    let url = ''
    const readLine = (line: string) => {
      const text = line
        .replace(/(\\r)?\\n/g, '\n')
        .replace(/\n[ \t]+(at |\.\.\. \d).*/g, '')
        .trim()
      if (text === '' || text.startsWith('INFO 127.0.0.1 ')) return // the log of Loupe's own requests
      url ||= /REST server listening at (https:\/\/[\d.:]+)/.exec(text)?.[1] ?? ''
      if (text === 'INFO Kafka Connect started') resolve({ url, authorization: null, tls })
      if (/^(Terminating due|Error|Exception in|ERROR (Stopping|Failed to start))/.test(text))
        cause = text.slice(text.lastIndexOf('\n') + 1)
      onLog(text)
    }
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', readLine)
    void whenExited.then(() => resolve(null))
  }).finally(() => fs.rmSync(folder, { recursive: true, force: true }))
  return {
    pid: child.pid ?? 0,
    heapMb,
    whenReady,
    whenExited,
    kill: (signal: 'SIGTERM' | 'SIGKILL') => void child.kill(signal),
  }
}

/** Returns a private folder for a worker without a data directory. */
export function createScratchFolder(): { readonly path: string; remove(): void } {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-java-state-'))
  return { path: folder, remove: () => fs.rmSync(folder, { recursive: true, force: true }) }
}

function removeOldKeys(nowMs: number): void {
  for (const name of fs.readdirSync(os.tmpdir()).filter((each) => /^loupe-java-\w{6}$/.test(each))) {
    const folder = path.join(os.tmpdir(), name)
    try {
      if (nowMs - fs.statSync(path.join(folder, 'key.p12')).mtimeMs > MAX_KEY_AGE_MS)
        fs.rmSync(folder, { recursive: true })
    } catch {
      // It has no key, or belongs to another user.
    }
  }
}

function writeStartFiles({ properties, nowMs }: Pick<ProcessOptions, 'properties' | 'nowMs'>) {
  const authority = createAuthority('Loupe Java worker', nowMs)
  const identity = createCertificate(authority, { commonName: 'loupe', hosts: ['127.0.0.1'], nowMs })
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-java-'))
  const write = (name: string, content: string | Buffer) => {
    fs.writeFileSync(path.join(folder, name), content, { mode: 0o600 })
    return path.join(folder, name)
  }
  const ssl = {
    'client.auth': 'required',
    'keystore.type': 'PKCS12',
    'keystore.location': write('key.p12', toKeyStore(identity, authority.certificate, STORE_PASSWORD)),
    'keystore.password': STORE_PASSWORD,
    'truststore.type': 'PKCS12',
    'truststore.location': write('trust.p12', toTrustStore(authority.certificate, STORE_PASSWORD)),
    'truststore.password': STORE_PASSWORD,
  }
  const entries = [
    ...Object.entries({ ...properties, listeners: 'https://127.0.0.1:0' }),
    ...Object.entries(ssl).map(([name, value]) => [`listeners.https.ssl.${name}`, value]),
  ]
  const escape = (text: string) =>
    text.replace(/[^\w./-]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`)
  return {
    folder,
    tls: { pem: identity.key + identity.certificate, trustedCertificates: authority.certificate },
    logFile: write('log4j2.xml', LOG_CONFIG),
    propertiesFile: write(
      'worker.properties',
      entries.map((entry) => entry.map(escape).join('=')).join('\n'),
    ),
  }
}
