/** The steps of a story that write posts, or act on them. */
import { assert } from "@effect/vitest"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Groups from "@rookery/testkit/oracle/Groups"
import * as Threads from "@rookery/testkit/oracle/Threads"
import * as Writing from "@rookery/testkit/oracle/Writing"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually } from "../../../fixtures/FrontFixture.ts"
import { upload } from "../../../fixtures/Pictures.ts"
import {
  activePeople,
  count,
  filteredWord,
  nameOf,
  newWord,
  send,
  type Story,
  type Text,
  topic,
  type Viewer
} from "./Story.ts"

const statuses = "/api/v1/statuses"

/** Ways in which the name of a group is typed or pasted. */
const spellings: ReadonlyArray<(name: string) => string> = [
  (name) => `@${name}`,
  (name) => `@${name.toUpperCase()}:`,
  (name) => ` \n@${name}@rookery.example`,
  (name) => `\u200f@${name}`,
  (name) => `\u2068@${name}\u2069`,
  (name) => `\ufeff\uff20${name}`,
  (name) => `@${name.slice(0, 2)}\u200b${name.slice(2)}`
]

const handleOf = (story: Story, account: bigint) => `@${nameOf(story, account)}`

const bodyOf = ({ isFiltered, word }: Text) => `${word} #${topic}${isFiltered ? ` ${filteredWord}` : ""}`

const emphasized = ({ random }: Story, words: string): string => {
  const sign = random.pick(["", "*", "**", "***", "_", "__", "~~"])
  return sign + words + sign
}

/** It also names somebody in code, which makes no recipient. */
const inMarkdown = (story: Story, text: Text): string => {
  const named = [text.addressed?.id ?? [], text.people, text.hinted?.id ?? []].flat()
  const [block, bystander] = [story.random.pick([" ", "\n> ", "\n- ", "\n\n1. "]), story.random.pick(story.people).id]
  return `${named.map((one) => emphasized(story, handleOf(story, one))).join(" ")}${block}` +
    `**${bodyOf(text)}** \`${handleOf(story, bystander)}\``
}

const spell = (story: Story, text: Text): string =>
  text.isFormatted ? inMarkdown(story, text) : [
    ...text.addressed ? [story.random.pick(spellings)(nameOf(story, text.addressed.id))] : [],
    ...text.people.map((one) => handleOf(story, one)),
    ...text.hinted ? [handleOf(story, text.hinted.id)] : [],
    bodyOf(text)
  ].join(" ")

/** Mostly one that `isLikely`, so that most steps succeed. */
export const mostly = <A>({ random }: Story, all: ReadonlyArray<A>, isLikely: (one: A) => boolean): A | undefined => {
  const likely = all.filter(isLikely)
  return random.pick(likely.length > 0 && random.chance(0.8) ? likely : all)
}

export const postsOf = ({ model }: Story) =>
  [...model.posts.values()].filter((one) => one.repostOf === null && !one.deleted)

/** Banned people keep trying their group. Otherwise that would be rare. */
const postsFor = (story: Story, by: Viewer) => {
  const { model, random } = story
  const forbidden = postsOf(story).filter((post) => Groups.isBanned(model, Groups.groupOf(model, post), by.id))
  return forbidden.length > 0 && random.chance(0.5) ? forbidden : postsOf(story)
}

const somePost = (story: Story, by: Viewer) =>
  mostly(story, postsFor(story, by), (post) => Groups.mayOpen(story.model, by.id, post))

export const ownPost = (story: Story, by: Viewer) =>
  story.random.pick(postsFor(story, by).filter(({ author }) => author === by.id))

/** A deleted group keeps its members in the model, so they go on writing to it. */
const someGroup = (story: Story, by: Viewer) =>
  mostly(story, [...story.model.groups.values()], ({ members }) => members.has(by.id))

const someWords = (story: Story, by: Viewer, addressedShare: number) => {
  const { random } = story
  const people = story.people.filter(({ id }) => id !== by.id && random.chance(0.2)).map(({ id }) => id)
  const group = someGroup(story, by)
  const isAddressed = random.chance(addressedShare)
  const isHinted = !isAddressed && people.length > 0 && group?.isPrivate === true && random.chance(0.15)
  return {
    word: newWord(story),
    isFiltered: random.chance(0.25),
    people,
    addressed: isAddressed ? group : undefined,
    hinted: isHinted ? group : undefined
  }
}

