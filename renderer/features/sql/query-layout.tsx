import { useMediaQuery } from '@mantine/hooks'
import type { ReactNode } from 'react'
import { Page } from '../../ui/layout/page.tsx'
import { SplitPane } from '../../ui/layout/split-pane.tsx'
import { QueryActions } from './query-actions.tsx'
import { changeQueryState, type Engine, queryTabTitle } from './query-tabs.ts'
import './sql.css'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'

/** The current statement is validated when the user has stopped typing for this long. */
export const VALIDATION_DELAY_MS = 600

const ENGINES = [
  { value: 'snapshot', label: 'Batch' },
  { value: 'streaming', label: 'Streaming' },
] as const

export interface QueryTabProps {
  readonly path: string
  readonly name: string | undefined
  readonly engine: Engine
  readonly text: string
  /** Undefined unless the tab shows a saved query. */
  readonly savedText: string | undefined
}

interface QueryLayoutProps extends QueryTabProps {
  readonly hasSelection: boolean
  readonly onRun: () => void
  readonly onRunAll: () => void
  readonly side: ReactNode
  readonly results: ReactNode
  /** The editor, and the strips below it. */
  readonly children: ReactNode
}

/** The page around the editor of either engine. */
export function QueryLayout(props: QueryLayoutProps) {
  const { path, name, text, savedText } = props
  const isNarrow = useMediaQuery('(max-width: 1000px)')
  return (
    <Page
      title={queryTabTitle(name)}
      views={
        <PageTabs
          id="engine"
          label="Engine"
          value={props.engine}
          options={ENGINES}
          onChange={(engine) => changeQueryState(path, { engine })}
        />
      }
      summary={
        savedText !== undefined && (
          <span className="secondary">
            {name}.sql{text === savedText ? '' : ', edited'}
          </span>
        )
      }
      actions={
        <QueryActions
          path={path}
          text={text}
          savedName={savedText === undefined ? undefined : name}
          runLabel={props.hasSelection ? 'Run selection' : 'Run'}
          engine={props.engine}
          onRun={props.onRun}
          onRunAll={props.onRunAll}
        />
      }
    >
      <TabPanel id="engine" value={props.engine}>
        <div className="sql-page sql-column">
          <SplitPane
            label="Resize tables"
            storageKey="sql-side"
            sidePosition="left"
            initialSize={320}
            minSize={160}
            maxSize={640}
            side={isNarrow ? null : props.side}
            main={
              <SplitPane
                label="Resize results"
                storageKey="sql-results"
                sidePosition="bottom"
                initialSize={Math.round(window.innerHeight * 0.48)}
                minSize={120}
                maxSize={window.innerHeight - 280}
                main={
                  <div data-form="sql/editor" className="sql-column">
                    {props.children}
                  </div>
                }
                side={props.results}
              />
            }
          />
        </div>
      </TabPanel>
    </Page>
  )
}
