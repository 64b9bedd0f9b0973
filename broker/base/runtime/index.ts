/**
 * The interfaces of the network and the disk, and the `Runtime` that combines them with the clock. `system/` implements
 * them.
 */

export { type Disk, DiskError, type DiskErrorCode, type DiskFile, type DiskSpace } from './disk.ts'
export { ForwardingConnection } from './forwarding-connection.ts'
export {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkErrorCode,
  type NetworkListener,
  type PinnedCertificate,
  type ProxyServer,
  type ServerCertificate,
  type TlsClientOptions,
  type TlsIdentity,
  type TlsServerOptions,
  UnknownCertificateError,
} from './network.ts'
export { type ObjectStore, REMOTE_STORAGE_FOLDER } from './object-store.ts'
export type { Runtime } from './runtime.ts'
