/** The steps of a story that change accounts, groups, and the relations between them. */
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Groups from "@rookery/testkit/oracle/Groups"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import { drain } from "../../../fixtures/Background.ts"
import * as Streams from "../../../fixtures/Streams.ts"
import { activePeople, filteredWord, send, type Story, topic, type Viewer } from "./Story.ts"

const accounts = "/api/v1/accounts"
const groups = "/api/x/groups"

const activeGroups = ({ model }: Story) => [...model.groups.values()].filter(({ id }) => Groups.isActive(model, id))

const somebodyElse = (story: Story, by: Viewer) => story.random.pick(activePeople(story).filter((one) => one !== by))

const someAccount = (story: Story, by: Viewer): bigint =>
  (story.random.chance(0.35) ? story.random.pick(activeGroups(story))?.id : undefined) ?? somebodyElse(story, by).id

const watch = ({ stream }: Viewer, { id }: Groups.Group) =>
  stream?.send({ type: "subscribe", stream: "group", group: String(id) })

/** Subscribes to every stream, also to those of groups that must refuse the person. */
export const listen = Effect.fnUntraced(function*(story: Story, person: Viewer) {
  const stream = yield* Streams.socket(story.client.base, "/api/v1/streaming?stream=user", person)
  person.stream = stream
  for (const name of ["public", "direct"]) stream.send({ type: "subscribe", stream: name })
  stream.send({ type: "subscribe", stream: "hashtag", tag: topic })
  stream.send({ type: "subscribe", stream: "list", list: person.list })
  for (const group of activeGroups(story)) watch(person, group)
})

export const createGroup = Effect.fnUntraced(function*(story: Story, by: Viewer, isPrivate: boolean) {
  const { model, random } = story
  const username = `${isPrivate ? "class" : "club"}${model.groups.size}`
  const needsInvitation = random.chance(0.3)
  const { id } = yield* send(story, by, true, `POST ${groups}`, {
    username,
    visibility: isPrivate ? "private" : "public",
    joining: needsInvitation ? "invitation" : "open"
  })
  const group = Groups.add(model, { id: BigInt(id), isPrivate, needsInvitation }, username, by.id)
  for (const person of activePeople(story)) {
    watch(person, group)
    if (person === by || !random.chance(0.6)) continue
    if (needsInvitation) yield* invite(story, group, by, person)
    yield* join(story, group, person)
  }
})

const invite = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer, { id }: Viewer) {
  if (group.members.has(id) || group.invited.has(id)) return
  const isAllowed = Groups.mayInvite(story.model, group, by.id, id)
  if (yield* send(story, by, isAllowed, `POST ${groups}/${group.id}/invitations`, { account_id: String(id) })) {
    group.invited.set(id, by.id)
  }
})

const join = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  const { model, random } = story
  const path = random.pick([`${groups}/${group.id}/join`, `${accounts}/${group.id}/follow`])
  if (!(yield* send(story, by, Groups.mayJoin(model, group, by.id), `POST ${path}`, { notify: random.chance(0.5) }))) {
    return
  }
  Groups.join(model, group, by.id)
  watch(by, group)
})

const leave = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  if (!group.members.has(by.id)) return
  const path = story.random.pick([`${groups}/${group.id}/leave`, `${accounts}/${group.id}/unfollow`])
  if (yield* send(story, by, Groups.canSpare(story.model, group, by.id), `POST ${path}`)) {
    Groups.leave(story.model, group, by.id)
  }
})

const expel = (isBan: boolean) =>
  Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer, { id }: Viewer) {
    const isAllowed = Groups.moderates(group, id)
      ? Groups.roleIn(group, by.id) === "owner" && Groups.roleIn(group, id) !== "owner"
      : Groups.moderates(group, by.id)
    const done = yield* isBan
      ? send(story, by, isAllowed, `POST ${groups}/${group.id}/bans`, { account_id: String(id) })
      : send(story, by, isAllowed, `DELETE ${groups}/${group.id}/members/${id}`)
    if (done && isBan) Groups.block(story.model, group.id, id)
    else if (done) Groups.leave(story.model, group, id)
  })

const unban = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  const [id] = story.model.blocks.get(group.id)!
  if (id === undefined) return
  if (yield* send(story, by, Groups.moderates(group, by.id), `DELETE ${groups}/${group.id}/bans/${id}`)) {
    Oracle.setBlock(story.model, group.id, id, false)
  }
})

const setRole = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  const { model, random } = story
  const [id, member] = random.pick([...group.members]) ?? []
  if (id === undefined || member === undefined) return
  const role = random.weighted({ member: 1, moderator: 3, owner: 1 })
  if (role === member.role) return
  const isStandIn = !Groups.isLastingOwner(group, by.id)
  const isAllowed = Groups.roleIn(group, by.id) === "owner" && Groups.canSpare(model, group, id) &&
    (role === "member" || Groups.isActive(model, id)) && !(isStandIn && Groups.isLastingOwner(group, id))
  if (yield* send(story, by, isAllowed, `PUT ${groups}/${group.id}/members/${id}`, { role })) {
    Groups.setRole(model, group, id, role, isStandIn)
  }
})

const markRead = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  if (yield* send(story, by, group.members.has(by.id), `POST ${groups}/${group.id}/read`)) {
    Groups.markRead(story.model, group, by.id)
  }
})

/** Waits until a runner has deleted the account. */
const removed = Effect.fnUntraced(function*(story: Story, account: bigint) {
  const sql = yield* SqlClient.SqlClient
  Groups.removeAccount(story.model, account)
  yield* drain(sql, "account_removals")
})

