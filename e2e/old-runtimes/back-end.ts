/** Adds the functions of Node 26 and Electron 46 that Loupe calls. Electron 33 still has no zstd and no SQLite. */
import './language.ts'
import module from 'node:module'
import { performance } from 'node:perf_hooks'
import tls from 'node:tls'
import { isMainThread } from 'node:worker_threads'
import type { SafeStorage } from 'electron'

interface BlockingStorage {
  isEncryptionAvailable(): boolean
  encryptString(text: string): Buffer
  decryptString(bytes: Buffer): string
}

module.enableCompileCache ??= () => ({ status: 0 })
tls.getCACertificates ??= () => [...tls.rootCertificates]
if (!('threadCpuUsage' in process))
  Object.assign(process, {
    threadCpuUsage: () => ({ user: 1_000 * performance.eventLoopUtilization().active, system: 0 }),
  })

if (isMainThread && 'electron' in process.versions) {
  const storage: SafeStorage & BlockingStorage = module.createRequire(process.execPath)(
    'electron',
  ).safeStorage
  storage.isAsyncEncryptionAvailable = async () => storage.isEncryptionAvailable()
  storage.encryptStringAsync = async (text) => storage.encryptString(text)
  storage.decryptStringAsync = async (bytes) => ({
    result: storage.decryptString(bytes),
    shouldReEncrypt: false,
  })
}
