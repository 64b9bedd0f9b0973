import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { openAppLogger } from './log-file.ts'

it('drops lines while the file cannot be written, and resumes logging when it is writable again', () => {
  const dataDirectory = createTemporaryFolder()
  const file = path.join(dataDirectory, 'logs', 'loupe.log')
  const logger = openAppLogger(dataDirectory, () => 0)
  fs.mkdirSync(file)
  logger.warn('lost')
  fs.rmdirSync(file)
  logger.warn('kept')
  expect(JSON.parse(fs.readFileSync(file, 'utf8'))).toMatchObject({ message: 'kept' })
})
