/** The converters and transforms of a connector. */

import type { BatchRecord } from '../../../client/index.ts'
import { setQuotedField } from '../../../data/index.ts'
import {
  ConnectError,
  type Data,
  DataError,
  detectWindowFormat,
  NULL_DATA,
} from '../../../data/serde/index.ts'
import { TRACE_PHRASES, TRANSFORM_LABEL } from '../../../model/index.ts'
import { commonSettingsFor } from '../common-settings.ts'
import { TRUNCATE_REPAIR, TRUNCATES_SETTING } from '../connectors/debezium/truncates.ts'
import { ConfigError, describeCause } from '../errors.ts'
import { findPlugin } from '../find-plugin.ts'
import type {
  ConnectorPlugin,
  ConnectRecord,
  Converter,
  NoteChange,
  Plugin,
  PluginContext,
  PluginsByType,
  RecordOrigin,
  SinkRecord,
} from '../plugin.ts'
import { type Config, Settings, splitList, withPrefix } from '../settings.ts'
import { ChangedValues, type ChangingStep } from './changed-values.ts'

/** A step of the pipeline. `stage` has the value of the header `__connect.errors.stage`. */
export interface Step {
  readonly stage:
    | 'KEY_CONVERTER'
    | 'VALUE_CONVERTER'
    | 'HEADER_CONVERTER'
    | 'TRANSFORMATION'
    | 'TASK_POLL'
    | 'TASK_PUT'
    | 'KAFKA_PRODUCE'
  readonly className: string
  /** The name of the setting or the alias of the transform. */
  readonly label: string
}

interface StepInput {
  readonly origin: RecordOrigin | undefined
  /** What a converter was asked to read. */
  readonly bytes?: Buffer | null
}

/** One record has failed in a step. */
export class RecordError extends ConnectError {
  readonly step: Step
  readonly origin: RecordOrigin | null

  constructor(step: Step, { cause, origin, bytes }: { readonly cause: unknown } & StepInput) {
    const place =
      origin === undefined
        ? 'A record'
        : `The record at offset ${origin.offset} of ${origin.topic}-${origin.partition}`
    const isWindowed = step.stage === 'KEY_CONVERTER' && bytes && detectWindowFormat(bytes, 0, bytes.length)
    const hint = isWindowed ? `${TRACE_PHRASES.windowedKey}. ` : ''
    super(`${place}${TRACE_PHRASES.recordFailed}${step.label}: ${hint}${describeCause(cause)}`, { cause })
    this.step = step
    this.origin = origin ?? null
  }
}

/** A record as it is in Kafka. */
export type RawRecord = Required<Pick<BatchRecord, 'key' | 'value' | 'headers' | 'timestampMs'>> &
  RecordOrigin

/** A plugin that a config names, with the prefix of its settings. */
export interface PluginUse {
  readonly type: 'converter' | 'transformation' | 'predicate'
  /** The setting that names the class. */
  readonly setting: string
  readonly prefix: string
  readonly alias: string
}

/** Returns the converters, transforms and predicates that a config can name. */
export function listPluginUses(config: Config): PluginUse[] {
  const aliased = (list: string, type: PluginUse['type']) =>
    splitList(config[list]).map((alias) => ({
      type,
      alias,
      setting: `${list}.${alias}.type`,
      prefix: `${list}.${alias}.`,
    }))
  return [
    ...['key', 'value', 'header'].map(
      (alias) =>
        ({ type: 'converter', alias, setting: `${alias}.converter`, prefix: `${alias}.converter.` }) as const,
    ),
    ...aliased('transforms', 'transformation'),
    ...aliased('predicates', 'predicate'),
  ]
}

/** Finds the connector of a config. @throws ConfigError. */
export function findConnector(plugins: readonly Plugin[], config: Config): ConnectorPlugin {
  const name = config['connector.class']
  if (name === undefined) throw new ConfigError('connector.class', 'The setting connector.class is required.')
  return findPlugin(plugins, { types: ['source', 'sink'], name, setting: 'connector.class' })
}

type StepConverter = Step & { readonly converter: Converter }

