import path from 'node:path'
import { refusal } from '#contract/errors'
import type { FileTarget } from '#contract/kafka/copy'
import { ExportFormat } from '#contract/kafka/messages'
import { FORMAT_LABELS } from '#logic/copies/file-layout'
import { isForeignFileName } from '../../../runtime/export-file.ts'

/** Returns the format that the name of an export stands for, or null. @throws AppError with code `refused`. */
export function chooseFileFormat(filePath: string): Pick<FileTarget, 'format' | 'usesTabs'> | null {
  const extension = path.extname(filePath).slice(1).toLowerCase()
  if (isForeignFileName(filePath))
    throw refusal(
      `Loupe cannot write .${extension} files. Change the name of the file, or choose the format of its content.`,
      ExportFormat.options.map((value) => ({
        label: `Write ${FORMAT_LABELS[value]}`,
        option: 'fileFormat',
        value,
      })),
    )
  if (extension === 'tsv' || extension === 'tab') return { format: 'csv', usesTabs: true }
  const format = ExportFormat.safeParse({ jsonl: 'ndjson', pq: 'parquet' }[extension] ?? extension).data
  return format === undefined ? null : { format }
}
