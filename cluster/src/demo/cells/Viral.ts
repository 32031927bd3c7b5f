/** The console's command `viral`: for a minute, the crowd follows one account, and likes and answers its post. */
import type { Way } from "@rookery/domain/cluster/ClusterView"
import { Effect, Schedule } from "effect"
import type { Command } from "../../local/DatacentersConsole.ts"
import { say } from "../../local/OperatorConsole.ts"
import { makeCall } from "../Client.ts"
import { type Line, owner, postOf } from "../Community.ts"
import type { Town } from "../Town.ts"
import type { Reader } from "./Readers.ts"

/** Each run takes the next. */
const lines: ReadonlyArray<Line> = [
  ["tomas", "A swan boarded the ferry today, stood at the bow for the whole crossing, and walked off without paying."],
  ["sam", "The heron took the number 4 for two stops. It waited until everybody else had got off."],
  ["marta", "A rook has put a button on my counter three mornings in a row. Today I gave in and sold it a roll."]
]

const replies = [
  "This is the best thing I have read all week.",
  "I was there. It looked as if it did this every day.",
  "Better manners than most of us.",
  "Please tell me that somebody has a picture.",
  "I have read this aloud to the whole office.",
  "My cousin sent me this, and she lives abroad.",
  "Give it a season ticket.",
  "Same bird as last spring, I am sure of it.",
  "We need to hear the bird's side of the story.",
  "That settles it, I am moving to this town.",
  "My daughter wants to know its name.",
  "Will it be back tomorrow? Asking for my lunch break.",
  "It has been watching us, and it has learned.",
  "I came for the bird and stayed for the replies.",
  "Front page of the parish newsletter, surely.",
  "Somebody should tell Ada. It counts as a sighting.",
  "I would not have argued with it either.",
  "Kenji, please draw this.",
  "The confidence. I am taking notes.",
  "Following for further developments."
]

const durationMillis = 60_000
/** Time for the post to reach the other cells. */
const leadMillis = 2_000
const watchMillis = 2_000
const readersPerReply = 3

const attempt = <A>(run: () => Promise<A>) => Effect.tryPromise({ try: run, catch: String })

/** One reader finds the post, in their own cell. */
const react = async ({ token, url }: Reader, n: number, author: string, post: string): Promise<void> => {
  const call = makeCall(url)
  await call("POST", `/api/v1/accounts/${author}/follow`, token)
  await call("POST", `/api/v1/statuses/${post}/favourite`, token)
  if (n % readersPerReply !== 0) return
  const status = replies[n / readersPerReply % replies.length]
  await call("POST", "/api/v1/statuses", token, { status, in_reply_to_id: post })
}

/** Says once for each cell that it pulls the post's author. Never ends. */
const watchModes = (town: Town, post: string) => {
  const pulling = new Set<string>()
  return attempt(async () => {
    const { cells, username } = await town.as<Way>(owner, "GET", `/api/x/admin/cluster/posts/${post}`)
    for (const { delivery, name } of cells) {
      if (delivery?.mode !== "pull" || pulling.has(name)) continue
      pulling.add(name)
      say(`${name} pulls @${username}, who has ${delivery.followers} followers there`)
    }
  }).pipe(
    Effect.catch((cause) => Effect.logInfo("a request of the demo failed", cause)),
    Effect.repeat(Schedule.spaced(watchMillis))
  )
}

/** Returns the causes of those who failed, as all of a cell do while it is cut off from the post. */
const gather = (readers: ReadonlyArray<Reader>, author: string, post: string) =>
  Effect.forEach(readers, (reader, n) =>
    attempt(() => react(reader, n, author, post)).pipe(
      Effect.match({ onSuccess: () => [], onFailure: (cause) => [cause] }),
      Effect.delay(leadMillis + n * (durationMillis - leadMillis) / readers.length)
    ), { concurrency: "unbounded" }).pipe(Effect.map((causes) => causes.flat()))

/** The command answers at once, so that the console takes others meanwhile. The crowd stops with the scope. */
export const make = Effect.fnUntraced(function*(town: Town, readers: ReadonlyArray<Reader>, url: string) {
  const scope = yield* Effect.scope
  let runs = 0
  let current: string | undefined

  const start = Effect.gen(function*() {
    if (current !== undefined) return { ok: false, text: `the crowd is still at ${current}` }
    const post = postOf(lines[runs++ % lines.length]!)
    const { id } = yield* attempt(() => town.publish(post))
    const link = current = `${url}/@${post.by}/${id}`
    yield* Effect.forkChild(watchModes(town, id)).pipe(
      Effect.andThen(gather(readers, town.idOf(post.by), id)),
      Effect.map((causes) => {
        current = undefined
        if (causes.length > 0) say(`${causes.length} of the crowd did not get through, for example: ${causes[0]}`)
        say(`${readers.length - causes.length} people have followed @${post.by}. Read the thread at ${link}`)
      }),
      Effect.forkIn(scope)
    )
    return { ok: true, text: `@${post.by} has posted ${link}\nFor a minute, a crowd follows, likes and answers.` }
  })

  return {
    name: "viral",
    help: "for a minute, a crowd follows one account, and likes and answers its post",
    run: Effect.catch(start, (cause) => Effect.succeed({ ok: false, text: `the post was not published: ${cause}` }))
  } satisfies Command
})
