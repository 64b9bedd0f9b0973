/**
 * The operating system: the real clock, network and disk, files, ports, HTTP, tunnels and threads.
 *
 * - Replace a file as a whole, with `files/replace-file.ts`. Its rename is retried while a virus scanner on Windows
 *   holds the file.
 * - A thread must feed Node's HTTP parsers through `ports/parser-gate.ts`, because terminating the thread would
 *   otherwise abort the process.
 * - Every thread releases unused memory while its load is low (`threads/trim-heap.ts`).
 */

export { DataDirectoryError, lockDirectory } from './files/directory-lock.ts'
export { rename, renameSync } from './files/held-files.ts'
export {
  openDuckDb,
  quotePath,
  readJsonLinesSql,
  streamTexts,
  warnOfRoundedColumnsSql,
  writeLargeParquetSql,
  writeParquetSql,
} from './files/parquet.ts'
export { replaceFile, replaceFileSync } from './files/replace-file.ts'
export { forgetAccessTokens } from './http/access-token.ts'
export { resumeLogins } from './http/cancelled-logins.ts'
export {
  basicAuthorization,
  HttpClient,
  type HttpEndpoint,
  type HttpResponse,
  requestAccessToken,
  splitLogin,
} from './http/http-client.ts'
export { HttpError } from './http/http-error.ts'
export { type HttpReply, jsonReply } from './http/http-reply.ts'
export { HttpRequest, NOT_UTF8_MESSAGE } from './http/http-request.ts'
export type { HttpRoute } from './http/http-routes.ts'
export {
  type HttpServer,
  type HttpServerOptions,
  isSameSecret,
  openHttpServer,
  parsePathAndQuery,
} from './http/http-server.ts'
export { LoginPrompts } from './http/login-prompts.ts'
export { type Credentials, parseAuthorization } from './http/parse-authorization.ts'
export { CONTAINER_PORT_OFFSET, openPortRelay } from './http/port-relay.ts'
export { readLines } from './http/read-lines.ts'
export { parseFields } from './http/read-token.ts'
export { RequestPacer } from './http/request-pacer.ts'
export { awsS3Url, type S3Bucket, type S3Request, signS3Request } from './http/s3-request.ts'
export {
  type Refusal,
  ServiceClient,
  type ServiceOptions,
  type ServiceRequest,
  type ServiceRuntime,
} from './http/service-client.ts'
export {
  findServiceError,
  isTemporaryStatus,
  nullIfNotFound,
  nullIfStatus,
  ServiceError,
  type ServiceFailure,
} from './http/service-error.ts'
export { type RequiredOauthField, toTokenSource } from './http/to-token-source.ts'
export {
  type AccessToken,
  type OauthClientSettings,
  TokenError,
  type TokenSource,
} from './http/token-source.ts'
export { runProgram } from './http/user-program.ts'
export { describeOutage, MAX_OUTAGE_MS, type OutageOptions, waitOutOutage } from './http/wait-out-outage.ts'
export { isPortInUse } from './ports/claim-port.ts'
export {
  findFreePorts,
  findPortRange,
  isPortFree,
  listenOnFirstFreePort,
  portsToTry,
} from './ports/free-ports.ts'
export { createNodeDisk } from './runtime/node-disk.ts'
export { tcpNetwork } from './runtime/node-network.ts'
export { systemClock } from './runtime/system-clock.ts'
export { systemRandom } from './runtime/system-random.ts'
export { systemRuntime } from './runtime/system-runtime.ts'
export { peerNameOf, secureContextOptions } from './runtime/tls-sockets.ts'
export {
  isOutOfMemory,
  launchNodeThread,
  launchProcess,
  launchThread,
  OWN_NODE,
  preloadNodeThread,
} from './threads/launch.ts'
export { runWorker } from './threads/run-worker.ts'
export { type RunningWorker, startWorker } from './threads/start-worker.ts'
export { limitCalls, TimeLimitError, TimeLimiter } from './threads/time-limit.ts'
export { trimHeapWhenCalm } from './threads/trim-heap.ts'
export { CLUSTER_WORKERS, type WorkerEntry } from './threads/worker-entries.ts'
