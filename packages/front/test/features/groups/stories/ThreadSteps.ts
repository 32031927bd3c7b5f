/** The steps of a story that decide who may reply, and which replies a thread shows. */
import { policies } from "@rookery/domain/posts/Policies"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Groups from "@rookery/testkit/oracle/Groups"
import * as Threads from "@rookery/testkit/oracle/Threads"
import { Effect } from "effect"
import { mostly, ownPost, postsOf } from "./PostSteps.ts"
import { activePeople, send, type Story, type Viewer } from "./Story.ts"

const setPolicy = Effect.fnUntraced(function*(story: Story, by: Viewer) {
  const { model, random } = story
  const [post, policy] = [ownPost(story, by), random.pick(policies)]
  if (post === undefined) return
  const fits = Threads.mayHavePolicy(post)
  const isAllowed = Groups.mayActOn(model, by.id, post) && (fits || policy === "everybody")
  const request = `PUT /api/v1/statuses/${post.id}/interaction_policy`
  if ((yield* send(story, by, isAllowed, request, { reply_policy: policy })) && fits) {
    Threads.rulesOf(model, post).policy = policy
  }
})

const hide = Effect.fnUntraced(function*(story: Story) {
  const { model, random } = story
  const post = random.pick(postsOf(story).filter(({ replyTo }) => replyTo !== null))
  if (post === undefined) return
  const by = mostly(story, activePeople(story), ({ id }) => id === Threads.firstPostOf(model, post).author)!
  const { hidden } = Threads.rulesOf(model, post)
  const request = `${hidden.has(post.id) ? "DELETE" : "PUT"} /api/x/statuses/${post.id}/hidden`
  if ((yield* send(story, by, Threads.mayHide(model, by.id, post), request)) && !hidden.delete(post.id)) {
    hidden.add(post.id)
  }
})

const moderatorOf = (story: Story, group: Groups.Group) =>
  mostly(story, activePeople(story), ({ id }) => Groups.moderates(group, id))!

const lock = Effect.fnUntraced(function*(story: Story) {
  const { model, random } = story
  const post = random.pick(postsOf(story).filter((one) => one.group && !Oracle.isGone(model, one)))
  if (post === undefined) return
  const [group, rules] = [Groups.groupOf(model, post)!, Threads.rulesOf(model, post)]
  const by = moderatorOf(story, group)
  const request = `${rules.isLocked ? "DELETE" : "PUT"} /api/x/groups/${group.id}/locks/${post.id}`
  if (yield* send(story, by, Groups.moderates(group, by.id), request)) rules.isLocked = !rules.isLocked
})

const setPosting = Effect.fnUntraced(function*(story: Story) {
  const { model, random } = story
  const group = random.pick([...model.groups.values()].filter(({ id }) => Groups.isActive(model, id)))
  if (group === undefined) return
  const by = moderatorOf(story, group)
  const posting = group.onlyModeratorsStart ? "members" : "moderators"
  if (yield* send(story, by, Groups.moderates(group, by.id), `PATCH /api/x/groups/${group.id}`, { posting })) {
    group.onlyModeratorsStart = posting === "moderators"
  }
})

/** Each step with its weight. */
export const steps = {
  setPolicy: [3, setPolicy],
  hide: [3, hide],
  lock: [2, lock],
  setPosting: [0.7, setPosting]
} as const
