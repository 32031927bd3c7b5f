/** Lets a new kind of actor be called during an upgrade, while some runners do not have it yet. */
import { Effect } from "effect"

/** Effect reports this only as the text of a defect. In its first minute, a runner waits for the actor instead. */
const isUnknownActor = (defect: unknown): boolean =>
  defect instanceof Error && defect.message.startsWith("Entity type") && defect.message.endsWith("not registered")

/** Runs `otherwise` if the runner that gets the call does not know this kind of actor. */
export const ifActorIsUnknown = <A, E, F>(
  call: Effect.Effect<A, E>,
  otherwise: Effect.Effect<A, F>
): Effect.Effect<A, E | F> =>
  Effect.catchDefect(call, (defect) => isUnknownActor(defect) ? otherwise : Effect.die(defect))
