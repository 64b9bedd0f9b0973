/** Asks Linux how much of the output its reader has not taken yet. Node has no function for that, so this calls the C library. */

/** The `ioctl` requests for the queue of a pipe and of a socket, on x64 and arm64. */
const FIONREAD = 0x541bn
const SIOCOUTQ = 0x5411n
/** `struct pollfd`: the descriptor as 32 bits, and the requested and the returned events as 16 bits each. */
const POLLFD_BYTES = 8

/** Returns the unread bytes, or null if the reader has ended. For a socket, the number includes the overhead of its buffers. */
export type PipeGauge = () => number | null

/** Returns null if this system or this build of Node cannot measure the pipe or socket `fd`. */
export function openPipeGauge(fd: number, isSocket: boolean): PipeGauge | null {
  const isKnownSystem = process.platform === 'linux' && ['x64', 'arm64'].includes(process.arch)
  const library = isKnownSystem ? openCLibrary() : null
  if (library === null) return null
  const [count, pollFd] = [Buffer.alloc(4), Buffer.alloc(POLLFD_BYTES)]
  pollFd.writeInt32LE(fd)
  const measure = () => library.ioctl(fd, isSocket ? SIOCOUTQ : FIONREAD, count) === 0
  if (!measure()) return null
  // A socket drops its queue when its reader ends, so `poll` comes second. It reports only an error or a hang-up.
  return () => (measure() && library.poll(pollFd, 1n, 0) === 0 ? count.readInt32LE() : null)
}

function openCLibrary() {
  const emitWarning = process.emitWarning.bind(process)
  // Node would print that the module is experimental.
  process.emitWarning = () => {}
  try {
    return (
      process.getBuiltinModule('node:ffi')?.dlopen(null, {
        ioctl: { arguments: ['int32', 'uint64', 'buffer'], return: 'int32' },
        poll: { arguments: ['buffer', 'uint64', 'int32'], return: 'int32' },
      }).functions ?? null
    )
  } catch {
    return null // the caller continues as it does without the module
  } finally {
    process.emitWarning = emitWarning
  }
}
