/** Texts about the local cluster for the welcome page. */
import type { LocalClusterStatus } from '#contract/local-cluster'

type ClusterSettings = Pick<LocalClusterStatus, 'brokerCount'> & {
  readonly demo: Pick<LocalClusterStatus['demo'], 'isEnabled'>
}

const COUNT_LABELS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'] as const

function brokersText(count: number): string {
  return `${COUNT_LABELS[count] ?? count} ${count === 1 ? 'broker' : 'brokers'}`
}

/** Describes the local cluster to a user who has not started it yet. */
export function introText(status: ClusterSettings | undefined): string {
  const closingSentence = 'The cluster needs no installation or configuration, and starts in a second or two.'
  if (status === undefined) return `A Kafka cluster inside Loupe. ${closingSentence}`
  const brokersLabel = brokersText(status.brokerCount).replace(' ', ' Kafka ')
  return `${brokersLabel} inside Loupe, ${status.demo.isEnabled ? 'with demo data' : 'empty'}. ${closingSentence}`
}

/** Describes the local cluster in one sentence. */
export function summaryText(status: ClusterSettings | undefined): string {
  if (status === undefined) return 'A Kafka cluster on this machine, and the tools to inspect it.'
  const brokers = `${brokersText(status.brokerCount)} on this machine`
  return status.demo.isEnabled
    ? `${brokers}, with demo data from a small shop, and the tools to inspect the cluster.`
    : `${brokers}, and the tools to inspect ${status.brokerCount === 1 ? 'it' : 'them'}.`
}

/** Describes the demo data. */
export function demoText(status: ClusterSettings | undefined): string {
  const shopDescription = 'a small shop with orders, payments and clicks. One consumer is slow on purpose.'
  return status?.demo.isEnabled === false
    ? `Demo data is off. To turn it on, open the “Local cluster” page. The data comes from ${shopDescription}`
    : `Demo data comes from ${shopDescription}`
}
