/** The `clients` service. It passes calls to the lab of a local cluster, and adds masking and the activity log. */

import { Masker } from '#broker/data/masking'
import { setLabAuditor } from '#broker/launch'
import { type ApplicationDetail, describeRule, hideRecordContent, type MessageContent } from '#broker/model'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { AclFileKind } from '#contract/kafka/clients'
import { type Observed, toObserved } from '#contract/kafka/clients'
import { type ConnectionId, isLocalId } from '#contract/values'
import { createAuditor } from '#logic/audit/create-auditor'
import { withFaultErrors } from '#logic/audit/with-fault-errors'
import { runLoggedChange } from '../../engines/change/index.ts'
import { type ClusterAccess, type ReachableLab, withAppErrors } from '../../engines/cluster/index.ts'
import { listGroupClients } from './list-group-clients.ts'

interface ClientsDependencies {
  readonly access: ClusterAccess
  /** Returns null unless the cluster is local and has started. */
  readonly findLab: (id: ConnectionId) => ReachableLab | null
  readonly services: () => Pick<AppServices, 'audit'>
  readonly formatPermissions: (application: Observed<ApplicationDetail>, kind: AclFileKind) => string
}

export function createClientsService({
  access,
  findLab,
  formatPermissions,
  services,
}: ClientsDependencies): AppServices['clients'] {
  const withLab = <Result>(id: ConnectionId, task: (lab: ReachableLab) => Result | Promise<Result>) =>
    withFaultErrors(async () => {
      const lab = findLab(id)
      if (lab !== null) return task(lab)
      if (isLocalId(id)) throw new AppError('cluster-error', 'The cluster is stopped. Start it first.')
      throw new AppError(
        'unsupported',
        'Only Loupe’s built-in brokers can observe applications and inject faults.',
      )
    })
  const run = (id: ConnectionId, task: (lab: ReachableLab) => void | Promise<void>) =>
    withLab(id, task).then(() => ({}))
  const logged = <Result>(
    { action, ...change }: { connectionId: ConnectionId; action: string; objectName: string },
    task: (lab: ReachableLab) => Promise<Result>,
    describe: (result: Result) => string,
  ) =>
    runLoggedChange<Result>(
      access,
      { ...change, log: { action, outcome: (result) => ({ after: describe(result) }) } },
      () => withLab(change.connectionId, task),
    )
  return {
    list: async ({ connectionId, periodMs }, { signal }) =>
      findLab(connectionId) === null
        ? {
            ...(await withAppErrors('Reading the groups', () =>
              listGroupClients(access.client(connectionId), signal),
            )),
            isObserved: false,
          }
        : {
            ...toObserved(await withLab(connectionId, ({ clients }) => clients.list({ periodMs }))),
            isObserved: true,
          },
    describe: ({ connectionId, client, periodMs }) =>
      withLab(connectionId, ({ clients }) => clients.describe(client, { periodMs })).then(toObserved),
    requests: async ({ connectionId, ...query }) => {
      const list = toObserved(await withLab(connectionId, ({ clients }) => clients.requests(query)))
      const { masking } = access.address(connectionId)
      if (masking === undefined) return list
      const masker = new Masker(masking)
      const mask = (message: MessageContent | null) =>
        message && {
          hex: '',
          fields: message.fields.map((field) => ({ ...field, value: masker.mask(field.value) })),
        }
      return {
        ...list,
        requests: list.requests.map(({ content, ...request }) => ({
          ...request,
          ...(content && { content: { request: mask(content.request), response: mask(content.response) } }),
        })),
      }
    },
    deriveAcls: ({ connectionId, client, kind }) =>
      withLab(connectionId, async ({ clients }) =>
        formatPermissions(toObserved(await clients.describe(client)), kind),
      ),
    assign: ({ connectionId, assignment }) => run(connectionId, ({ clients }) => clients.assign(assignment)),
    forget: ({ connectionId }) => run(connectionId, ({ clients }) => clients.forget()),
    rules: async ({ connectionId }) => findLab(connectionId)?.faults.list() ?? [],
    findWarning: ({ connectionId, match }) =>
      withLab(connectionId, ({ faults }) => faults.findWarning(match)),
    addRule: ({ connectionId, rule, isOn = true }) =>
      logged(
        { connectionId, action: 'Add fault rule', objectName: 'clients' },
        ({ faults }) => faults.add(rule, { isOn }),
        (added) => Object.values(describeRule(added)).join('; '),
      ),
    turnRuleOn: ({ connectionId, id }) => run(connectionId, ({ faults }) => faults.setOn(id, true)),
    turnRuleOff: ({ connectionId, id }) => run(connectionId, ({ faults }) => faults.setOn(id, false)),
    removeRule: ({ connectionId, id }) => run(connectionId, ({ faults }) => faults.remove(id)),
    cause: ({ connectionId, fault }) =>
      logged(
        { connectionId, action: 'Cause fault', objectName: String(fault.action) },
        ({ faults }) => faults.cause(fault),
        (done) => done,
      ),
    survive: ({ connectionId, client, faults, timeoutMs, rule, allow }, { signal }) =>
      logged(
        { connectionId, action: 'Run faults', objectName: client },
        (lab) => {
          const auditor = createAuditor(services().audit, connectionId)
          setLabAuditor(lab, async () => ({ ...auditor, close: async () => {} }))
          return lab.clients.survive(client, { faults, timeoutMs, rule, allow }, signal)
        },
        ({ summary }) => summary,
      ),
    runs: ({ connectionId, client }) =>
      withLab(connectionId, async ({ clients }) =>
        (await clients.runs(client)).map((each) =>
          access.address(connectionId).masking === undefined ? each : hideRecordContent(each),
        ),
      ),
    confirmCrash: ({ connectionId }) => run(connectionId, ({ clients }) => clients.confirmCrash()),
    stopRun: ({ connectionId }) => run(connectionId, ({ clients }) => clients.stopRun()),
  }
}