const deleteGroup = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  if (!(yield* send(story, by, Groups.isLastingOwner(group, by.id), `DELETE ${groups}/${group.id}`))) return
  yield* removed(story, group.id)
  // The sweep deletes its posts, but leaves a group alone in its first minute.
  const sweep = sweepGroups(yield* SqlClient.SqlClient)
  yield* Effect.provide(Effect.andThen(TestClock.setTime(Date.now() + 120_000), sweep), TestClock.layer())
})

const deletePerson = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  if (activePeople(story).length <= 3) return
  yield* send(story, by, true, "POST /api/x/account/delete", { password: "correct horse" })
  yield* removed(story, by.id)
})

const suspend = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  if (activePeople(story).length <= 3) return
  const id = someAccount(story, by)
  yield* send(story, story.staff, true, `POST /api/x/admin/accounts/${id}/suspend`, { reason: "a story" })
  Groups.suspend(story.model, id)
})

const unsuspend = Effect.fnUntraced(function*(story: Story) {
  const [id] = story.model.suspended
  if (id === undefined) return
  yield* send(story, story.staff, true, `POST /api/x/admin/accounts/${id}/unsuspend`, { reason: "a story" })
  Groups.unsuspend(story.model, id)
  const person = story.people.find((one) => one.id === id)
  if (person !== undefined) yield* listen(story, person)
})

export const follow = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const { model, random } = story
  const { id } = somebodyElse(story, by)
  if (random.chance(0.2)) {
    yield* send(story, by, true, `POST ${accounts}/${id}/unfollow`)
    return Oracle.setFollow(model, by.id, id, false)
  }
  const isAllowed = !Oracle.isBlocked(model, by.id, id)
  if (yield* send(story, by, isAllowed, `POST ${accounts}/${id}/follow`, { notify: random.chance(0.5) })) {
    Oracle.setFollow(model, by.id, id, true)
  }
})

const block = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const { model } = story
  const id = someAccount(story, by)
  const group = model.groups.get(id)
  const isAllowed = group === undefined || Groups.canSpare(model, group, by.id)
  if (yield* send(story, by, isAllowed, `POST ${accounts}/${id}/block`)) Groups.block(model, by.id, id)
})

const mute = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const id = someAccount(story, by)
  yield* send(story, by, true, `POST ${accounts}/${id}/mute`)
  Oracle.setMute(story.model, by.id, id, true)
})

const undo = (verb: "block" | "mute") =>
  Effect.fnUntraced(function*(story: Story, by: Viewer) {
    const targets = story.model[`${verb}s`].get(by.id)!
    const id = [...targets].find((one) => Groups.isActive(story.model, one))
    if (id === undefined) return
    yield* send(story, by, true, `POST ${accounts}/${id}/un${verb}`)
    targets.delete(id)
  })

const addToList = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const { model, random } = story
  const listed = model.lists.get(BigInt(by.list!))!.members
  const id = random.pick(
    [...model.follows.get(by.id)!].filter((one) => Groups.isActive(model, one) && !listed.has(one))
  )
  if (id === undefined) return
  yield* send(story, by, true, `POST /api/v1/lists/${by.list}/accounts`, { account_ids: [String(id)] })
  listed.add(id)
})

const feature = Effect.fnUntraced(function*(story: Story, group: Groups.Group, by: Viewer) {
  yield* send(story, by, group.members.has(by.id), `POST ${accounts}/${group.id}/endorse`)
})

const filter = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  if (story.model.hiddenWords.has(by.id)) return
  yield* send(story, by, true, "POST /api/v2/filters", {
    title: "Birds",
    context: ["home", "notifications", "public", "thread", "account"],
    filter_action: "hide",
    keywords_attributes: [{ keyword: filteredWord, whole_word: true }]
  })
  story.model.hiddenWords.set(by.id, new Set([filteredWord]))
})

const filterStrangers = (story: Story, by: Viewer) =>
  send(story, by, true, "PATCH /api/v2/notifications/policy", { for_not_following: "filter" })

/** Makes a step of an act in some group. */
const inGroup =
  <A, E, R>(act: (story: Story, group: Groups.Group, by: Viewer) => Effect.Effect<A, E, R>) =>
  (story: Story, by: Viewer) => {
    const group = story.random.pick(activeGroups(story))
    return group === undefined ? Effect.void : act(story, group, by)
  }

/** The same for an act that mostly a moderator tries, and that may be about another person. */
const asModerator = <A, E, R>(
  act: (story: Story, group: Groups.Group, by: Viewer, other: Viewer) => Effect.Effect<A, E, R>
) =>
  inGroup((story, group, anybody) => {
    const moderators = activePeople(story).filter(({ id }) => Groups.moderates(group, id))
    const by = moderators.length > 0 && story.random.chance(0.85) ? story.random.pick(moderators) : anybody
    return act(story, group, by, somebodyElse(story, by))
  })

/** Each step with its weight. */
export const steps = {
  createGroup: [0.5, (story: Story, by: Viewer) => createGroup(story, by, story.random.chance(0.7))],
  join: [5, inGroup(join)],
  leave: [4, inGroup(leave)],
  markRead: [1, inGroup(markRead)],
  feature: [1, inGroup(feature)],
  invite: [3, asModerator(invite)],
  removeMember: [1, asModerator(expel(false))],
  ban: [3, asModerator(expel(true))],
  unban: [2, asModerator(unban)],
  setRole: [4, asModerator(setRole)],
  deleteGroup: [1, asModerator(deleteGroup)],
  deletePerson: [0.7, deletePerson],
  suspend: [2, suspend],
  unsuspend: [4, unsuspend],
  follow: [3, follow],
  block: [4, block],
  unblock: [3, undo("block")],
  mute: [4, mute],
  unmute: [3, undo("mute")],
  addToList: [3, addToList],
  filter: [2, filter],
  filterStrangers: [1, filterStrangers]
} as const
