/** The groups of the sample community: a public one that the visitor can join, and a private one that they are in. */
import { formOf } from "./Client.ts"
import { member, type Name, owner, type Post } from "./Community.ts"
import type { Drawings } from "./Drawings.ts"
import type { Scene } from "./Subjects.ts"
import type { Town } from "./Town.ts"

export interface Group {
  readonly settings: { readonly username: string; readonly visibility: "private" | "public" } & Record<string, string>
  readonly scene: Scene
  readonly founder: Name
  readonly moderator: Name
  readonly members: ReadonlyArray<Name>
  /** Somebody who waits for a moderator's answer. */
  readonly applicant?: Name
  /** Each with its age in hours, oldest first. The first one is pinned. */
  readonly posts: ReadonlyArray<readonly [hoursAgo: number, post: Post]>
}

const allotments: Group = {
  settings: {
    username: "allotments",
    visibility: "public",
    display_name: "The allotments",
    note: "Seeds, tools and advice from the plots behind the station.",
    rules: "Bring back what you borrow.\nNobody has to accept a courgette."
  },
  scene: "vegetables",
  founder: "ivy",
  moderator: "jonas",
  members: [owner, "ada", "marta"],
  posts: [
    [96, { by: "ivy", text: "Welcome. The shed is open on Saturdays, and the seed box is on the shelf by the door." }],
    [70, {
      by: "marta",
      text: "Something eats my beans at night and leaves the weeds alone. Who does that?",
      replies: [
        { by: "ada", text: "@marta Slugs. Look under the planks after dark." },
        { by: "ivy", text: "@marta Sow a second row. One for them, one for you." }
      ]
    }],
    [44, { by: "jonas", text: "The wheelbarrow has a new wheel. It still pulls to the left, out of habit." }]
  ]
}

/** Likes would come from the whole town, which cannot see these posts. */
const inChoir = (by: Name, text: string, ...replies: ReadonlyArray<Post>): Post => ({ by, text, likes: 0, replies })

const choir: Group = {
  settings: {
    username: "choir",
    visibility: "private",
    joining: "approval",
    display_name: "Thursday choir",
    note: "Rehearsals, lifts and lost scores. Only singers can read along.",
    rules: "What happens in rehearsal stays in rehearsal."
  },
  scene: "score",
  founder: "priya",
  moderator: owner,
  members: [member, "sam", "noor"],
  applicant: "bea",
  posts: [
    [90, inChoir("priya", "We rehearse on Thursdays at seven, in the library. Bring a pencil.")],
    [
      50,
      inChoir(
        "priya",
        "Tomás has run the ferry for twenty years on Friday. Shall we sing on the first crossing? Not a word to him.",
        inChoir("sam", "@priya I can bring the basses by tram."),
        inChoir("noor", "@priya I come off my shift at six, so for once I will be the one who is awake.")
      )
    ],
    [30, inChoir("sam", "Somebody left a green scarf on the piano. It is riding the number 4 with me until Thursday.")]
  ]
}

export const groups: ReadonlyArray<Group> = [allotments, choir]

/** Creates a group with its members, and returns its id. */
export const found = async (town: Town, group: Group, { scenes }: Drawings): Promise<string> => {
  const { applicant, founder, members, moderator, scene, settings } = group
  const { as, idOf } = town
  const joining = [moderator, ...members, ...applicant === undefined ? [] : [applicant]]
  for (const name of [founder, ...joining]) if (!town.has(name)) await town.join(name)
  const { id } = await as(founder, "POST", "/api/x/groups", settings)
  const path = `/api/x/groups/${id}`
  await as(founder, "PATCH", path, formOf({ header: scenes.get(scene) }))
  for (const name of joining) {
    if (name !== applicant) await as(founder, "POST", `${path}/invitations`, { account_id: idOf(name) })
    await as(name, "POST", `${path}/join`)
  }
  await as(founder, "PUT", `${path}/members/${idOf(moderator)}`, { role: "moderator" })
  return id
}
