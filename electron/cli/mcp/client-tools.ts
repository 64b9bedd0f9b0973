/** The tools that see and break the applications of a local or throw-away cluster. */

import { z } from 'zod'
import {
  describeSurvivalEffects,
  hideRecordContent,
  parseFaultAction,
  parseFaultRule,
  SURVIVAL_FAULTS,
} from '#broker/model'
import { AppError } from '#contract/errors'
import { withFaultErrors } from '#logic/audit/with-fault-errors'
import { type ReachedLab, reachLab, reachOwnLab } from '../lab/reach-lab.ts'
import { clusterTool, type Target, type Tool } from './tool.ts'

export const CLIENT_TOOLS: readonly Tool[] = [
  clusterTool({
    name: 'list_clients',
    description:
      'Lists the applications that the brokers have seen, with their observed settings, errors and findings, and the fault rules with their hit counts. Each finding includes evidence and a fix. If you specify a client, the result also includes its rebalances and the permissions that it used. A remote cluster reports only group members.',
    effect: 'read',
    input: { client: z.string().optional().describe('The name of one application') },
    run: ({ client }, target) =>
      withLab(target, async ({ clients, faults }) => {
        if (client !== undefined)
          return { ...(await clients.describe(client)), trend: undefined, timeline: undefined }
        const list = await clients.list()
        return {
          ...list,
          clients: list.clients
            .filter(({ isOwn }) => !isOwn)
            .map((each) => ({ ...each, trend: undefined, findings: undefined })),
          faults: await faults.list(),
        }
      }),
  }),
  clusterTool({
    name: 'add_fault',
    description:
      'Injects failures into an application\'s requests. A rule is {match:{client,api,topic,partition,group}, trigger:{times|every|probability,seed,forMs}, effect}, and all parts of match and trigger are optional. effect is "lose-answer", "disconnect", {error:NAME}, {delayMs}, {throttleMs}, or {status} for the api Registry. A one-time fault is {action:"rebalance",group}, {action:"redeliver",group,records}, {action:"fence",transactionalId} or {action:"move-leaders",topic}.',
    effect: 'destroy',
    input: { fault: z.record(z.string(), z.unknown()).describe('A rule, or a one-time fault') },
    run: ({ fault }, target) =>
      withOpenLab(target, async ({ faults }) =>
        'action' in fault
          ? { done: await faults.cause(parseFaultAction(fault)) }
          : faults.add(parseFaultRule(fault)),
      ),
  }),
  clusterTool({
    name: 'remove_faults',
    description: 'Removes a fault rule that add_fault has added, or all fault rules of the cluster.',
    effect: 'change',
    input: { id: z.int().optional().describe('Default: all rules') },
    run: ({ id }, target) =>
      withLab(target, ({ faults }) => faults.remove(id).then(async () => ({ faults: await faults.list() }))),
  }),
  clusterTool({
    name: 'test_survival',
    description: `Runs faults one by one against an application that is writing or reading, and audits its output against its input after each fault: lost records, duplicates and the time to recover. Only the verdict survived is a pass; cannot-tell means that loss was not checked. To test a crash, the user must run loupe clients survive --command. Each fault takes several seconds. ${describeSurvivalEffects(SURVIVAL_FAULTS)}`,
    effect: 'destroy',
    input: {
      client: z.string().describe('A name from list_clients'),
      faults: z
        .array(z.enum(SURVIVAL_FAULTS).exclude(['crash']))
        .optional()
        .describe('Default: all'),
      allow: z
        .array(z.literal('twice'))
        .optional()
        .describe('With "twice", at-least-once code passes if it loses no records'),
      timeoutMs: z.int().default(30_000).describe('How long to wait for traffic, and for each recovery'),
    },
    run: ({ client, ...options }, target) =>
      withOpenLab(target, async ({ clients }) => {
        const run = hideRecordContent(await clients.survive(client, options, target.signal))
        return {
          ...run,
          audit: run.audit && { ...run.audit, steps: undefined },
          rows: run.rows.map((row) => ({ ...row, timeline: undefined })),
        }
      }),
  }),
]

function withLab(
  { clusters, name, backend, writableId, signal }: Target,
  task: (lab: ReachedLab) => Promise<object>,
): Promise<object> {
  const own = clusters.find(name)
  return withFaultErrors(() =>
    task(own ? reachOwnLab(own) : reachLab(backend, { connectionId: writableId, options: { signal } })),
  )
}

/** The control port knows no write protection, so the tool checks it. */
async function withOpenLab(target: Target, task: (lab: ReachedLab) => Promise<object>): Promise<object> {
  const profiles = target.clusters.find(target.name) ? [] : await target.client.connections.list({})
  if (profiles.some(({ name, guard }) => name === target.name && guard !== 'open'))
    throw new AppError(
      'confirmation-required',
      `Changes to ${target.name} need the user's consent. Use a cluster from start_cluster.`,
    )
  return withLab(target, task)
}
