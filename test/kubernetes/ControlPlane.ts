/**
 * A real API server on loopback, with etcd and the controllers that make a StatefulSet's pods and claims, and delete
 * what has lost its owner. It has no node, so no pod ever runs.
 */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as CondaForge from "@rookery/cluster/servers/CondaForge"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import { generateKeyPairSync, randomBytes } from "node:crypto"
import { writeFileSync } from "node:fs"
import { delimiter, join } from "node:path"
import * as Program from "../cluster/Program.ts"
import * as Terminal from "../docs/Terminal.ts"
import { eventually } from "../faults/patroni/Await.ts"

const packages = {
  etcd: { name: "etcd", version: "3.4" },
  server: { name: "kubernetes-server", version: "1.34" },
  client: { name: "kubernetes-client", version: "1.34" }
}

/** Why the control plane cannot run on this machine, if so. */
export const obstacle = process.platform === "linux" && Object.values(packages).every(CondaForge.isAvailable)
  ? undefined
  : "needs Linux, and micromamba in PATH to fetch kube-apiserver, kubectl and etcd"

const stop = [["SIGKILL", 5_000]] as const

/** Stands in for an operator's definition of a resource. `deploy.test.ts` checks the fields. */
const definitionOf = (group: string, version: string, kind: string) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${kind.toLowerCase()}s.${group}` },
  spec: {
    group,
    scope: "Namespaced",
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: [{
      name: version,
      served: true,
      storage: true,
      schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } }
    }]
  }
})

const definitions = [
  definitionOf("keda.sh", "v1alpha1", "ScaledObject"),
  definitionOf("monitoring.coreos.com", "v1", "PodMonitor")
]

const kubeconfigOf = (port: number, authority: string, token: string) => ({
  apiVersion: "v1",
  kind: "Config",
  clusters: [{ name: "test", cluster: { server: `https://127.0.0.1:${port}`, "certificate-authority": authority } }],
  users: [{ name: "test", user: { token } }],
  contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
  "current-context": "test"
})

/** Runs until the scope closes. Returns an empty folder, and a terminal in it whose `kubectl` knows only this server. */
export const start = Effect.gen(function*() {
  const programs = (wanted: CondaForge.Package) => Effect.promise(() => CondaForge.ensure(wanted, console.log))
  const [etcd, server, client] = yield* Effect.forEach([packages.etcd, packages.server, packages.client], programs)
  const cwd = yield* Program.folder
  const [etcdPort, peerPort, port] = [yield* findFreePort, yield* findFreePort, yield* findFreePort]
  const [etcdUrl, peerUrl] = [`http://127.0.0.1:${etcdPort}`, `http://127.0.0.1:${peerPort}`]
  const token = randomBytes(24).toString("hex")
  const kubeconfig = join(cwd, "kubeconfig")
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" })
  writeFileSync(join(cwd, "accounts.key"), privateKey.export({ type: "sec1", format: "pem" }))
  writeFileSync(join(cwd, "tokens.csv"), `${token},test,test,system:masters\n`)
  writeFileSync(kubeconfig, JSON.stringify(kubeconfigOf(port, join(cwd, "apiserver.crt"), token)))
  writeFileSync(join(cwd, "definitions.json"), JSON.stringify({ apiVersion: "v1", kind: "List", items: definitions }))

  const run = (folder: string, name: string, flags: Readonly<Record<string, string | number | boolean>>) => {
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    return spawn({ name, file: join(folder, name), args, cwd, stop })
  }
  yield* run(etcd!, "etcd", {
    "data-dir": "etcd",
    "listen-client-urls": etcdUrl,
    "advertise-client-urls": etcdUrl,
    "listen-peer-urls": peerUrl,
    "initial-advertise-peer-urls": peerUrl,
    "initial-cluster": `default=${peerUrl}`
  })
  const api = yield* run(server!, "kube-apiserver", {
    "etcd-servers": etcdUrl,
    "bind-address": "127.0.0.1",
    "advertise-address": "127.0.0.1",
    "secure-port": port,
    // It refuses to publish a loopback address.
    "endpoint-reconciler-type": "none",
    "cert-dir": cwd,
    "token-auth-file": "tokens.csv",
    "authorization-mode": "RBAC",
    "service-cluster-ip-range": "10.96.0.0/24",
    "service-account-issuer": `https://127.0.0.1:${port}`,
    "service-account-key-file": "accounts.key",
    "service-account-signing-key-file": "accounts.key"
  })

  const env = { KUBECONFIG: kubeconfig, KUBECACHEDIR: join(cwd, "cache"), KUBERC: "off" }
  const folder = yield* Program.folder
  const terminal = yield* Terminal.open({ ...env, PATH: `${client}${delimiter}${process.env["PATH"]}` })
  yield* terminal.run(`cd ${folder}`)
  const isReady = Effect.map(terminal.run("kubectl get --raw /readyz || true"), (said) => said.trim() === "ok")
  yield* Effect.raceFirst(
    eventually("the API server is ready", isReady),
    Effect.flatMap(api.ended, (how) => Effect.fail(new Error(`kube-apiserver ended with ${how}\n${api.output()}`)))
  )
  yield* terminal.run(`kubectl create -f ${cwd}/definitions.json`)
  yield* terminal.run("kubectl wait --for=condition=Established --timeout=120s crd --all")
  yield* run(server!, "kube-controller-manager", {
    kubeconfig,
    "secure-port": 0,
    "leader-elect": false,
    controllers: "statefulset-controller,serviceaccount-controller,garbage-collector-controller," +
      "persistentvolumeclaim-protection-controller"
  })

  /** Objects of the namespace `rookery`, such as "deployment rookery-front" or "pods". */
  const get = (what: string) =>
    Effect.map(terminal.run(`kubectl -n rookery get ${what} -o json`), (text) => JSON.parse(text))
  return { folder, get, terminal }
})
