/** Reads the plugins of a worker, and the settings of one. */
import { z } from 'zod'
import { advice, approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ConnectorConfig, ConnectorSetting } from '#contract/kafka/connect'
import type { ConnectClient } from '../../engines/cluster/index.ts'
import { listRemarks, readWorkerConverters, toCaveat, toFix } from './compare-with-java.ts'
import { type ConnectCall, prepareDraft } from './connect-call.ts'
import { hasOriginal, offerLocalhost, offerOriginal } from './find-offers.ts'
import { summarizeJava, withSummary } from './java-summary.ts'

const Plugins = z.array(z.object({ class: z.string(), type: z.string(), version: z.string().nullish() }))

const JavaPlugins = z.object({
  plugins: z.array(z.object({ classes: z.array(z.object({ name: z.string() })) })),
})

const Definition = z.object({
  name: z.string(),
  type: z.string(),
  required: z.boolean(),
  default_value: z.string().nullish(),
  importance: z.string().nullish(),
  display_name: z.string().nullish(),
  documentation: z.string().nullish(),
  group: z.string().nullish(),
})
const Value = z.object({
  recommended_values: z.array(z.string()),
  errors: z.array(z.string().nullable()),
  warnings: z.array(z.string()).optional(),
  harmless_warnings: z.array(z.string()).optional(),
  unsupported: z.object({ original_class: z.string().nullable() }).optional(),
  visible: z.boolean(),
})
const Validation = z.object({
  configs: z.array(z.object({ definition: Definition.nullable(), value: Value.nullable() })),
})

export async function listPlugins(rest: ConnectClient) {
  return (await rest.request(Plugins, { path: 'connector-plugins?connectorsOnly=false' }))
    .map(({ class: className, type, version }) => ({ className, type, version: version ?? '' }))
    .sort((a, b) => a.className.localeCompare(b.className))
}

/** Also offers the changes that a config from a tutorial often needs. */
export async function validateDraft(call: ConnectCall, draft: ConnectorConfig) {
  const { isBuiltIn } = call.rest.endpoint
  const isOnThisMachine =
    isBuiltIn ??
    (call.rest.endpoint.url.includes('//127.0.0.1:') && (await call.rest.describeWorker()).isLoupe)
  const [result, localhost, converters] = await Promise.all([
    validateConfig(call, draft),
    isOnThisMachine ? offerLocalhost(draft) : [],
    readWorkerConverters(call),
  ])
  const remarks = listRemarks(draft, converters, result.settings)
  // A Java worker lists only the settings that it declares.
  const unlisted = [...new Set(remarks.map(({ setting }) => setting))]
    .filter((name) => name in draft && !result.settings.some((each) => each.name === name))
    .map((name) => toSetting({ name, type: 'STRING', required: false }, null, String))
  const settings = [...result.settings, ...unlisted].map((setting) => {
    const own = remarks.filter((remark) => remark.setting === setting.name)
    return {
      ...setting,
      fix: own.flatMap((remark) => toFix(remark) ?? [])[0] ?? null,
      caveats: [
        ...setting.caveats.filter(({ message }) => !own.some((remark) => remark.message === message)),
        ...own.filter(({ level }) => level !== 'export' && level !== 'general').map(toCaveat),
      ],
    }
  })
  const [unsupported] = result.unsupported ?? []
  const original = unsupported?.original_class ?? undefined
  const summary = summarizeJava(draft, converters)
  const fixes = remarks.flatMap(
    (remark) => (remark.level === 'warning' && !summary?.messages.has(remark.message) && toFix(remark)) || [],
  )
  return {
    settings,
    problem: result.problem,
    caveats: withSummary(
      settings.flatMap(({ caveats }) => caveats),
      summary,
    ),
    offers: [
      ...localhost,
      ...(converters !== null && unsupported !== undefined && hasOriginal(draft)
        ? [offerOriginal(draft, { converters, ...(await readJavaFacts(call)) }, original)]
        : []),
      ...(summary?.fixes ?? []),
      // The settings of one converter share their fix.
      ...new Map(fixes.map((fix) => [JSON.stringify(fix.settings), fix])).values(),
    ],
  }
}

async function readJavaFacts({ rest, address }: ConnectCall) {
  const { plugins } = await rest.request(JavaPlugins, { path: 'loupe/java' })
  return {
    javaClasses: plugins.flatMap(({ classes }) => classes.map(({ name }) => name)),
    bootstrapServers: address.bootstrapServers.join(','),
  }
}

/** If the worker refuses to check the config, returns the definitions of the settings, so that a form still works. */
export async function validateConfig(call: ConnectCall, draft: ConnectorConfig) {
  const className = draft['connector.class']?.trim() ?? ''
  if (!/\w/.test(className)) return { settings: [], problem: 'The config has no connector.class.' }
  const path = `connector-plugins/${encodeURIComponent(className)}/config`
  let config = draft
  const hide = (text: string) => call.connect.hide(text, config)
  try {
    config = await prepareDraft(call, draft)
    const { configs } = await call.rest.request(Validation, {
      method: 'PUT',
      path: `${path}/validate`,
      body: config,
      isRepeatable: true,
    })
    const settings = configs.flatMap(({ definition, value }) =>
      definition ? toSetting(definition, value, hide) : [],
    )
    return {
      settings: [...new Map(settings.map((setting) => [setting.name, setting])).values()],
      problem: null,
      unsupported: configs.flatMap(({ value }) => value?.unsupported ?? []),
    }
  } catch (error) {
    if (!(error instanceof AppError) || ['not-connected', 'timeout'].includes(error.code)) throw error
    // The first error already names an unknown plugin.
    const definitions = await call.rest.request(z.array(Definition), { path }).catch(() => [])
    return { settings: definitions.map((each) => toSetting(each, null, hide)), problem: hide(error.message) }
  }
}

function toSetting(
  definition: z.output<typeof Definition>,
  value: z.output<typeof Value> | null,
  hide: (text: string) => string,
): ConnectorSetting {
  return {
    name: definition.name,
    label: definition.display_name || definition.name,
    type: definition.type,
    isRequired: definition.required,
    isImportant: definition.importance === 'HIGH',
    isVisible: value?.visible ?? true,
    defaultValue: definition.default_value ?? null,
    doc: definition.documentation?.replaceAll(/<\/?(code|p|br|ul|li|b|i|em|a)\b[^>]*>|``/g, '') ?? '',
    group: definition.group ?? null,
    choices: value?.recommended_values ?? [],
    errors: value?.errors.map((text) => hide(text ?? 'Invalid value.')) ?? [],
    caveats: (value?.warnings ?? []).map((text) =>
      value?.harmless_warnings?.includes(text) ? advice(text, 'ignored') : approximate('ignored', text),
    ),
    fix: null,
  }
}
