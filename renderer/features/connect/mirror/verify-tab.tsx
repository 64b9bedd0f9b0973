import { formatInteger, plural } from '#broker/data'
import type { Difference, Mirror, Verification } from '#contract/kafka/mirror'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Count } from '../../../domain/values/values.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { FindingList } from '../server-findings.tsx'
import { linkToRecords } from './mirror-links.ts'
import { Rows, SideLink } from './mirror-parts.tsx'
import type { Run } from './use-run.ts'

const COLUMNS = [
  ['equal', 'Equal'],
  ['missing', 'Missing'],
  ['different', 'Different'],
  ['duplicate', 'Twice'],
  ['extra', 'Only on the target'],
  ['pending', 'Not copied yet'],
  ['expired', 'Expired on one side'],
] as const

const PROBLEMS: Readonly<Record<Difference['kind'], string>> = {
  missing: 'Missing on the target',
  different: 'The value or the headers differ on the target',
  duplicate: 'Copied again',
  extra: 'Not among the committed records of the source',
}

export function VerifyTab({
  mirror,
  run,
}: {
  readonly mirror: Mirror
  readonly run: Run<null, Verification>
}) {
  const { state, report } = run
  return (
    <>
      <div className="mirror-block">
        <div className="row">
          <p className="secondary fill">
            Reads both clusters and compares the key, value, headers and timestamp of each record. Nothing is
            written.
          </p>
          {report !== null && state === 'done' && (
            <Button onClick={() => saveFile(`${mirror.name}-verify.json`, JSON.stringify(report, null, 2))}>
              Export report
            </Button>
          )}
          <Button
            variant={state === 'running' ? 'default' : 'primary'}
            onClick={() => (state === 'running' ? run.cancel() : run.start(null))}
          >
            {state === 'running' ? 'Cancel' : 'Verify'}
          </Button>
        </div>
        {state === 'running' && <Progress ratio={report?.progressRatio ?? 0} label="Partitions compared" />}
        <div role="status">
          {state === 'done' && report !== null && <Verdict {...report} />}
          {state === 'cancelled' && <StateDot tone="notice" label="Cancelled. The result is incomplete." />}
          {state === 'failed' && (
            <FindingList findings={[{ level: 'error', text: errorMessage(run.error) }]} />
          )}
        </div>
        <FindingList findings={report?.findings ?? []} />
      </div>
      <CaveatNotes caveats={report?.caveats ?? []} />
      {report !== null && report.topics.length > 0 && (
        <PlainTable
          isFullBleed
          label="Compared topics"
          headers={['Topic', ...COLUMNS.map(([, header]) => `#${header}`)]}
        >
          <Rows items={report.topics} noun="topic">
            {(counts) => (
              <tr key={counts.topic}>
                <td className="mono">{counts.topic}</td>
                {COLUMNS.map(([field]) => (
                  <td key={field} data-numeric data-bad={field in PROBLEMS && counts[field] > 0}>
                    <Count value={counts[field]} />
                  </td>
                ))}
              </tr>
            )}
          </Rows>
        </PlainTable>
      )}
      {report !== null && report.differences.length > 0 && (
        <Differences mirror={mirror} differences={report.differences} />
      )}
    </>
  )
}

function Verdict({ topics, differences, caveats, findings }: Verification) {
  const sum = (...fields: (typeof COLUMNS)[number][0][]) =>
    topics.reduce((total, counts) => total + fields.reduce((part, field) => part + counts[field], 0), 0)
  if (differences.length > 0)
    return (
      <StateDot
        tone="bad"
        label={`The sides differ in ${plural(sum('missing', 'different', 'duplicate', 'extra'), 'record')}.`}
      />
    )
  const hasOnlyExpired = sum('equal') === 0 && sum('expired') > 0
  const isClean = !hasOnlyExpired && caveats.length === 0 && !findings.some(({ level }) => level === 'error')
  const expired = sum('expired') > 0 ? ` Expired on one side: ${formatInteger(sum('expired'))}.` : ''
  const pending = sum('pending') > 0 ? ` Not copied yet: ${formatInteger(sum('pending'))}.` : ''
  return (
    <StateDot
      tone={isClean ? 'good' : 'notice'}
      label={`No difference in ${plural(sum('equal'), 'compared record')}.${pending}${expired}`}
    />
  )
}

function Differences({
  mirror,
  differences,
}: { readonly mirror: Mirror } & Pick<Verification, 'differences'>) {
  return (
    <section>
      <div className="mirror-heading">
        <h2>Differences</h2>
      </div>
      <PlainTable
        isFullBleed
        label="Differences"
        headers={['Topic', '#Partition', 'Offsets', '#Records', 'Problem']}
      >
        <Rows items={differences} noun="difference">
          {({ kind, partition, firstOffset: offset, lastOffset, count, ...names }) => {
            const isOnTarget = kind === 'duplicate' || kind === 'extra'
            const topic = isOnTarget ? names.remoteTopic : names.topic
            return (
              <tr key={`${kind}/${topic}/${partition}/${offset}`}>
                <td className="mono">{topic}</td>
                <td data-numeric>{partition}</td>
                <td>
                  <SideLink
                    side={isOnTarget ? mirror.target : mirror.source}
                    to={(id) => linkToRecords(id, { topic, partition, offset })}
                  >
                    {formatInteger(offset)}
                    {lastOffset > offset && ` to ${formatInteger(lastOffset)}`} on the{' '}
                    {isOnTarget ? 'target' : 'source'}
                  </SideLink>
                </td>
                <td data-numeric>
                  <Count value={count} />
                </td>
                <td>{PROBLEMS[kind]}</td>
              </tr>
            )
          }}
        </Rows>
      </PlainTable>
    </section>
  )
}
