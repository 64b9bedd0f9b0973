import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { z } from 'zod'
import { formatInteger, plural } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import { countOfList } from '#contract/figure'
import type { AccessLimit, AccessReport } from '#contract/kafka/access'
import type { AclOperation } from '#contract/kafka/acls'
import { describeRight } from '#logic/access/access-text'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useCheckAgain } from '../../domain/access/use-hidden.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { isBlockingFailure, QueryFailure } from '../../domain/requests/describe-error.tsx'
import { Age } from '../../domain/values/age.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { Page, PageScroll } from '../../ui/layout/page.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { findAskedLimits } from './find-asked-limits.ts'
import { RequestPanel } from './request-panel.tsx'
import { RightsTable } from './rights-table.tsx'
import './access.css'

const Text = z.union([z.string(), z.number().transform(String)]).catch('')
const SearchParams = z.object({ ask: Text, operation: Text, type: Text, name: Text })

export function AccessPage() {
  const connectionId = useConnectionId()
  const query = useQuery({
    ...contractQuery(useClient(), 'access.report', { connectionId }),
    refetchOnWindowFocus: false,
  })
  const checkAgain = useCheckAgain()
  const [search] = useSearchState(SearchParams)
  const report = query.data
  return (
    <Page
      title="My access"
      summary={
        report?.principal && (
          <span>
            Logged in as <span className="mono">{report.principal}</span>
          </span>
        )
      }
      actions={
        <>
          {report && (
            <span className="muted">
              <Age atMs={report.checkedAtMs} prefix="Checked " />
            </span>
          )}
          <Button isBusy={checkAgain.isPending} onClick={() => checkAgain.mutate()}>
            Check again
          </Button>
        </>
      }
    >
      {isBlockingFailure(query) ? (
        <QueryFailure what="Your access" query={query} />
      ) : report === undefined ? (
        <div className="access-main">
          <Skeleton width={320} height={20} />
        </div>
      ) : (
        <AccessContent
          key={JSON.stringify([connectionId, search])}
          report={report}
          asked={findAskedLimits(report.limits, search)}
        />
      )}
      <StatusBarText>
        <span>The brokers reported these permissions; Loupe did not write anything to test them</span>
      </StatusBarText>
    </Page>
  )
}

function AccessContent({
  report,
  asked: { limits, ids },
}: {
  readonly report: AccessReport
  readonly asked: ReturnType<typeof findAskedLimits>
}) {
  const [tickedIds, setTickedIds] = useState(ids)
  const tick = (id: string, isTicked: boolean) =>
    setTickedIds(isTicked ? [...tickedIds, id] : tickedIds.filter((each) => each !== id))
  const count = (rows: AccessReport['topics']) => rows.reduce((sum, { names }) => sum + names.length, 0)
  return (
    <PageScroll>
      <div className="access">
        <div className="access-columns">
          <div className="access-main">
            <h2 className="access-answer">{describeAccess(report)}</h2>
            <p className="secondary">
              This login can see {plural(count(report.topics), 'topic')} and{' '}
              {plural(count(report.groups), 'group')}. Loupe grouped them by name prefix.
            </p>
            <Section title="What this login may do">
              <RightsTable report={report} />
            </Section>
            <Section
              title="What Loupe cannot show or check as a result"
              remark={limits.length > 0 && 'Select the permissions that you want to request.'}
            >
              {limits.length === 0 ? (
                <p className="secondary">
                  According to the brokers, you have every permission that Loupe needs for reading.
                </p>
              ) : (
                <ul className="access-limits">
                  {limits.map((limit) => (
                    <li key={limit.id}>
                      <Checkbox
                        label={limit.title}
                        help={<LimitEffect limit={limit} report={report} />}
                        isChecked={tickedIds.includes(limit.id)}
                        onChange={(isTicked) => tick(limit.id, isTicked)}
                      />
                      <span className="secondary">Needs {describeRight(limit.right)}</span>
                    </li>
                  ))}
                </ul>
              )}
            </Section>
          </div>
          {limits.length > 0 && (
            <RequestPanel
              limits={limits.filter(({ id }) => tickedIds.includes(id))}
              principal={report.principal}
            />
          )}
        </div>
      </div>
    </PageScroll>
  )
}

function LimitEffect({ limit, report }: { readonly limit: AccessLimit; readonly report: AccessReport }) {
  if (limit.id !== 'topics') return limit.effect
  return (
    <>
      The cluster has{' '}
      <FigureValue
        figure={countOfList(
          report.partitionCount,
          explainCaveats(report.caveats, 'topics'),
          report.checkedAtMs,
        )}
        hasWords
      />{' '}
      {report.partitionCount === 1 ? 'partition' : 'partitions'}. {limit.effect}
    </>
  )
}

function describeAccess({ allowsEverything, topics }: AccessReport): string {
  if (allowsEverything) return 'This cluster allows everything.'
  if (topics.length === 0) return 'You cannot see any topics.'
  if (topics.some(({ operations }) => operations === null))
    return 'The brokers do not report your permissions.'
  const count = (operation: AclOperation) =>
    topics.reduce(
      (sum, { names, operations }) => sum + (operations?.includes(operation) ? names.length : 0),
      0,
    )
  return `You can read ${plural(count('READ'), 'topic')}, and write to ${formatInteger(count('WRITE'))}.`
}
