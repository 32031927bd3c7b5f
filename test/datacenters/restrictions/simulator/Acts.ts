/** What people do, over HTTP in their own cell. Each act is one step, and tells the model what it may have changed. */
import { Effect } from "effect"
import { violated } from "../../../oracle/Scenario.ts"
import { rows } from "../../answers/Site.ts"
import { count, step } from "./Cast.ts"
import * as Leaks from "./Leaks.ts"
import * as Model from "./Model.ts"

const begin = Effect.fnUntraced(function*(story, what) {
  yield* Leaks.checkStreams(story)
  step(story, what)
})

const act = Effect.fnUntraced(function*(story, name, person, object, method, path, body = {}) {
  yield* begin(story, `${person.name}: ${name} ${object.name ?? object.id}`)
  const response = yield* Leaks.request(person, method, path, body)
  story.log.push(`${story.log.pop()} (${response.status})`)
  if (response.status === 200) count(story, name)
  return response
})

/** For a restriction, which needs no other cell, and so must succeed during any fault. */
const mustAct = Effect.fnUntraced(function*(...what) {
  const { json, status } = yield* act(...what)
  if (status !== 200) yield* violated("a cell accepts its own people's restrictions", { status, json })
})

const mayBeDone = ({ status }) => status === 200 || status === 503

const has = (cell, query) => Effect.map(rows(cell, query), ({ length }) => length > 0)

const pairSql = (reader, source) => `follower = ${reader.id} AND followee = ${source.id}`

/** Whether the source's cell lacks the reader's latest follow or unfollow. */
const isOnItsWay = Effect.fnUntraced(function*(reader, source) {
  const query = `SELECT version::text FROM remote_follows WHERE ${pairSql(reader, source)}`
  const [[sent], [received]] = [yield* rows(reader.cell, query), yield* rows(source.cell, query)]
  return sent?.version !== received?.version
})

/** A limit counts from the moment at which the person's own cell has it, since the staff may be in another. */
const noticeLimit = Effect.fnUntraced(function*({ model, sanctioned }, person) {
  if (sanctioned.get(person) !== "limited" || model.limits.has(person)) return
  if (yield* has(person.cell, `SELECT FROM restrictions WHERE account = ${person.id} AND limited`)) {
    Model.limit(model, person)
  }
})

export const follow = Effect.fnUntraced(function*(story, reader, source) {
  yield* noticeLimit(story, reader)
  const response = yield* source.isGroup
    ? act(story, "join", reader, source, "POST", `${source.path}/join`)
    : act(story, "follow", reader, source, "POST", `/v1/accounts/${source.id}/follow`, { notify: true })
  if (mayBeDone(response)) Model.follow(story.model, reader, source)
})

export const unfollow = Effect.fnUntraced(function*(story, reader, source) {
  yield* mustAct(story, "unfollow", reader, source, "POST", `/v1/accounts/${source.id}/unfollow`)
  Model.end(story.model, reader, source)
})

export const approve = Effect.fnUntraced(function*(story, reader, source) {
  const path = source.isGroup
    ? `${source.path}/requests/${reader.id}/admit`
    : `/v1/follow_requests/${reader.id}/authorize`
  const response = yield* act(story, "approve", source.owner ?? source, reader, "POST", path)
  if (mayBeDone(response)) Model.approve(story.model, reader, source)
})

export const block = Effect.fnUntraced(function*(story, reader, source) {
  const isFollowOnItsWay = yield* isOnItsWay(reader, source)
  yield* source.isGroup
    ? mustAct(story, "ban", source.owner, reader, "POST", `${source.path}/bans`, { account_id: reader.id })
    : mustAct(story, "block", source, reader, "POST", `/v1/accounts/${reader.id}/block`)
  Model.block(story.model, reader, source, isFollowOnItsWay)
})

