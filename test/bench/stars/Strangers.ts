/** A star's post while the same readers are online, beside few or many people who follow no star. */
import { Effect } from "effect"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import { format } from "../harness/Table.ts"
import * as Sockets from "../live/Sockets.ts"
import { tokenOf } from "../load/Tokens.ts"
import * as Ledger from "./Ledger.ts"
import * as Subjects from "./Subjects.ts"
import * as Work from "./Work.ts"

const work = "a star's post with streams"
const rounds = 4
/** Of the ordinary people: 500 at full scale. */
const fewShare = 0.025

const start = Effect.fnUntraced(function*(setup: Subjects.Setup, strangers: number) {
  const subject = yield* Subjects.oneProcess(setup, { name: `${format(strangers)} strangers` })
  const online = [...subject.newReaders(Work.readerShares.block), ...setup.population.ordinary.slice(0, strangers)]
  let events = 0
  const { lost } = yield* Sockets.open({
    ...Sockets.streamOf(`http://127.0.0.1:${subject.port}`, "user"),
    tokens: online.map(tokenOf),
    onText: () => events++
  })
  yield* Work.starsPost(setup, subject, 3)
  return { ...subject, events: () => events, lost }
})

export const measure = Effect.fnUntraced(function*(setup: Subjects.Setup) {
  const count = Math.ceil(fewShare * setup.population.ordinary.length)
  // Eleven parts are strangers, and the readers are less than one.
  yield* requireOpenFiles(12 * count)
  const [few, many] = yield* Effect.all([start(setup, count), start(setup, 10 * count)], { concurrency: 2 })
  const ledger: Ledger.Ledger = []
  for (const subject of Ledger.rounds(rounds, [few, many]).flat()) {
    yield* Ledger.record(ledger, work, subject, Work.starsPost(setup, subject))
  }
  const lost = few.lost() + many.lost()
  return Ledger.partOf("Strangers online", ledger, [Ledger.ratio(ledger, work, many.name, few.name, 1.2), {
    what: "events that the streams of both servers got",
    goal: "equally many",
    measured: `${format(few.events())} and ${format(many.events())}; ${lost} streams lost`,
    isMet: few.events() > 0 && few.events() === many.events() && lost === 0
  }])
}, Effect.scoped)
