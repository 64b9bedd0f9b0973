import { AppError } from '#contract/errors'

const REASONS: Readonly<Record<string, string>> = {
  ENOSPC: 'The disk is full.',
  EDQUOT: 'The disk quota is exceeded.',
  EEXIST: 'The file already exists.',
  EISDIR: 'It is a folder.',
  ENOTDIR: 'The folder does not exist.',
  EACCES: 'You do not have permission.',
  EPERM: 'You do not have permission.',
  EROFS: 'The file system is read-only.',
}

/** Converts common file system errors to an AppError. Returns other errors unchanged. */
export function toFileError(error: unknown, filePath: string, action: 'read' | 'written'): unknown {
  const code: unknown = typeof error === 'object' && error !== null ? Reflect.get(error, 'code') : undefined
  const missingReason = `The ${action === 'read' ? 'file' : 'folder'} does not exist.`
  const reason = code === 'ENOENT' ? missingReason : REASONS[String(code)]
  return reason === undefined
    ? error
    : new AppError('invalid-input', `${filePath} cannot be ${action}. ${reason}`, { cause: error })
}
