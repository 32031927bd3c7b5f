/** The published figures of a split. */
import type { SplitData } from "../split/Split.ts"
import { type Figure, type Run, type Unit, unit } from "./Run.ts"

type Pause = NonNullable<SplitData["pause"]>

const section = "A split"

const ofPause = (what: string, as: Unit, of: (pause: Pause) => number): Figure<SplitData> => ({
  what,
  unit: as,
  of: ({ pause }) => of(pause!)
})

const ofHalves = (what: string, as: Unit, of: (half: Pause["halves"][number], pause: Pause) => number) =>
  ofPause(what, as, (pause) => Math.max(...pause.halves.map((half) => of(half, pause))))

export const splitPause = {
  section,
  method: "A server with the data of [a million people](#a-million-people) is split onto a standby, while 16 members " +
    "post once a second. Both halves run on the same machine. For figures of a half, the higher one counts.",
  command: "split --parts pause",
  trial: "split --parts pause --people 3000",
  seconds: 3_600,
  loadingSeconds: 600,
  keptIn: "split",
  figures: {
    pause: ofPause("longest time in which a member could not post", unit("s"), ({ pauseSeconds }) => pauseSeconds),
    lost: ofPause("acknowledged posts that were lost", unit(), ({ lost }) => lost),
    sweep: ofPause("time until both sweeps have ended", unit("minutes"), ({ sweepSeconds }) => sweepSeconds / 60),
    wal: ofHalves("WAL of a half during its sweep", unit("GB"), ({ sweepWalBytes }) => sweepWalBytes / 1e9),
    whole: ofPause("size of the database before the split", unit("GB"), ({ wholeBytes }) => wholeBytes / 1e9),
    half: ofHalves("size of a half after its sweep", unit("GB"), ({ bytes }) => bytes / 1e9),
    compact: ofHalves("the same after `VACUUM FULL`", unit("GB"), ({ compactBytes }) => compactBytes / 1e9)
  }
} satisfies Run<SplitData>

const shareOf = (name: "statements" | "buffers"): Figure<SplitData> => ({
  what: `${name} of a half, relative to the whole`,
  unit: unit("%"),
  of: ({ load }) =>
    100 * Math.max(...load!.halves.requestByCell.map((half) => half[name])) / load!.whole.requestByCell[0]![name]
})

export const splitLoad = {
  section,
  method:
    "For the last two rows, the warm visits of [four cells](#all-work-of-four-cells) are played before and after " +
    "the split of a server with 400 people.",
  command: "split --parts load --seconds 60",
  trial: "split --parts load --seconds 5",
  seconds: 300,
  figures: { statements: shareOf("statements"), buffers: shareOf("buffers") }
} satisfies Run<SplitData>
