/** Resolves the class names in configs. */
import { ADD_PLUGIN_PHRASES, TRACE_PHRASES } from '../../model/index.ts'
import { ConfigError, UnsupportedError } from './errors.ts'
import type { Plugin, PluginsByType } from './plugin.ts'

/** The Connect API that Loupe follows. The suffix tells it from Java. */
export const CONNECT_VERSION = '4.1.1-loupe'

/** Finds a plugin by its full name or its short forms. @throws ConfigError for `setting`. */
export function findPlugin<Type extends Plugin['type']>(
  plugins: readonly Plugin[],
  {
    types,
    name,
    setting,
  }: { readonly types: readonly Type[]; readonly name: string; readonly setting: string },
): PluginsByType[Type] {
  const wantedTypes: readonly string[] = types
  const candidates = plugins.filter((plugin): plugin is PluginsByType[Type] =>
    wantedTypes.includes(plugin.type),
  )
  const shortName = (plugin: Plugin) => plugin.name.slice(plugin.name.lastIndexOf('.') + 1)
  const wanted = name.trim()
  const exact = candidates.filter((plugin) => plugin.name === wanted)
  const [match, otherMatch] =
    exact.length > 0 ? exact : candidates.filter((plugin) => isNamed(plugin, wanted))
  if (match === undefined) {
    const names = [...new Set(candidates.map(shortName))].join(', ')
    const use = /converter|transform|predicate/.test(setting) ? ', for a connector that runs in Java' : ''
    throw new UnsupportedError(
      setting,
      `${TRACE_PHRASES.noPlugin} "${wanted}".${ADD_PLUGIN_PHRASES.builtIn}${use}: see "loupe connectors add-plugin". Built in: ${names}.`,
    )
  }
  if (otherMatch !== undefined)
    throw new ConfigError(
      setting,
      `"${wanted}" can mean ${match.name} or ${otherMatch.name}. Use the full name.`,
    )
  return match
}

/** True if a config can name the plugin with this text. */
export function isNamed(
  { name, needsFullName }: Pick<Plugin, 'name' | 'needsFullName'>,
  text: string,
): boolean {
  const wanted = text.trim()
  const shortName = name.slice(name.lastIndexOf('.') + 1)
  return (
    name === wanted ||
    (!needsFullName && [wanted, `${wanted}Connector`, `${wanted}Converter`].includes(shortName))
  )
}
