/** Sends the requests of a workload, each to a front of its person's cell. */
import { Array as Arrays, Effect, Schedule } from "effect"
import { awaitQuiet, awaitSum, type Cell } from "./Cell.ts"
import type { Person } from "./Population.ts"
import { likesPerPost, type Post } from "./Workload.ts"

/**
 * Simultaneous requests, for all cells together. The next ones wait until all cells have done what follows. They share
 * one machine: if it falls behind, posts arrive late and claims expire, which costs further rows.
 */
const wave = 250

const pauseMillis = 30

/** A wave can keep the one process so busy that a cell answers another too late. A repeated like counts once. */
const likeAgain = { times: 5, schedule: Schedule.spaced("1 second") }

const send = ({ cell, token }: Person, method: string, path: string, json?: object) =>
  Effect.tryPromise(async (signal) => {
    const response = await fetch(`http://127.0.0.1:${cell.port}${path}`, {
      method,
      signal,
      headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
      body: json === undefined ? null : JSON.stringify(json)
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`)
    return JSON.parse(text) as { readonly id: string }
  })

/** A person's first request of a day writes that they were active, which belongs to no post. */
export const greet = (people: ReadonlyArray<Person>) =>
  Effect.forEach(people, (person) => send(person, "GET", "/api/v1/timelines/home"), { concurrency: 32, discard: true })

/** Publishes and likes posts, in cells that have none. Fails unless owners count every like and index every post. */
export const play = Effect.fnUntraced(
  function*(cells: ReadonlyArray<Cell>, people: ReadonlyArray<Person>, posts: ReadonlyArray<Post>) {
    const inWaves = <A, E>(items: ReadonlyArray<A>, request: (item: A) => Effect.Effect<unknown, E>) =>
      Effect.forEach(
        Arrays.chunksOf(items, wave),
        (some) => Effect.andThen(Effect.forEach(some, request, { concurrency: wave }), awaitQuiet(cells, pauseMillis))
      )
    const made = new Map<Post, string>()
    yield* inWaves(
      posts,
      (post) =>
        Effect.map(
          send(people[post.author]!, "POST", "/api/v1/statuses", { status: post.text }),
          ({ id }) => made.set(post, id)
        )
    )
    const likes = posts.flatMap((post) => post.likers.map((liker) => ({ liker, post: made.get(post)! })))
    yield* inWaves(
      likes,
      ({ liker, post }) => Effect.retry(send(people[liker]!, "POST", `/api/v1/statuses/${post}/favourite`), likeAgain)
    )
    const own = "WHERE NOT is_remote(post_id)"
    yield* awaitSum(cells, "likes", likesPerPost * posts.length, `SELECT sum(likes) AS n FROM post_counts ${own}`)
    yield* awaitSum(cells, "indexed posts", posts.length, `SELECT count(*) AS n FROM post_search ${own}`)
    yield* awaitQuiet(cells)
  }
)
