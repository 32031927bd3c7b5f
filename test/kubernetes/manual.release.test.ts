/** Types the manual's commands for Kubernetes against a real API server. No pod runs, and KEDA is played by `keda`. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import * as Manual from "../docs/Manual.ts"
import { eventually } from "../faults/patroni/Await.ts"
import { commitOf } from "../releases/Releases.ts"
import * as ControlPlane from "./ControlPlane.ts"

const LIMIT_MS = 600_000
const MANIFESTS = "cluster/deploy/kubernetes"
const [INSTALL, CLUSTER, CELLS] = ["install", "cluster", "cells"].map((name) => `docs/operations/${name}.md`)
const apply = Manual.open(INSTALL).inline("kubectl apply -k")

/** The commands in a row of the table under "Run commands, stop and start". */
const commandsTo = (task) => {
  const row = Manual.read(INSTALL).split("\n").findLast((line) => line.startsWith(`| ${task} |`))
  return Manual.parse(row ?? assert.fail(`no row for ${task}`)).inline.filter((code) => code.startsWith("kubectl"))
}

/** A control plane, and a checkout that has only the manifests and `npm run rookery`. */
const setUp = Effect.gen(function*() {
  const plane = yield* ControlPlane.start
  cpSync(join(Manual.checkout, MANIFESTS), join(plane.folder, MANIFESTS), { recursive: true })
  const scripts = { rookery: `${process.execPath} ${Program.rookery()}` }
  writeFileSync(join(plane.folder, "package.json"), JSON.stringify({ scripts }))
  const edit = (file, from, to) => {
    const path = join(plane.folder, MANIFESTS, "mine", file)
    const text = readFileSync(path, "utf8")
    assert.notStrictEqual(text.replace(from, to), text, `${file} lacks ${from}`)
    writeFileSync(path, text.replace(from, to))
  }
  return { ...plane, edit }
})

/** Steps 2 and 4 of the guide, up to the wait for running pods. */
const install = Effect.fnUntraced(function*({ terminal }, customize = () => {}) {
  const page = Manual.open(INSTALL)
  yield* terminal.type(page.take("On Kubernetes"))
  customize()
  yield* terminal.run("kubectl create namespace ingress && kubectl create namespace monitoring")
  const commands = Manual.commandsOf(page.take("On Kubernetes"))
  yield* Effect.forEach(commands.slice(0, commands.indexOf(apply) + 1), terminal.run)
})

const replicas = ({ get }) =>
  Effect.map(get("deployment rookery-front rookery-runner"), ({ items }) => items.map(({ spec }) => spec.replicas))

/**
 * What KEDA 2.20 does without metrics. It scales a paused object to the annotation's number. Otherwise an empty query is
 * an error for our scalers, and KEDA changes nothing, even below `minReplicaCount`.
 */
const keda = Effect.fnUntraced(function*({ get, terminal }) {
  for (const { metadata, spec } of (yield* get("scaledobjects")).items) {
    assert.strictEqual(spec.triggers[0].metadata.ignoreNullValues, "false")
    const paused = metadata.annotations["autoscaling.keda.sh/paused-replicas"]
    if (paused === undefined) continue
    yield* terminal.run(`kubectl -n rookery scale deployment ${spec.scaleTargetRef.name} --replicas=${paused}`)
  }
})

const skipWithoutPrograms = ({ skip }) => skip(ControlPlane.obstacle !== undefined, ControlPlane.obstacle)

describe("autoscaling", () => {
  it.live("'start all' brings back the scalers' minimum of pods after 'stop all'", (context) =>
    Effect.gen(function*() {
      skipWithoutPrograms(context)
      const plane = yield* setUp
      const type = (commands) =>
        Effect.forEach(commands, (command) => Effect.andThen(plane.terminal.run(command), keda(plane)))
      yield* install(plane)
      yield* type(commandsTo("stop all, with `autoscaling`"))
      assert.deepStrictEqual(yield* replicas(plane), [0, 0])
      yield* type([...commandsTo("start all"), ...commandsTo("start all, with `autoscaling`")])
      const minimums = (yield* plane.get("scaledobjects")).items.map(({ spec }) => spec.minReplicaCount)
      assert.deepStrictEqual(yield* replicas(plane), minimums)
    }), LIMIT_MS)

  it.live("turning it on later keeps the pods, and so does each further apply", (context) =>
    Effect.gen(function*() {
      skipWithoutPrograms(context)
      const plane = yield* setUp
      const page = Manual.open(CLUSTER)
      const fixed = `]\n${page.inline("replicas: [").replace("3", "6")}`
      yield* install(plane, () => plane.edit("kustomization.yaml", ", ../autoscaling]", fixed))
      assert.deepStrictEqual(yield* replicas(plane), [2, 6])

      plane.edit("kustomization.yaml", fixed, ", ../autoscaling]")
      const preview = yield* plane.terminal.run(`${apply} --dry-run=server -o jsonpath='{..spec.replicas}'`)
      assert.deepStrictEqual(preview.trim().split(" "), ["1", "2", "1", "0"], "an apply alone drops the pods")
      yield* plane.terminal.type(page.take("Turn autoscaling on later"))
      assert.lengthOf((yield* plane.get("scaledobjects")).items, 2)
      assert.deepStrictEqual(yield* replicas(plane), [2, 6])
      yield* plane.terminal.run(apply)
      assert.deepStrictEqual(yield* replicas(plane), [2, 6])
    }), LIMIT_MS)
})

