/** The posts and likes that arrive while the demo runs. */
import { Effect } from "effect"
import { type Line, member, type Name, owner, postOf } from "./Community.ts"
import * as Everyday from "./Everyday.ts"
import type { Town } from "./Town.ts"

const stepInterval = "4 seconds"
/** The written posts come every 20 seconds, and the sightings after them every two minutes. */
const stepsPerPost = 5
const stepsPerSighting = 30
/** A day. */
const stepsMax = 21_600
/** The newest posts, which share the likes. */
const likedMax = 5

interface Status {
  readonly id: string
  readonly account: { readonly username: string }
  readonly favourites_count: number
}

const lineAt = (step: number) => {
  const written = Everyday.later.length * stepsPerPost
  if (step < written) return step % stepsPerPost === 1 ? Everyday.later[Math.floor(step / stepsPerPost)] : undefined
  return step % stepsPerSighting === 0 ? Everyday.sighting(step / stepsPerSighting) : undefined
}

/** The visitor's posts get likes too, but nobody acts in their name. */
const likeOne = async (town: Town, step: number): Promise<void> => {
  const isOthers = (name: Name): boolean => name !== owner && name !== member
  const newest = await town.as<ReadonlyArray<Status>>("ada", "GET", `/api/v1/timelines/public?limit=${likedMax}`)
  const post = newest[step % likedMax]
  const fan = post && town.fansOf(post.account.username, post.id).filter(isOthers)[post.favourites_count]
  if (fan !== undefined) await town.like(fan, post!.id)
}

/** A step fails if the visitor has, for example, suspended its person. The next one goes on. */
export const run = (town: Town): Effect.Effect<void> => {
  const newest = new Map<string | undefined, string>()
  const say = async (line: Line): Promise<void> => {
    const post = postOf(line)
    const addressed = post.text.startsWith("@") ? post.text.slice(1, post.text.indexOf(" ")) : undefined
    newest.set(post.by, (await town.publish(post, { replyTo: newest.get(addressed) })).id)
  }
  const act = (step: number) => {
    const line = lineAt(step)
    return Effect.tryPromise(() => line ? say(line) : likeOne(town, step)).pipe(
      Effect.catch(({ cause }) => Effect.logInfo("a sample person could not act", String(cause))),
      Effect.delay(stepInterval)
    )
  }
  return Effect.forEach(Array.from({ length: stepsMax }, (_, step) => step), act, { discard: true })
}