const someText = (story: Story, by: Viewer): Text => {
  const { random } = story
  const [answered, quoted] = [0.3, 0.2].map((share) => random.chance(share) ? somePost(story, by) : undefined)
  const commentable = postsOf(story).filter((post) => Oracle.commentRootOf(story.model, post) !== undefined)
  const commented = random.chance(0.25)
    ? mostly(story, commentable, (post) => Groups.mayOpen(story.model, by.id, post))
    : undefined
  const parent = commented ?? answered
  const words = someWords(story, by, parent ?? quoted ? 0.15 : 0.55)
  return {
    ...words,
    // Apps repeat the names of the parent in a reply, so there they hint at nothing.
    hinted: parent === undefined ? words.hinted : undefined,
    author: by.id,
    isFormatted: random.chance(0.3),
    visibility: commented
      ? "comment"
      : random.weighted({ public: 6, unlisted: 1, private: 2.5, direct: 1.5, comment: 0.2, only_me: 0.5 }),
    chosen: random.chance(words.addressed ?? parent ?? quoted ? 0.05 : 0.45) ? someGroup(story, by) : undefined,
    replyTo: parent?.id ?? null,
    quoteOf: quoted?.id ?? null
  }
}

const referencesOf = ({ quoteOf, replyTo }: Text) => ({
  in_reply_to_id: replyTo?.toString(),
  quoted_status_id: quoteOf?.toString()
})

const fieldsOf = (story: Story, text: Text) => ({
  status: spell(story, text),
  content_type: text.isFormatted ? "text/markdown" : undefined,
  visibility: text.visibility,
  group_id: text.chosen?.id.toString(),
  ...referencesOf(text)
})

/** The server may leave out a name, such as that of a suspended person. It must add none. */
const record = (story: Story, status, text: Text, placed: Writing.Placed, recipients: ReadonlyArray<bigint>): void => {
  const { model, versions, voters } = story
  const id = BigInt(status.id)
  const mentioned: ReadonlyArray<bigint> = status.mentions.map((one) => BigInt(one.id))
  const plain = [bodyOf(text), ...mentioned.map((one) => handleOf(story, one))].join(" ")
  if (model.posts.has(id)) Oracle.edit(model, id, plain)
  else Oracle.publish(model, { ...placed, id, repostOf: null, text: plain })
  versions.set(id, [...versions.get(id) ?? [], text])
  if (status.poll === null) voters.delete(id)
  else voters.set(id, new Set())
  assert.deepStrictEqual(
    { group: status.group?.id, visibility: status.visibility, audience: status.audience, root: status.comment_on },
    {
      group: placed.group?.toString(),
      visibility: (placed.group ?? placed.commentOn) && placed.visibility === "direct" ? "private" : placed.visibility,
      audience: placed.commentOn ? "comment" : placed.onlyMe ? "only_me" : undefined,
      root: placed.commentOn?.toString()
    },
    "the post is for those whom its author chose (I20)"
  )
  assert.includeMembers([...recipients], mentioned.filter((one) => !model.groups.has(one)), "it names only them")
}

const publish = Effect.fnUntraced(function*(story: Story, by: Viewer, text: Text, fields) {
  const { model } = story
  const placed = Writing.place(model, text)
  const isAllowed = placed !== undefined && (!fields.reply_policy || Threads.mayHavePolicy(placed))
  const status = yield* send(story, by, isAllowed, `POST ${statuses}`, fields)
  if (!isAllowed) return
  record(story, status, text, placed, Writing.recipientsOf(model, placed, text))
  if (fields.reply_policy) Threads.rulesOf(model, model.posts.get(BigInt(status.id))!).policy = fields.reply_policy
})

/** The name and the content of the file have the text's word, so whoever finds one of them has found the text. */
const attach = ({ client }: Story, by: Viewer, { word }: Text) =>
  Effect.map(upload(client, by, Buffer.from(word), {}, { filename: `${word}.txt` }), ({ body }) => body.id)

const post = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const text = someText(story, by)
  const more = story.random.chance(0.2) ? { media_ids: [yield* attach(story, by, text)] } : story.random.pick([
    {},
    {},
    { spoiler_text: text.word },
    { poll: { options: [text.word, "no"], expires_in: 3_600 } }
  ])
  const isLimited = story.random.chance(text.replyTo === null ? 0.2 : 0.03)
  const reply_policy = isLimited ? story.random.pick(["followers", "mentioned", "nobody"]) : undefined
  yield* publish(story, by, text, { ...fieldsOf(story, text), ...more, reply_policy })
})

