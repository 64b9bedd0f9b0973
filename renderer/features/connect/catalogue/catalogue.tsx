import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { type ConnectorConfig } from '#contract/kafka/connect'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { isBlockingFailure } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { FilterBox } from '../../../ui/fields/filter-box.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { Section } from '../../../ui/layout/section.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import { POLL_INTERVAL_MS, useConnectCluster, usePlugins } from '../connect-cluster.ts'
import { ConnectFailure } from '../connect-failure.tsx'
import { AddPlugin } from '../java/add-plugin.tsx'
import { JavaPlugins } from '../java/java-plugins.tsx'
import { linkToMirror } from '../mirror/mirror-links.ts'
import { listKinds, matchesSearch } from './connector-kinds.ts'
import { KindList } from './kind-list.tsx'
import { PasteConfig } from './paste-config.tsx'
import './catalogue.css'

const SIDES = [
  { value: 'source', label: 'Sources', remark: 'Into Kafka' },
  { value: 'sink', label: 'Sinks', remark: 'Out of Kafka' },
]

const focusInput = (element: HTMLElement | null) => element?.querySelector('input')?.focus()

/** Starts a draft from a kind of connector, a Java plugin or pasted text. */
export function Catalogue({ onChoose }: { readonly onChoose: (config: ConnectorConfig) => void }) {
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const plugins = usePlugins()
  const java = useQuery({
    ...contractQuery(useClient(), 'javaPlugins.status', cluster),
    refetchInterval: POLL_INTERVAL_MS,
  }).data
  const [search, setSearch] = useState('')
  const [side, setSide] = useState('all')
  if (isBlockingFailure(plugins)) return <ConnectFailure what="Plugins" query={plugins} />
  const listed = plugins.data?.filter(({ version }) => java === null || version !== 'java') ?? []
  const choose = (className: string, isExact: boolean) =>
    !isExact && className.includes('.mirror.Mirror')
      ? openPage(linkToMirror(cluster))
      : onChoose({ name: '', 'connector.class': className })
  const chooseJava = (name: string) =>
    onChoose({
      name: '',
      'connector.class': name,
      ...(listed.some(({ className }) => className === name) && { 'loupe.runtime': 'java' }),
    })
  return (
    <>
      <div className="page-toolbar" ref={focusInput}>
        <FilterBox
          width={580}
          label="Search connectors"
          placeholder="Search by system or class, such as postgres, Debezium or S3SinkConnector"
          value={search}
          onChange={setSearch}
          onFocusRows={() => document.querySelector<HTMLElement>('[data-choice]')?.focus()}
        />
        <Segmented
          label="Direction"
          value={side}
          options={[{ value: 'all', label: 'All' }, ...SIDES]}
          onChange={setSide}
        />
      </div>
      <div className="connector-catalogue">
        <div>
          <div className="connector-sides">
            {SIDES.filter(({ value }) => side === 'all' || side === value).map(({ value, label, remark }) => {
              const kinds = listKinds(
                listed.flatMap(({ type, className }) => (type === value ? className : [])),
              ).filter(({ title, summary, classes }) => matchesSearch(search, [title, summary, ...classes]))
              return (
                <Section
                  key={value}
                  title={label}
                  remark={java ? `${remark}. Built in, no Java needed` : remark}
                >
                  <KindList kinds={kinds} search={search} onChoose={choose} />
                  {plugins.isPending ? (
                    <Skeleton />
                  ) : (
                    kinds.length === 0 && (
                      <p className="muted">
                        No {value} matches. {java && 'You can add a connector with a Java plugin.'}
                      </p>
                    )
                  )}
                </Section>
              )
            })}
          </div>
          {java && <JavaPlugins status={java} search={search} onChoose={chooseJava} />}
        </div>
        <div className="connector-catalogue-side">
          <PasteConfig onRead={onChoose} />
          {java && (
            <Section title="Add a Java plugin">
              <AddPlugin />
            </Section>
          )}
        </div>
      </div>
    </>
  )
}
