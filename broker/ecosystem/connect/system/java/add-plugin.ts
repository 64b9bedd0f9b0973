/** Adds a Java plugin. Only the app, commands and the library call it, never the thread that serves the REST API. */
import { createHash } from 'node:crypto'
import { createReadStream, existsSync } from 'node:fs'
import fs from 'node:fs/promises'
import path from 'node:path'
import { MIB } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { rename } from '../../../../system/index.ts'
import { readHostEnvironment } from '../host-environment.ts'
import { findJava } from './find-java.ts'
import { type JavaFolder, type JavaPlugin } from './java-folder.ts'
import { KAFKA_JARS, KAFKA_VERSION } from './kafka-jars.ts'
import { downloadJars, isCoordinates } from './maven.ts'

const MAX_PLUGINS = 200

interface AddOptions {
  /** A plugin that gets the jars in addition to its own. */
  readonly extending?: string | undefined
  /** The URL of a Maven repository, besides those of the user's Maven. */
  readonly repository?: string | undefined
  /** By default, a plugin replaces those that have one of its connectors. */
  readonly keepsOthers?: boolean
  readonly signal?: AbortSignal
  readonly onStep?: (text: string) => void
}

/** `source` is a zip, a jar, a folder or Maven coordinates. A failure leaves the plugins as they were. @throws ConnectError. */
export async function addJavaPlugin(
  folder: JavaFolder,
  source: string,
  options: AddOptions = {},
): Promise<JavaPlugin> {
  await findJava(folder.settings.javaHome, readHostEnvironment())
  folder.findKafkaJars()
  const others = folder.listPlugins()
  if (others.length >= MAX_PLUGINS)
    throw new ConnectError(`${folder.path} has ${MAX_PLUGINS} plugins, which is the limit.`)
  const base = options.extending === undefined ? undefined : folder.requirePlugin(options.extending)
  await fs.mkdir(folder.pathOf(''), { recursive: true })
  const workFolder = await fs.mkdtemp(path.join(folder.path, '.adding-'))
  try {
    const known =
      isCoordinates(source) && base === undefined ? others.find((each) => each.source === source) : undefined
    const plugin = known ?? (await preparePlugin(folder, source, { ...options, workFolder, base }))
    if (folder.missingBytes > 0) await addKafkaJars(folder, workFolder, options)
    options.signal?.throwIfAborted()
    if (known !== undefined) return known
    await publish(path.join(workFolder, 'plugin'), folder.pathOf(plugin.id))
    // The jars of a removed plugin can have stayed, without this file.
    if (!existsSync(folder.pathOf(plugin.id, 'plugin.json')))
      await fs.writeFile(folder.pathOf(plugin.id, 'plugin.json'), JSON.stringify(plugin))
    const connectors = plugin.classes.flatMap(({ name, type }) =>
      type === 'source' || type === 'sink' ? name : [],
    )
    for (const other of options.keepsOthers ? [] : others)
      if (
        other.id !== plugin.id &&
        ((other.source === plugin.source && connectors.length === 0) ||
          other.classes.some(({ name }) => connectors.includes(name)))
      )
        await folder.removePlugin(other)
    return plugin
  } finally {
    await fs.rm(workFolder, { recursive: true, force: true })
  }
}

async function preparePlugin(
  folder: JavaFolder,
  source: string,
  {
    workFolder,
    base,
    repository,
    signal,
    onStep,
  }: AddOptions & { workFolder: string; base: JavaPlugin | undefined },
): Promise<JavaPlugin> {
  const { collectJars, findPluginClasses } = await import('./read-archives.ts') // few runs need the zip library
  const name = isCoordinates(source) ? source : path.basename(path.resolve(source))
  const target = { folder: path.join(workFolder, 'plugin', 'lib'), signal }
  await fs.mkdir(target.folder, { recursive: true })
  if (base !== undefined) await collectJars(folder.pathOf(base.id, 'lib'), target)
  onStep?.(`${isCoordinates(source) ? 'Downloading' : 'Reading'} ${name}`)
  // A jar with a classifier, such as `all`, contains its dependencies.
  const hasDependencies = source.split(':').length === 3
  await collectJars(
    isCoordinates(source)
      ? await downloadJars([source], { workFolder, hasDependencies, repository, signal })
      : source,
    target,
  )
  const jars = (await fs.readdir(target.folder)).sort().map((jar) => path.join(target.folder, jar))
  const { classes, servicesJar } = await findPluginClasses(jars)
  if (classes.length === 0)
    throw new ConnectError(
      `${name} contains no connector, converter or transform. If it is a driver or a library, add it to the plugin that needs it.`,
    )
  const plugin = {
    version: 1,
    id: (await hashFiles(jars)).slice(0, 16),
    source: base?.source ?? name,
    classes,
  } as const
  await fs.writeFile(path.join(target.folder, 'loupe-services.jar'), servicesJar)
  await fs.writeFile(path.join(workFolder, 'plugin', 'plugin.json'), JSON.stringify(plugin), { flush: true })
  return plugin
}

async function addKafkaJars(
  folder: JavaFolder,
  workFolder: string,
  { signal, onStep }: AddOptions,
): Promise<void> {
  onStep?.(`Downloading Kafka Connect ${KAFKA_VERSION} (${Math.round(folder.missingBytes / MIB)} MiB)`)
  const downloads = await downloadJars(Object.keys(KAFKA_JARS), {
    workFolder,
    hasDependencies: false,
    signal,
  })
  const checkedFolder = await fs.mkdtemp(path.join(workFolder, 'kafka-'))
  for (const [coordinates, checksum] of Object.entries(KAFKA_JARS)) {
    const name = `${coordinates.replace(':', '.').replace(':', '-')}.jar`
    if ((await hashFiles([path.join(downloads, name)])) !== checksum)
      throw new ConnectError(
        `The download of ${coordinates} has another checksum than the published jar, so Loupe does not run it. Check your Maven mirror and ~/.m2.`,
      )
    await rename(path.join(downloads, name), path.join(checkedFolder, name))
  }
  await publish(checkedFolder, folder.findKafkaJars())
}

/** A target that exists has the same content. */
async function publish(prepared: string, target: string): Promise<void> {
  await rename(prepared, target).catch((error: unknown) => existsSync(target) || Promise.reject(error))
}

async function hashFiles(files: readonly string[]): Promise<string> {
  const hash = createHash('sha256')
  for (const file of files) for await (const chunk of createReadStream(file)) hash.update(chunk)
  return hash.digest('hex')
}
