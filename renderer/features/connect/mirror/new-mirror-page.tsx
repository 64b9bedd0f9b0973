import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { plural } from '#broker/data'
import { type MirrorPlan, MirrorSpec } from '#contract/kafka/mirror'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnections } from '../../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../../domain/connection/connection-dialog-store.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Button } from '../../../ui/button.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Checkbox } from '../../../ui/fields/text-field.tsx'
import { Fold } from '../../../ui/layout/fold.tsx'
import { Page } from '../../../ui/layout/page.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import { useConnectCluster } from '../connect-cluster.ts'
import { FindingList } from '../server-findings.tsx'
import { MirrorForm } from './mirror-form.tsx'
import { linkToMirror } from './mirror-links.ts'
import { Rows } from './mirror-parts.tsx'
import { useMirrorDraft } from './use-mirror-draft.ts'
import { useMirrorGuard } from './use-mirror-guard.ts'

const CHECK_DELAY_MS = 400

export function NewMirrorPage() {
  const { connectionId, connectUrl } = useConnectCluster()
  const { profiles, isLoaded } = useConnections()
  const openPage = useOpenPage()
  if (profiles.length > 1) return <NewMirror key={`${connectionId}/${connectUrl}`} />
  const actions = (
    <div className="row">
      <Button variant="primary" onClick={() => openConnectionDialog(null)}>
        Add a connection
      </Button>
      <Button onClick={() => openPage(routes.localCluster())}>Add a local cluster</Button>
    </div>
  )
  return (
    <Page title="New mirror">
      {isLoaded && (
        <EmptyState title="A mirror needs two clusters" action={actions}>
          A mirror continuously copies topics from one cluster to another and translates consumer group
          offsets.
        </EmptyState>
      )}
    </Page>
  )
}

function NewMirror() {
  const client = useClient()
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const { spec, update, swap, discard } = useMirrorDraft()
  const specText = JSON.stringify(spec)
  const [checkedText, setCheckedText] = useState(specText)
  useEffect(() => {
    const timer = setTimeout(() => setCheckedText(specText), CHECK_DELAY_MS)
    return () => clearTimeout(timer)
  }, [specText])
  const checked = MirrorSpec.safeParse(JSON.parse(checkedText))
  const plan = useQuery({
    ...contractQuery(client, 'mirror.plan', { ...cluster, spec: checked.data ?? spec }),
    enabled: checked.success,
    placeholderData: keepPreviousData,
    retry: false,
    gcTime: 0,
  })
  const plainSecrets = plan.data?.plainSecrets.join(', ') ?? ''
  // Consent covers only the passwords that the user saw named.
  const consent = `${spec.sourceId} ${spec.targetId} ${plainSecrets}`
  const [givenConsent, setGivenConsent] = useState('')
  const acceptsPlainSecrets = plainSecrets !== '' && givenConsent === consent
  const guard = useMirrorGuard(spec.readsSourceOnly ? [spec.targetId] : [spec.targetId, spec.sourceId])
  const create = useAction({
    run: async ({ client }) => {
      const answer = await guard.confirm({
        title: 'Create mirror',
        description: `${spec.name} starts copying ${plural(plan.data?.topics.length ?? 0, 'topic')} immediately.`,
        confirmLabel: 'Create',
        objectName: spec.name.trim(),
      })
      if (answer === null) return
      const { connector } = await client.mirror.create({
        ...cluster,
        ...spec,
        acceptsPlainSecrets,
        ...answer,
      })
      discard()
      openPage(linkToMirror(cluster, connector), { replaces: true, closesTab: true })
    },
  })
  const isChecking = specText !== checkedText || plan.isFetching
  const failure = checked.error?.issues[0]?.message ?? (plan.isError ? errorMessage(plan.error) : null)
  const obstacle =
    guard.readOnlyReason ??
    (isChecking ? 'Loupe is checking both clusters.' : failure) ??
    plan.data?.findings.find(({ level }) => level === 'error')?.text ??
    (plainSecrets === '' || acceptsPlainSecrets ? null : 'The worker would store passwords as plain text.')
  const problem = failure ?? (create.isError ? errorMessage(create.error) : null)
  return (
    <Page
      title="New mirror"
      summary={
        <span className="secondary">Runs on {cluster.connectUrl ?? 'the built-in Connect runtime'}</span>
      }
      actions={
        <Button
          variant="primary"
          isBusy={create.isPending}
          disabledReason={obstacle}
          onClick={() => create.mutate()}
        >
          Create mirror
        </Button>
      }
    >
      <div data-form="connect/new-mirror" className="mirror-layout fill-row">
        <MirrorForm
          onSwap={swap}
          spec={spec}
          onChange={(changes) => {
            create.reset()
            update(changes)
          }}
        />
        <section className="mirror-main" aria-label="Checks" aria-busy={isChecking} tabIndex={0}>
          <div className="mirror-block">
            <div className="row">
              <h2 className="fill">Checks</h2>
              <Button isSmall isBusy={plan.isFetching} onClick={() => checked.success && void plan.refetch()}>
                Check again
              </Button>
            </div>
            {problem !== null && (
              <div role="alert">
                <FindingList findings={[{ level: 'error', text: problem }]} />
              </div>
            )}
            {failure === null && plan.data === undefined && <Skeleton />}
            {failure === null && plan.data !== undefined && (
              <FindingList findings={plan.data.findings.length > 0 ? plan.data.findings : [ALL_CLEAR]} />
            )}
            {failure === null && plainSecrets !== '' && (
              <Checkbox
                label="Send the passwords to the worker as plain text"
                help={`The worker stores ${plainSecrets} in its config topic, and shows them to everyone who can use its REST API. To avoid this, set them to references such as \${file:PATH:KEY} under Further settings.`}
                isChecked={acceptsPlainSecrets}
                onChange={(isChecked) => setGivenConsent(isChecked ? consent : '')}
              />
            )}
          </div>
          {failure === null && plan.data !== undefined && <PlanDetails {...plan.data} />}
        </section>
      </div>
    </Page>
  )
}

const ALL_CLEAR = {
  level: 'ok',
  text: 'Both clusters respond, and there are no conflicts on the target.',
} as const

function PlanDetails({ topics, configs }: MirrorPlan) {
  const text = JSON.stringify(configs, null, 2)
  return (
    <>
      {topics.length > 0 && (
        <PlainTable
          isFullBleed
          label="Topics to copy"
          headers={['On the source', 'On the target', '#Partitions']}
        >
          <Rows items={topics} noun="topic">
            {({ topic, remoteTopic, partitionCount }) => (
              <tr key={topic}>
                <td data-wraps>
                  <Name text={topic} wraps />
                </td>
                <td data-wraps>
                  <Name text={remoteTopic} wraps />
                </td>
                <td data-numeric>{partitionCount}</td>
              </tr>
            )}
          </Rows>
        </PlainTable>
      )}
      <div className="mirror-block">
        <Fold title="The configs of the three connectors">
          <CopyButton text={text} what="the configs" isSmall />
          <pre className="connector-trace mono">{text}</pre>
        </Fold>
      </div>
    </>
  )
}
