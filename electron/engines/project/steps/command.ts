/** One call of a Kafka tool, and what it runs against. */
import type { ComposeService } from '../compose-service.ts'
import type { readOptions } from '../marked.ts'
import type { Answer, Call } from '../shell/shell.ts'
import type { Setup } from './setup.ts'
import type { Step } from './step.ts'
import type { StepReport } from './step-report.ts'

export const OWN_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0']

/** The cluster of the file that Loupe runs. */
export interface Cluster {
  /** The id that each broker has in the file, in the order of Loupe's brokers. */
  readonly brokerIds: readonly string[]
  readonly hasAuthorizer: boolean
  /** The names of its brokers, controllers and ZooKeeper. */
  readonly hostNames: readonly string[]
  /** The ports on which its brokers listen in their containers. Undefined if they are not known. */
  readonly ports?: readonly string[] | undefined
  /** Those of the other clusters of the file. */
  readonly strangerNames: readonly string[]
  /** Addresses of the other clusters with a host that is not theirs alone, such as `localhost:9093` or `zookeeper:2181/b`. */
  readonly strangerAddresses?: readonly string[]
  /** Those of all services. */
  readonly serviceNames: readonly string[]
}

/** Who makes a change, and how certain it is. */
export interface Action extends Pick<Call, 'doubt' | 'isTaken'> {
  /** Not null if the change must leave stored records alone. It includes `doubt`. */
  readonly dataDoubt: string | null
  readonly service: ComposeService
  readonly cluster: Cluster
  readonly setup: Setup
  readonly report: StepReport
}

export type Command = Action & Call & ReturnType<typeof readOptions>

/** Makes a change to `thing`, such as `the topic "a"`. Returns the result of the command. */
export function runStep({ setup, report }: Action, thing: string, step: Step): Answer {
  const reason = setup.apply(step)
  return reason === null ? {} : report.fail(thing, reason)
}

/** Returns the result of a command that makes several changes. */
export function combineAnswers(answers: readonly Answer[]): Answer {
  return {
    code: answers.find(({ code }) => code)?.code ?? 0,
    doubt: answers.find(({ doubt }) => doubt)?.doubt ?? null,
  }
}

/** Notes a change to something other than a topic. Returns false if Loupe does not make the change. */
export function noteChange({ doubt, isTaken, report }: Action, thing: string, isKnown: boolean): boolean {
  const isApplied = isTaken && isKnown
  report.isSetup = true
  if (doubt !== null) report.doubts.others.set(`${thing}${isApplied ? '' : ' (not applied)'}`, doubt)
  return isApplied
}
