import { Copy } from 'lucide-react'
import { copyRoute, useOpenCopy } from '../../domain/copy/copy-draft.ts'
import type { Command, Feature } from '../../navigation/feature.ts'
import { CopyPage } from './copy-page.tsx'

/** Copies, imports and replays records. */
export const copyFeature: Feature = {
  pages: [{ route: copyRoute, component: CopyPage, title: () => 'Copy records', icon: <Copy /> }],
  useCommands,
}

function useCommands(): readonly Command[] {
  const openCopy = useOpenCopy()
  return [
    {
      id: 'copy.new',
      title: 'Copy records',
      keywords: 'replay mirror mask export resume',
      run: () => openCopy(),
    },
    {
      id: 'copy.import',
      title: 'Import a file',
      keywords: 'records csv json parquet',
      run: () => openCopy({ sourceType: 'file' }),
    },
  ]
}