/** An app that knows no groups sends again what it got, with a correction. Its author means the same people. */
const sendAgain = (story: Story, by: Viewer, old: Text, placed: Writing.Placed, given) => {
  const group = Groups.groupOf(story.model, placed)
  const text: Text = {
    ...old,
    word: newWord(story),
    addressed: group ?? old.addressed,
    chosen: undefined,
    visibility: placed.visibility,
    // Not every app remembers what a post answered or quoted.
    ...group && story.random.chance(0.5) && { replyTo: null, quoteOf: null }
  }
  const status = given.text.replace(old.word, text.word)
  return publish(story, by, text, {
    status,
    content_type: given.content_type,
    visibility: given.visibility,
    ...referencesOf(text)
  })
}

const remove = Effect.fnUntraced(function*(story: Story, by: Viewer, isRedrafted: boolean) {
  const old = ownPost(story, by)
  if (old === undefined) return
  const given = yield* send(story, by, true, `DELETE ${statuses}/${old.id}`)
  Oracle.remove(story.model, old.id)
  if (isRedrafted) yield* sendAgain(story, by, story.versions.get(old.id)!.at(-1)!, old, given)
})

/** Writes a new text, or corrects the one that the server hands out. */
const edit = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const { client, model, random } = story
  const old = ownPost(story, by)
  if (old === undefined) return
  const before = story.versions.get(old.id)!.at(-1)!
  const source = random.chance(0.4) && Groups.mayOpen(model, by.id, old)
    ? yield* client.ok("GET", `${statuses}/${old.id}/source`, by)
    : undefined
  const words = source ? { word: newWord(story) } : someWords(story, by, 0.4)
  const text = { ...before, ...words, ...!source && old.replyTo !== null && { hinted: undefined } }
  const status = source?.text.replace(before.word, text.word) ?? spell(story, text)
  const edited = yield* send(story, by, Writing.mayEdit(model, old, before, text), `PUT ${statuses}/${old.id}`, {
    status
  })
  if (edited === undefined) return
  record(story, edited, text, old, [...Oracle.mentionedIn(model, old), ...Writing.recipientsOf(model, old, text)])
})

const someTarget = ({ random }: Story) => random.weighted({ unlisted: 1, private: 3, only_me: 2 })

const narrow = Effect.fnUntraced(function*(story: Story, anybody: Viewer) {
  const { model, random } = story
  const visibility = someTarget(story)
  const old = mostly(story, postsOf(story), (one) => Writing.mayNarrow(one, visibility) && !one.onlyMe)
  if (old === undefined) return
  const by = activePeople(story).find(({ id }) => id === old.author && random.chance(0.9)) ?? anybody
  const isAllowed = old.author === by.id && Writing.mayNarrow(old, visibility)
  if (yield* send(story, by, isAllowed, `PUT /api/x/statuses/${old.id}/audience`, { visibility })) {
    Oracle.narrow(model, old.id, visibility)
    count(story, "narrowed")
  }
})

const limitPast = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const [path, visibility] = ["/api/x/audience/past", someTarget(story)]
  yield* send(story, by, true, `POST ${path}`, { visibility })
  yield* eventually(story.client.ok("GET", path, by), ({ state }) => state === "done")
  for (const post of postsOf(story)) {
    if (post.author === by.id && Writing.mayNarrow(post, visibility)) Oracle.narrow(story.model, post.id, visibility)
  }
})

const schedule = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const text = someText(story, by)
  const placed = Writing.place(story.model, text)
  const fields = { ...fieldsOf(story, text), scheduled_at: new Date(Date.now() + 3_600_000).toISOString() }
  const made = yield* send(story, by, placed !== undefined, `POST ${statuses}`, fields)
  if (placed === undefined) return
  const recipients = Writing.recipientsOf(story.model, placed, text)
  story.scheduled.add({ id: made.id, text, placed, recipients, isRefused: false })
})

const fallDue = Effect.fnUntraced(function*(story: Story) {
  const sql = yield* SqlClient.SqlClient
  const due = [...story.scheduled].find(({ isRefused }) => !isRefused)
  if (due === undefined) return
  const { placed, recipients, text } = due
  story.log.push(`${text.word} is due`)
  yield* sql`UPDATE scheduled_posts SET attempt_at = now() WHERE id = ${BigInt(due.id)}`
  yield* eventually(
    sql`SELECT FROM scheduled_posts WHERE id = ${BigInt(due.id)} AND attempt_at IS NOT NULL`,
    (rows) => rows.length === 0
  )
  const [made] = yield* sql<{ id: bigint }>`SELECT id FROM posts WHERE text LIKE ${`%${text.word}%`}`
  assert.strictEqual(made !== undefined, Writing.mayPublish(story.model, placed), "the post is published")
  due.isRefused = made === undefined
  if (made === undefined) return
  story.scheduled.delete(due)
  const author = story.people.find(({ id }) => id === text.author)!
  record(story, yield* story.client.ok("GET", `${statuses}/${made.id}`, author), text, placed, recipients)
})

