/** The estimate and the preview of a copy that has not started. */

import { Check } from 'lucide-react'
import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import type { CopyPlan, CopySpec } from '#contract/kafka/copy'
import { describeLayout } from '#logic/copies/file-layout'
import { FigureValue, nounFor } from '../../domain/values/figure-value.tsx'
import { cx } from '../../lib/cx.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Figure, Figures } from '../../ui/figure.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { CopyPreview } from './copy-preview.tsx'
import { Notices, SchemasSection, SkippedSection } from './result-tables.tsx'

interface PlanPaneProps {
  readonly plan: CopyPlan
  readonly spec: CopySpec
  readonly isOutdated: boolean
  /** What the form still lacks, if the preview stands on a stand-in for the target. */
  readonly missingText: string | null
  /** Why the start has failed, or null. */
  readonly startProblem: string | null
}

export function PlanPane({ plan, spec, isOutdated, startProblem, missingText }: PlanPaneProps) {
  const { sample, durationMs } = plan
  const isWholeSource = plan.sourceRecordCount.kind === 'exact'
  const layout = plan.file !== null && spec.source.type === 'file' ? describeLayout(plan.file) : null
  const sampleText = `${isWholeSource ? 'all' : 'a sample of'} ${plural(sample.read, 'record')}`
  return (
    <div className={cx('copy-plan', isOutdated && 'copy-outdated')} aria-busy={isOutdated}>
      <div className="copy-summary">
        <Figures>
          <Figure label={nounFor(plan.recordCount, 'record')}>
            <FigureValue figure={plan.recordCount} format={formatInteger} />
          </Figure>
          <Figure label="to write">
            <FigureValue figure={plan.sizeBytes} format={formatBytes} />
          </Figure>
          {sample.skipped > 0 && (
            <Figure label={`${isWholeSource ? '' : 'in the sample '}with a problem`} tone="notice">
              {formatInteger(sample.skipped)}
            </Figure>
          )}
          {durationMs !== null && (
            <Figure
              label={
                spec.speed.type === 'rate'
                  ? `at ${formatInteger(spec.speed.recordsPerSecond)} rec/s`
                  : 'as recorded'
              }
            >{`≈ ${formatDuration(Math.max(1, Math.round(durationMs / 1_000)) * 1_000)}`}</Figure>
          )}
        </Figures>
        <p className="secondary">{missingText ?? describeEffects(plan)}</p>
        {layout !== null && (
          <p className="secondary">
            {[layout.format, layout.header, layout.parts].filter(Boolean).join('. ')}.
          </p>
        )}
        {missingText === null && (
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll the warnings.
          <div className="copy-warnings" role="group" aria-label="Warnings" tabIndex={0}>
            <Notices problem={startProblem ?? plan.problem} caveats={plan.caveats} />
          </div>
        )}
      </div>
      <CopyPreview rows={plan.rows} spec={spec} isOutdated={isOutdated}>
        {sample.written === 0 && (
          <EmptyState title={sample.read === 0 ? 'The source has no records' : 'No record to write'}>
            {sample.read > 0 &&
              `Loupe read ${sampleText}: ${formatInteger(sample.filtered)} filtered out, ${formatInteger(sample.skipped)} skipped.`}
          </EmptyState>
        )}
        {sample.written > 0 && sample.skipped === 0 && !spec.allow?.length && (
          <p className="copy-notice secondary">
            <Check size={13} className="copy-check" aria-hidden="true" /> {plural(sample.written, 'record')}{' '}
            {isWholeSource ? '' : 'of the sample '}passed all checks.
          </p>
        )}
      </CopyPreview>
      <SkippedSection
        title="Cannot be written"
        records={plan.skipped}
        count={sample.skipped}
        source={spec.source}
      />
      <SchemasSection schemas={plan.schemas} />
      <StatusBarText>Preview from {sampleText}</StatusBarText>
    </div>
  )
}

function describeEffects({ topic, schemas }: CopyPlan): string {
  if (topic === null) return 'Writes a new file, which Loupe can import again.'
  const newCount = schemas.filter(({ state }) => state === 'new').length
  return [
    topic.isNew
      ? `Creates a topic with ${plural(topic.partitionCount, 'partition')}.`
      : 'Appends to the topic.',
    newCount > 0 && `Registers ${plural(newCount, 'schema')}.`,
    topic.encodingSubjects.length > 0 &&
      `Encodes with the latest schema of ${topic.encodingSubjects.join(' and ')}.`,
    topic.hasTransactions && 'Each record is committed exactly once.',
  ]
    .filter(Boolean)
    .join(' ')
}
