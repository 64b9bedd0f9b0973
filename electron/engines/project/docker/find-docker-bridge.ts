/**
 * Finds the address at which the containers of Docker Engine on Linux reach this machine. `os.networkInterfaces()` omits
 * the bridge while no container is attached to it, so this reads the kernel's routing tables.
 */
import fs from 'node:fs'

const BRIDGE_NAME = 'docker0'

/** Returns undefined on a machine without Docker Engine. `read` returns the text of a file in `/proc/net`. */
export function findDockerBridge(read = readTable): string | undefined {
  const networks = read('route')
    .split('\n')
    .map((line) => line.split('\t'))
    .filter(([name]) => name === BRIDGE_NAME)
    // The table prints each address as a number in the byte order of the machine.
    .map((fields) => [fields[1], fields[7]].map((hex) => Number.parseInt(hex ?? '', 16)))
  return [...read('fib_trie').matchAll(/-- ([\d.]{7,15})\n {1,99}\/32 host LOCAL/g)]
    .map(([, address = '']) => address)
    .find((address) => {
      const [number = 0] = new Uint32Array(Uint8Array.from(address.split('.'), Number).buffer)
      return networks.some(([network, mask = 0]) => mask !== 0 && (number & mask) >>> 0 === network)
    })
}

function readTable(name: string): string {
  try {
    return fs.readFileSync(`/proc/net/${name}`, 'utf8')
  } catch {
    return '' // only Linux has these tables
  }
}
