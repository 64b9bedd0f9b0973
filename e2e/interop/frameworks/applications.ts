/** Correct applications that write one invoice for each order. With MISTAKE in their environment, they drop the gifts. */
import type { Command } from '../commands.ts'
import { frameworkCommand, goCommand, type ToolchainName } from '../toolchains.ts'

export interface FrameworkApplication {
  readonly name: string
  readonly toolchain: ToolchainName
  readonly command: Pick<Command, 'file' | 'args'>
  /** Default: `billing`. */
  readonly group?: string
  /** The findings that follow from the defaults of the framework, and that its documentation admits. */
  readonly findings?: readonly string[]
  /** Its clients with a default id. Nothing on the wire ties them to its consumer, so the user joins them. */
  readonly unnamedClients?: readonly string[]
}

const of = (toolchain: ToolchainName, program: string, ...args: string[]) => ({
  toolchain,
  command: frameworkCommand(toolchain, program, ...args),
})

export const APPLICATIONS: readonly FrameworkApplication[] = [
  { name: 'Spring Kafka', ...of('frameworks/spring', 'billing.SpringBilling') },
  { name: 'Kafka Streams', ...of('frameworks/spring', 'streams.StreamsBilling') },
  {
    name: 'Micronaut',
    ...of('frameworks/micronaut', 'billing.MicronautBilling'),
    unnamedClients: ['producer', 'adminclient'],
  },
  {
    name: 'confluent-kafka',
    ...of('frameworks/python', 'confluent_billing.py'),
    findings: ['no-idempotence'],
  },
  { name: 'FastStream', ...of('frameworks/python', 'faststream_billing.py'), findings: ['acks-1'] },
  { name: 'Quix Streams', ...of('frameworks/python', 'quix_billing.py') },
  { name: 'Faust', ...of('frameworks/python', 'faust_billing.py', 'worker'), findings: ['no-idempotence'] },
  {
    name: 'NestJS',
    ...of('frameworks/nest', 'billing.mjs'),
    group: 'billing-server',
    findings: ['no-idempotence'],
  },
  { name: 'Sarama', toolchain: 'go', command: goCommand('billing', []), findings: ['no-idempotence'] },
]
