/** One square for each shard, with the letter and the colour of its runner. */
import type { ReactNode } from "react"
import { colourOf } from "./Marks.tsx"
import { letterOf, type Scene } from "./Scene.ts"
import { useClusterTexts, useFormats } from "./Texts.ts"

/** More shards get smaller squares. */
const largeSquaresMax = 300

interface ShardMapProps extends Pick<Scene, "shards" | "slots"> {
  /** The address of the runner whose shards stand out. */
  readonly picked: string | undefined
}

export const ShardMap = ({ picked, shards, slots }: ShardMapProps): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const moved = shards.filter(({ movedAt }) => movedAt !== undefined).length
  const free = shards.filter(({ runner }) => runner === undefined).length
  return (
    <figure className="cluster-map" data-dense={shards.length > largeSquaresMax}>
      {/* The runners' cards have the numbers. */}
      <div aria-hidden="true">
        {shards.map(({ movedAt, runner }, i) => {
          const slot = runner === undefined ? undefined : slots.get(runner)
          return (
            <span
              // A new element plays the animation.
              key={`${i + 1} ${runner}`}
              title={`${texts.shard(formats.count(i + 1))} · ${runner ?? texts.noRunner}`}
              style={slot === undefined ? undefined : colourOf(slot)}
              data-runner={runner}
              data-letter={slot === undefined ? undefined : letterOf(slot)}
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
