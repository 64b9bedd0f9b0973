/**
 * Keeps the secrets of the app from other accounts of the machine. Those can reach the REST API, and on a cluster
 * without security also the topic of the configs. So a request needs the token of the app, and a stored config must be
 * exactly the one that the app saved. The options of the worker contain none of these secrets.
 */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { ConnectError } from '../../../data/serde/index.ts'
import { HttpError, type HttpRequest, replaceFileSync } from '../../../system/index.ts'
import type { Config } from '../settings.ts'
import { APP_TOKEN_HEADER, type WorkerOptions } from '../worker-options.ts'
import { listStoredSecrets } from './config-providers.ts'
import { hasRunConnectors } from './marker-file.ts'

const MAX_SECRETS = 1_000

const ApprovalFile = z.object({ version: z.literal(1), hashes: z.array(z.tuple([z.string(), z.string()])) })

interface StoredConfigs {
  connectorNames(): readonly string[]
  configOf(name: string): Config | undefined
}

/** Decides which secrets a config may use. */
export class AppSecrets {
  /** The options for every caller. */
  readonly options: WorkerOptions
  readonly #values: Record<string, string> = {}
  readonly #openValues: Record<string, string> = {}
  readonly #tokenHash: string | null
  readonly #file: string | null
  readonly #stored: StoredConfigs
  #hashByConnector: Map<string, string> | null = null

  constructor({ appToken, secrets, ...options }: WorkerOptions, stored: StoredConfigs) {
    Object.assign(appToken === undefined ? this.#openValues : this.#values, secrets)
    this.options = { ...options, secrets: this.#openValues }
    this.#tokenHash = appToken === undefined ? null : hash(appToken)
    this.#file =
      options.markerFile === undefined
        ? null
        : path.join(path.dirname(options.markerFile), 'connect-approvals.json')
    this.#stored = stored
    if (appToken !== undefined && !hasRunConnectors(options.markerFile)) this.#store(new Map())
  }

  /** Adds values for `${loupe:NAME}`. @throws HttpError. */
  add(request: HttpRequest, values: Config): void {
    const target = this.#isFromApp(request) ? this.#values : this.#openValues
    if (Object.keys({ ...target, ...values }).length > MAX_SECRETS)
      throw new HttpError(400, `A worker keeps at most ${MAX_SECRETS} secrets.`)
    Object.assign(target, values)
  }

  /** Returns the options with which a request may use or change a config. @throws HttpError 403. */
  authorize(request: HttpRequest, config: Config): WorkerOptions {
    if (!this.#isUsedBy(config)) return this.options
    if (this.#isFromApp(request)) return this.#unlock()
    throw new HttpError(
      403,
      'This connector uses a password of the Loupe app. Change it on the page Connect of the app, or with `loupe connectors`.',
    )
  }

  /** Returns the options for a config from the topic. @throws ConnectError if the app has not saved it. */
  optionsOf(config: Config): WorkerOptions {
    if (!this.#isUsedBy(config)) return this.options
    if (this.#load().get(config['name'] ?? '') === hashConfig(config)) return this.#unlock()
    throw new ConnectError(
      `The config ${this.options.token === undefined ? 'refers to a password of' : 'would run in'} the Loupe app, but the app has not saved it. Check the config, and save it in the app.`,
    )
  }

  /** Approves an authorized config, unless `save` fails. Null withdraws the approval. */
  async approve(name: string, config: Config | null, save: () => Promise<void>): Promise<void> {
    if (this.#tokenHash === null) return save()
    const previous = this.#load()
    const next = new Map(previous)
    if (config !== null && this.#isUsedBy(config)) next.set(name, hashConfig(config))
    else if (!next.delete(name)) return save()
    this.#store(next)
    await save().catch((error: unknown) => {
      this.#store(previous)
      throw error
    })
  }

  #unlock(): WorkerOptions {
    return { ...this.options, secrets: { ...this.#openValues, ...this.#values } }
  }

  /** Hashes are compared, so that the time of the comparison says nothing about the token. */
  #isFromApp({ headers }: HttpRequest): boolean {
    return hash(String(headers[APP_TOKEN_HEADER])) === this.#tokenHash
  }

  #isUsedBy(config: Config): boolean {
    // A worker with a token serves a shared cluster, where a colleague could write a config into its topic.
    if (this.options.token !== undefined) return true
    return listStoredSecrets(config).some((name) => Object.hasOwn(this.#values, name))
  }

  /** Earlier releases wrote no file, so their connectors are approved once, as they are. */
  #load(): Map<string, string> {
    if (this.#hashByConnector !== null) return this.#hashByConnector
    if (this.#file === null || !fs.existsSync(this.#file))
      return this.#store(
        new Map(
          this.#stored.connectorNames().map((name) => [name, hashConfig(this.#stored.configOf(name) ?? {})]),
        ),
      )
    const text = fs.readFileSync(this.#file, 'utf8')
    try {
      this.#hashByConnector = new Map(ApprovalFile.parse(JSON.parse(text)).hashes)
    } catch {
      this.#hashByConnector = new Map() // a damaged file approves nothing, and each connector says what to do
    }
    return this.#hashByConnector
  }

  #store(hashes: Map<string, string>): Map<string, string> {
    if (this.#file !== null) replaceFileSync(this.#file, JSON.stringify({ version: 1, hashes: [...hashes] }))
    this.#hashByConnector = hashes
    return hashes
  }
}

function hashConfig(config: Config): string {
  return hash(
    JSON.stringify(
      Object.keys(config)
        .sort()
        .map((name) => [name, config[name]]),
    ),
  )
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex')
}
