/** Compares the files in `cluster/deploy` with the code. `cluster/deploy/check.sh` runs them. */
import { assert, describe, it } from "@effect/vitest"
import { ScaledObject } from "@kubernetes-models/keda/keda.sh/v1alpha1/ScaledObject"
import { PodMonitor } from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PodMonitor"
import { STOP_LIMIT_MS } from "@rookery/cluster/programs/Main"
import { load } from "@rookery/config/Load"
import { settings } from "@rookery/config/Settings"
import * as WorkFolder from "@rookery/front/features/video/WorkFolder"
import { arrivingBytesMax } from "@rookery/front/http/input/Upload"
import { defaultLimits } from "@rookery/front/Settings"
import * as Counters from "@rookery/observe/Counters"
import "@rookery/observe/Metrics"
import { ConfigProvider, Effect } from "effect"
import { Deployment } from "kubernetes-models/apps/v1/Deployment"
import { StatefulSet } from "kubernetes-models/apps/v1/StatefulSet"
import { Ingress } from "kubernetes-models/networking.k8s.io/v1/Ingress"
import { NetworkPolicy } from "kubernetes-models/networking.k8s.io/v1/NetworkPolicy"
import { PodDisruptionBudget } from "kubernetes-models/policy/v1/PodDisruptionBudget"
import { Namespace } from "kubernetes-models/v1/Namespace"
import { Service } from "kubernetes-models/v1/Service"
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { basename, dirname, join } from "node:path"
import { parseEnv } from "node:util"
import { parse, parseAllDocuments } from "yaml"
import { add } from "../src/admin/datacenters/AddDatacenters.ts"
import { fileBeforeRestore } from "../src/upgrade/SavedRows.ts"

const folder = join(import.meta.dirname, "../deploy")
const read = (path: string): string => readFileSync(join(folder, path), "utf8")
const find = (...patterns: ReadonlyArray<string>) => globSync(patterns, { cwd: folder })

/** Returns the first group of each match. Fails without a match, so that no check passes because it found nothing. */
const matches = (text: string, pattern: RegExp): Array<string> => {
  const found = Array.from(text.matchAll(pattern), (match) => match[1]!)
  assert.isNotEmpty(found, `nothing matches ${pattern}`)
  return found
}

const manifests = find("kubernetes/{base,proxy,autoscaling,monitoring,postgres-ca,example,cell,cells,cells/*}/*.yaml")
const allFiles = [
  ...manifests,
  ...find("systemd/**/*.{service,conf}", "systemd/{rookery,await-ready}", "*{file,.yaml,.conf}")
].map(read).join("\n")

type Environment = Readonly<Record<string, string | undefined>>

const { NODE_COMPILE_CACHE: compileCache, ...image } = parseEnv(
  matches(read("Containerfile"), /^ENV (.*)/gm).join(" ").replaceAll(" ", "\n")
)
const unit = (name: string, instance = ""): Environment =>
  parseEnv(
    matches(read(`systemd/units/rookery-${name}.service`), /^Environment=(.*)/gm).join(" ").replaceAll(" ", "\n")
      .replaceAll("%i", instance)
  )
const { services }: { services: Record<string, { command: unknown; environment: Environment }> } = parse(
  read("compose.yaml").replaceAll(/\$\{[^${}]*\}/g, "value"),
  { merge: true }
)
const servicesWith = (command: string) => Object.keys(services).filter((name) => services[name]!.command === command)

