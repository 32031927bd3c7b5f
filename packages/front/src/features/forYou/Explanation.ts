/** Explains why a post is in a reader's "For you", or why it is not. */
import * as Score from "@rookery/domain/forYou/Score"
import { Effect } from "effect"
import { unavailable } from "../../http/Errors.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Entries from "./Entries.ts"
import * as Pipeline from "./Pipeline.ts"
import * as Reader from "./Reader.ts"
import * as Sources from "./Sources.ts"

/** `hidden`: by a mute, a filter, or the rule about replies. `not_listed`: it has a score, but is in no list so far. */
type Absence = Reader.Refusal | "hidden" | "seen" | "no_source" | "not_listed"

const absent = (reason: Absence) => ({ shown: false, reason, score: null, show_less_factor: null, sources: [] })

const scored = ({ scoring }: Reader.Reader, entry: Entries.Revealed, isListed: boolean) => {
  const sources = Score.strongestFirst(entry.signals, scoring)
  return {
    shown: isListed,
    reason: isListed ? sources[0]! : "not_listed" satisfies Absence,
    score: Entries.rounded(Score.sumOf(entry.signals, scoring) * entry.factor),
    show_less_factor: entry.factor,
    sources: sources.map((source) =>
      Object.assign(Entries.sourceJson(entry, source), {
        value: Entries.rounded(entry.signals[source]!),
        weight: scoring.weights[source]
      })
    )
  }
}

/** Returns the answer of the API. A post of a stored list has the score with which it got there. */
export const explain = (
  deps: Sources.Needs,
  reader: Reader.Reader,
  item: Hydrated
) =>
  Effect.gen(function*() {
    const { id } = item.rendered
    const refusal = Reader.refusalOf(reader, item)
    if (refusal !== undefined) return absent(refusal)
    if ((yield* Reader.admitted(deps, reader, [id])).length === 0) return absent("hidden")
    const lists = yield* deps.forYou.lists(reader.me.id)
    const listed = lists.flatMap(({ entries }) => Entries.decode(entries))
      .find((entry) => entry.id === id && !Entries.isPlaceholder(entry))
    let entry = listed
    if (entry === undefined) {
      if (Reader.ageOf(reader, id) > Score.postAgeMillisMax) return absent("too_old")
      const candidates = yield* Sources.find(deps, reader)
      if (candidates === undefined) return yield* Effect.fail(unavailable())
      const candidate = candidates.all.find((one) => one.id === id)
      if (candidate === undefined) return absent(candidates.seen.has(id) ? "seen" : "no_source")
      entry = candidate
    }
    if (entry.state === "estimated") entry = Pipeline.refine(deps, reader, entry, item)
    const [revealed] = yield* Entries.reveal(deps, reader, [[item, entry]])
    return revealed === undefined ? absent("no_source") : scored(reader, revealed, listed !== undefined)
  })