/** Its methods throw RecordError. They return a promise only while a converter waits for a schema registry. */
export class Pipeline {
  readonly connector: ConnectorPlugin
  /** The worker's settings and those of the connector. */
  readonly settings: Settings
  readonly transforms: readonly (Step & { readonly apply: (record: ConnectRecord) => ConnectRecord | null })[]
  readonly changedValues: ChangedValues
  /** The topic of the record in the step that runs. Steps note their changes before they wait for anything. */
  #topic = ''
  readonly #observeResult: ((record: ConnectRecord, isApplied: boolean) => void) | undefined
  readonly #converters: Readonly<Record<'key' | 'value' | 'header', StepConverter>>

  /** @throws ConfigError. */
  constructor(
    plugins: readonly Plugin[],
    config: Config,
    context: PluginContext & { readonly changedValues?: ChangedValues },
  ) {
    const { changedValues = new ChangedValues({ warn: () => {}, onChange: () => {} }), ...pluginContext } =
      context
    this.changedValues = changedValues
    const watch = (step: ChangingStep, settings: Settings): NoteChange => {
      changedValues.addStep(step, settings)
      return (change) => {
        if (change.cause === 'truncate' && this.settings.text(TRUNCATES_SETTING.name) === 'fail')
          throw new DataError(
            `The table of ${this.#topic} was truncated, which a flattened record cannot express. ${TRUNCATE_REPAIR} Debezium’s JDBC sink applies truncates if no connector flattens the events.`,
          )
        changedValues.note(step, this.#topic, change)
      }
    }
    this.connector = findConnector(plugins, config)
    this.settings = new Settings([...commonSettingsFor(this.connector), ...this.connector.config], config)
    const open = <Type extends PluginUse['type'], Result>(
      { type, setting, prefix }: { readonly type: Type; readonly setting: string; readonly prefix: string },
      create: (plugin: PluginsByType[Type], settings: Settings) => Result,
    ) => {
      const plugin = findPlugin(plugins, { types: [type], name: this.settings.text(setting), setting })
      try {
        return {
          className: plugin.name,
          instance: create(plugin, new Settings(plugin.config, withPrefix(config, prefix))),
        }
      } catch (error) {
        throw error instanceof ConfigError
          ? new ConfigError(prefix + error.setting, `${prefix.slice(0, -1)}: ${error.message}`)
          : error
      }
    }
    const openConverter = (part: string, stage: Step['stage']): StepConverter => {
      const setting = `${part}.converter`
      const { className, instance } = open(
        { type: 'converter', setting, prefix: `${setting}.` },
        (plugin, settings) =>
          plugin.create(settings, {
            ...pluginContext,
            isKey: part === 'key',
            noteChange: watch(
              {
                label: `the ${part} converter`,
                prefix: `${setting}.`,
                unnamedClass: config[setting] === undefined ? plugin.name : undefined,
              },
              settings,
            ),
          }),
      )
      return { stage, className, label: setting, converter: instance }
    }
    this.#converters = {
      key: openConverter('key', 'KEY_CONVERTER'),
      value: openConverter('value', 'VALUE_CONVERTER'),
      header: openConverter('header', 'HEADER_CONVERTER'),
    }
    const uses = listPluginUses(config)
    const predicates = new Map(
      uses
        .filter(({ type }) => type === 'predicate')
        .map((use) => [
          use.alias,
          open({ ...use, type: 'predicate' }, (plugin, settings) => plugin.create(settings)).instance,
        ]),
    )
    this.transforms = uses
      .filter(({ type }) => type === 'transformation')
      .map((use) => {
        const label = TRANSFORM_LABEL + use.alias
        const { className, instance } = open({ ...use, type: 'transformation' }, (plugin, settings) => ({
          change: plugin.create(settings, watch({ label, prefix: use.prefix }, settings)),
          observe: plugin.hides && changedValues.hiddenFields.watch(label, plugin.hides(settings)),
        }))
        const predicateName = this.settings.text(`${use.prefix}predicate`)
        const predicate = predicates.get(predicateName)
        if (predicateName !== '' && predicate === undefined)
          throw new ConfigError(
            `${use.prefix}predicate`,
            `The predicate ${predicateName} is not listed in the setting predicates.`,
          )
        const isNegated = this.settings.flag(`${use.prefix}negate`)
        const apply = (record: ConnectRecord) => {
          const isApplied = predicate === undefined || predicate(record) !== isNegated
          instance.observe?.(record, isApplied)
          return isApplied ? instance.change(record) : record
        }
        return { stage: 'TRANSFORMATION', className, label, apply }
      })
    const hiding = this.connector.type === 'sink' ? this.connector.hides?.(this.settings) : undefined
    this.#observeResult = hiding && changedValues.hiddenFields.watch('the sink', hiding)
  }

