/** Lets people act during a fault, and then checks what they saw. */
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as People from "../../datacenters/People.ts"
import { violated } from "../../oracle/Scenario.ts"
import * as Activities from "./Activities.ts"
import * as Checker from "./Checker.ts"
import * as History from "./History.ts"
import * as Recording from "./Recording.ts"

/** The number of new accounts that a check needs. */
export const accounts = 4

const pauseMillisMax = 600
/** People go on for this long after the fault, and each activity makes at least so many steps then. */
const aftermath = { millis: 2_000, steps: 2 }
const settleMillis = 500
const examplesMax = 4

const setUpApi = ({ ownFronts, token }: Recording.Person) => People.at({ frontsUrl: ownFronts[0]!, token })

/** Waits until the author's cell knows of the follow. */
const follow = Effect.fnUntraced(function*(me: Recording.Person, author: Recording.Person) {
  yield* People.soon("a follow", setUpApi(me).api(`/accounts/${author.id}/follow`, { body: { notify: true } }))
  const relations = setUpApi(author).api(`/accounts/relationships?id[]=${me.id}`)
  yield* People.until("the follow arrives", relations, ([relation]) => relation?.followed_by)
})

/** The first account only has a post, which the others bring into their home and take out again. */
const prepare = Effect.fnUntraced(function*(history: History.History, all: Array<Recording.Person>, random: Seeded) {
  const [outsider, ...people] = all
  const stage = { history, people, tag: outsider.name, posts: [] }
  const pairs = people.flatMap((me) => all.filter((other) => other !== me).map((other) => [me, other]))
  yield* Effect.forEach(pairs, ([me, other]) => follow(me, other), { concurrency: "unbounded" })
  const posts = yield* Effect.forEach(all, (author) => People.soon("a post", setUpApi(author).post("hello")))
  const ids = posts.map(({ id }) => id)
  const activities: Array<Activities.Activity> = []
  for (const [n, me] of people.entries()) {
    yield* People.until("home has the first posts", setUpApi(me).home, ({ length }) => length === ids.length)
    const verbs = n % 2 === 0 ? ["unmute", "mute"] : ["follow", "unfollow"]
    const relation = Activities.relation(outsider, ids[0], ...verbs)
    yield* Recording.client(history, me).send("POST", relation.unset)
    const likes = ids.map((id) => Activities.interaction(id, "favourite", "favourited"))
    const others = [
      Activities.interaction(ids[1], "reblog", "reblogged"),
      Activities.interaction(ids[2], "bookmark", "bookmarked"),
      // A reload of every window would hide a failed backfill.
      ...(n === 2 ? [Activities.hashtag, Activities.hashtag] : [])
    ]
    // A forwarded request waits for the end of a cut, and nothing would be posted meanwhile.
    const local = { ...me, fronts: me.ownFronts }
    activities.push(
      Activities.posting(stage, local, random.fork()),
      Activities.reading(stage, local, random.fork()),
      ...[[relation], likes, others].map((toggles) => Activities.toggling(stage, me, toggles, random.fork()))
    )
    for (const front of me.ownFronts) yield* Recording.listen(history, me, front, "user")
    for (const stream of ["direct", Activities.streamOf(stage.tag)]) {
      yield* Recording.listen(history, me, random.pick(me.ownFronts), stream)
    }
  }
  return activities
})

const fail = (violations: ReadonlyArray<Checker.Violation>) => {
  const byPromise = [...Map.groupBy(violations, ({ promise }) => promise)]
  return violated(
    byPromise.map(([promise, { length }]) => `${promise}: broken ${length} times`).join("; "),
    { examples: byPromise.flatMap(([, all]) => all.slice(0, examplesMax)) }
  )
}

/** Opens streams, which close with the scope. `natsUrls` has the bus of each cell. */
export const start = Effect.fnUntraced(function*(
  people: Array<Recording.Person>,
  natsUrls: ReadonlyArray<string>,
  random: Seeded
) {
  const history = History.make()
  for (const url of natsUrls) yield* Recording.watchBus(history, url)
  const activities = yield* prepare(history, people, random)
  let repairedAt = Infinity

  const act = Effect.fnUntraced(function*({ step }: Activities.Activity, pauses: Seeded) {
    for (let steps = 0; steps < aftermath.steps || Recording.now() < repairedAt + aftermath.millis;) {
      if (repairedAt < Infinity) steps++
      yield* Effect.delay(step, pauses.int(pauseMillisMax))
    }
  })

  /** Runs the fault while people act. */
  const during = <E, R>(fault: Effect.Effect<unknown, E, R>) =>
    Effect.all([
      Effect.map(fault, () => repairedAt = Recording.now()),
      ...activities.map((activity) => act(activity, random.fork()))
    ], { concurrency: "unbounded", discard: true })

  /** Waits for late events and deliveries, and judges the history. Returns how much was checked. */
  const verify = Effect.gen(function*() {
    const deadline = Math.max(...history.writes.map(({ to }) => to)) + Checker.staleMillis.delivery
    for (let unsettled = activities;; yield* Effect.sleep(settleMillis)) {
      const isLast = Recording.now() > deadline
      unsettled = yield* Effect.filter(unsettled, ({ isSettled }) => Effect.map(isSettled, (is) => !is), {
        concurrency: "unbounded"
      })
      const { dueEvents, gaps, violations } = Checker.check(history)
      if (violations.length > 0 || (isLast && gaps.length > 0)) return yield* fail([...violations, ...gaps])
      if (!isLast && unsettled.length + gaps.length > 0) continue
      const report = {
        writes: history.writes.length,
        reads: history.reads.length,
        dueEvents,
        closedStreams: history.connections.filter(({ closeCode }) => closeCode !== undefined).length
      }
      if (unsettled.length > 0) return yield* violated("all data is available after the fault", report)
      return dueEvents > 0 ? report : yield* violated("some streams stay open", report)
    }
  })

  return { during, verify }
})
