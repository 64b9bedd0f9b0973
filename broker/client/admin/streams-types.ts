/** What Streams groups (KIP-1071) report in addition to other groups. */

/** A part of a topology that exchanges records with the other parts only through topics. */
export interface Subtopology {
  readonly id: string
  readonly sourceTopics: string[]
  readonly repartitionSourceTopics: string[]
  readonly repartitionSinkTopics: string[]
  readonly changelogTopics: string[]
  /** The output topics with a fixed name. Null unless the coordinator has a description (KIP-1331, Kafka 4.4). */
  readonly sinkTopics: string[] | null
}

/** The topics that a Streams application reads and writes. */
export interface StreamsTopology {
  readonly subtopologies: Subtopology[]
  /** The topics of global stores. Empty without a description. */
  readonly globalTopics: string[]
  /** The source topics that do not exist. */
  readonly missingTopics: string[]
}

/** The tasks of a stream thread, with ids such as `1_0` for partition 0 of subtopology 1. */
export interface StreamsTasks {
  readonly processId: string
  /** `application.server`, or null. */
  readonly endpoint: string | null
  readonly active: string[]
  readonly standby: string[]
  readonly warmup: string[]
}
