/**
 * Tells open streams about announcements. Each front compares what is shown once a second. So starts and ends need no
 * job, and however many people react, a stream gets one event a second for each reaction.
 */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, type Scope } from "effect"
import type { Addresses } from "../../http/Addresses.ts"
import * as Frames from "../streaming/Frames.ts"
import * as AnnouncementJson from "./AnnouncementJson.ts"

interface Shown {
  readonly board: AnnouncementJson.Board
  readonly announcements: AnnouncementJson.Board["all"]
}

const countsOf = ({ board }: Shown, id: bigint): ReadonlyMap<string, number> =>
  new Map(board.reactions.filter((one) => one.announcement === id).map(({ count, name }) => [name, count]))

const reactionFrames = (before: Shown, now: Shown, id: bigint): ReadonlyArray<Frames.Frame> => {
  const [old, counts] = [countsOf(before, id), countsOf(now, id)]
  return [...new Set([...old.keys(), ...counts.keys()])].filter((name) => old.get(name) !== counts.get(name)).map((
    name
  ) =>
    Frames.make(
      "announcement.reaction",
      JSON.stringify({ name, count: counts.get(name) ?? 0, announcement_id: String(id) })
    )
  )
}

const framesBetween = (before: Shown, now: Shown, addresses: Addresses): ReadonlyArray<Frames.Frame> => [
  ...before.announcements.filter(({ id }) => !now.announcements.some((one) => one.id === id))
    .map(({ id }) => Frames.make("announcement.delete", String(id))),
  ...now.announcements.flatMap((one) =>
    before.announcements.some(({ id, updatedAt }) => id === one.id && updatedAt === one.updatedAt)
      ? reactionFrames(before, now, one.id)
      : Frames.make("announcement", JSON.stringify(AnnouncementJson.entity(one, now.board, addresses)))
  )
]

/** Sends events until the scope closes. */
export const start = (
  current: () => AnnouncementJson.Board,
  addresses: Addresses,
  send: (frame: Frames.Frame) => Effect.Effect<void>
): Effect.Effect<void, never, Scope.Scope> =>
  Effect.suspend(() => {
    const look = (): Shown => ({ board: current(), announcements: AnnouncementJson.shownOn(current()) })
    let shown = look()
    const compare = Effect.suspend(() => {
      const before = shown
      shown = look()
      return Effect.forEach(framesBetween(before, shown, addresses), send, { discard: true })
    })
    return Jobs.start({ name: "announcements", everyMillis: 1_000, isDelayed: true }, compare)
  })
