/**
 * The folder with the Java plugins and Kafka's jars. Each of them appears by one rename, and its jars never change, so
 * the app, commands and workers can share the folder.
 */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { ConnectError } from '../../../../data/serde/index.ts'
import { replaceFileSync } from '../../../../system/index.ts'
import { KAFKA_JARS_BYTES, KAFKA_VERSION } from './kafka-jars.ts'

const JavaClass = z.object({
  name: z.string(),
  type: z.enum(['source', 'sink', 'converter', 'transformation', 'predicate']),
})
/** A class that configs can name. */
export type JavaClass = z.infer<typeof JavaClass>

const Manifest = z.object({ version: z.literal(1), source: z.string(), classes: z.array(JavaClass) })
/** `source` is the name of its file, or its coordinates. */
export type JavaPlugin = z.infer<typeof Manifest> & { readonly id: string }

const Findings = z.object({
  version: z.literal(1),
  /** By class: why Java cannot load it. */
  problems: z.record(z.string(), z.string()),
  /** By class: the settings, as the REST API defines them. */
  definitions: z.record(z.string(), z.array(z.looseObject({ name: z.string(), type: z.string() }))),
})
/** What a worker has learned about a plugin. It is kept, so that a list of connectors needs no JVM. */
export type PluginFindings = z.infer<typeof Findings>

const JavaSettings = z.object({
  javaHome: z.string().optional(),
  kafkaHome: z.string().optional(),
  heapMb: z.number().optional(),
})
/** See `JavaOptions`. */
export type JavaSettings = z.infer<typeof JavaSettings>

/** Reading creates nothing. */
export class JavaFolder {
  readonly path: string
  readonly #overrides: JavaSettings

  constructor(folder: string, overrides: JavaSettings = {}) {
    this.path = path.resolve(folder)
    this.#overrides = overrides
  }

  get settings(): JavaSettings {
    const stored = readJson(JavaSettings, path.join(this.path, 'settings.json'))
    const {
      javaHome = stored?.javaHome,
      kafkaHome = stored?.kafkaHome,
      heapMb = stored?.heapMb,
    } = this.#overrides
    return { javaHome, kafkaHome, heapMb }
  }

  /** Also stores the overrides. */
  saveSettings(): void {
    fs.mkdirSync(this.path, { recursive: true })
    replaceFileSync(path.join(this.path, 'settings.json'), JSON.stringify({ version: 1, ...this.settings }))
  }

  /** @throws ConnectError if the user's Kafka folder is none. */
  findKafkaJars(): string {
    const { kafkaHome } = this.settings
    if (!kafkaHome) return path.join(this.path, `kafka-${KAFKA_VERSION}`)
    const folder = [path.resolve(kafkaHome, 'libs'), path.resolve(kafkaHome)].find((each) =>
      listNames(each).some((name) => /connect-runtime-([4-9]|\d\d)\./.test(name)),
    )
    if (folder === undefined)
      throw new ConnectError(
        `${kafkaHome} is not a folder of Apache Kafka 4.0 or later: it lacks libs/connect-runtime.`,
      )
    return folder
  }

  /** The size of Kafka's jars, or 0 if they need no download. */
  get missingBytes(): number {
    return this.settings.kafkaHome || fs.existsSync(this.findKafkaJars()) ? 0 : KAFKA_JARS_BYTES
  }

  pathOf(id: string, ...parts: string[]): string {
    return path.join(this.path, 'plugins', id, ...parts)
  }

  listPlugins(): JavaPlugin[] {
    return listNames(this.pathOf('')).flatMap((id) => {
      const manifest = readJson(Manifest, this.pathOf(id, 'plugin.json'))
      return manifest === undefined ? [] : { ...manifest, id }
    })
  }

  /** Takes an id, a source or a class. @throws ConnectError. */
  requirePlugin(name: string): JavaPlugin {
    const plugins = this.listPlugins()
    const plugin = plugins.find(({ id, source, classes }) =>
      [id, source, ...classes.map((each) => each.name)].includes(name),
    )
    if (plugin !== undefined) return plugin
    throw new ConnectError(
      `There is no Java plugin ${name}. Added: ${plugins.map(({ source }) => source).join(', ') || 'none'}.`,
    )
  }

  async removePlugin({ id }: JavaPlugin): Promise<void> {
    await fs.promises.rm(this.pathOf(id, 'plugin.json'))
    await fs.promises.rm(this.pathOf(id), { recursive: true }).catch(() => null) // Windows keeps the jars of a running worker
  }

  readFindings(id: string): PluginFindings | undefined {
    return readJson(Findings, this.pathOf(id, 'findings.json'))
  }

  saveFindings(id: string, findings: PluginFindings): void {
    if (fs.existsSync(this.pathOf(id)))
      replaceFileSync(this.pathOf(id, 'findings.json'), JSON.stringify(findings))
  }
}

function listNames(folder: string): string[] {
  return fs.existsSync(folder) && fs.statSync(folder).isDirectory() ? fs.readdirSync(folder).sort() : []
}

function readJson<Value>(schema: z.ZodType<Value>, file: string): Value | undefined {
  try {
    return schema.parse(JSON.parse(fs.readFileSync(file, 'utf8')))
  } catch {
    return undefined // a connector that needs the file names its missing plugin
  }
}
