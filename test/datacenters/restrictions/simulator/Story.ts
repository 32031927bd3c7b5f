/**
 * Plays random stories on three cells. A round has a few episodes, and ends with healing. In an episode a link is
 * disturbed, a restriction is made behind it, and something follows that could overtake the restriction. Random acts of
 * other people come in between, and the faults end one by one.
 */
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, References } from "effect"
import * as People from "../../People.ts"
import * as Cells from "../Cells.ts"
import * as Acts from "./Acts.ts"
import * as Cast from "./Cast.ts"
import { disturb } from "./Disturbances.ts"
import { healAndCheck } from "./Healed.ts"
import * as Leaks from "./Leaks.ts"
import * as Model from "./Model.ts"

/** Lets a message cross a channel that is open, before the next fault ends. */
const pauseMillis = 250
const stepsShown = 80

const tiesOf = ({ groups, model, people }) =>
  people.flatMap((reader) =>
    [...people, ...groups].filter((source) => source !== reader && source.owner !== reader)
      .map((source) => Model.tieOf(model, reader, source))
  )

const isBetweenCells = ({ reader, source }) => reader.cell !== source.cell

/** Picks an item that meets the first of the conditions that any item meets. */
const prefer = ({ random }, items, ...conditions) =>
  random.pick(conditions.map((holds) => items.filter(holds)).find(({ length }) => length > 0) ?? items)

const membersOf = ({ model, people }, group) =>
  people.filter((person) => person === group.owner || Model.tieOf(model, person, group).shutAt === Infinity)

const writerOf = (story, source) => source.isGroup ? story.random.pick(membersOf(story, source)) : source

/** Writes a new post, or edits an earlier one. */
const write = (story, author, source) => {
  const earlier = story.model.posts.filter((post) => post.author === author && post.source === source && !post.pollId)
  return story.random.chance(0.3) && earlier.length > 0
    ? Acts.edit(story, story.random.pick(earlier))
    : Acts.post(story, author, source)
}

/** Comments on a post for the source's followers, from this cell if the source has a follower there. */
const comment = Effect.fnUntraced(function*(story, source, cell) {
  const roots = story.model.posts.filter((post) => post.source === source)
  const root = story.random.pick(roots) ?? (yield* Acts.post(story, source, source))
  const isFollower = (person) => person !== source && Model.tieOf(story.model, person, source).isSteady
  const author = prefer(
    story,
    story.people,
    (person) => person.cell === cell && isFollower(person),
    (one) => one === source
  )
  return root && (yield* Acts.comment(story, author, root))
})

const onTie = (act, holds) => (story) => {
  const { reader, source } = prefer(story, tiesOf(story), holds)
  return act(story, reader, source)
}

const onPair = (act) => (story) => act(story, ...Seeded.shuffled(story.random, story.people).slice(0, 2))

const onPost = (act) => (story) =>
  story.model.posts.length === 0
    ? Effect.void
    : act(story, story.random.pick(story.people), story.random.pick(story.model.posts.slice(-5)))

const isOpen = ({ shutAt }) => shutAt === Infinity

/** Each has its weight. */
const acts = {
  follow: [5, onTie(Acts.follow, ({ isWanted, shutAt }) => !isWanted && shutAt > 0)],
  unfollow: [1, onTie(Acts.unfollow, isOpen)],
  approve: [3, onTie(Acts.approve, (tie) => tie.isWanted && !isOpen(tie))],
  block: [1, onTie(Acts.block, isBetweenCells)],
  unblock: [4, onTie(Acts.unblock, ({ blockedAt }) => blockedAt !== undefined)],
  remove: [1, onTie(Acts.remove, isOpen)],
  lock: [1, onPair((story, person) => Acts.setLocked(story, person, !story.model.locks.has(person)))],
  liftLimit: [
    1,
    (story) => Effect.forEach([...story.sanctioned.keys()].slice(0, 1), (one) => Acts.liftLimit(story, one))
  ],
  write: [6, onTie((story, _, source) => write(story, writerOf(story, source), source), isOpen)],
  message: [2, onPair(Acts.message)],
  mention: [1, onPair(Acts.mention)],
  like: [1, onPair(Acts.like)],
  keep: [2, onPost(Acts.keep)],
  read: [2, onPost((story, reader, post) => Leaks.lookFor(story, reader, post, 0.15))]
}

const weights = Object.fromEntries(Object.entries(acts).map(([name, [weight]]) => [name, weight]))

const actAtRandom = Effect.fnUntraced(function*(story, countMax) {
  for (let left = story.random.int(countMax + 1); left > 0; left--) {
    yield* acts[story.random.weighted(weights)][1](story)
  }
})

/** Lets the reader look for the posts, and again after each repair. Some faults stay until the end of the round. */
const watch = Effect.fnUntraced(function*(story, reader, written, repairs) {
  const posts = written.filter((post) => post !== undefined)
  for (const [n, repair] of [Effect.void, ...repairs.slice(story.random.int(3))].entries()) {
    yield* repair
    yield* Effect.sleep(pauseMillis)
    for (const post of posts) yield* Leaks.lookFor(story, reader, post, n === 0 ? 0.5 : 0.08)
  }
  yield* actAtRandom(story, 4)
})

