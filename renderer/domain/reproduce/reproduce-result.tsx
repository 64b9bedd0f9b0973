import { skipToken, useQuery, useQueryClient } from '@tanstack/react-query'
import { formatInteger } from '#broker/data'
import type { Job } from '#contract/app/jobs'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog, DialogProblem } from '../../ui/dialog.tsx'
import { Progress } from '../../ui/progress.tsx'
import { StopJobButton } from '../app-state/stop-job-button.tsx'
import { connectionQueries } from '../connection/connection-context.tsx'
import { ShowFileButton } from '../copy/export-fields.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { CopyAsTest, CopyFacts } from './copy-facts.tsx'

interface ReproduceResultProps {
  readonly title: string
  readonly jobId: string
  readonly job: Job | undefined
  readonly onClose: () => void
}

/** The progress of a copy, and then its addresses or its file. */
export function ReproduceResult({ title, jobId, job, onClose }: ReproduceResultProps) {
  const client = useClient()
  const queryClient = useQueryClient()
  const openPage = useOpenPage()
  const { data, error } = useQuery({
    ...contractQuery(client, 'exactCopy.result', { jobId }),
    ...(job?.state !== 'done' && { queryFn: skipToken }),
  })
  const { cluster = null, summary } = data ?? {}
  const { done = 0, total = null, text = null } = job?.progress ?? {}
  const openCopy = async (connectionId: string) => {
    await queryClient.invalidateQueries({ queryKey: connectionQueries.all })
    onClose()
    openPage(summary?.groupId ? routes.group(connectionId, summary.groupId) : routes.topics(connectionId))
  }
  const addresses = {
    'Bootstrap servers': cluster?.bootstrapServers,
    'Schema registry': cluster?.schemaRegistry,
  }
  return (
    <Dialog
      name="reproduce/reproduce-result"
      isOpen
      title={title}
      width={820}
      onClose={onClose}
      result={error && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      footer={
        <>
          <div className="fill">{job?.state === 'running' && <StopJobButton id={jobId} />}</div>
          {summary && cluster === null && <ShowFileButton path={summary.path} />}
          <Button onClick={onClose}>Close</Button>
          {cluster !== null && (
            <Button variant="primary" autoFocus onClick={() => void openCopy(cluster.connectionId)}>
              Open the copy
            </Button>
          )}
        </>
      }
    >
      {summary === undefined ? (
        <>
          <Progress label="Exact copy" ratio={total ? done / total : 0} />
          <p role="status">
            {text ??
              (total
                ? `${formatInteger(done)} of ${formatInteger(total)} offsets.`
                : 'Reading the source…')}{' '}
            The copy continues if you close this dialog.
          </p>
        </>
      ) : (
        <>
          <CopyFacts summary={summary} />
          {Object.entries(addresses).map(
            ([label, address]) =>
              address && (
                <p className="row" key={label}>
                  <span className="muted">{label}</span>
                  <span className="mono">{address}</span>
                  <CopyButton isSmall text={address} what={label.toLowerCase()} />
                </p>
              ),
          )}
          <CopyAsTest summary={summary} startsOpen={cluster === null} />
        </>
      )}
    </Dialog>
  )
}
