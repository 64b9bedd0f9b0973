import { z } from 'zod'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { CompareView } from './compare/compare-view.tsx'
import { LocalCopyDialog } from './compare/local-copy-dialog.tsx'
import { ExportDialog } from './files/export-dialog.tsx'
import { addFiles } from './files/files-draft.ts'
import { FilesView } from './files/files-view.tsx'
import { OpenDialog } from './files/open-dialog.tsx'
import './configuration.css'
import { NewButton } from '../../ui/button.tsx'

const SearchParams = z.object({
  view: z.enum(['files', 'compare']).catch('files'),
  dialog: z.enum(['open', 'export', 'copy']).optional().catch(undefined),
  source: z.string().optional().catch(undefined),
})

const TABS_ID = 'configuration'
const NEW_FILE =
  'apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: my-topic\nspec:\n  partitions: 3\n'

export function ConfigurationPage() {
  const [{ view, dialog, source }, setSearch] = useSearchState(SearchParams)
  const connectionId = useConnectionId()
  const close = () => setSearch({ dialog: undefined })
  return (
    <Page
      title="Config as code"
      views={
        <PageTabs
          id={TABS_ID}
          label="Files and comparison"
          value={view}
          onChange={(next) => setSearch({ view: next })}
          options={[
            { value: 'files', label: 'Files' },
            { value: 'compare', label: 'Compare' },
          ]}
        />
      }
      actions={
        view === 'compare' ? (
          <Button onClick={() => setSearch({ dialog: 'copy' })}>Make a local copy</Button>
        ) : (
          <>
            <Button onClick={() => setSearch({ dialog: 'open' })}>Open file or folder</Button>
            <NewButton noun="file" onClick={() => addFiles([{ name: 'new.yaml', text: NEW_FILE }])} />
            <Button onClick={() => setSearch({ dialog: 'export' })}>Export cluster</Button>
          </>
        )
      }
    >
      <TabPanel key={connectionId} id={TABS_ID} value={view}>
        {view === 'files' ? <FilesView /> : <CompareView sourceId={source} />}
      </TabPanel>
      {dialog === 'open' && <OpenDialog onClose={close} />}
      {dialog === 'export' && <ExportDialog onClose={close} />}
      {dialog === 'copy' && <LocalCopyDialog onClose={close} />}
    </Page>
  )
}
