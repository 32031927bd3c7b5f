/** The people and groups of a story, their open streams, and their follows at its start. */
import { Effect } from "effect"
import * as EventStream from "../../EventStream.ts"
import * as People from "../../People.ts"
import * as Model from "./Model.ts"

const peoplePerCell = 3

const foundGroup = Effect.fnUntraced(function*(cells, owner, joining) {
  const name = `${owner.name}_club`
  const { id } = yield* cells.placing(
    owner.cell,
    owner.send("POST", "/x/groups", { username: name, visibility: "private", joining })
  )
  return { id, name, owner, joining, cell: owner.cell, isGroup: true, path: `/x/groups/${id}` }
})

const listen = (person, path) =>
  Effect.map(EventStream.listen(person, `/api${path}`), (events) => person.streams.push({ path, events, checked: 0 }))

/** Leaves everybody some strangers, whom a limit protects. */
const followAtRandom = Effect.fnUntraced(function*({ groups, model, people, random }) {
  for (const reader of people) {
    for (const source of people.filter((other) => other !== reader && random.chance(0.5))) {
      yield* reader.send("POST", `/v1/accounts/${source.id}/follow`, { notify: random.chance(0.5) })
      Model.follow(model, reader, source)
    }
    for (const group of groups.filter(({ owner }) => owner !== reader && random.chance(0.8))) {
      yield* reader.send("POST", `${group.path}/join`)
      Model.follow(model, reader, group)
      if (group.joining === "open") continue
      yield* People.soon("the admission", group.owner.send("POST", `${group.path}/requests/${reader.id}/admit`))
      Model.approve(model, reader, group)
    }
  }
})

/** Gives a person a list of everybody whom they follow, and opens their streams. */
const equip = Effect.fnUntraced(function*({ groups, model, people }, person) {
  const followed = (sources) => sources.filter((source) => Model.tieOf(model, person, source).isWanted)
  person.list = (yield* person.send("POST", "/v1/lists", { title: "all" })).id
  const ids = followed(people.filter((other) => other !== person)).map(({ id }) => id)
  if (ids.length > 0) yield* person.send("POST", `/v1/lists/${person.list}/accounts`, { account_ids: ids })
  const ofGroups = followed(groups).map(({ id }) => `group?group=${id}`)
  for (const name of ["user", "direct", ...ofGroups]) yield* listen(person, `/v1/streaming/${name}`)
  yield* listen(person, "/x/stream")
})

/** Returns the state of a story. `report` gets each breach of the rule, with its kind. */
export const make = Effect.fnUntraced(function*(cells, random, report) {
  const staff = yield* cells.join(cells.east, "owner")
  const people = []
  for (const cell of [cells.east, cells.west, cells.south]) {
    for (let n = 0; n < peoplePerCell; n++) {
      const person = yield* cells.join(cell)
      // One public post is for the likes of the story, and one for those of backlogs.
      const [greeting, popular] = [yield* person.post("Hello"), yield* person.post("Like this")]
      people.push({ ...person, cell, greeting, popular, streams: [] })
    }
  }
  const groups = [
    yield* foundGroup(cells, people[0], "open"),
    yield* foundGroup(cells, people[peoplePerCell], "approval")
  ]
  const model = Model.make()
  Model.lock(model, groups[1])
  const story = {
    cells,
    random,
    report,
    staff,
    people,
    groups,
    model,
    /** The people whose limit was ordered or lifted since the cells last agreed, or still stands. */
    sanctioned: new Map(),
    /** The step up to which each cell is known to have each group's restrictions. */
    heardUpTo: new Map(),
    likes: new Set(),
    log: [],
    tally: {}
  }
  yield* cells.settle
  yield* followAtRandom(story)
  yield* cells.settle
  // The follows and memberships between the halves have no records then.
  if (cells.deployment.all.length < 3) yield* cells.split([staff, ...people])
  yield* Effect.forEach(people, (person) => equip(story, person))
  return story
})

export const count = ({ tally }, what) => void (tally[what] = (tally[what] ?? 0) + 1)

/** Begins the next step. A failure prints the latest ones. */
export const step = ({ log, model }, what) => void log.push(`${++model.now}: ${what}`)
