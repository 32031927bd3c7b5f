/** The published figures of a surge. */
import { type Days, type Lived, surging } from "../surge/HotDay.ts"
import { goodOf } from "../surge/Plan.ts"
import { type Figure, type Run, type Unit, unit } from "./Run.ts"

interface Data {
  readonly "hot-day": Days
}

const onBothDays = (what: string, as: Unit, of: (day: Lived) => number): Figure<Data> => ({
  what,
  unit: as,
  of: (data) => of(data["hot-day"].hot),
  baseline: { what: "the same surge over all posts", of: (data) => of(data["hot-day"].ordinary) }
})

export const surge = {
  section: "A surge",
  method: "The bench first measures how many requests one process answers for twelve clients that never pause. Then " +
    "it sends ten times that rate for 30 s. Half of the requests are for Home. The requests that read a thread, like " +
    "or reply all go to one viral post.",
  command: "surge --parts hot-day",
  trial: "surge --parts hot-day --scale 0.1 --seconds 1",
  seconds: 240,
  figures: {
    goodput: onBothDays(
      "requests per second that are answered within 2 s",
      unit(),
      ({ phases, result }) => goodOf(result.phases[surging]!) / phases[surging]!.seconds
    ),
    home: onBothDays(
      "p99 of the requests for Home that were answered",
      unit("ms"),
      ({ result }) => result.phases[surging]!.home.latency.p99
    )
  }
} satisfies Run<Data>
