/**
 * Previews a config. A Java worker has no preview, so the built-in runtime simulates the converters and transforms of
 * its sinks, on records from the real topics.
 */

import { z } from 'zod'
import { describeError } from '#broker/base'
import { MASK } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import { JavaRegex } from '#broker/data/serde'
import { splitList } from '#broker/ecosystem/connect/index'
import { ONLY_IN_JAVA, TRANSFORM_LABEL } from '#broker/model'
import { TimeLimiter } from '#broker/system'
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import {
  type ConfigFix,
  type ConnectorConfig,
  type ConnectorFailure,
  type ConnectorPreview,
  PreviewStep,
} from '#contract/kafka/connect'
import { type ConnectClient, readStartAndEndOffsets, withFollowers } from '../../engines/cluster/index.ts'
import { openRegistry } from '../../engines/decode/index.ts'
import { type ConnectCall, prepareDraft } from './connect-call.ts'
import { listPlugins } from './read-plugins.ts'
import { type ConverterChoice, fitsNumberConverter, suggestConverter } from './suggest-converters.ts'

const SAMPLE_RECORDS = 20
const MAX_SAMPLE_PARTITIONS = 200
const MAX_SAMPLE_BYTES = 512 * 1_024
const MAX_POLLS = 10
const POLL_WAIT_MS = 500

/** The sink of a preview is never opened, so any sink can stand in for one whose settings are not complete. */
const STAND_IN = { 'connector.class': 'FileStreamSink', file: 'preview' }
const PIPELINE_SETTING = /^(transforms|predicates|topics|(key|value|header)\.converter)(\.|$)/

type Sample = Awaited<ReturnType<typeof readSamples>>[number]

/** `openBuiltIn` throws if the local cluster is not running. */
export async function previewConnector(
  call: ConnectCall,
  {
    config,
    openBuiltIn,
    including = null,
  }: {
    /** A record to preview besides the newest ones. */
    readonly including?: ConnectorFailure['record']
    readonly config: ConnectorConfig
    readonly openBuiltIn: () => ConnectClient
  },
): Promise<ConnectorPreview> {
  const { isLoupe } = await call.rest.describeWorker()
  const isSink = Boolean(config['topics'] || config['topics.regex'])
  if (!isSink && /sink/i.test(config['connector.class'] ?? ''))
    return { records: [], caveats: [], suggestion: null, note: 'Enter the topics to see their records.' }
  if (!isSink && !isLoupe)
    return {
      records: [],
      caveats: [],
      suggestion: null,
      note: 'Not simulated: only the Java worker can run this source.',
    }
  const newest = isSink ? await readSamples(call, config) : []
  const isIncluded = newest.some(
    ({ topic, partition, offset }) =>
      topic === including?.topic && partition === including.partition && offset === including.offset,
  )
  const extra = including === null || isIncluded ? [] : (await readFrom(call, [including])).slice(0, 1)
  const samples = [...extra, ...newest].slice(0, SAMPLE_RECORDS)
  const choices = await suggestConverters(call, config, samples)
  const suggestion = toSuggestion(config, choices)
  if (isSink && samples.length === 0)
    return { records: [], caveats: [], suggestion, note: 'The topics have no records to preview.' }
  const toDraft = (values: ConnectorConfig): ConnectorConfig => {
    const pipeline = Object.fromEntries(
      Object.entries(values).filter(([name]) => PIPELINE_SETTING.test(name)),
    )
    return isSink ? { ...pipeline, ...STAND_IN, name: values['name'] || 'preview' } : values
  }
  const runInLoupe = async () => {
    const prepared = await prepareDraft(call, config)
    const run = async (values: ConnectorConfig, note: string | null) => ({
      note,
      ...(await runPreview(call.rest, {
        config: values,
        masking: call.address.masking,
        ...(including && { samples: samples.map(toSampleJson) }),
      })),
    })
    return run({ ...prepared, name: prepared['name'] || 'preview' }, null).catch((error: unknown) => {
      if (!isSink || !(error instanceof AppError) || error.code !== 'invalid-input') throw error
      return error.message === ONLY_IN_JAVA
        ? simulate(call, { config: toDraft(config), samples, choices: [], builtIn: call.rest })
        : run(toDraft(prepared), 'The sink is left out until its settings are valid.')
    })
  }
  try {
    const { records, note, warnings } = isLoupe
      ? await runInLoupe()
      : await simulate(call, { config: toDraft(config), samples, choices, builtIn: openBuiltIn() })
    return {
      records: records.map((steps) => steps.map((step) => maskStep(step, call.masker))),
      note:
        call.masker !== null && config['transforms']
          ? `${note ?? ''} Masking is on, so the transforms receive masked fields as text.`.trim()
          : note,
      suggestion,
      caveats: warnings.map((text) => approximate('reported', call.connect.hide(text, config))),
    }
  } catch (error) {
    if (!(error instanceof AppError) || call.signal.aborted) throw error
    return { records: [], caveats: [], suggestion, note: call.connect.hide(error.message, config) }
  }
}

