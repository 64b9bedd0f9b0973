/** Finds the settings of a config that should hide data, and cannot. */
import { splitList } from '../settings.ts'
import type { ConfigStep, ConfigView, Remark } from './config-view.ts'

const HIDING_NAME = /mask|exclu|inclu|blacklist|whitelist|truncate\.|redact/i
/** Settings that a worker passes on, and two of Debezium's that hide nothing. */
const OTHER_NAME =
  /^(transforms|predicates|\w+\.(converter|override)|topic\.creation|errors|include|message\.prefix)\./
const HIDING_CLASS = /MaskField|ReplaceField|DropHeaders|Drop\$|Filter/
/** After these, a record of change capture is still a change event. */
const KEEPS_EVENT = /Router$|^(Filter|InsertHeader|DropHeaders|MaskField|ReplaceField|InsertField)|\$Key$/
const EVENT_PARTS = /^(before|after|source|transaction|op|ts_[mun]s)$/

/** Returns one remark for each such setting. */
export function findIdleHiding({ config, steps }: ConfigView): Remark[] {
  const aliases = splitList(config['transforms'])
  const unlisted = Object.entries(config).flatMap(([setting, className]) => {
    const [, alias] = /^transforms\.(.+)\.type$/.exec(setting) ?? []
    if (
      alias === undefined ||
      alias.includes('.') ||
      aliases.includes(alias) ||
      !HIDING_CLASS.test(className)
    )
      return []
    const message = `The transform ${alias} hides nothing, because the setting transforms does not list it.`
    return { setting, message, fix: { transforms: [...aliases, alias].join(',') } }
  })
  const overridden = steps.flatMap(({ plugin, own }) =>
    (plugin?.config ?? []).flatMap(({ name, formerName: setting = '' }) =>
      setting.endsWith('blacklist') && own[setting] && own[name]
        ? {
            setting,
            message: `${setting} hides nothing, because ${name} overrides it.`,
            fix: { [setting]: '', [name]: `${own[name]},${own[setting]}` },
          }
        : [],
    ),
  )
  return [...unlisted, ...overridden, ...steps.flatMap(findUnknownSettings)]
}

/** Finds a transform that looks for a column at the top level of a change event. A running task reports it by itself. */
export function findMasksOnEvents({ connector, steps }: ConfigView): Remark[] {
  if (!/^io\.debezium\..*(?<!Sink)Connector$/.test(connector.plugin?.name ?? '')) return []
  const transforms = steps.filter(({ prefix }) => prefix.startsWith('transforms.'))
  const end = transforms.findIndex(
    ({ shortName }) => !KEEPS_EVENT.test(shortName) || shortName === 'EventRouter',
  )
  return transforms.slice(0, end < 0 ? undefined : end).flatMap(({ shortName, own, prefix }) =>
    (/^(Mask|Replace)Field\$Value$/.test(shortName) ? ['fields', 'exclude', 'blacklist'] : []).flatMap(
      (name) => {
        const columns = splitList(own[name]).filter((field) => !EVENT_PARTS.test(field))
        if (columns.length === 0) return []
        return {
          setting: prefix + name,
          message: `${prefix}${name} does not hide ${columns.join(', ')}, because a change event has its columns inside before and after. Put ExtractNewRecordState first, or use column.exclude.list or column.mask.with.8.chars.`,
        }
      },
    ),
  )
}

function findUnknownSettings({ plugin, own, prefix, shortName }: ConfigStep): Remark[] {
  // A mirror passes many settings on, and a plugin that is not built in has no known settings.
  if (plugin === undefined || plugin.type === 'converter' || shortName.startsWith('Mirror')) return []
  const isKnown = (name: string) =>
    plugin.config.some((each) => each.name === name || each.formerName === name) ||
    ('clientSettings' in plugin && plugin.clientSettings?.test(name) === true) ||
    (prefix === '' ? OTHER_NAME.test(name) : ['type', 'predicate', 'negate', 'plugin.version'].includes(name))
  const hides = (name: string) => HIDING_NAME.test(name) || /^(Mask|Replace)Field/.test(shortName)
  return Object.keys(own)
    .filter((name) => !isKnown(name) && hides(name))
    .map((name) => ({
      setting: prefix + name,
      message: `${prefix}${name} hides nothing, because ${shortName} has no such setting in Loupe.`,
    }))
}
