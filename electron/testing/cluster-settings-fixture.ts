/** The settings of a local cluster on free ports, kept in memory. */
import { NEWEST_RELEASE } from '#broker/model'
import type { LocalClusterSettings } from '#contract/kafka/local-cluster'
import { DEFAULT_REMOTE_TIER } from '#contract/types/remote-tier'

export function createClusterSettings(brokerCount: number) {
  let settings: LocalClusterSettings = {
    name: 'test',
    brokerCount,
    kafkaVersion: NEWEST_RELEASE,
    port: 0,
    isSecured: false,
    containerBindHost: null,
    racks: [],
    remoteTier: DEFAULT_REMOTE_TIER,
  }
  return {
    read: () => settings,
    update: (change: Partial<LocalClusterSettings>) => {
      settings = { ...settings, ...change }
    },
  }
}
