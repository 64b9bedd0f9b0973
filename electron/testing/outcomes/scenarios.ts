/** Lists the mutations of the contract that reach a cluster. Each has a scenario, or a reason why it has none. */
import { contract } from '#contract'
import type { Contract } from '#contract/define'
import { ClusterChange } from '#contract/kafka/changes'
import { KAFKA_SCENARIOS } from './kafka-scenarios.ts'
import { MIRROR_SCENARIOS } from './mirror-scenarios.ts'
import { SERVICE_SCENARIOS } from './service-scenarios.ts'

export const SCENARIOS = { ...KAFKA_SCENARIOS, ...SERVICE_SCENARIOS, ...MIRROR_SCENARIOS }

/** Services and mutations without a scenario, by the reason. A new mutation fails the test until it is named here. */
const WITHOUT_SCENARIO = {
  'it acts on a local cluster in the process of the app, so there is no link to lose':
    'localCluster clients exactCopy.startAgain configFiles.copyToLocal',
  'it starts a job that writes records, and reports its own progress':
    'copy.start sql.produce producing.startRun',
  'a lost commit only repeats records, as for any consumer': 'groups.join groups.commit',
  'a cluster has one run at a time, so balancer-outcomes.integration.test.ts loses its requests':
    'balancer.control reassign',
  'it needs a database, and is unknown after a lost answer, like restartConnector': 'connectorSnapshot',
}

/** Returns the mutations that nothing here names, and the names that the contract lacks. */
export function findUncovered(): string[] {
  const areas: Contract = contract
  const mutations = Object.entries(areas)
    .flatMap(([area, methods]) =>
      Object.entries(methods).flatMap(([name, method]) =>
        method.kind === 'mutation' && method.effect !== 'local-setting' ? `${area}.${name}` : [],
      ),
    )
    .flatMap((name) =>
      name === 'changes.apply' ? ClusterChange.options.map(({ shape }) => shape.type.value) : name,
    )
  const names = [
    ...Object.keys(SCENARIOS).map((name) => name.replace(/ .*/, '')),
    ...Object.values(WITHOUT_SCENARIO).flatMap((text) => text.split(' ')),
  ]
  const covers = (name: string, mutation: string) => mutation === name || mutation.startsWith(`${name}.`)
  return [
    ...mutations.filter((mutation) => !names.some((name) => covers(name, mutation))),
    ...names.filter((name) => !mutations.some((mutation) => covers(name, mutation))),
  ]
}
