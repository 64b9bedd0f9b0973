/** The groups and rates of a cluster, which the history service provides and the flow service shows. */
import { type Caveat } from '#contract/caveat'
import type { Figure } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'

export interface GroupTraffic extends Pick<GroupStats, 'groupId'> {
  readonly delay: Figure | null
  readonly trend: GroupStats['forecast']['trend']
  /** Only for a group that has a row of its own on the Overview. */
  readonly verdict?: GroupStats['verdict'] | undefined
  readonly clientIds: readonly string[]
  /** The topics for which the group has an offset or an assignment. */
  readonly topics: readonly {
    readonly topic: string
    readonly recordsPerSec: number | null
    readonly lag: Figure | null
  }[]
}

export interface Traffic {
  /** `hasRecords` is false if nobody has ever written to the topic. */
  readonly topics: ReadonlyMap<
    string,
    { readonly recordsPerSec: number | null; readonly hasRecords: boolean }
  >
  /** The period of the rates. It is longer than a minute after a gap between two samples. */
  readonly periodSeconds?: number
  readonly groups: readonly GroupTraffic[]
  /** One sentence for each part that is missing. */
  readonly caveats: readonly Caveat[]
}
