/** Translates what the streams library reports about a plan into stages and named values. */
import { unreachable } from '../../../base/index.ts'
import type { DropHook, RecordOrigin, StepMetrics, StorePartition, Topology } from '../../streams/index.ts'
import type { Outline } from '../plan/outline.ts'
import { type RawRecord, type RecordView, RecordViewer } from './record-view.ts'
import { countStage, findStages, type Stage, type StepNode } from './stages.ts'

const MAX_DETAIL_LENGTH = 200
const MAX_MESSAGE_LENGTH = 1_000

/** A record that a step has dropped. */
export type DropEvent = Parameters<DropHook>[0]

/** A store that has rows of the query. */
export interface StoreView {
  readonly name: string
  readonly label: string
  readonly stageId: string
  readonly viewer: RecordViewer
}

/** The map of one plan. */
export class QueryMap {
  readonly outline: Outline
  readonly stages: readonly Stage[]
  readonly stores: readonly StoreView[]
  readonly #text: string
  readonly #nodes: ReadonlyMap<string, StepNode>
  readonly #viewers = new Map<StepNode, RecordViewer>()

  /** `text` is the SQL that the spans of the plan refer to. */
  constructor(
    { topology, outline }: { readonly topology: Topology; readonly outline: Outline },
    { text, sinkName }: { readonly text: string; readonly sinkName: string },
  ) {
    this.outline = outline
    this.#text = text
    this.stages = findStages(topology, outline, sinkName)
    this.#nodes = new Map(topology.layout.nodes.map((node) => [node.name, node]))
    this.stores = this.stages.flatMap((stage) => stage.steps.flatMap((step) => this.#storesOf(stage, step)))
  }

  node(name: string): StepNode {
    return this.#nodes.get(name) ?? unreachable('the plan has the step', { name })
  }

  /** A check that is in no stage belongs to the aggregation. */
  stageOf(node: StepNode): Stage {
    return (
      this.stages.find(({ steps }) => steps.includes(node)) ??
      this.stages.find(({ kind }) => kind === 'aggregate') ??
      unreachable('every step has a stage')
    )
  }

  /** Returns the viewer for the records that leave a step. */
  viewerOf(node: StepNode): RecordViewer {
    let viewer = this.#viewers.get(node)
    if (viewer === undefined) {
      const shape = this.outline.shapes.get(node.name)
      const writer = [...this.#nodes.values()].find(
        ({ sink }) => sink && node.source?.topics.includes(sink.topic),
      )
      viewer =
        shape === undefined
          ? this.viewerOf(writer ?? node.inputs[0] ?? unreachable('a source has a shape'))
          : new RecordViewer(shape, this.outline, this.#text)
      this.#viewers.set(node, viewer)
    }
    return viewer
  }

  /** Returns the step from which a step has received the record of an event. A source stands for itself. */
  senderOf(event: {
    readonly step: string
    readonly origin: RecordOrigin
    readonly reason?: DropEvent['reason']
  }) {
    const node = this.node(event.step)
    const { reason, origin } = event
    const reads = ({ source, inputs }: StepNode): boolean =>
      source?.topics.some(({ name, isInternal }) =>
        isInternal ? origin.topic.endsWith(name) : origin.topic === name,
      ) ?? inputs.some(reads)
    const sender =
      reason?.type === 'no-match' && reason.store !== undefined
        ? node.inputs[sideOf(node, reason.store)]
        : node.inputs.find(reads)
    return sender ?? node.inputs[0] ?? node
  }

  /** Shows a record that has left `node`. `origin` is the record that its task was processing. */
  view(node: StepNode, record: RawRecord & { readonly origin: RecordOrigin }): RecordView {
    const view = this.viewerOf(node).view(record)
    const isSource = this.outline.sources.some(({ source }) => source.topic === record.origin.topic)
    return view.origins.length === 0 && isSource ? { ...view, origins: [record.origin] } : view
  }

  viewDrop(event: DropEvent) {
    const { reason } = event
    const node = this.node(event.step)
    // A store that cannot encode a row reports the row that was to leave the step.
    const isResult = reason.type === 'unencodable' && node.stores.length > 0 && node.kind !== 'stream-join'
    return {
      stageId: this.stageOf(node).id,
      type: reason.type,
      message: 'message' in reason ? reason.message.slice(0, MAX_MESSAGE_LENGTH) : null,
      late: reason.type === 'late' ? reason : null,
      record: this.view(isResult ? node : this.senderOf(event), event),
    }
  }

  describeStages(metrics: readonly StepMetrics[], stores: readonly StorePartition[]) {
    return this.stages.map((stage) => {
      const { id, kind, title, span, inputs, steps } = stage
      const specs = steps.flatMap((step) => step.stores)
      const sizes = stores
        .filter(({ store }) => specs.includes(store.spec))
        .map(({ store }) => store.sizeBytes)
      return {
        id,
        kind,
        title,
        span,
        inputs,
        detail: this.#detailOf(stage).replaceAll(/\s+/g, ' ').slice(0, MAX_DETAIL_LENGTH),
        ...countStage(stage, metrics),
        stateBytes: specs.length === 0 ? null : sizes.reduce((sum, size) => sum + size, 0),
      }
    })
  }

  describeStores() {
    return this.stores.map(({ name, label, stageId }) => ({ name, label, stageId }))
  }

  #detailOf({ kind, span, steps }: Stage): string {
    const last = steps.at(-1) ?? unreachable('a stage has steps')
    const text = this.#text.slice(span.start, span.end)
    if (kind === 'source') return steps[0]?.source?.topics[0]?.name ?? ''
    if (kind === 'sink') return last.sink?.topic.name ?? 'In memory'
    if (kind === 'repartition')
      return `By ${this.viewerOf(last)
        .keyColumns.map(({ name }) => name)
        .join(', ')}`
    const join = this.outline.query?.joins.find((clause) => clause.span.start === span.start)
    if (join === undefined) return text.replace(/^WINDOW\s+/i, '')
    return this.#text.slice(join.relation.span.end, span.end).trim()
  }

  #storesOf(stage: Stage, node: StepNode): StoreView[] {
    // The subscriptions of a join on a foreign key, the older rows that joins need, and the notes of checks are no rows of the user's.
    const stores = node.stores.filter(
      ({ kind }) =>
        node.kind === 'stream-join' ||
        (node.kind !== 'answer' && node.kind !== 'process' && kind !== 'buffer'),
    )
    return stores.map(({ name, kind }) => {
      if (node.kind !== 'stream-join')
        return { name, label: stage.title, stageId: stage.id, viewer: this.viewerOf(node) }
      const viewer = this.viewerOf(node.inputs[sideOf(node, name)] ?? node)
      const aliases = new Set(
        viewer.shape.value.map(({ expression }) => (expression.kind === 'column' ? expression.source : null)),
      )
      const names = this.outline.sources
        .filter(({ alias }) => aliases.has(alias))
        .map(({ source }) => source.name)
      const label = `Join: ${names.join(', ')}${kind === 'buffer' ? ' without a partner' : ''}`
      return { name, label, stageId: stage.id, viewer }
    })
  }
}

/** Returns the input of a join of two streams whose records a store keeps. */
function sideOf(join: StepNode, storeName: string): 0 | 1 {
  return storeName.startsWith(`${join.name}-left`) ? 0 : 1
}
