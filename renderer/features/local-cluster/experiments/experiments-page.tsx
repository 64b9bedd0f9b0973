import { Play } from 'lucide-react'
import { useState } from 'react'
import { Experiment, type ExperimentReport } from '#contract/kafka/experiments'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useContractStream } from '../../../bridge/contract-requests.ts'
import { useLatest } from '../../../bridge/use-stream.ts'
import { useJobs } from '../../../domain/app-state/jobs-context.tsx'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useDeletionConfirmation } from '../../../domain/changes/guarded-action.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { formatDateTime } from '../../../lib/format-time.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import { Button } from '../../../ui/button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Page, PageScroll } from '../../../ui/layout/page.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { Draft, ExperimentForm } from './experiment-form.tsx'
import { DEFAULT_EXPERIMENT } from './questions.ts'
import { FAULT_LABELS } from './report-text.ts'
import { ReportView } from './report-view.tsx'
import './experiments.css'
import { Notice } from '../../../ui/notice.tsx'

const parseDraft = (stored: unknown) => Draft.safeParse(stored).data ?? null

export function ExperimentsPage() {
  const [draft, setDraft] = usePageState<Draft>('experiment', DEFAULT_EXPERIMENT, parseDraft)
  const { latest } = useLatest(useContractStream('experiments.watch', {}))
  const job = useJobs().find(({ id }) => id === latest?.jobId)
  const run = useAction({ run: ({ client }) => client.experiments.run(Experiment.parse(draft)) })
  const stop = useAction({ run: ({ client }, id: string) => client.jobs.cancel({ id }) })
  return (
    <Page
      title="Experiments"
      summary="Each run uses a temporary cluster of three brokers in three racks."
      actions={
        job?.state === 'running' ? (
          <Button onClick={() => stop.mutate(job.id)}>Stop experiment</Button>
        ) : (
          <Button
            variant="primary"
            icon={<Play size={13} />}
            isBusy={run.isPending}
            disabledReason={Experiment.safeParse(draft).success ? null : 'Correct the marked field.'}
            onClick={() => run.mutate()}
          >
            Run experiment
          </Button>
        )
      }
    >
      {(run.isError || job?.state === 'failed') && (
        <Notice tone="bad" role="alert">
          {run.isError ? errorMessage(run.error) : job?.result}
        </Notice>
      )}
      {job?.state === 'stopped' && (
        <Notice role="status">The experiment was stopped, so it has no report.</Notice>
      )}
      {job?.state === 'running' && (
        <Notice tone="neutral" role="status">
          <Progress ratio={(job.progress?.done ?? 0) / 100} label="Progress of the experiment" />
          {job.progress?.text}
        </Notice>
      )}
      <PageScroll>
        <div data-form="local-cluster/experiment" className="experiments">
          <ExperimentForm draft={draft} onChange={setDraft} />
          {latest !== undefined && (
            <Reports key={latest.reports[0]?.id} reports={latest.reports} onReuse={setDraft} />
          )}
        </div>
      </PageScroll>
    </Page>
  )
}

function Reports({
  reports,
  onReuse,
}: {
  readonly reports: readonly ExperimentReport[]
  readonly onReuse: (experiment: Experiment) => void
}) {
  const { timeZone } = useSettings().settings
  const [selectedId, setSelectedId] = useState<string | null>(null)
  const confirmDeletion = useDeletionConfirmation()
  const remove = useAction({ run: ({ client }, id: string) => client.experiments.remove({ id }) })
  const report = reports.find(({ id }) => id === selectedId) ?? reports[0]
  if (report === undefined)
    return (
      <EmptyState title="No reports yet">
        An experiment writes numbered records while a fault occurs, and then counts the lost and duplicated
        records. Your clusters are not affected.
      </EmptyState>
    )
  const { faultSeconds, rackDelayMs, recordsPerSec } = report.experiment
  const options = reports.map(({ id, endedAtMs, experiment }) => ({
    value: id,
    label: `${formatDateTime(endedAtMs, timeZone).slice(0, 'yyyy-mm-dd hh:mm:ss'.length)} · ${FAULT_LABELS[experiment.fault]}`,
  }))
  return (
    <>
      <div className="experiment-row">
        <SelectField
          ariaLabel="Report"
          width={370}
          value={report.id}
          options={options}
          onChange={setSelectedId}
        />
        <span className="fill secondary">
          for {faultSeconds} s, {rackDelayMs} ms between racks, {recordsPerSec} records per second
        </span>
        {remove.isError && <span role="alert">{errorMessage(remove.error)}</span>}
        <Button isSmall variant="quiet" onClick={() => onReuse(report.experiment)}>
          Use these settings
        </Button>
        <Button
          isSmall
          variant="quiet"
          onClick={() =>
            confirmDeletion(
              { title: 'Delete report', description: 'Loupe deletes the results of this experiment.' },
              () => remove.mutate(report.id),
            )
          }
        >
          Delete report
        </Button>
      </div>
      <ReportView report={report} />
    </>
  )
}
