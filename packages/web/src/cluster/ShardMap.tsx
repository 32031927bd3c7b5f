/** One square for each shard, with the mark and the colour of its runner. */
import type { ReactNode } from "react"
import { colourOf } from "./Marks.tsx"
import type { Scene } from "./Scene.ts"
import { useClusterTexts, useFormats } from "./Texts.ts"

/** More shards get smaller squares. */
const largeSquaresMax = 300

interface ShardMapProps extends Pick<Scene, "labels" | "shards"> {
  /** The address of the runner whose shards stand out. */
  readonly picked: string | undefined
}

export const ShardMap = ({ labels, picked, shards }: ShardMapProps): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const moved = shards.filter(({ movedAt }) => movedAt !== undefined).length
  const free = shards.filter(({ runner }) => runner === undefined).length
  return (
    <figure className="cluster-map" data-dense={shards.length > largeSquaresMax}>
      {/* The runners' cards have the numbers. */}
      <div aria-hidden="true">
        {shards.map(({ movedAt, runner }, i) => {
          const label = runner === undefined ? undefined : labels.get(runner)
          return (
            <span
              // A new element plays the animation.
              key={`${i + 1} ${runner}`}
              title={`${texts.shard(formats.count(i + 1))} · ${label?.name ?? texts.noRunner}`}
              style={label && colourOf(label.slot)}
              data-runner={runner}
              data-mark={label?.mark}
              data-moved={movedAt !== undefined || undefined}
              data-dimmed={(picked !== undefined && picked !== runner) || undefined}
            />
          )
        })}
      </div>
      <figcaption>
        <span>{texts.mapHint}</span>{" "}
        {moved > 0 && <strong data-key="moved">{texts.moved(formats.count(moved))}</strong>}{" "}
        {free > 0 && <strong data-key="free">{texts.withoutRunner(formats.count(free))}</strong>}
      </figcaption>
    </figure>
  )
}