describe("a cell that is opened later", () => {
  const open = ({ edit }) => edit("b/kustomization.yaml", `rookery/serves: "false"`, `rookery/serves: "true"`)

  /** Installs two cells, of which `b` is not open yet. */
  const installCells = Effect.fnUntraced(function*({ edit, terminal }) {
    yield* terminal.type(Manual.open(CELLS).take("On Kubernetes"))
    edit("b/kustomization.yaml", `rookery/serves: "true"`, `rookery/serves: "false"`)
    yield* terminal.run(apply)
  })

  /** Installs the cells of a release, and upgrades. That replaces the checkout, but not the copy of the example. */
  const installEarlierCells = Effect.fnUntraced(function*(plane, release) {
    const archive = execFileSync("git", ["archive", commitOf(release), MANIFESTS], { cwd: Manual.checkout })
    execFileSync("tar", ["-x", "-C", plane.folder], { input: archive })
    yield* installCells(plane)
    cpSync(join(Manual.checkout, MANIFESTS), join(plane.folder, MANIFESTS), { recursive: true })
    yield* plane.terminal.run(apply)
  })

  /** The deployments whose pods get requests from the site's Service, which earlier examples call `rookery`. */
  const serving = Effect.fnUntraced(function*({ get }, service = "rookery-fronts") {
    const selector = Object.entries((yield* get(`service ${service}`)).spec.selector)
    return (yield* get("deployments")).items
      .filter(({ spec }) => selector.every(([label, value]) => spec.template.metadata.labels[label] === value))
      .map(({ metadata }) => metadata.name)
  })

  it.live("gets clients, and only its fronts are replaced", (context) =>
    Effect.gen(function*() {
      skipWithoutPrograms(context)
      const plane = yield* setUp
      yield* installCells(plane)
      assert.deepStrictEqual(yield* serving(plane), ["rookery-front-a"])
      open(plane)
      yield* plane.terminal.run(apply)
      assert.deepStrictEqual(yield* serving(plane), ["rookery-front-a", "rookery-front-b"])
      const changed = (yield* plane.get("deployments,statefulsets")).items.filter((one) => one.metadata.generation > 1)
      assert.deepStrictEqual(changed.map(({ metadata }) => metadata.name), ["rookery-front-b"])
    }), LIMIT_MS)

  it.live(
    "in a copy of the example of 0.9, the changelog's steps open it and keep the backups",
    (context) =>
      Effect.gen(function*() {
        skipWithoutPrograms(context)
        const plane = yield* setUp
        const { edit, get, terminal } = plane
        yield* installEarlierCells(plane, "0.9")

        const names = (kind) => Effect.map(get(kind), ({ items }) => items.map(({ metadata }) => metadata.name))
        const claimOfAdmin = Effect.gen(function*() {
          yield* terminal.run("kubectl -n rookery scale statefulset rookery-admin-b --replicas=1")
          const pod = yield* eventually("the admin pod exists", Effect.map(get("pods"), ({ items }) => items[0]))
          const { claimName } = pod.spec.volumes.find(({ name }) => name === "backups").persistentVolumeClaim
          const { deletionTimestamp, ownerReferences, uid } = (yield* get(`pvc ${claimName}`)).metadata
          return { claimName, deletionTimestamp, ownerReferences, uid }
        })
        const claim = yield* claimOfAdmin
        assert.isUndefined(claim.ownerReferences)

        const page = Manual.open("CHANGELOG.md")
        const heading = "If `kubectl apply` refuses the admin pod"
        open(plane)
        assert.include(yield* terminal.run(`! ${apply}`), page.inline("updates to statefulset spec").split(" …")[0])
        const patch = page.take(heading, "yaml")
        assert.include(Manual.read(`${MANIFESTS}/cells/b/kustomization.yaml`), patch)
        for (const cell of ["a", "b"]) {
          edit(`${cell}/kustomization.yaml`, `  - pairs: { rookery/serves: "true" }\n    includeTemplates: true`, patch)
        }
        yield* terminal.type(page.take(heading))
        assert.deepStrictEqual(yield* serving(plane, "rookery"), ["rookery-front-a", "rookery-front-b"])
        yield* eventually("the earlier admin pod is gone", Effect.map(names("pods"), (pods) => pods.length === 0))
        assert.deepStrictEqual(yield* claimOfAdmin, claim)

        edit("b/kustomization.yaml", `rookery/serves: "true"`, `rookery/serves: "false"`)
        yield* terminal.run(apply)
        assert.deepStrictEqual(yield* serving(plane, "rookery"), ["rookery-front-a"])
      }),
    LIMIT_MS
  )

  it.live(
    "gets no clients from the proxy that the changelog adds to a copy of the example of 0.11",
    (context) =>
      Effect.gen(function*() {
        skipWithoutPrograms(context)
        const plane = yield* setUp
        yield* installEarlierCells(plane, "0.11")
        const [patches] = /^patches:\n(?: .*\n)+/m.exec(Manual.read(`${MANIFESTS}/cells/kustomization.yaml`))
        plane.edit("kustomization.yaml", "a, b]\n", `a, b, ../proxy]\n${patches}`)
        yield* plane.terminal.run(apply)
        plane.edit("ingress.yaml", "{ name: rookery,", "{ name: rookery-proxy,")
        yield* plane.terminal.run(`${apply} --warnings-as-errors`)
        assert.deepStrictEqual(yield* serving(plane), ["rookery-front-a"])
        assert.deepStrictEqual(yield* serving(plane, "rookery-proxy"), ["rookery-proxy"])
      }),
    LIMIT_MS
  )
})
