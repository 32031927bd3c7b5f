/** Pulled stars against pushed ones, and against ten times as many: Home, posts, and the idle server. */
import { Effect } from "effect"
import type { Goal } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import * as Ledger from "./Ledger.ts"
import { anyAuthor } from "./Population.ts"
import * as Subjects from "./Subjects.ts"
import * as Work from "./Work.ts"

export const names = { pushed: "pushed", pulled: "pulled", many: "ten times the stars" }
export const works = { first: "a first Home", later: "a later Home", post: "a star's post", idle: "an idle second" }

const rounds = 3
const postsPerSecond = 15
/** Readers who come together would share statements. */
const alone = { atOnce: 1 }

/** The stars post between the two reads, so that the posts' own cost is in neither. Returns the longest gap in seconds. */
const visitTwice = Effect.fnUntraced(
  function*(ledger: Ledger.Ledger, subjects: ReadonlyArray<Subjects.Subject>, gapSeconds: number) {
    const visits = yield* Effect.forEach(subjects, (subject) => {
      const [at, read] = [performance.now(), Work.read(subject, subject.newReaders(Work.readerShares.block), 1, alone)]
      return Effect.as(Ledger.record(ledger, works.first, subject, read), { at, read, subject })
    })
    const posts = Math.ceil(postsPerSecond * gapSeconds / 2)
    yield* Effect.forEach(
      subjects,
      (subject) =>
        Work.post(subject, posts, () => anyAuthor(subject.stars, subject.random), Work.steadily(postsPerSecond)),
      { concurrency: subjects.length }
    )
    let longest = 0
    for (const { at, read, subject } of visits) {
      yield* Effect.sleep(Math.max(0, at + gapSeconds * 1_000 - performance.now()))
      longest = Math.max(longest, (performance.now() - at) / 1_000)
      yield* Ledger.record(ledger, works.later, subject, read)
    }
    return longest
  }
)

const moreStatements = (ledger: Ledger.Ledger, work: string, max: number): Goal => {
  const more = Ledger.mean(ledger, work, names.pulled, "statements") -
    Ledger.mean(ledger, work, names.pushed, "statements")
  return {
    what: `${work}: statements more than with push`,
    goal: `≤ ${max}`,
    measured: format(more),
    isMet: more <= max
  }
}

export const measure = Effect.fnUntraced(function*(setup: Subjects.Setup) {
  const { options: { seconds }, population: { few, many } } = setup
  const variants: ReadonlyArray<Subjects.Variant> = [
    { name: names.pushed, mode: "push" },
    { name: names.pulled },
    { name: names.many, fandom: many }
  ]
  const together = { concurrency: variants.length }
  const subjects = yield* Effect.forEach(variants, (variant) => Subjects.oneProcess(setup, variant), together)
  yield* Effect.forEach(subjects, (one) => Effect.andThen(Work.warmUp(one), Work.starsPost(setup, one, 2)), together)

  const ledger: Ledger.Ledger = []
  const gaps = yield* Effect.forEach(Ledger.rounds(rounds, subjects), (order) => visitTwice(ledger, order, seconds))
  const rest = Effect.as(Effect.sleep(seconds * 1_000), seconds)
  yield* Effect.forEach(subjects, (subject) => Ledger.record(ledger, works.idle, subject, rest), together)
  for (const subject of Ledger.rounds(rounds, subjects).flat()) {
    yield* Ledger.record(ledger, works.post, subject, Work.starsPost(setup, subject))
  }
  const title = `${format(few.stars.length)} stars; the later Home came after at most ${
    Math.round(Math.max(...gaps))
  } s`
  return Ledger.partOf(title, ledger, [
    moreStatements(ledger, works.first, 2),
    moreStatements(ledger, works.later, 1),
    Ledger.ratio(ledger, works.later, names.pulled, names.pushed, 1.5),
    ...Object.values(works).map((work) => Ledger.ratio(ledger, work, names.many, names.pulled, 1.2))
  ])
}, Effect.scoped)
