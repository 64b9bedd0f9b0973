/** Collects the steps of a topology while the operators are called. */
import { createSink } from '../operators/sink.ts'
import type { Deserializer, Serde } from '../serdes/serde.ts'
import { serdes } from '../serdes/serdes.ts'
import type { StoreSpec } from '../state/state-store.ts'
import { StreamsError } from '../streams-error.ts'
import type { StepLabel } from '../task/step.ts'
import type { SinkSpec, SourceSpec, StepNode } from '../task/step-node.ts'
import type { TopicRef } from '../task/task-context.ts'
import type { StepOptions } from './options.ts'

const VALID_NAME = /^[\w.-]{1,150}$/
const VALID_TOPIC = /^[\w.-]{1,249}$/

type FallbackSerde = Serde<unknown> & { readonly isFallback: true }

/** The steps so far. */
export class Graph {
  readonly nodes: StepNode[] = []
  readonly #stepNames = new Set<string>()
  readonly #storeNames = new Set<string>()
  readonly #countByKind = new Map<string, number>()
  /** The stores that processors have declared, by their definition. */
  readonly processorStores = new Map<object, StoreSpec>()

  /** Reserves a name. Default names count each kind on its own, so that a new filter does not rename a store. */
  label(kind: string, options: StepOptions = {}): StepLabel {
    let { name } = options
    while (name === undefined || (options.name === undefined && this.#stepNames.has(name))) {
      const count = (this.#countByKind.get(kind) ?? 0) + 1
      this.#countByKind.set(kind, count)
      name = `${kind}-${count}`
    }
    reserve(this.#stepNames, name, 'step')
    return { name, kind, span: options.span ?? null }
  }

  /** Reserves a name for a further step of the same operator. */
  sublabel(label: StepLabel, kind: string, suffix = kind): StepLabel {
    return { ...this.label(kind, { name: `${label.name}-${suffix}` }), span: label.span }
  }

  add(label: StepLabel, node: Partial<StepNode> & Pick<StepNode, 'create'>): StepNode {
    for (const input of [...(node.inputs ?? []), ...(node.reads ?? [])])
      if (!this.nodes.includes(input))
        throw invalidTopology(`${label.name} combines streams of different builders`)
    const added = {
      ...label,
      inputs: [],
      reads: [],
      stores: [],
      source: null,
      sink: null,
      isJoin: false,
      ...node,
    }
    this.nodes.push(added)
    return added
  }

  /** @throws StreamsError `invalid-topology` for a name that Kafka does not allow. */
  topic(name: string): TopicRef {
    if (!VALID_TOPIC.test(name)) throw invalidTopology(`"${name}" is not a valid name for a topic`)
    return { name, isInternal: false }
  }

  addSource(label: StepLabel, source: SourceSpec): StepNode {
    return this.add(label, { source, create: () => [] })
  }

  addSink(label: StepLabel, input: StepNode, sink: SinkSpec): StepNode {
    return this.add(label, { inputs: [input], sink, create: (step) => createSink(step, sink) })
  }

  /** Adds a sink and a source for the topic `NAME-repartition`, and returns the source. */
  addRepartition(
    label: StepLabel,
    inputs: readonly StepNode[],
    options: Pick<SinkSpec, 'partition'> & {
      readonly key: Serde<unknown>
      readonly value: Serde<unknown>
      readonly partitionCount?: number | undefined
      /** As in Java, the topics of a foreign-key join end in `-topic`, because they carry messages and not the table's rows. */
      readonly suffix?: 'topic'
    },
  ): StepNode {
    const { key, value, partition, partitionCount, suffix = 'repartition' } = options
    if (partitionCount !== undefined) requireInteger(partitionCount, 'partitionCount', 1)
    const topic = { name: `${label.name}-${suffix}`, isInternal: true, partitionCount }
    const sink = { topic, key, value, partition }
    this.add(this.sublabel(label, 'sink', 'repartition-sink'), {
      inputs,
      sink,
      create: (step) => createSink(step, sink),
    })
    return this.addSource(this.sublabel(label, 'source', 'repartition-source'), {
      topics: [topic],
      key,
      value,
    })
  }

  store(spec: Pick<StoreSpec, 'name' | 'key' | 'value'> & Partial<StoreSpec>): StoreSpec {
    reserve(this.#storeNames, spec.name, 'store')
    return { kind: 'key-value', retentionMs: null, isGlobal: false, windowSizeMs: 0, ...spec }
  }
}

/** Returns the serde for the values of a store or a repartition topic: the first that is given, or the default. */
export function internalSerde(
  ...candidates: readonly (Deserializer<unknown> | null | undefined)[]
): Serde<unknown> {
  const [chosen, ...inherited] = candidates
  const fallback: FallbackSerde = { ...serdes.structured(), isFallback: true }
  return [chosen, ...inherited.filter((serde) => serde?.prepare === undefined)].find(canWrite) ?? fallback
}

/** Returns the serde for the values of a user's topic. Other programs cannot read the default of stores. */
export function outputSerde(inherited: Serde<unknown> | null): Serde<unknown> {
  return inherited === null || 'isFallback' in inherited ? serdes.json() : inherited
}

/** Returns true if the deserializer is also a serializer. */
export function canWrite(serde: Deserializer<unknown> | null | undefined): serde is Serde<unknown> {
  return serde !== null && serde !== undefined && 'serialize' in serde
}

/** @throws StreamsError `invalid-topology` unless the value is an integer of at least `min`. */
export function requireInteger(value: number, name: string, min: number): number {
  if (Number.isSafeInteger(value) && value >= min) return value
  throw invalidTopology(`${name} must be an integer of at least ${min}, but it is ${value}`)
}

/** Creates the error for a topology that cannot be built. */
export function invalidTopology(message: string): StreamsError {
  return new StreamsError('invalid-topology', message)
}

function reserve(names: Set<string>, name: string, what: string): void {
  if (!VALID_NAME.test(name))
    throw invalidTopology(
      `"${name}" is not a valid name for a ${what}. Use at most 150 letters, digits, ".", "_" and "-"`,
    )
  if (names.has(name)) throw invalidTopology(`The topology already has a ${what} named ${name}`)
  names.add(name)
}