describe("settings and metrics", () => {
  const settingNames = Object.values(settings).map(({ name }) => name)
  const literals: Array<string> = parse(read("kubernetes/example/kustomization.yaml")).configMapGenerator[0].literals
  const environments: Record<string, Environment> = {
    image,
    "front unit": unit("front@", "1"),
    "runner unit": unit("runner@", "1"),
    "single unit": unit("single"),
    pod: parseEnv([...literals, read("kubernetes/example/secrets.env.example")].join("\n")),
    ...Object.fromEntries(
      ["front", "runner", "migrate"].flatMap(servicesWith).map((
        name
      ) => [`container ${name}`, services[name]!.environment])
    )
  }

  it.effect.each(Object.keys(environments))(
    "the programs accept the settings of the %s",
    (name) =>
      Effect.gen(function*() {
        assert.includeMembers(settingNames, Object.keys(environments[name]!))
        yield* Effect.provideService(
          load,
          ConfigProvider.ConfigProvider,
          ConfigProvider.fromUnknown(environments[name])
        )
      })
  )

  it.effect("the programs accept the settings of both cells, with the files that the manual has written", () =>
    Effect.gen(function*() {
      const written = mkdtempSync(join(tmpdir(), "rookery-cells-"))
      yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(written, { recursive: true })))
      const names = ["a", "b"]
      assert.includeMembers(parse(read("kubernetes/cells/kustomization.yaml")).resources, names)
      const addresses = {
        nats: "nats://nats-{name}",
        leaf: "nats-leaf://nats-{name}",
        fronts: ["http://rookery-{name}"]
      }
      yield* add({ folder: written, names, site: "main", machines: 64, media: undefined, tls: undefined, ...addresses })
      const mounts = matches(read("kubernetes/cell/kustomization.yaml"), /mountPath: ([^,]+)/g)
      for (const name of names) {
        const { configMapGenerator, labels, nameSuffix } = parse(read(`kubernetes/cells/${name}/kustomization.yaml`))
        assert.deepStrictEqual([nameSuffix, labels[0].pairs], [`-${name}`, { "rookery/cell": name }])
        const env = { ...environments["pod"], ...parseEnv(configMapGenerator[0].literals.join("\n")) }
        assert.includeMembers(mounts, [dirname(env["TOPOLOGY"]!), dirname(env["LINK_CREDENTIALS"]!)])
        const files = {
          TOPOLOGY: join(written, basename(env["TOPOLOGY"]!)),
          LINK_CREDENTIALS: join(written, name, basename(env["LINK_CREDENTIALS"]!))
        }
        const provider = ConfigProvider.fromUnknown({ ...env, ...files })
        const { links } = yield* Effect.provideService(load, ConfigProvider.ConfigProvider, provider)
        assert.strictEqual(links?.credentials.own.user, `${name}.${name}`)
      }
    }))

  it("every setting that a file names exists", () => {
    const ofOtherPrograms = /^(AF_|POSTGRES_|HTTPS?_PORT$|NODE_|(REDIS|NATS)_PASSWORD$)/
    const named = allFiles.split(/\W/).filter((word) => /^[A-Z][A-Z0-9]*_/.test(word) && !ofOtherPrograms.test(word))
    assert.include(named, "RUNNER_HOST")
    assert.deepStrictEqual(named.filter((name) => !settingNames.includes(name)), [])
  })

  it("every metric that a file names exists", () => {
    const known = new Set(Array.from(Counters.registered(), ({ name }) => name))
    assert.deepStrictEqual(matches(allFiles, /(rookery_\w+)/g).filter((name) => !known.has(name)), [])
  })
})

describe("stopping", () => {
  it("no supervisor kills a process that is still stopping", () => {
    const patterns = [/TimeoutStopSec=(\d+)s/g, /stop_grace_period: (\d+)s/g, /terminationGracePeriodSeconds: (\d+)/g]
    for (const seconds of patterns.flatMap((pattern) => matches(allFiles, pattern))) {
      assert.isAbove(Number(seconds) * 1_000, STOP_LIMIT_MS)
    }
  })

  it("the proxy stops using a front or a connection before the front closes it", () => {
    const millis = (pattern: RegExp) => Number(matches(read("Caddyfile"), pattern)[0]) * 1_000
    assert.isBelow(2 * millis(/health_interval (\d+)s/g), settings.shutdownDelayMillis.fallback)
    assert.isBelow(millis(/keepalive (\d+)s/g), defaultLimits.keepAliveMillis)
  })
})

