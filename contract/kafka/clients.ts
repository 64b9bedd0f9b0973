/** The applications of a cluster, and the faults that a local cluster causes for them. */

import { z } from 'zod'
import { isObject } from '#broker/base'
import {
  type ApplicationDetail,
  type Assignment,
  type ClientList,
  type FaultAction,
  type FaultMatch,
  type FaultRule,
  type NewFaultRule,
  type RequestList,
  SURVIVAL_FAULTS,
  type SurvivalOptions,
  type SurvivalRun,
} from '#broker/model'
import { type Caveat, incomplete } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import { Confirmation, ConnectionId } from '../values.ts'

/** The files that allow exactly what an application has done. */
export const AclFileKind = z.enum(['KafkaUser', 'Role'])
export type AclFileKind = z.infer<typeof AclFileKind>

/** A result of a cluster's lab. Its control port names what is missing in `gaps`, and the contract in `caveats`. */
export type Observed<Result> = Omit<Result, 'gaps'> & { readonly caveats: readonly Caveat[] }

/** Returns the result of a lab as the contract has it. A lab lacks only what a broker has not delivered, or what it has dropped. */
export function toObserved<Result extends { readonly gaps: readonly string[] }>({
  gaps,
  ...result
}: Result): Observed<Result> {
  return { ...result, caveats: gaps.map((message) => incomplete('unreadable', message)) }
}

const Cluster = z.object({ connectionId: ConnectionId })
const OfClient = Cluster.extend({ client: z.string() })
const Change = Cluster.extend({ confirmation: Confirmation })
const PeriodMs = z.int().optional()
const labelOf = (action: string) => (_input: unknown, objectName: string) => ({ action, objectName })

/** The `clients` service. Only `list` and `rules` work for a remote cluster. The cluster validates rules and actions. */
export const clients = {
  list: query({
    doc: 'The applications and findings of the period. Without `isObserved`, it has only the members of groups.',
    input: Cluster.extend({ periodMs: PeriodMs }),
    output: z.custom<Observed<ClientList> & { readonly isObserved: boolean }>(),
  }),
  describe: query({
    doc: 'One application, with a timeline of the period.',
    input: OfClient.extend({ periodMs: PeriodMs }),
    output: z.custom<Observed<ApplicationDetail>>(),
  }),
  requests: query({
    doc: 'The newest requests of an application, or with `id` one decoded request. Masking hides the bytes.',
    input: OfClient.extend({
      fromMs: z.number().optional(),
      toMs: z.number().optional(),
      hasProblem: z.boolean().optional(),
      id: z.string().optional(),
    }),
    output: z.custom<Observed<RequestList>>(),
  }),
  deriveAcls: query({
    doc: 'The YAML file with the least permissions that the application has used.',
    input: OfClient.extend({ kind: AclFileKind }),
    output: z.string(),
  }),
  assign: mutation({
    doc: 'Joins or splits applications.',
    effect: 'local-setting',
    input: Cluster.extend({ assignment: z.custom<Assignment>(isObject) }),
    output: z.object({}),
  }),
  forget: mutation({
    doc: 'Forgets all that was observed.',
    effect: 'local-setting',
    input: Cluster,
    output: z.object({}),
  }),
  rules: query({
    doc: 'The fault rules, the oldest first.',
    input: Cluster,
    output: z.custom<readonly FaultRule[]>(),
  }),
  findWarning: query({
    doc: 'Why no request so far would have matched, or null.',
    input: Cluster.extend({ match: z.custom<FaultMatch>(isObject) }),
    output: z.string().nullable(),
  }),
  addRule: mutation({
    doc: 'Adds a fault rule, which is on unless `isOn` is false.',
    effect: 'cluster-change',
    label: labelOf('add a fault rule'),
    input: Change.extend({ rule: z.custom<NewFaultRule>(), isOn: z.boolean().optional() }),
    output: z.custom<FaultRule>(),
  }),
  turnRuleOn: mutation({
    doc: 'Turns a fault rule on again.',
    effect: 'cluster-change',
    label: labelOf('turn a fault rule on'),
    input: Change.extend({ id: z.int() }),
    output: z.object({}),
  }),
  turnRuleOff: mutation({
    doc: 'Turns a fault rule off. Write protection never keeps a fault alive.',
    effect: 'local-setting',
    input: Cluster.extend({ id: z.int() }),
    output: z.object({}),
  }),
  removeRule: mutation({
    doc: 'Removes a fault rule, or without `id` all of them.',
    effect: 'local-setting',
    input: Cluster.extend({ id: z.int().optional() }),
    output: z.object({}),
  }),
  cause: mutation({
    doc: 'Causes a fault once, and says what was done.',
    effect: 'cluster-change',
    label: labelOf('cause a fault'),
    input: Change.extend({ fault: z.custom<FaultAction>(isObject) }),
    output: z.string(),
  }),
  survive: mutation({
    doc: 'Runs faults against an application, and answers when the run has ended. Cancelling the call stops the run.',
    effect: 'cluster-change',
    label: labelOf('run faults against an application'),
    input: Change.extend({
      client: z.string(),
      faults: z.array(z.enum(SURVIVAL_FAULTS)).readonly().optional(),
      timeoutMs: z.int().optional(),
      rule: z.custom<SurvivalOptions['rule']>(isObject).optional(),
      allow: z.array(z.literal('twice')).readonly().optional(),
    }),
    output: z.custom<SurvivalRun>(),
  }),
  runs: query({
    doc: 'The runs of an application, the newest first.',
    input: OfClient,
    output: z.custom<readonly SurvivalRun[]>(),
  }),
  confirmCrash: mutation({
    doc: 'Tells a run whose `isCrashDue` that the command has killed the application.',
    effect: 'local-setting',
    input: Cluster,
    output: z.object({}),
  }),
  stopRun: mutation({
    doc: 'Ends the current run and its fault.',
    effect: 'local-setting',
    input: Cluster,
    output: z.object({}),
  }),
} as const
