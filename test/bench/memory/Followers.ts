/**
 * Measures the memory of a follower in a runner. An author's actor closes seconds after its last message, but the
 * runner keeps the follower set. So this measures the sets when no actor is left, and the actors when all sets are
 * loaded.
 */
import { Effect } from "effect"
import type { BenchCluster } from "../cluster/BenchCluster.ts"
import type { Member } from "../cluster/Member.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { added, reported } from "./Unit.ts"

interface Author {
  readonly id: bigint
  readonly followers: number
}

interface TestBed {
  readonly cluster: BenchCluster
  readonly runner: { readonly pid: number; readonly opsUrl: string }
  readonly member: Member
  /** Authors for warming up, so that code and tables do not count. */
  readonly authors: ReadonlyArray<Author>
  /**
   * Authors whose followers are measured. There are enough followers that other changes of the process's memory (1 or 2
   * MB) add at most one byte to each.
   */
  readonly crowd: ReadonlyArray<Author>
}

const sum = (numbers: ReadonlyArray<number>): number => numbers.reduce((all, number) => all + number, 0)

const describe = (bed: TestBed, authors: ReadonlyArray<Author>) =>
  Effect.forEach(authors, (author) => bed.member.describe(author.id), { concurrency: 8 })

/** Loads the follower sets of all authors, and waits until their actors have closed. */
const leaveSets = (bed: TestBed, authors: ReadonlyArray<Author>) =>
  Effect.tap(describe(bed, authors), Metrics.noActors("Author", [bed.runner]))

export const followers = (bed: TestBed) =>
  Effect.gen(function*() {
    const { pid } = bed.runner
    yield* leaveSets(bed, bed.authors)
    const count = sum(bed.crowd.map((author) => author.followers))
    const mean = Math.round(count / bed.crowd.length)
    const follower = yield* added(bed.cluster.probeFolder, {
      pid,
      what: `follower held by an Author (${bed.crowd.length} of ${mean} each), including the memory around the sets`,
      label: "follower of an Author",
      goal: 8,
      count
    }, leaveSets(bed, bed.crowd))
    const actor = yield* added(bed.cluster.probeFolder, {
      pid,
      what: "Author's actor, without its followers",
      label: "Author's actor",
      goal: undefined,
      count: bed.authors.length
    }, describe(bed, bed.authors))
    const sets = yield* describe(bed, bed.crowd)
    const counted = reported(
      "follower, as counted by the sets",
      "follower, sets' count",
      count,
      sum(sets.map((set) => set.followerBytes)) / count
    )
    return { follower: { ...follower, hasNoRss: true }, more: [counted, actor] }
  })
