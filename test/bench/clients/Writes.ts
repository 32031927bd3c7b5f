/** The writes of `clients`: posts, and likes and quotes of those posts. */
import type { Seeded } from "@rookery/testkit/Seeded"
import * as HttpConnection from "../load/HttpConnection.ts"
import type { Person } from "../load/Plan.ts"
import { firstIdIn, newPost, type Request } from "../load/Requests.ts"

/**
 * Likes and quotes go to one of this many newest posts. With 2,000 people, hardly anybody likes a post twice, and two
 * likes of the same post rarely arrive together.
 */
const targetsMax = 2_000

/** Returns functions that make one request after the other. `like` and `quote` need an answered `post`. */
export const writesOf = (port: number, people: ReadonlyArray<Person>, random: Seeded) => {
  const host = `127.0.0.1:${port}`
  const targets: Array<string> = []
  let [made, answered] = [0, 0]
  const publish = (more?: object): Request => newPost(host, random.pick(people).token, `${made++}`, more)
  return {
    post: (): Request => ({ ...publish(), onAnswer: (body) => targets[answered++ % targetsMax] = firstIdIn(body) }),
    quote: (): Request => publish({ quoted_status_id: random.pick(targets) }),
    like: (): Request => {
      const path = `/api/v1/statuses/${random.pick(targets)}/favourite`
      return { kind: "like", bytes: HttpConnection.request("POST", path, host, random.pick(people).token, "{}") }
    }
  }
}