export const unblock = Effect.fnUntraced(function*(story, reader, source) {
  yield* source.isGroup
    ? act(story, "unban", source.owner, reader, "DELETE", `${source.path}/bans/${reader.id}`)
    : mustAct(story, "unblock", source, reader, "POST", `/v1/accounts/${reader.id}/unblock`)
  Model.unblock(story.model, reader, source)
})

/** A removal does not end a newer follow than the one that its cell knows. */
export const remove = Effect.fnUntraced(function*(story, reader, source) {
  const isFollowOnItsWay = yield* isOnItsWay(reader, source)
  if (!(yield* has(source.cell, `SELECT FROM follows WHERE ${pairSql(reader, source)} AND active`))) return
  const { status } = yield* source.isGroup
    ? act(story, "remove member", source.owner, reader, "DELETE", `${source.path}/members/${reader.id}`)
    : act(story, "remove follower", source, reader, "POST", `/v1/accounts/${reader.id}/remove_from_followers`)
  if (isFollowOnItsWay) Model.tieOf(story.model, reader, source).isSteady = false
  else if (status === 200) Model.end(story.model, reader, source)
  else yield* violated("a cell accepts its own people's restrictions", { status })
})

export const setLocked = Effect.fnUntraced(function*(story, person, locked) {
  const path = "/v1/accounts/update_credentials"
  yield* mustAct(story, locked ? "lock" : "unlock", person, person, "PATCH", path, { locked })
  if (locked) Model.lock(story.model, person)
  else Model.unlock(story.model, person)
})

/** After a limit is lifted, the next one waits until the cells agree. `noticeLimit` could not tell the two apart. */
export const limit = Effect.fnUntraced(function*(story, person) {
  if (story.sanctioned.has(person)) return
  const path = `/v1/admin/accounts/${person.id}/action`
  const response = yield* act(story, "limit", story.staff, person, "POST", path, { type: "silence" })
  if (mayBeDone(response)) story.sanctioned.set(person, "limited")
})

export const liftLimit = Effect.fnUntraced(function*(story, person) {
  const path = `/v1/admin/accounts/${person.id}/unsilence`
  const response = yield* act(story, "lift limit", story.staff, person, "POST", path)
  story.sanctioned.set(person, response.status === 200 ? "lifted" : "unknown")
  Model.liftLimit(story.model, person)
})

/** Whether the cell has every block, removal and lock that the source's cell has told others of. */
export const hasHeard = Effect.fnUntraced(function*(cell, source) {
  const query = `SELECT FROM access_changes WHERE account = ${source.id} AND id NOT IN (TABLE unapplied_access_changes)`
  return (yield* rows(cell, query)).length === (yield* rows(source.cell, query)).length
})

/** The step up to which the author's cell will know the restrictions of the source, in the next step. */
const knownUpTo = Effect.fnUntraced(function*({ heardUpTo, model }, author, source) {
  if (source === undefined || source === author) return model.now + 1
  const key = `${author.cell.name} ${source.name}`
  if (yield* hasHeard(author.cell, source)) heardUpTo.set(key, model.now + 1)
  return heardUpTo.get(key)
})

/** Returns the post, unless it is refused. `post` has the author, and the source or the recipient. */
const publish = Effect.fnUntraced(function*(story, name, post, more) {
  const { author, recipient, source } = post
  const [word, known] = [Leaks.wordOf(story.model.now + 1), yield* knownUpTo(story, author, source)]
  const status = `${recipient ? `@${recipient.name} ` : ""}${word} #${Leaks.topic}`
  const poll = story.random.chance(0.2) && source ? { options: [word, "no"], expires_in: 86_400 } : undefined
  const response = yield* act(story, name, author, source ?? recipient, "POST", "/v1/statuses", {
    status,
    poll,
    ...more
  })
  if (response.status === 503) return yield* violated("a cell accepts posts during a partition", response)
  if (response.status !== 200) return undefined
  Object.assign(post, { id: response.json.id, pollId: response.json.poll?.id, step: story.model.now })
  story.model.posts.push(post)
  Model.write(story.model, post, word, known)
  return post
})

