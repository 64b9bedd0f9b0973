import { useState } from 'react'
import type { SetAsideFile } from '#contract/app/system'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { asStringList, readStored, writeStored } from '../../lib/local-store.ts'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Notice } from '../../ui/notice.tsx'

const DISMISSED_KEY = 'dismissed-set-aside-files'

/** Maximum number of banners for files. The next file appears when the user dismisses one. */
const MAX_VISIBLE_FILES = 3

/** What the user is missing, by file name. */
const FILE_CONTENTS: Readonly<Record<string, string>> = {
  'loupe.duckdb': 'the activity log, the history and the saved offsets',
  'loupe.duckdb.wal': 'the most recent activity, history and saved offsets',
  'connections.json': 'your connections',
  'secrets.json': 'your saved passwords',
  'settings.json': 'your settings',
  'staged-changes.json': 'your staged changes',
  'metrics.json': 'your alert rules and metrics settings',
  'incidents.json': 'the list of open incidents in PagerDuty',
  'sql/history.json': 'the history of SQL queries',
}

/** Reports stored data that Loupe cannot read: files that were set aside, and a database that does not open. */
export function StorageBanner() {
  const { latest } = useLatest(useContractStream('system.watchStorage', {}))
  const [dismissedPaths, setDismissedPaths] = useState(() => readStored(DISMISSED_KEY, asStringList) ?? [])
  if (latest === undefined) return null
  const { setAsideFiles, databaseProblem } = latest
  const dismiss = (dismissedPath: string) => {
    const paths = setAsideFiles
      .map(({ path }) => path)
      .filter((path) => path === dismissedPath || dismissedPaths.includes(path))
    writeStored(DISMISSED_KEY, paths)
    setDismissedPaths(paths)
  }
  return (
    <>
      {databaseProblem !== null && (
        <Notice role="alert">
          <span>
            <strong>Activity, history and metrics are not being saved.</strong> {databaseProblem}
          </span>
        </Notice>
      )}
      {setAsideFiles
        .filter(({ path }) => !dismissedPaths.includes(path))
        .slice(0, MAX_VISIBLE_FILES)
        .map((file) => (
          <SetAsideStrip key={file.path} file={file} onDismiss={() => dismiss(file.path)} />
        ))}
    </>
  )
}

function SetAsideStrip({ file, onDismiss }: { readonly file: SetAsideFile; readonly onDismiss: () => void }) {
  return (
    <Notice role="alert" onDismiss={onDismiss}>
      <span className="fill">
        <strong>Loupe started without {FILE_CONTENTS[file.name] ?? 'a draft or a saved view'}.</strong> It
        could not read {file.name}, and kept the file as <span className="mono">{file.path}</span>.{' '}
        {file.reason}
      </span>
      <CopyButton isSmall text={file.path} what="the path of the file" />
    </Notice>
  )
}