/** The source's cell makes the restriction, and the next post comes from there too. */
const overtake = (restrict, holds) =>
  Effect.fnUntraced(function*(story) {
    const ties = tiesOf(story).filter(isBetweenCells)
    const { reader, source } = prefer(story, ties, (tie) => holds(tie) && tie.isSteady, holds)
    const repairs = yield* disturb(story, source.cell, reader.cell)
    yield* actAtRandom(story, 2)
    yield* restrict(story, reader, source)
    yield* actAtRandom(story, 1)
    const others = source.isGroup
      ? []
      : [yield* comment(story, source, source.cell), ...yield* Acts.narrowed(story, source, reader)]
    yield* watch(story, reader, [...others, yield* write(story, source.owner ?? source, source)], repairs)
  })

const shutOut = (story, ...tie) => (story.random.chance(0.5) ? Acts.block : Acts.remove)(story, ...tie)

/** A cell that has heard of a restriction writes for the source's readers, while the source's cell may not reach the reader's. */
const fromThirdCell = (isGroup, writeIn) =>
  Effect.fnUntraced(function*(story) {
    const all = tiesOf(story).filter((tie) => isBetweenCells(tie) && Boolean(tie.source.isGroup) === isGroup)
    const hasWriter = ({ reader, source }) =>
      all.some((tie) => tie.isSteady && tie.source === source && tie.reader.cell !== reader.cell)
    const { reader, source } = prefer(
      story,
      all,
      (tie) => tie.isSteady && hasWriter(tie),
      hasWriter,
      ({ isSteady }) => isSteady
    )
    const third = story.cells.deployment.all.find((cell) => cell !== reader.cell && cell !== source.cell)
    const repairs = [...yield* disturb(story, source.cell, reader.cell), ...yield* disturb(story, third, reader.cell)]
    story.cells.network.heal(source.cell.name, third.name)
    story.cells.resume(source.cell.name, third.name, "poll", "tables")
    yield* shutOut(story, reader, source)
    yield* People.until(`${third.name} hears of it`, Acts.hasHeard(third, source), Boolean)
    yield* watch(story, reader, [yield* writeIn(story, source, third)], Seeded.shuffled(story.random, repairs).slice(3))
  })

const episodes = {
  follower: overtake(shutOut, ({ source }) => !source.isGroup),
  member: overtake(shutOut, ({ source }) => source.isGroup),
  lock: overtake(
    (story, reader, source) => Effect.andThen(Acts.setLocked(story, source, true), Acts.follow(story, reader, source)),
    ({ isWanted, source }) => !isWanted && !source.isGroup
  ),
  thirdCell: fromThirdCell(
    true,
    (story, source, third) =>
      write(story, prefer(story, membersOf(story, source), ({ cell }) => cell === third), source)
  ),
  thirdCellComment: fromThirdCell(false, comment),
  limit: Effect.fnUntraced(function*(story) {
    const ties = tiesOf(story).filter((tie) => isBetweenCells(tie) && !tie.source.isGroup)
    const isStranger = (tie) => Model.isStranger(tie) && !story.sanctioned.has(tie.source)
    const isNearStaff = (tie) => isStranger(tie) && tie.source.cell === story.cells.east
    const { reader, source } = prefer(story, ties, story.random.chance(0.7) ? isNearStaff : isStranger, isStranger)
    const repairs = yield* disturb(story, source.cell, reader.cell)
    // Sanctions travel only in tables, also through the third cell, so the limit is late only if both polls are.
    for (const { name } of story.cells.deployment.all) story.cells.stop(name, reader.cell.name, "poll")
    if (story.random.chance(0.7)) story.cells.resume(source.cell.name, reader.cell.name, "toOne")
    yield* Acts.limit(story, source)
    const written = []
    for (const act of Seeded.shuffled(story.random, [Acts.message, Acts.follow, Acts.mention, Acts.like])) {
      written.push(yield* act(story, source, reader))
    }
    yield* watch(story, reader, written, repairs)
  })
}

/**
 * Plays rounds while `goesOn` says so, given their number so far. Each round has every kind of episode once. `report` gets
 * the breaches, and fails the story by default. Returns how often each thing has happened.
 */
export const play = ({ goesOn, prepare = () => Effect.void, report = (_, error) => Effect.fail(error), ...options }) =>
  Effect.gen(function*() {
    const { isSplitLater, rowMillis, seed } = options
    const cells = yield* Cells.start({ isSplitLater, rowMillis, seed, duplicateShare: 0.1, delayMillisMax: 20 })
    yield* Effect.forEach(cells.deployment.all, prepare)
    const story = yield* Cast.make(cells, Seeded.make(seed), report)
    const rounds = Effect.gen(function*() {
      yield* healAndCheck(story, 0)
      for (let round = 0; goesOn(round); round++) {
        const since = story.model.now
        for (const episode of Seeded.shuffled(story.random, Object.values(episodes))) yield* episode(story)
        yield* healAndCheck(story, since)
        Cast.count(story, "rounds")
      }
      return story.tally
    })
    const latestSteps = () => `\n${story.log.slice(-stepsShown).join("\n")}`
    const replay = Replay.fromSeed(seed, options.firstSeed)
    return yield* Replay.nameSeedOnFailure(replay, rounds, () => `step ${story.model.now}`, latestSteps)
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error"))
