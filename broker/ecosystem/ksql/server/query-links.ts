/** Tells each running query who writes its sources, and whether a reader of its output needs that in order. */
import { OrderPlan, type RunnerOptions, type StreamsRunner, type Topology } from '../../streams/index.ts'

interface Member {
  readonly sourceTopics: readonly string[]
  readonly sinkTopics: readonly string[]
  readonly usesTime: boolean
}

interface Links {
  readonly writers: ReadonlyMap<string, readonly StreamsRunner[]>
  readonly isOutputTimed: boolean
}

/** The runners of one server. */
export class QueryLinks {
  readonly #members = new Map<StreamsRunner, Member>()
  /** Runners ask many times a second, so the answers are kept until one joins or leaves. */
  readonly #links = new Map<Member, Links>()

  /** Creates a runner, which belongs to the others until it has ended. */
  join(
    topology: Topology,
    create: (options: Pick<RunnerOptions, 'writersOf' | 'isOutputTimed'>) => StreamsRunner,
  ): StreamsRunner {
    const member = { ...topology.describe(), usesTime: new OrderPlan(topology.layout).usesTime }
    const runner = create({
      writersOf: (topic) => this.#linksOf(member).writers.get(topic) ?? [],
      isOutputTimed: () => this.#linksOf(member).isOutputTimed,
    })
    this.#members.set(runner, member)
    this.#links.clear()
    void runner.done.then(() => {
      this.#members.delete(runner)
      this.#links.clear()
    })
    return runner
  }

  #linksOf(member: Member): Links {
    const known = this.#links.get(member)
    if (known !== undefined) return known
    const fedTopics = new Set(member.sinkTopics)
    let isOutputTimed = false
    for (const topic of fedTopics)
      for (const reader of [...this.#members.values()].filter(({ sourceTopics }) =>
        sourceTopics.includes(topic),
      )) {
        isOutputTimed ||= reader.usesTime
        for (const sink of reader.sinkTopics) fedTopics.add(sink)
      }
    const writersOf = (topic: string) =>
      [...this.#members].flatMap(([runner, { sinkTopics }]) => (sinkTopics.includes(topic) ? [runner] : []))
    // Queries in a cycle do not wait for each other.
    const topics = member.sourceTopics.filter((topic) => !fedTopics.has(topic))
    const links = { writers: new Map(topics.map((topic) => [topic, writersOf(topic)])), isOutputTimed }
    this.#links.set(member, links)
    return links
  }
}
