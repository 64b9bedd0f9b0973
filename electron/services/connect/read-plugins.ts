/** Reads the plugins of a worker, and the settings of one. */
import { z } from 'zod'
import type { ConnectorConfig, ConnectorSetting } from '#contract/connect'
import { AppError } from '#contract/errors'
import type { ConnectClient } from '../shared/connect/connect-client.ts'
import { type ConnectCall, prepareDraft } from './connect-call.ts'
import { offerLocalhost, offerOriginal } from './find-offers.ts'

const Plugins = z.array(z.object({ class: z.string(), type: z.string(), version: z.string().nullish() }))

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
  const [result, offers] = await Promise.all([
    validateConfig(call, draft),
    isOnThisMachine ? offerLocalhost(draft) : [],
  ])
  return {
    ...result,
    offers: [
      ...offers,
      ...offerOriginal(
        draft,
        result.settings.flatMap(({ errors }) => errors),
      ),
    ],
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
    })
    const settings = configs.flatMap(({ definition, value }) =>
      definition ? toSetting(definition, value, hide) : [],
    )
    return {
      settings: [...new Map(settings.map((setting) => [setting.name, setting])).values()],
      problem: null,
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
    warnings: value?.warnings ?? [],
  }
}