/** Deletes a scheduled post, and sends its `params` at once. */
const sendNow = Effect.fnUntraced(function*(story: Story) {
  const one = story.random.pick([...story.scheduled])
  const by = activePeople(story).find(({ id }) => id === one?.text.author)
  if (by === undefined) return
  const path = `/api/v1/scheduled_statuses/${one.id}`
  const { params } = yield* story.client.ok("GET", path, by)
  yield* send(story, by, true, `DELETE ${path}`)
  story.scheduled.delete(one)
  yield* sendAgain(story, by, one.text, one.placed, params)
})

/** Makes a step of an act on some post. */
const onPost =
  <A, E>(act: (story: Story, by: Viewer, post: Oracle.OraclePost) => Effect.Effect<A, E>) =>
  (story: Story, by: Viewer) => {
    const target = somePost(story, by)
    return target === undefined ? Effect.void : act(story, by, target)
  }

const like = onPost(Effect.fnUntraced(function*(story, by, target) {
  const isAllowed = Groups.mayActOn(story.model, by.id, target)
  const emoji = story.random.pick(["🎉", "👍", undefined])
  const request = emoji ? `PUT /api/x/statuses/${target.id}/reaction` : `POST ${statuses}/${target.id}/favourite`
  if (yield* send(story, by, isAllowed, request, emoji ? { emoji } : undefined)) {
    Oracle.setLike(story.model, by.id, target.id, true, emoji)
  }
}))

const repost = onPost(Effect.fnUntraced(function*(story, by, target) {
  const { model } = story
  const isAllowed = Groups.mayActOn(model, by.id, target) && Oracle.mayRepost(model, by.id, target)
  const made = yield* send(story, by, isAllowed, `POST ${statuses}/${target.id}/reblog`)
  if (made === undefined) return
  const visibility = target.visibility === "private" ? "private" : "public"
  Oracle.publish(model, {
    id: BigInt(made.id),
    author: by.id,
    visibility,
    replyTo: null,
    repostOf: target.id,
    text: ""
  })
}))

const bookmark = onPost((story, by, target) =>
  send(story, by, Groups.mayOpen(story.model, by.id, target), `POST ${statuses}/${target.id}/bookmark`)
)

const vote = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const open = postsOf(story).filter(({ author, id }) => author !== by.id && story.voters.get(id)?.has(by.id) === false)
  const target = mostly(story, open, (one) => Groups.mayOpen(story.model, by.id, one))
  if (target === undefined) return
  const isAllowed = Groups.mayActOn(story.model, by.id, target)
  if (yield* send(story, by, isAllowed, `POST /api/v1/polls/${target.id}/votes`, { choices: [0] })) {
    story.voters.get(target.id)!.add(by.id)
  }
})

/** Pins or deletes a post of a group. */
const moderate = (isPin: boolean) =>
  Effect.fnUntraced(function*(story: Story) {
    const { model, random } = story
    const target = random.pick(postsOf(story).filter((one) => one.group && !Oracle.isGone(model, one)))
    const group = target && Groups.groupOf(model, target)
    if (group === undefined || (isPin && group.pins.size === 5)) return
    const by = mostly(story, activePeople(story), ({ id }) => Groups.moderates(group, id))!
    const request = `${isPin ? "PUT" : "DELETE"} /api/x/groups/${group.id}/${isPin ? "pins" : "statuses"}/${target.id}`
    if (!(yield* send(story, by, Groups.moderates(group, by.id), request))) return
    if (isPin) group.pins.add(target.id)
    else Oracle.remove(model, target.id)
  })

/** Each step with its weight. */
export const steps = {
  post: [30, post],
  edit: [8, edit],
  redraft: [5, (story: Story, by: Viewer) => remove(story, by, true)],
  remove: [1, (story: Story, by: Viewer) => remove(story, by, false)],
  narrow: [8, narrow],
  limitPast: [0.5, limitPast],
  schedule: [5, schedule],
  fallDue: [3, fallDue],
  sendNow: [2, sendNow],
  like: [5, like],
  repost: [5, repost],
  bookmark: [2, bookmark],
  vote: [2, vote],
  pin: [2, moderate(true)],
  removeAsModerator: [1, moderate(false)]
} as const
