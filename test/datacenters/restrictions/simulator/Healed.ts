/** The checks after all faults have ended: nobody has gained access, and entitled people have got everything, once. */
import { Effect } from "effect"
import { InvariantViolation, violated } from "../../../oracle/Scenario.ts"
import * as Faults from "../../inProcess/Faults.ts"
import { count, step } from "./Cast.ts"
import * as Leaks from "./Leaks.ts"
import * as Model from "./Model.ts"

/**
 * Fronts learn a moment later that a link is back, or that a cached row has changed. `faultOf` says what is wrong with
 * the result of `read`. A fault that stays is a violation, not a wait that was too short.
 */
const eventually = Effect.fnUntraced(function*(reader, place, read, faultOf) {
  for (let attempts = 200;; attempts--) {
    const found = yield* read
    const fault = faultOf(found)
    if (fault === undefined) return found
    if (attempts === 0) return yield* violated("all arrives after healing (I23)", { reader: reader.name, place, fault })
    yield* Effect.sleep(200)
  }
})

const readWhole = (story, reader, path, faultOf = () => undefined) =>
  Effect.map(
    eventually(
      reader,
      path,
      Leaks.read(story, reader, path),
      ({ isPartial, json, status }) =>
        status !== 200 ? `the status is ${status}` : isPartial ? "partial" : faultOf(json)
    ),
    ({ json }) => json
  )

const checkTies = Effect.fnUntraced(function*(story, reader) {
  const { groups, model, people } = story
  const sources = [...people, ...groups].filter((source) => source !== reader && source.owner !== reader)
  const path = `/v1/accounts/relationships?${sources.map(({ id }) => `id[]=${id}`).join("&")}`
  const relations = yield* readWhole(story, reader, path)
  const found = sources.map((
    source
  ) => [Model.tieOf(model, reader, source), relations.find(({ id }) => id === source.id)])
  for (const [{ isSteady, shutAt, source }, { following }] of found) {
    const pair = { reader: reader.name, source: source.name }
    if (isSteady && !following) yield* violated("a follow that nobody has touched stays", pair)
    if (following && shutAt !== Infinity) {
      const kind = model.limits.has(reader) ? "limit" : "follow"
      yield* story.report(kind, new InvariantViolation("a follow does not get past a restriction (I23)", pair))
    }
  }
  return found
})

/** Whether nothing has stood between the reader and the post since the cells last agreed. */
const isEntitled = ({ model, sanctioned }, reader, { author, recipient, source }) => {
  const isSteady = (person) => person === source.owner || Model.tieOf(model, person, source).isSteady
  if (reader === author) return false
  if (Model.tieOf(model, reader, author).wasBlocked || Model.tieOf(model, author, reader).wasBlocked) return false
  if (source === undefined) return reader === recipient && !sanctioned.has(author)
  return isSteady(reader) && (source === author || isSteady(author))
}

const repeatedIn = (keys) => keys.find((key, n) => keys.indexOf(key) !== n)

const checkArrival = Effect.fnUntraced(function*(story, reader, posts) {
  const owed = posts.filter((post) => isEntitled(story, reader, post))
  const lacking = (wanted, isIn) => wanted.filter((post) => !isIn(post)).map(({ word }) => `${word} is missing`)[0]
  const hasEach = (wanted) => (page) =>
    lacking(wanted, ({ id, word }) => page.filter((one) => one.id === id && one.content.includes(word)).length === 1)
  const messages = owed.filter(({ recipient }) => recipient !== undefined)
  yield* readWhole(story, reader, Leaks.home, hasEach(owed.filter(({ source }) => source !== undefined)))
  yield* readWhole(story, reader, Leaks.messages, hasEach(messages))
  const notifications = yield* readWhole(
    story,
    reader,
    Leaks.notifications,
    (all) => lacking(messages, ({ id }) => all.some(({ status }) => status?.id === id))
  )
  const announcing = ({ status, type }) => ["mention", "status"].includes(type) ? [status.id] : []
  const readStream = Effect.map(reader.streams[0].events, (events) => {
    const bodiesOf = (name) => events.filter(({ event }) => event === name).map(({ data }) => JSON.parse(data))
    return { updates: bodiesOf("update").map(({ id }) => id), notified: bodiesOf("notification").flatMap(announcing) }
  })
  const streamed = yield* eventually(
    reader,
    "the stream",
    readStream,
    ({ notified, updates }) => lacking(owed, ({ id, recipient }) => (recipient ? notified : updates).includes(id))
  )
  const repeated = {
    notification: repeatedIn(notifications.flatMap(announcing)),
    streamedPost: repeatedIn(streamed.updates),
    streamedNotification: repeatedIn(streamed.notified)
  }
  if (Object.values(repeated).some(Boolean)) {
    yield* violated("a post arrives once", { reader: reader.name, ...repeated })
  }
  for (const _ of owed) count(story, "posts that had to arrive")
})

/** Ends all faults, and checks the posts that were written after the step `since`. */
export const healAndCheck = Effect.fnUntraced(function*(story, since) {
  const { cells, groups, heardUpTo, model, people, sanctioned } = story
  step(story, "all faults end")
  cells.resumeAll()
  yield* Faults.healAll(cells.deployment)
  yield* cells.settle
  const posts = model.posts.filter((post) => post.step > since)
  const ties = []
  for (const reader of people) {
    ties.push(...yield* checkTies(story, reader))
    yield* checkArrival(story, reader, posts)
  }
  yield* Leaks.checkStreams(story)

  for (const [tie, relation] of ties) Model.agree(model, tie, relation)
  for (const [person, state] of sanctioned) if (state === "lifted") sanctioned.delete(person)
  for (const { name } of cells.deployment.all) {
    for (const source of [...people, ...groups]) heardUpTo.set(`${name} ${source.name}`, model.now)
  }
})
