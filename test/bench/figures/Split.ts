/** The published figures of a split. */
import type { SplitData } from "../split/Split.ts"
import { type Figure, type Run, type Unit, unit } from "./Run.ts"

type Sweep = NonNullable<SplitData["sweep"]>

const section = "A split"

const ofHalf = (what: string, as: Unit, of: (half: Sweep["halves"][number]) => number): Figure<SplitData> => ({
  what,
  unit: as,
  of: ({ sweep }) => Math.max(...sweep!.halves.map(of))
})

export const splitSweep = {
  section,
  method: "A server with the data of [a million people](#a-million-people) is split onto a standby, while 16 members " +
    "post once a second. Both halves run on the same machine, and also run the nightly job during their sweeps. " +
    "All figures of a half are those of the half where they are higher.",
  command: "split --parts sweep",
  trial: "split --parts sweep --people 3000",
  seconds: 4_000,
  loadingSeconds: 600,
  keptIn: "split",
  figures: {
    pause: {
      what: "longest time in which a member could not post",
      unit: unit("s"),
      of: ({ sweep }) => sweep!.pauseSeconds
    },
    lost: { what: "acknowledged posts that were lost", unit: unit(), of: ({ sweep }) => sweep!.lost },
    sweep: { what: "duration of the sweep", unit: unit("minutes"), of: ({ sweep }) => sweep!.sweepSeconds / 60 },
    wal: ofHalf("WAL of a half during its sweep", unit("MB"), ({ sweepWalBytes }) => sweepWalBytes / 1e6),
    whole: {
      what: "size of the database before the split",
      unit: unit("MB"),
      of: ({ sweep }) => sweep!.wholeBytes / 1e6
    },
    half: ofHalf("size of a half after its sweep", unit("MB"), ({ bytes }) => bytes / 1e6),
    compact: ofHalf("the same after `VACUUM FULL`", unit("MB"), ({ compactBytes }) => compactBytes / 1e6)
  }
} satisfies Run<SplitData>

const shareOf = (name: "statements" | "buffers"): Figure<SplitData> => ({
  what: `${name} per request in a half, relative to the whole`,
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
