/** The sample community of the demo: neighbours in a town by a river. All of it is invented. */
import type { Scene } from "./Subjects.ts"

/** The fields of the setup page. */
export const server = {
  title: "Rookery demo",
  description:
    "A small town by a river. All people and posts here are sample data, and are deleted when the demo stops.",
  contact_email: "demo@example.org"
}

/** Display names and descriptions. Each person joins shortly before their first post. */
export const people = {
  alex: ["Alex", "Looks after this server, and a very old dog."],
  robin: ["Robin", "New in town. Still getting lost on purpose."],
  ada: ["Ada Birk", "Counts birds before breakfast. Teaches biology after it."],
  kenji: ["森 健二", "橋と鳥の絵を描いています。I draw bridges and birds."],
  lena: ["Lena Vogt 🌿", "Stadtplanerin. Fahrrad, Bäume, Bänke."],
  lin: ["林悦", "图书管理员，周末做饭。Librarian."],
  marta: ["Marta Ríos", "Panadera. Despierta antes que los pájaros."],
  noor: ["Noor", "Night shifts, and the same window every day."],
  omar: ["عمر الحداد", "أصلح الدراجات وأحمّص القهوة."],
  sam: ["Sam Okafor", "Drives the number 4 tram."],
  ivy: ["Ivy Marsh", "Allotment 17. Ask me for seeds."],
  tomas: ["Tomás Vidal", "Ferryman. Four minutes across, forty times a day."],
  priya: ["Priya Nair", "Conducts the choir. No audition, only biscuits."],
  jonas: ["Jonas Feld", "Repair café, every first Saturday."],
  bea: ["Bea", "Swims in the river all year. Has opinions."],
  deals: ["Best Gutter Deals", "Gutters."]
} as const

export type Name = keyof typeof people

/** The two accounts of the person who tries the demo. */
export const owner: Name = "alex"
export const member: Name = "robin"

export const spammer: Name = "deals"

/** Both leave some people unfollowed, so that there are suggestions, and strangers in "For you". */
export const follows: Partial<Record<Name, ReadonlyArray<Name>>> = {
  [owner]: ["ada", "kenji", "lena", "marta", "noor", "omar", "robin", "sam", "tomas"],
  [member]: ["ada", "alex", "ivy", "kenji", "lena", "marta", "noor", "sam"]
}

/** A list for each of the two, with people whom they follow. */
export const lists: ReadonlyArray<readonly [of: Name, title: string, people: ReadonlyArray<Name>]> = [
  [owner, "Getting around", ["lena", "sam", "tomas"]],
  [member, "Birds and drawings", ["ada", "kenji", "noor"]]
]

export const rules = [
  { text: "Be a good neighbour", hint: "Argue about the idea, and leave the person in peace." },
  { text: "No advertising", hint: "Saying what is fresh in your own shop is fine." },
  { text: "Describe your pictures", hint: "Some of us listen to the timeline." },
  { text: "Keep nests secret", hint: "Do not say where rare birds breed." }
]

export const announcement =
  "The nest count is on Sunday at eight, at the station. Binoculars can be borrowed, and there will be :bread:"

export interface Post {
  readonly by: Name
  readonly text: string
  /** English unless set. */
  readonly language?: string
  readonly warning?: string
  readonly isDirect?: boolean
  readonly isMarkdown?: boolean
  readonly replyPolicy?: "followers" | "mentioned" | "nobody"
  /** An attached text file. */
  readonly file?: { readonly name: string; readonly text: string }
  readonly pictures?: ReadonlyArray<{ readonly scene: Scene; readonly description: string }>
  /** The description of the demo's video, if the post has it. */
  readonly video?: string
  /** The options, each with the people who vote for it. */
  readonly poll?: Readonly<Record<string, ReadonlyArray<Name>>>
  /** How many people like it. By default a few. */
  readonly likes?: number
  /** The emoji of the first likes. */
  readonly reactions?: ReadonlyArray<string>
  readonly repostedBy?: ReadonlyArray<Name>
  readonly bookmarkedBy?: ReadonlyArray<Name>
  readonly replies?: ReadonlyArray<Post>
  readonly quotes?: ReadonlyArray<Post>
  /** The rule that it is reported for, counted from 0, and what came of the report. */
  readonly report?: {
    readonly by: Name
    readonly rule: number
    readonly comment: string
    readonly warning?: string
    readonly appeal?: string
  }
}

export type Line = readonly [by: Name, text: string, language?: string]

export const postOf = ([by, text, language = "en"]: Line): Post => ({ by, text, language })
