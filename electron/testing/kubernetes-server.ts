/** A real API server and etcd on 127.0.0.1, with Strimzi's kinds. No controller runs, so a test writes each status. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net, { type AddressInfo } from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createAuthority, createCertificate } from '#broker/security/certificates'
import { systemRuntime } from '#broker/system'
import { ServiceClient, type ServiceRequest } from '#broker/system/http/service-client'
import { startFakeKubelet } from './fake-kubelet.ts'

const MAX_ATTEMPTS = 400
const PAUSE_MS = 250

/** The kubeconfig has the contexts `admin`, `limited`, which starts without rights, and `expired`. Their namespace is `kafka`. */
export async function startKubernetes(binFolder: string, folder: string) {
  const write = (name: string, text: string) => {
    fs.writeFileSync(path.join(folder, name), text)
    return path.join(folder, name)
  }
  const authority = createAuthority('kubernetes', Date.now())
  const { key, certificate } = createCertificate(authority, {
    commonName: 'api',
    hosts: ['127.0.0.1'],
    nowMs: Date.now(),
  })
  const kubelet = await startFakeKubelet(path.join(binFolder, 'kubectl'), { key, cert: certificate })
  const [port, etcdPort, peerPort] = await Promise.all([findFreePort(), findFreePort(), findFreePort()])
  const url = `https://127.0.0.1:${port}`
  const etcdUrl = `http://127.0.0.1:${etcdPort}`
  const keyFile = write('api.key', key)
  const run = (name: string, flags: object) =>
    spawn(
      path.join(binFolder, name),
      Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
      { stdio: 'ignore', cwd: folder },
    )
  const children = [
    run('etcd', {
      'listen-client-urls': etcdUrl,
      'advertise-client-urls': etcdUrl,
      'listen-peer-urls': `http://127.0.0.1:${peerPort}`,
      'unsafe-no-fsync': true,
    }),
    run('kube-apiserver', {
      'etcd-servers': etcdUrl,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': port,
      'tls-cert-file': write('api.crt', certificate),
      'tls-private-key-file': keyFile,
      'service-account-key-file': keyFile,
      'service-account-signing-key-file': keyFile,
      'service-account-issuer': url,
      'token-auth-file': write('tokens.csv', 'admin,admin,1,system:masters\nlimited,limited,2\n'),
      'authorization-mode': 'RBAC',
      'disable-admission-plugins': 'ServiceAccount',
    }),
  ]
  const stop = () => {
    for (const child of children) child.kill('SIGKILL')
    kubelet.dropSessions()
    kubelet.server.close()
  }
  const api = new ServiceClient(
    systemRuntime,
    { url, authorization: 'Bearer admin', tls: { trustedCertificates: authority.certificate } },
    { name: 'Kubernetes', triesOnce: true },
  )
  /** Waits until the server, or a new kind, is ready. */
  const send = async (request: ServiceRequest) => {
    for (let attempt = 1; ; attempt += 1)
      try {
        return await api.send(request)
      } catch (error) {
        if (attempt < MAX_ATTEMPTS) await sleep(PAUSE_MS)
        else {
          stop()
          throw error
        }
      }
  }
  /** Creates or replaces a resource of the namespace `kafka`. */
  const put = (
    apiVersion: string,
    kind: string,
    {
      name,
      labels,
      ...fields
    }: { readonly name: string; readonly labels?: object; readonly [field: string]: unknown },
  ) =>
    send({
      method: 'PATCH',
      headers: { 'content-type': 'application/apply-patch+yaml' },
      path: `${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/kafka/${kind.toLowerCase()}s/${name}?fieldManager=test`,
      body: { apiVersion, kind, metadata: { name, labels }, ...fields },
    })
  const setPodStatus = (name: string, status: object) =>
    send({
      method: 'PATCH',
      headers: { 'content-type': 'application/merge-patch+json' },
      path: `api/v1/namespaces/kafka/pods/${name}/status`,
      body: { status },
    })
  await send({ path: 'readyz' })
  await send({ path: 'api/v1/namespaces', body: { metadata: { name: 'kafka' } } })
  await send({
    path: 'api/v1/nodes',
    body: {
      metadata: { name: 'node' },
      status: {
        addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
        daemonEndpoints: { kubeletEndpoint: { Port: kubelet.port } },
      },
    },
  })
  for (const kind of ['Kafka', 'KafkaUser', 'KafkaConnect'])
    await send({ path: 'apis/apiextensions.k8s.io/v1/customresourcedefinitions', body: defineKind(kind) })
  const names = ['admin', 'limited', 'expired']
  const kubeconfig = write(
    'kubeconfig',
    JSON.stringify({
      clusters: [
        {
          name: 'test',
          cluster: { server: url, 'certificate-authority': write('api-ca.crt', authority.certificate) },
        },
      ],
      users: names.map((name) => ({ name, user: { token: name } })),
      contexts: names.map((name) => ({ name, context: { cluster: 'test', user: name, namespace: 'kafka' } })),
    }),
  )
  return { kubeconfig, kubelet, put, setPodStatus, stop }
}

function defineKind(kind: string) {
  const plural = `${kind.toLowerCase()}s`
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return {
    metadata: { name: `${plural}.kafka.strimzi.io` },
    spec: {
      group: 'kafka.strimzi.io',
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  }
}

async function findFreePort(): Promise<number> {
  const server = net.createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo // it is a TCP server
  await once(server.close(), 'close')
  return port
}
