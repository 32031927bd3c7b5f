/** What people do in `stars`. Each effect returns how often they did it. */
import { Effect } from "effect"
import * as Words from "../archive/Words.ts"
import * as Scripts from "../load/Scripts.ts"
import { anyAuthor } from "./Population.ts"
import type { Setup, Subject } from "./Subjects.ts"

export const usualPace: Scripts.Pace = { atOnce: 4 }
export const steadily = (perSecond: number): Scripts.Pace => ({ atOnce: 32, perSecond })

/** Shares of the readers: 1,000 and 200 at full scale. */
export const readerShares = { warm: 0.4, block: 0.08 }
const postsInBlock = 400
/** In this time the work that follows a post is done: its delivery, the outbox and the search index. */
const afterPostsMillis = 1_500

/** Fails unless all pages are full. */
export const read = (
  { name, port }: Subject,
  readers: ReadonlyArray<number>,
  pages: number,
  pace = usualPace,
  onRead?: (reader: number, statuses: ReadonlyArray<Scripts.Status>) => void
) =>
  Scripts.run(port, readers, pace, async (send, reader) => {
    const statuses = await Scripts.readHome(send, pages)
    if (statuses.length !== pages * Scripts.pageSize) {
      throw new Error(`${name}: ${pages} pages have ${statuses.length} posts`)
    }
    onRead?.(reader, statuses)
  }).pipe(Effect.as(readers.length))

export const post = Effect.fnUntraced(
  function*({ port, random }: Subject, count: number, nextAuthor: () => number, pace: Scripts.Pace) {
    const authors = Array.from({ length: count }, nextAuthor)
    yield* Scripts.run(port, authors, pace, (send) => send("/api/v1/statuses", { status: Words.text(random) }))
    yield* Effect.sleep(afterPostsMillis)
    return count
  }
)

/** The same stars post on every subject, so that their tokens and rows are cached equally often. */
export const starsPost = ({ options, population }: Setup, subject: Subject, blocks = 1) =>
  post(
    subject,
    Math.ceil(blocks * postsInBlock * options.scale),
    () => anyAuthor(population.few.stars, subject.random),
    usualPace
  )

/** Lets V8 compile the reads, and the runners fill their index of recent ids. */
export const warmUp = (subject: Subject) => read(subject, subject.newReaders(readerShares.warm), 3)
