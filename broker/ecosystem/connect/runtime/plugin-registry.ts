/** The plugins that a worker knows: the built-in ones, and descriptions of those in the plugin folder. */
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import type { Plugin } from '../plugin.ts'
import type { Config } from '../settings.ts'
import { listPluginFiles } from '../system/user-plugins.ts'
import { listPluginUses } from '../tasks/pipeline.ts'
import type { PluginDescription } from '../tasks/task-messages.ts'
import { type JobRunner, superviseJob } from './supervise-job.ts'

interface PluginFile {
  readonly changedAtMs: number
  /** The description, or the reason why the file is no plugin. */
  readonly content: Promise<PluginDescription | string>
}

/** The plugins at one point in time. */
export interface PluginSet {
  readonly plugins: readonly Plugin[]
  /** One sentence for each file that cannot be loaded. */
  readonly problems: readonly string[]
  /** Returns the modules of the user's plugins that a config names. */
  filesOf(config: Config): string[]
}

/** Finds new and changed files at each call, so a user needs no restart. */
export class PluginRegistry {
  readonly #folder: string | undefined
  readonly #runner: JobRunner
  #files = new Map<string, PluginFile>()

  constructor(folder: string | undefined, runner: JobRunner) {
    this.#folder = folder
    this.#runner = runner
  }

  async load(): Promise<PluginSet> {
    const entries: { readonly file: string; readonly content: PluginDescription | string }[] = []
    const files = new Map<string, PluginFile>()
    for (const { file, changedAtMs } of listPluginFiles(this.#folder)) {
      const known = this.#files.get(file)
      const current =
        known?.changedAtMs === changedAtMs ? known : { changedAtMs, content: this.#describe(file) }
      for (const map of [files, this.#files]) map.set(file, current)
      entries.push({ file, content: await current.content })
    }
    this.#files = files
    const described = entries.flatMap(({ file, content }) =>
      typeof content === 'string' ? [] : { file, ...content },
    )
    return {
      plugins: [...BUILT_IN_PLUGINS, ...described.map(toPlaceholder)],
      problems: entries.flatMap(({ content }) => (typeof content === 'string' ? content : [])),
      filesOf: (config) => {
        const names = ['connector.class', ...listPluginUses(config).map(({ setting }) => setting)].map(
          (setting) => config[setting]?.trim(),
        )
        const isNamed = (name: string) =>
          names.some(
            (used) =>
              used &&
              (name === used ||
                ['', 'Connector', 'Converter'].some((suffix) => `.${name}`.endsWith(`.${used}${suffix}`))),
          )
        return described.filter(({ name }) => isNamed(name)).map(({ file }) => file)
      },
    }
  }

  async #describe(file: string): Promise<PluginDescription | string> {
    const { failure, result } = await superviseJob({ type: 'describe', file }, this.#runner).outcome
    // The cast is safe, because this is the result of a `describe` job.
    return failure === null
      ? (result as PluginDescription)
      : `${failure.message.includes(file) ? '' : `${file}: `}${failure.message}`
  }
}

/** Returns a plugin that can be listed and validated. The real one runs only in the process of a job. */
function toPlaceholder(description: PluginDescription): Plugin {
  // The cast is safe, because the worker calls only `create`, and discards its result.
  return { ...description, create: () => null } as unknown as Plugin
}