  /** Returns null if a transform drops the record. */
  transform(record: ConnectRecord, steps = this.transforms): ConnectRecord | null {
    let result: ConnectRecord | null = record
    this.#topic = record.topic
    for (const step of steps) {
      try {
        result = step.apply(result) ?? null
      } catch (cause) {
        // An earlier transform may have renamed a hidden field.
        if (step !== this.transforms[0] && cause instanceof DataError)
          cause.message = setQuotedField(cause.message, null)
        throw new RecordError(step, { cause, origin: record.origin })
      }
      if (result === null) return null
    }
    if (steps.at(-1) === this.transforms.at(-1)) this.#observeResult?.(result, true)
    return result
  }

  encode({
    topic,
    partition,
    timestampMs,
    key,
    value,
    headers,
  }: ConnectRecord): BatchRecord | Promise<BatchRecord> {
    this.#topic = topic
    const convert = (step: StepConverter, data: Data) =>
      runStep(step, { origin: undefined }, () => step.converter.toBytes(data, topic))
    const converters = this.#converters
    return whenAll(
      [
        convert(converters.key, key),
        convert(converters.value, value),
        ...headers.map((header) => convert(converters.header, header)),
      ],
      ([keyBytes = null, valueBytes = null, ...headerBytes]) => ({
        partition,
        key: keyBytes,
        value: valueBytes,
        headers: headers.map((header, index) => ({ key: header.key, value: headerBytes[index] ?? null })),
        ...(timestampMs === null ? {} : { timestampMs }),
      }),
    )
  }

  decode({
    topic,
    partition,
    offset,
    timestampMs,
    key,
    value,
    headers,
  }: RawRecord): SinkRecord | Promise<SinkRecord> {
    const origin = { topic, partition, offset }
    this.#topic = topic
    const convert = (step: StepConverter, bytes: Buffer | null) =>
      runStep(step, { origin, bytes }, () => step.converter.toData(bytes, topic))
    const converters = this.#converters
    return whenAll(
      [
        convert(converters.key, key),
        convert(converters.value, value),
        ...headers.map((header) => convert(converters.header, header.value)),
      ],
      ([keyData = NULL_DATA, valueData = NULL_DATA, ...headerData]) => ({
        topic,
        partition,
        origin,
        timestampMs: timestampMs < 0 ? null : timestampMs,
        key: keyData,
        value: valueData,
        headers: headers.map((header, index) => ({ key: header.key, ...(headerData[index] ?? NULL_DATA) })),
      }),
    )
  }
}

/** A failure becomes a rejected promise, so that the promise of another part of the record is never left unhandled. */
function runStep<Result>(
  step: Step,
  input: StepInput,
  run: () => Result | Promise<Result>,
): Result | Promise<Result> {
  try {
    const result = run()
    return result instanceof Promise
      ? result.catch((cause: unknown) => Promise.reject(new RecordError(step, { cause, ...input })))
      : result
  } catch (cause) {
    return Promise.reject(new RecordError(step, { cause, ...input }))
  }
}

/** Avoids a promise for each record while no part has to wait. */
function whenAll<Part, Result>(
  parts: readonly (Part | Promise<Part>)[],
  combine: (parts: readonly Part[]) => Result,
): Result | Promise<Result> {
  // The cast is safe, because no part is a promise.
  return parts.some((part) => part instanceof Promise)
    ? Promise.all(parts).then(combine)
    : combine(parts as readonly Part[])
}
