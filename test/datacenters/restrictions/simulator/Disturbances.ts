/** Random faults of the link on which one cell's data reaches another. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { rows } from "../../answers/Site.ts"
import * as Channels from "../../inProcess/Channels.ts"
import { count, step } from "./Cast.ts"

const backlogChanges = 1_200
const delayMillisMax = 2_000

/** Likes a post and takes the like back, over and over. The triggers make a change for the other cell each time. */
const makeBacklog = (story, from, to) => {
  const [liker, author] = [from, to].map((cell) => story.people.find((person) => person.cell === cell))
  count(story, "backlog")
  step(story, `${backlogChanges} likes and unlikes from ${from.name} to ${to.name}`)
  return rows(
    from,
    `DO $$ BEGIN FOR n IN 1..${backlogChanges / 2} LOOP
       INSERT INTO likes (account, post_id) VALUES (${liker.id}, ${author.popular.id});
       DELETE FROM likes WHERE account = ${liker.id} AND post_id = ${author.popular.id};
     END LOOP; END $$`
  )
}

/** Stops or delays each channel by itself, and may cut the link. Returns the repairs, in a random order. */
export const disturb = Effect.fnUntraced(function*(story, from, to) {
  const { cells, random } = story
  const link = [from.name, to.name]
  const repair = (what, run) => Effect.sync(() => (step(story, `${link.join(" to ")}: ${what}`), run()))
  const faults = []
  const repairs = []
  cells.resume(...link, ...Channels.names)
  for (const channel of Channels.names) {
    // Nothing can overtake a restriction unless all of its ways are slow.
    const mayBringIt = ["toOne", "poll", "repair"].includes(channel)
    const fault = random.weighted(mayBringIt ? { stop: 7, delay: 2, none: 1 } : { stop: 2, delay: 1, none: 4 })
    if (fault === "none") continue
    const millis = random.int(delayMillisMax)
    if (fault === "stop") cells.stop(...link, channel)
    else cells.delay(...link, channel, millis)
    count(story, `${fault} of a channel`)
    faults.push(fault === "stop" ? `${channel} stops` : `${channel} takes ${millis} ms`)
    repairs.push(repair(`${channel} resumes`, () => cells.resume(...link, channel)))
  }
  if (random.chance(0.2)) {
    cells.network.cut(...link)
    count(story, "cut")
    faults.push("the link is cut")
    repairs.push(repair("the link is back", () => cells.network.heal(...link)))
  }
  step(story, `${link.join(" to ")}: ${faults.join(", ")}`)
  if (random.chance(0.25)) yield* makeBacklog(story, from, to)
  return Seeded.shuffled(random, repairs)
})
