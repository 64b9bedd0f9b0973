/** The Java classes that a worker can run, and which configs need them. It starts no JVM. */
import { ADD_PLUGIN_PHRASES } from '../../../model/index.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import { ConfigError } from '../errors.ts'
import { isNamed } from '../find-plugin.ts'
import { type Config } from '../settings.ts'
import { type JavaClass, JavaFolder, type JavaPlugin } from '../system/java/java-folder.ts'
import { type WorkerOptions } from '../worker-options.ts'

/** Reads the folder at each call, so that an added plugin needs no restart. */
export class JavaCatalog {
  readonly folder: JavaFolder | null
  readonly #pluginIds: readonly string[] | undefined

  constructor({ java, javaPluginIds }: WorkerOptions) {
    this.folder = java?.folder === undefined ? null : new JavaFolder(java.folder, java)
    this.#pluginIds = javaPluginIds
  }

  get plugins(): JavaPlugin[] {
    return this.folder?.listPlugins().filter(({ id }) => this.#pluginIds?.includes(id) ?? true) ?? []
  }

  /** Changes when a running JVM is out of date. */
  get signature(): string {
    return JSON.stringify([this.plugins.map(({ id }) => id), this.folder?.settings])
  }

  get classes(): (JavaClass & { readonly plugin: JavaPlugin })[] {
    return this.plugins.flatMap((plugin) => plugin.classes.map((each) => ({ ...each, plugin })))
  }

  findClass(name = '') {
    return this.classes.find((each) => isNamed(each, name))
  }

  /** A class that is also built in runs in Java only if the config says so. */
  isNeededBy({ 'connector.class': name = '', 'loupe.runtime': runtime }: Config): boolean {
    if (runtime?.trim().toLowerCase() === 'java') return true
    return !BUILT_IN_PLUGINS.some((plugin) => isNamed(plugin, name)) && this.findClass(name) !== undefined
  }

  /** @throws ConfigError. */
  requireClass(name = '') {
    const found = this.findClass(name)
    if (found !== undefined) return found
    throw new ConfigError(
      'connector.class',
      `No Java plugin has the class ${name}.${ADD_PLUGIN_PHRASES.java} New connector, or with "loupe connectors add-plugin".`,
    )
  }

  /** Both parts are undefined until a JVM has loaded the plugin. */
  readFindings(className: string | undefined) {
    const { name, plugin } = this.requireClass(className)
    const findings = this.folder?.readFindings(plugin.id)
    return { problem: findings?.problems[name], definitions: findings?.definitions[name] }
  }
}
