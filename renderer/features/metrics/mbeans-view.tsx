import { useDebouncedValue } from '@mantine/hooks'
import { z } from 'zod'
import { formatInteger, plural } from '#broker/data'
import { getAttributeMetricId } from '#contract/types/metric-catalog'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { EmptyState, ErrorState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { type ChartContext, nodeLabel } from './chart-context.ts'
import { ChartStack } from './chart-stack.tsx'
import { resolvePinnedChart } from './dashboards.ts'
import { LoadingLines } from './loading-lines.tsx'
import { MBeanTree } from './mbean-tree.tsx'
import { useMetricsQuery } from './queries.ts'

const BrowserState = z.object({
  node: z.string(),
  text: z.string(),
  /** The keys of the tree nodes whose expanded state differs from the default. */
  toggled: z.array(z.string()),
  selected: z.string().nullable(),
})
const SEARCH_DELAY_MS = 200
const ATTRIBUTE_REFRESH_INTERVAL_MS = 5_000

/** Lets the user browse all MBeans of a broker or controller, and shows their current attribute values. */
export function MBeansView({ chartContext }: { readonly chartContext: ChartContext }) {
  const nodes = chartContext.status?.endpoints.map(({ node }) => node)
  if (nodes === undefined) return <LoadingLines />
  if (nodes.length > 0) return <MBeanBrowser nodes={nodes} chartContext={chartContext} />
  return (
    <EmptyState
      title="No metrics endpoint"
      action={
        <Button variant="primary" onClick={chartContext.editEndpoints}>
          Add a metrics endpoint
        </Button>
      }
    >
      Loupe reads MBeans from the Jolokia agent or the jmx_exporter of a broker.
    </EmptyState>
  )
}

function MBeanBrowser({
  nodes,
  chartContext,
}: {
  readonly nodes: readonly string[]
  readonly chartContext: ChartContext
}) {
  const [state, setState] = usePageState<z.infer<typeof BrowserState>>(
    'mbeans',
    { node: '', text: '', toggled: [], selected: null },
    (storedValue) => BrowserState.safeParse(storedValue).data ?? null,
  )
  const node = nodes.includes(state.node) ? state.node : (nodes[0] ?? '')
  const [text] = useDebouncedValue(state.text.trim().slice(0, 1_000), SEARCH_DELAY_MS)
  const { data, error, refetch } = useMetricsQuery(
    ['mbeans', node],
    async ({ client, connectionId }, options) => ({
      ...(await client.metrics.searchMBeans({ connectionId, node, text }, options)),
      isExpandedByDefault: text !== '',
    }),
    { version: text },
  )
  return (
    <>
      <div className="page-toolbar">
        <SelectField
          ariaLabel="Node"
          width={150}
          value={node}
          options={nodes.map((value) => ({ value, label: nodeLabel(value) }))}
          onChange={(next) => setState({ ...state, node: next })}
        />
        <FilterBox
          label="Search MBeans"
          width={320}
          value={state.text}
          onChange={(next) => setState({ ...state, text: next, toggled: [] })}
        />
        {data !== undefined && (
          <span className="muted">
            {data.names.length < data.matchCount && `${formatInteger(data.names.length)} of `}
            {plural(data.matchCount, 'MBean')}
          </span>
        )}
      </div>
      {error === null && data === undefined && <LoadingLines />}
      {error !== null && (
        <ErrorState
          title="The MBeans cannot be read"
          message={errorMessage(error)}
          onRetry={() => void refetch()}
        />
      )}
      {error === null && data?.matchCount === 0 && (
        <EmptyState title="No MBean matches">
          Search for parts of a name, for example “BytesIn orders”.
        </EmptyState>
      )}
      {error === null && data !== undefined && data.matchCount > 0 && (
        <div className="mbean-browser">
          <MBeanTree {...data} {...state} onChange={(change) => setState({ ...state, ...change })} />
          {state.selected === null ? (
            <EmptyState title="Select an MBean">You can chart any numeric attribute.</EmptyState>
          ) : (
            <MBeanAttributes node={node} mbean={state.selected} chartContext={chartContext} />
          )}
        </div>
      )}
    </>
  )
}

function MBeanAttributes({
  node,
  mbean,
  chartContext,
}: {
  readonly node: string
  readonly mbean: string
  readonly chartContext: ChartContext
}) {
  const { data = [], error } = useMetricsQuery(
    ['mbean', node, mbean],
    ({ client, connectionId }, options) => client.metrics.readMBean({ connectionId, node, mbean }, options),
    { intervalMs: ATTRIBUTE_REFRESH_INTERVAL_MS },
  )
  const pinnedCharts =
    chartContext.status?.pins
      .flatMap((pin) => resolvePinnedChart(pin) ?? [])
      .filter(({ id }) => id.startsWith(getAttributeMetricId({ mbean, attribute: '' }))) ?? []
  return (
    <div className="mbean-detail">
      <PageScroll>
        <div className="row">
          <h2 className="mono">{mbean}</h2>
          <CopyButton isSmall text={mbean} what="name" />
        </div>
        {error !== null ? (
          <p className="secondary">{errorMessage(error)}</p>
        ) : (
          <PlainTable className="metric-table" label="Attributes">
            <thead>
              <tr>
                <th>Attribute</th>
                <th>Value</th>
                <th>
                  <span className="visually-hidden">Chart</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {data.map(({ attribute, text, isNumber }) => {
                const pin = { chart: getAttributeMetricId({ mbean, attribute }), item: '' }
                const isPinned = pinnedCharts.some(({ id }) => id === pin.chart)
                return (
                  <tr key={attribute}>
                    <th scope="row" data-wraps>
                      {attribute}
                    </th>
                    <td className="mono" title={text} data-wraps>
                      {isNumber ? text.replace(/(\.(?=\d+$)0*\d{3})\d+/, '$1') : text}
                    </td>
                    <td className="metric-actions">
                      {isNumber && (
                        <Button
                          isSmall
                          variant="quiet"
                          onClick={() =>
                            chartContext.runAction(({ client, connectionId }) =>
                              client.metrics.pin({ connectionId, pin, isPinned: !isPinned }),
                            )
                          }
                        >
                          {isPinned ? 'Unpin' : 'Pin as a chart'}
                        </Button>
                      )}
                    </td>
                  </tr>
                )
              })}
            </tbody>
          </PlainTable>
        )}
      </PageScroll>
      {pinnedCharts.length > 0 && (
        <ChartStack name="mbean" charts={pinnedCharts} chartContext={chartContext} />
      )}
    </div>
  )
}
