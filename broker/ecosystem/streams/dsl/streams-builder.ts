import { TableWriter } from '../operators/table-writer.ts'
import { serdes } from '../serdes/serdes.ts'
import type { SourceSpec } from '../task/step-node.ts'
import { Topology } from '../topology.ts'
import type { GlobalKTable, KStream, KTable } from './dsl-types.ts'
import { canWrite, Graph, internalSerde, invalidTopology } from './graph.ts'
import { type GlobalTable, Stream, Table } from './operators.ts'
import type { SourceOptions, TableSourceOptions } from './options.ts'
import { synchronous } from './synchronous.ts'
import { planSourceTable, writeToStore } from './table-plan.ts'

/** Builds a topology. A topic can be read by several sources, each with its own serdes. */
export class StreamsBuilder {
  readonly #graph = new Graph()

  /** Reads one or more topics as a stream. */
  stream<K = string, V = unknown>(
    topics: string | readonly string[],
    options: SourceOptions<K, V> = {},
  ): KStream<K, V> {
    const graph = this.#graph
    const source = this.#source(typeof topics === 'string' ? [topics] : topics, options)
    const node = graph.addSource(graph.label('source', options), source)
    const stream = new Stream({
      graph,
      node,
      key: source.key,
      value: canWrite(source.value) ? source.value : null,
      isKeyChanged: false,
    })
    // The serdes produce K and V, and the interface keeps track of the types from here.
    return stream as unknown as KStream<K, V>
  }

  /** Reads a topic as a table. Records with a null key are dropped. */
  table<K = string, V = unknown>(topic: string, options: TableSourceOptions<K, V> = {}): KTable<K, V> {
    const graph = this.#graph
    const label = graph.label('table', options)
    const source = this.#source([topic], options)
    const plan = planSourceTable(graph, label, {
      input: graph.addSource(graph.sublabel(label, 'source'), source),
      key: source.key,
      value: canWrite(source.value) ? source.value : null,
      store: options.store,
      storeValue: options.storeValue,
    })
    // As in `stream`.
    return new Table(plan) as unknown as KTable<K, V>
  }

  /** Reads all partitions of a topic into each process, before other records are processed. */
  globalTable<K = string, V = unknown>(
    topic: string,
    options: TableSourceOptions<K, V> = {},
  ): GlobalKTable<K, V> {
    const graph = this.#graph
    const label = graph.label('global-table', options)
    const source = { ...this.#source([topic], options), isGlobal: true }
    const value = internalSerde(options.storeValue, source.value)
    const store = graph.store({ name: options.store ?? label.name, key: source.key, value, isGlobal: true })
    graph.add(label, {
      inputs: [graph.addSource(graph.sublabel(label, 'source'), source)],
      stores: [store],
      create: (step) => writeToStore(step, new TableWriter(step, { store, sendsOldValues: false })),
    })
    const table: GlobalTable = { storeName: store.name, store }
    return table
  }

  /** @throws StreamsError `invalid-topology`. */
  build(): Topology {
    return new Topology([...this.#graph.nodes])
  }

  #source<K, V>(topics: readonly string[], options: SourceOptions<K, V>) {
    if (topics.length === 0) throw invalidTopology('A stream needs at least one topic')
    return {
      topics: [...new Set(topics)].map((topic) => this.#graph.topic(topic)),
      key: options.key ?? serdes.string,
      value: options.value ?? serdes.json(),
      // The extractor receives what the serdes produce.
      timestamp: (options.timestamp && synchronous(options.timestamp)) as SourceSpec['timestamp'],
      startAt: options.startAt,
      hasSnapshot: options.hasSnapshot,
    }
  }
}