/** Posts to the author's followers, sometimes in a public thread, or to a group. */
export const post = (story, author, source) => {
  const thread = story.random.chance(0.2) ? author.greeting.id : undefined
  return source.isGroup
    ? publish(story, "post to group", { author, source }, { group_id: source.id })
    : publish(story, "post to followers", { author, source }, { visibility: "private", in_reply_to_id: thread })
}

/** Comments on a post for followers. */
export const comment = Effect.fnUntraced(function*(story, author, root) {
  const [word, known] = [Leaks.wordOf(story.model.now + 1), yield* knownUpTo(story, author, root.source)]
  const body = { status: `${word} #${Leaks.topic}`, in_reply_to_id: root.id, visibility: "comment" }
  const { json, status } = yield* act(story, "comment", author, root, "POST", "/v1/statuses", body)
  if (status !== 200) return undefined
  const written = { id: json.id, author, source: root.source, root }
  Model.write(story.model, written, word, known)
  if (author.cell !== root.author.cell) count(story, "comments from another cell")
  return written
})

/**
 * Publishes a post for everybody that names `named`, and narrows it to followers, and maybe on to "only me". An edit
 * follows each step, with a private text like any other.
 */
export const narrowed = Effect.fnUntraced(function*(story, author, named) {
  const { json } = yield* act(story, "post to all", author, author, "POST", "/v1/statuses", {
    status: `@${named.name} #${Leaks.topic}`
  })
  for (const reader of story.people) yield* Leaks.read(story, reader, `/v1/statuses/${json.id}`)
  const narrowTo = (visibility) =>
    Effect.andThen(
      mustAct(story, `narrow to ${visibility}`, author, json, "PUT", `/x/statuses/${json.id}/audience`, { visibility }),
      edit(story, { id: json.id, author, source: visibility === "private" ? author : undefined })
    )
  return yield* Effect.forEach(["private", "only_me"].slice(0, 1 + story.random.int(2)), narrowTo)
})

export const edit = Effect.fnUntraced(function*(story, post) {
  const [word, known] = [Leaks.wordOf(story.model.now + 1), yield* knownUpTo(story, post.author, post.source)]
  const body = { status: `${word} #${Leaks.topic}` }
  const response = yield* act(story, "edit", post.author, post, "PUT", `/v1/statuses/${post.id}`, body)
  if (response.status === 503) return yield* violated("a cell accepts edits during a partition", response)
  if (response.status === 200) Model.write(story.model, post, word, known)
  return post
})

export const message = Effect.fnUntraced(function*(story, author, recipient) {
  yield* noticeLimit(story, author)
  const sent = yield* publish(story, "message", { author, recipient }, { visibility: "direct" })
  if (sent !== undefined) Model.reach(story.model, author, recipient, "mention", sent)
  return sent
})

export const mention = Effect.fnUntraced(function*(story, author, other) {
  yield* noticeLimit(story, author)
  const { json, status } = yield* act(story, "mention", author, other, "POST", "/v1/statuses", {
    status: `@${other.name} look, #${Leaks.topic}`
  })
  if (status === 200) Model.reach(story.model, author, other, "mention", json)
})

/** Likes the other's public post, once. */
export const like = Effect.fnUntraced(function*(story, person, other) {
  const key = `${person.name} ${other.name}`
  if (story.likes.has(key)) return
  story.likes.add(key)
  yield* noticeLimit(story, person)
  const { status } = yield* act(story, "like", person, other, "POST", `/v1/statuses/${other.greeting.id}/favourite`)
  if (status === 200) Model.reach(story.model, person, other, "favourite", other.greeting)
})

/** The response to a like or a bookmark has the post too, and both make a sparse cell store it. */
export const keep = Effect.fnUntraced(function*(story, reader, { id }) {
  const verb = story.random.pick(["favourite", "bookmark"])
  yield* begin(story, `${reader.name}: ${verb} ${id}`)
  yield* Leaks.read(story, reader, `/v1/statuses/${id}/${verb}`, "POST")
})