async function runPreview(
  rest: ConnectClient,
  body: { config: object; samples?: object; masking: object | undefined },
): Promise<{ records: PreviewStep[][]; warnings: string[] }> {
  const Reply = z.object({
    records: z.array(z.array(PreviewStep)),
    isMasked: z.boolean().default(false),
    warnings: z.array(z.string()).default([]),
  })
  const { isMasked, ...result } = await rest.request(Reply, { method: 'POST', path: 'loupe/preview', body })
  if (body.masking !== undefined && !isMasked)
    throw new AppError('unsupported', 'This worker cannot mask a preview. Update Loupe on the worker.')
  return result
}

async function simulate(
  { address: { schemaRegistry, masking } }: ConnectCall,
  input: { config: ConnectorConfig; samples: Sample[]; choices: ConverterChoices; builtIn: ConnectClient },
) {
  const { samples, choices, builtIn } = input
  const classNames = (await listPlugins(builtIn)).flatMap(({ className, version }) =>
    version === 'java' ? [] : className,
  )
  // A reference belongs to the Java worker. The built-in runtime must not resolve it to a secret of this machine.
  const config = Object.fromEntries(
    Object.entries(input.config).filter(([, value]) => !/\$\{\w+:/.test(value)),
  )
  const isKnown = (name = '') => classNames.some((each) => each === name || each.endsWith(`.${name}`))
  const aliases = splitList(config['transforms'])
  const predicateType = (alias: string) => config[`predicates.${alias}.type`]
  const firstUnknown = aliases.findIndex((alias) => {
    const predicate = config[`transforms.${alias}.predicate`]
    return !isKnown(config[`transforms.${alias}.type`]) || (predicate && !isKnown(predicateType(predicate)))
  })
  const skippedAliases = firstUnknown < 0 ? [] : aliases.splice(firstUnknown)
  const assumed = choices.filter(({ setting }) => config[setting] === undefined)
  const [scheme, credentials = ''] = schemaRegistry?.authorization?.split(' ') ?? []
  const registrySettings = ['key', 'value'].flatMap((part) => [
    ...(schemaRegistry === null ? [] : [[`${part}.converter.schema.registry.url`, schemaRegistry.url]]),
    ...(scheme === 'Basic'
      ? [
          [`${part}.converter.basic.auth.credentials.source`, 'USER_INFO'],
          [`${part}.converter.basic.auth.user.info`, Buffer.from(credentials, 'base64').toString()],
        ]
      : []),
  ])
  const { records, warnings } = await runPreview(builtIn, {
    masking,
    config: {
      ...Object.fromEntries(assumed.flatMap(({ settings }) => Object.entries(settings))),
      ...config,
      ...Object.fromEntries(registrySettings),
      transforms: aliases.join(),
      predicates: splitList(config['predicates'])
        .filter((alias) => isKnown(predicateType(alias)))
        .join(),
    },
    samples: samples.map(toSampleJson),
  })
  const skippedSteps = skippedAliases.map(
    (alias) => ({ label: TRANSFORM_LABEL + alias, outcome: 'not-simulated' }) as const,
  )
  return {
    warnings,
    records: records.map((steps) =>
      steps.at(-1)?.outcome === 'passed' ? [...steps, ...skippedSteps] : steps,
    ),
    note: `Simulated by Loupe, without record headers.${assumed.length > 0 ? ' The default converters of the worker are unknown, so Loupe chose suitable converters.' : ''}`,
  }
}

function toSampleJson({ topic, partition, offset, key, value }: Sample) {
  return {
    topic,
    partition,
    offset,
    key: key?.toString('base64') ?? null,
    value: value?.toString('base64') ?? null,
  }
}

/** Reads the newest records of the topics of a sink. */
async function readSamples(call: ConnectCall, config: ConnectorConfig) {
  const { client, signal } = call
  const isSelected = createTopicMatcher(config)
  const partitions = [...(await client.metadata({ fresh: true, signal })).topics.values()]
    .filter(({ name, isInternal }) => !isInternal && isSelected(name))
    .flatMap(({ name, partitions: list }) => list.map(({ partition }) => ({ topic: name, partition })))
    .slice(0, MAX_SAMPLE_PARTITIONS)
  const ranges = (await readStartAndEndOffsets(withFollowers(client), partitions, signal))
    .flatMap(({ start, end }) =>
      start?.error === null && end?.error === null && start.offset < end.offset
        ? {
            topic: end.topic,
            partition: end.partition,
            offset: Math.max(start.offset, end.offset - SAMPLE_RECORDS),
          }
        : [],
    )
    .slice(0, SAMPLE_RECORDS)
  let sizeBytes = 0
  return (await readFrom(call, ranges))
    .slice(-SAMPLE_RECORDS)
    .filter(({ value }, index) => (sizeBytes += value?.length ?? 0) <= MAX_SAMPLE_BYTES || index === 0)
}

/** Returns the first records that arrive. */
async function readFrom(
  { client, signal }: ConnectCall,
  ranges: readonly NonNullable<ConnectorFailure['record']>[],
) {
  if (ranges.length === 0) return []
  const consumer = client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
  try {
    consumer.assign(ranges)
    for (let pollCount = 0; pollCount < MAX_POLLS && !signal.aborted; pollCount += 1) {
      const records = await consumer.poll({ maxWaitMs: POLL_WAIT_MS })
      if (records.length > 0) return records
    }
    return []
  } finally {
    await consumer.close()
  }
}

const MATCH_LIMIT_MS = 250

function createTopicMatcher(config: ConnectorConfig): (topic: string) => boolean {
  if (!config['topics.regex']) return (topic) => splitList(config['topics']).includes(topic)
  try {
    const { whole } = new JavaRegex(config['topics.regex'])
    const limiter = new TimeLimiter()
    return (topic) => {
      let isMatch = false
      try {
        limiter.run(MATCH_LIMIT_MS, () => {
          isMatch = whole.test(topic)
        })
      } catch (cause) {
        throw new AppError(
          'invalid-input',
          `topics.regex takes longer than ${MATCH_LIMIT_MS} ms for the topic ${topic}.`,
          { cause },
        )
      }
      return isMatch
    }
  } catch (cause) {
    throw new AppError('invalid-input', `topics.regex cannot be used. ${describeError(cause)}`, { cause })
  }
}

type ConverterChoices = readonly (ConverterChoice & { readonly part: string; readonly setting: string })[]

async function suggestConverters(
  { address }: ConnectCall,
  config: ConnectorConfig,
  samples: readonly Sample[],
) {
  const registry = address.schemaRegistry && openRegistry(address.schemaRegistry)
  // An id that the registry does not know is part of other binary data.
  const findSchemaType = async (id: number, subject: string) =>
    (await registry?.schema(id, subject).catch(() => null))?.type ?? null
  const choices = (['key', 'value'] as const).map(async (part) => {
    const setting = `${part}.converter`
    const payloads = samples.map((sample) => sample[part])
    if (fitsNumberConverter(config[setting] ?? '', payloads)) return []
    const choice = await suggestConverter(setting, payloads, (id) =>
      findSchemaType(id, `${samples[0]?.topic}-${part}`),
    )
    return choice === null ? [] : [{ ...choice, part, setting }]
  })
  return (await Promise.all(choices)).flat()
}

function toSuggestion(config: ConnectorConfig, choices: ConverterChoices): ConfigFix | null {
  const shortName = (text = '') => text.replace(/^.*\.|Converter$/g, '').toLowerCase()
  const missing = choices.filter(({ settings }) =>
    Object.entries(settings).some(
      ([name, value]) =>
        shortName(config[name] ?? (name.endsWith('.enable') ? 'true' : '')) !== shortName(value),
    ),
  )
  if (missing.length === 0) return null
  return {
    label: `The ${missing.map(({ part, label }) => `${part}s are ${label}`).join(' and the ')}.`,
    settings: Object.fromEntries(missing.flatMap(({ settings }) => Object.entries(settings))),
  }
}

function maskStep(step: PreviewStep, masker: Masker | null): PreviewStep {
  if (masker === null || step.outcome === 'not-simulated') return step
  // Rules cannot find a field in binary data.
  const mask = (text: string | null = null) => text && (text.startsWith('0x') ? MASK : masker.mask(text))
  return {
    ...step,
    error: step.error && masker.maskMessage(step.error),
    key: mask(step.key),
    value: mask(step.value),
    headers: step.headers?.map(([name, text]) => [name, masker.hidesField(name) ? MASK : mask(text)]),
  }
}
