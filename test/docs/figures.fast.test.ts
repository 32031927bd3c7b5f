/** The published figures. After a change of their table or texts, `npm test -- test/docs/figures -u` rewrites the pages. */
import { assert, expect, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { headlines } from "../bench/figures/Headlines.ts"
import * as Measure from "../bench/figures/Measure.ts"
import { pagesOf, publishedFile } from "../bench/figures/Pages.ts"
import { carryOver, pick } from "../bench/figures/Results.ts"
import { runs } from "../bench/figures/Runs.ts"
import { temporaryFolder } from "../bench/harness/TemporaryFolder.ts"

const root = fileURLToPath(new URL("../../", import.meta.url))
const read = (path) => readFileSync(root + path, "utf8")
const machine = { cpu: "Xeon", cores: 2, memoryGiB: 24, system: "Linux 6.1", node: "v24.1.0" }

it("the pages show the published figures, and these belong to the runs of the table", async () => {
  const published = JSON.parse(read(publishedFile))
  for (const [name, { command, figures }] of Object.entries(published.runs)) {
    assert.strictEqual(command, runs[name].command, "its arguments have changed, so measure it again")
    assert.sameMembers(Object.keys(figures), Object.keys(runs[name].figures))
  }
  for (const [path, text] of Object.entries(pagesOf(published, read))) {
    await expect(text).toMatchFileSnapshot(root + path)
  }
})

it("the prose about eight cells has the published ratio", () => {
  const { withWrites1, withWrites8 } = JSON.parse(read(publishedFile)).runs.growth.figures
  const ratio = (withWrites8.baseline / withWrites1.baseline).toFixed(1)
  assert.strictEqual(read("docs/operations/capacity.md").match(/read ([\d.]+) times the\s+buffers/)?.[1], ratio)
})

it("the estimates follow from the figures", () => {
  const figures = (run) =>
    Object.fromEntries(Object.keys(run.figures).map((key) => [key, { value: 2, baseline: 1_000 }]))
  const all = Object.entries(runs).map(([name, run]) => [name, { command: run.command, figures: figures(run) }])
  const pages = pagesOf({ origin: "A machine", runs: Object.fromEntries(all) }, read)
  assert.notInclude(Object.values(pages).join(), "not measured")
  // A million users send 2,300 requests a second, of 2 ms each, to cores that are half busy.
  assert.include(pages["docs/operations/capacity.md"], "| cores for Postgres | 0.92 | 9.2 | 1,400 |")
  assert.include(pages["docs/operations/install.md"], "| 1 million | 9 fronts and runners | 9, and 9 for Postgres |")
  // They write 23 posts a second on average, of 1,000 bytes and as much in indexes.
  assert.include(pages["docs/operations/capacity.md"], "| growth of the databases in a year | 150 GB | 1.5 TB |")

  const changed = Object.fromEntries(all)
  changed.growthLarge.figures.withWrites8.baseline = 3_000
  changed.peakClients.figures.postgresCpu.value = 1
  const capacity = pagesOf({ origin: "A machine", runs: changed }, read)["docs/operations/capacity.md"]
  assert.include(capacity, "| cores for Postgres | 0.46 | 9.2 | 4,100 |")
})

it("each figure of the README is the median of three runs, and so is its baseline", () => {
  for (const { run } of headlines) assert.strictEqual(runs[run].repeats, 3)
  const repeats = [[20, 1], [900, 3], [10, 2]].map(([own, bare]) => ({
    figures: [{ origins: 1, messages: 10, announcementsPerSecond: own }],
    bare: [{ connections: 1, postsPerSecond: bare }]
  }))
  const { published } = pick(runs, { gossip: { command: "gossip", version: "1.0", machine, repeats } })
  assert.deepStrictEqual(published.runs.gossip.figures.rows, { value: 20, baseline: 2 })
})

it("a figure that a result lacks is named, and the others are published", () => {
  const ownPosts = { likesPerSecond: 1, scannedPerSecond: 1 }
  const data = { figures: [{ origins: 1, messages: 10, announcementsPerSecond: 12_345 }], bare: [], ownPosts }
  const { problems, published } = pick(runs, {
    gossip: { command: "gossip", version: "1.0", machine, repeats: [data] }
  })
  assert.deepStrictEqual(problems, ["gossip, baseline of rows: Error: the result does not have it"])
  assert.include(pagesOf(published, read)["docs/operations/benchmarks.md"], "per second | 12,000 | not measured (")
})

it("figures of the peak hour are not published if its memory was not limited", () => {
  const measured = (memory) => ({ measurements: [{ server: "rookery", part: "plain", latency: { p99: 5 }, memory }] })
  assert.strictEqual(runs.peak.figures.p99.of(measured("limited to 4096 MiB")), 5)
  assert.throws(() => runs.peak.figures.p99.of(measured("NOT limited")), "memory was NOT limited")
})

it("a rate that no step sustained is not published, and neither is a reconnect that lost streams", () => {
  const { rate, reconnect } = runs.peakClients.figures
  const step = { server: "bare", part: "rates", rate: 950, latency: { p99: 140 }, memory: "limited" }
  assert.throws(() => rate.baseline.of({ measurements: [step] }), "too high")
  const returned = (open) => ({ streams: [{ server: "rookery", part: "reconnect", wanted: 10, open, seconds: 3 }] })
  assert.strictEqual(reconnect.of(returned(10)), 3)
  assert.throws(() => reconnect.of(returned(9)), "streams were lost")
})

it("results of different machines or versions are not mixed", () => {
  const result = { command: "", version: "1.0", machine, repeats: [[]] }
  for (const other of [{ version: "1.1" }, { machine: { ...machine, cpu: "EPYC" } }]) {
    assert.throws(() => pick(runs, { gossip: result, web: { ...result, ...other } }), "cannot be mixed")
  }
})

it("a run that is not repeated keeps its figures and names their origin, unless its arguments have changed", () => {
  const run = (name, figures = {}) => ({ command: runs[name].command, figures })
  const earlier = {
    origin: "version 1",
    runs: {
      clients: run("clients", { reads: { value: 77 } }),
      web: run("web"),
      gossip: { command: "other", figures: {} }
    }
  }
  const second = carryOver(runs, { origin: "version 2", runs: { web: run("web") } }, earlier)
  assert.deepStrictEqual(second.runs, { clients: { ...earlier.runs.clients, origin: "version 1" }, web: run("web") })
  const pages = pagesOf(carryOver(runs, { origin: "version 3", runs: {} }, second), read)
  assert.include(pages["docs/operations/benchmarks.md"], "| home timelines per second | 77 |")
  assert.include(pages["docs/operations/benchmarks.md"], "Measured with version 1.")
  assert.include(pages["README.md"], "who read without a pause | 77 |")
  assert.include(pages["README.md"], "Partly measured with version 1.")
})

it("the published rate is the highest whose p99 held, however many late answers a higher one got", () => {
  const steps = [500, 750].map((rate) => ({ rate, perSecond: rate, failures: {}, isSustained: rate === 500 }))
  assert.strictEqual(runs.million.figures.rate.of({ checkouts: [{ visits: [{ steps }] }] }), 500)
})

it.live("runs go on after one that fails or hangs, and its earlier result is gone", () =>
  Effect.gen(function*() {
    const folder = yield* temporaryFolder
    const script = join(folder, "bench.cjs")
    writeFileSync(
      script,
      `const [, , , name, , out] = process.argv
      if (name === "hangs") setInterval(() => {}, 1000)
      else if (name === "fails") process.exitCode = 1
      else require("node:fs").writeFileSync(out + "/" + name + "-now.json", '{ "data": 7 }')`
    )
    writeFileSync(join(folder, "fails.json"), JSON.stringify({ command: "fails", repeats: [7, 7] }))
    const jobs = ["fails", "hangs", "works"].map((name) => (
      { name, command: name, args: [name], repeats: 2, secondsMax: name === "hangs" ? 0.1 : 600 }
    ))
    const ended = yield* Measure.measure(jobs, { script, root, version: "1.0", folder })
    assert.deepStrictEqual(ended.map(({ outcome }) => outcome), [
      "failed with code 1",
      "stopped after 0.1 s",
      "measured"
    ])
    assert.deepStrictEqual(Measure.kept(jobs, folder), { works: { command: "works", version: "1.0", repeats: [7, 7] } })
    assert.deepStrictEqual(Measure.kept([{ name: "works", command: "works --seconds 1", repeats: 2 }], folder), {})
    assert.deepStrictEqual(Measure.kept([{ name: "works", command: "works", repeats: 3 }], folder), {})
  }))