describe("ports and paths", () => {
  it("all units can run on one machine, and the firewall knows their ports", () => {
    const ports = [..."123456789"].flatMap((n) => [unit("front@", n), unit("runner@", n)]).flatMap(
      (ofUnit) => Object.entries(ofUnit).filter(([name]) => name !== "EXTRA_HOST")
    )
    assert.strictEqual(new Set(ports.map(([, port]) => port)).size, ports.length)
    for (const [name, port] of ports) {
      const rule = read("nftables.conf").split("\n").find((line) => line.endsWith(`"${name}"`))!
      assert.isTrue(
        matches(rule, /(\d{4}-\d{4})/g).some((range) => range.slice(0, 4) <= port! && port! <= range.slice(5)),
        `${name}=${port}`
      )
    }
  })

  it("the proxy of the compose file knows all fronts", () => {
    assert.strictEqual(
      services["proxy"]!.environment["FRONTS"],
      servicesWith("front").map((name) => `${name}:${settings.port.fallback}`).join(" ")
    )
  })

  it("pods and network policies name the ports of the image", () => {
    const ports = [settings.port.fallback, settings.runnerPort.fallback, image["OPS_PORT"]].map(String)
    assert.sameMembers([...new Set(matches(allFiles, /containerPort: (\d+)/g))], ports)
    assert.includeMembers(matches(read("kubernetes/base/network.yaml"), /port: (\d+)/g), ports)
  })

  it("a new Compose server makes backups on a volume that its user owns", () => {
    const guide = read("../../docs/operations/install.md").split("## With Docker Compose")[1]
    const [place] = matches(guide, /^BACKUP_TO=(.*)/gm)
    const compose = parse(read("compose.yaml"), { merge: true })
    assert.property(compose.volumes, "backups")
    for (const name of ["runner", "migrate"].flatMap(servicesWith)) {
      assert.include(compose.services[name].volumes, `backups:${place}`)
    }
    assert.include(matches(read("Containerfile"), /install -d -o rookery (.*)/g)[0].split(" "), place)
  })

  it("commands in the image can write their compile cache", () => {
    assert.match(compileCache ?? "", /^\/tmp\//)
  })

  it("units and the image name files that the package has", () => {
    const { files } = JSON.parse(read("../../package.json"))
    const isShipped = (path) =>
      existsSync(join(folder, "../..", path)) && files.some((one) => `${path}/`.startsWith(`${one}/`))
    const named = matches(allFiles, /\/opt\/rookery\/(?:current|node_modules\/rookery)\/(\S+)/g)
    assert.deepStrictEqual(named.filter((path) => !isShipped(path)), [])
  })
})

describe("Kubernetes", () => {
  const models = {
    Deployment,
    Ingress,
    Namespace,
    NetworkPolicy,
    PodDisruptionBudget,
    PodMonitor,
    ScaledObject,
    Service,
    StatefulSet
  }
  const objects = manifests.filter((path) => !path.endsWith("kustomization.yaml"))
    .flatMap((path) => parseAllDocuments(read(path)).map((document) => document.toJS()))
  const ofKind = (kind: keyof typeof models) => objects.filter((object) => object.kind === kind)

  it.each(objects)("$kind $metadata.name matches its schema", (object) => {
    const Model = models[object.kind as keyof typeof models]
    assert.strictEqual(object.apiVersion, Model.apiVersion)
    // The patch gets its selector from each deployment.
    new Model(
      object.metadata.name === "every-deployment" ? { ...object, spec: { ...object.spec, selector: {} } } : object
    ).validate()
  })

  it("clients reach the fronts through the proxy, which is kept from the port of members", () => {
    const named = (kind, name) => ofKind(kind).find(({ metadata }) => metadata.name === name).spec
    const labelsOf = (name) => named("Deployment", name).template.metadata.labels
    for (const { spec } of ofKind("Ingress")) {
      const { selector } = named("Service", spec.rules[0].http.paths[0].backend.service.name)
      assert.deepStrictEqual(selector, labelsOf("rookery-proxy"))
    }
    const [service, port] = /server-template .* "([\w-]+)\..*:(\d+)"/.exec(read("kubernetes/proxy/haproxy.cfg")).slice(
      1
    )
    assert.deepInclude(named("Service", service), { clusterIP: "None", selector: labelsOf("rookery-front") })
    assert.strictEqual(Number(port), settings.port.fallback)
    const peer = (name) => [{ podSelector: { matchLabels: labelsOf(name) } }]
    const ports = [{ port: Number(port) }]
    assert.deepInclude(named("NetworkPolicy", "rookery-proxy").egress, { to: peer("rookery-front"), ports })
    assert.deepStrictEqual(named("NetworkPolicy", "rookery-from-proxy").ingress, [{
      from: peer("rookery-proxy"),
      ports
    }])
    assert.notInclude(labelsOf("rookery-proxy"), named("NetworkPolicy", "rookery-members").podSelector.matchLabels)
  })

  it("a restore in the admin pod saves the replaced rows on its persistent volume", () => {
    const [{ spec }] = ofKind("StatefulSet")
    const file = fileBeforeRestore({ dataDir: image["DATA_DIR"], datacenter: "a" } as never, 0)
    const mount = spec.template.spec.containers[0].volumeMounts.find((one) => file.startsWith(`${one.mountPath}/`))
    assert.strictEqual(mount?.name, spec.volumeClaimTemplates[0].metadata.name)
  })

  it("uploads and conversions at their limits fit into the emptyDir", () => {
    const videoBytes = settings.videoMaxBytes.fallback
    const { totalBytesMax } = WorkFolder.spool("", videoBytes, "file", () => true)
    const [factor] = matches(read("../../docs/community/video.md"), /plus (\d+) times that size for each/g)
    const convertingBytes = settings.videoConversions.fallback * Number(factor) * videoBytes
    const [gigabytes] = matches(read("kubernetes/base/member.yaml"), /sizeLimit: (\d+)Gi/g)
    assert.isAbove(Number(gigabytes) * 2 ** 30, arrivingBytesMax + totalBytesMax + convertingBytes)
  })

  it.each(["front", "runner"])("the budget and the scaler of %ss point at their deployment", (program) => {
    const { metadata, spec } = ofKind("Deployment").find(({ spec }) =>
      spec.template.spec.containers[0].args?.[0] === program
    )
    assert.deepInclude(
      ofKind("PodDisruptionBudget").map(({ spec }) => spec.selector.matchLabels),
      spec.template.metadata.labels
    )
    const scaler = ofKind("ScaledObject").find(({ spec }) => spec.scaleTargetRef.name === metadata.name)
    assert.include(scaler.spec.triggers[0].metadata.query, `sum(rookery_${program}s_needed`)
  })
})
