/** The sample community of the demo: neighbours in a town by a river. All of it is invented. */

export type Name = "ada" | "alex" | "kenji" | "lena" | "lin" | "marta" | "noor" | "omar" | "sam"

interface Person {
  readonly displayName: string
  readonly note: string
  readonly follows: ReadonlyArray<Name>
}

export interface Post {
  readonly by: Name
  readonly text: string
  /** English unless set. */
  readonly language?: string
  readonly warning?: string
  readonly isDirect?: boolean
  readonly pictures?: ReadonlyArray<{ readonly scene: number; readonly description: string }>
  /** The options, each with the people who vote for it. */
  readonly poll?: Readonly<Record<string, ReadonlyArray<Name>>>
  readonly likedBy?: ReadonlyArray<Name>
  readonly repostedBy?: ReadonlyArray<Name>
  readonly replies?: ReadonlyArray<Post>
}

/** The fields of the set-up page. */
export const server = {
  title: "Rookery demo",
  description:
    "A small town by a river. All people and posts here are sample data, and are deleted when the demo stops.",
  contact_email: "demo@example.org"
}

/** The account of the person who tries the demo. It leaves some people unfollowed, so that there are suggestions. */
export const visitor: Name = "alex"

/** The landscapes of Pictures.ts. */
export const scenes = { mist: 0, evening: 1, night: 2, morning: 3 }

export const people: Readonly<Record<Name, Person>> = {
  alex: { displayName: "Alex", note: "New in town.", follows: ["ada", "kenji", "lena", "marta", "noor", "omar"] },
  ada: {
    displayName: "Ada Birk",
    note: "Counts birds before breakfast. Teaches biology after it.",
    follows: ["alex", "kenji", "lena", "lin", "marta", "noor", "sam"]
  },
  kenji: {
    displayName: "森 健二",
    note: "橋と鳥の絵を描いています。I draw bridges and birds.",
    follows: ["ada", "lin", "marta", "noor"]
  },
  lena: {
    displayName: "Lena Vogt 🌿",
    note: "Stadtplanerin. Fahrrad, Bäume, Bänke.",
    follows: ["ada", "alex", "omar", "sam"]
  },
  lin: { displayName: "林悦", note: "图书管理员，周末做饭。Librarian.", follows: ["ada", "kenji", "omar"] },
  marta: {
    displayName: "Marta Ríos",
    note: "Panadera. Despierta antes que los pájaros.",
    follows: ["ada", "alex", "kenji", "sam"]
  },
  noor: {
    displayName: "Noor",
    note: "Night shifts, and the same window every day.",
    follows: ["ada", "lin", "marta", "omar"]
  },
  omar: { displayName: "عمر الحداد", note: "أصلح الدراجات وأحمّص القهوة.", follows: ["ada", "lena", "lin", "noor"] },
  sam: { displayName: "Sam Okafor", note: "Drives the number 4 tram.", follows: ["ada", "lena", "marta"] }
}

/** Oldest first. */
export const posts: ReadonlyArray<Post> = [
  {
    by: "alex",
    text: "Moved here last week. Where do I get good bread, and who is making that noise at the station? #introduction",
    likedBy: ["ada", "lena", "marta"],
    replies: [
      { by: "marta", text: "@alex Bread: at mine, behind the market. Come before nine for the rye.", likedBy: ["sam"] },
      { by: "ada", text: "@alex Noise: about two hundred rooks. You will miss them when you travel. Welcome!" }
    ]
  },
  {
    by: "lin",
    language: "zh",
    text: "图书馆的旧地图终于整理完了。一百年前，车站那里还是一片树林。 #history",
    likedBy: ["ada", "kenji"]
  },
  {
    by: "sam",
    text: "A heron stood on the tracks and looked at my tram until I apologised. #birds",
    likedBy: ["ada", "lena"],
    repostedBy: ["marta"]
  },
  {
    by: "marta",
    warning: "How last night's film ends",
    text: "It was the lighthouse keeper who wrote the letters. I cried into my popcorn.",
    likedBy: ["noor"]
  },
  {
    by: "ada",
    isDirect: true,
    text: "@alex We count the nests on Sunday at eight. I have a spare pair of binoculars, if you like."
  },
  {
    by: "omar",
    language: "ar",
    text: "وصلت حبوب القهوة الجديدة. من يحضر دراجته للتصليح هذا الأسبوع يحصل على فنجان مجانًا. #قهوة",
    likedBy: ["lena", "noor"],
    replies: [{
      by: "noor",
      language: "ar",
      text: "@omar دراجتي سليمة، لكن يمكنني أن أجد فيها عطلًا.",
      likedBy: ["omar"]
    }]
  },
  {
    by: "marta",
    language: "es",
    text: "¿Qué horneo el sábado?",
    poll: { "Pan de centeno": ["ada", "sam"], "Empanadas": ["kenji", "noor", "omar"], "Bollos de canela": ["lena"] },
    likedBy: ["sam"]
  },
  {
    by: "noor",
    text: "One window, three times of day. #drawing",
    pictures: [
      { scene: scenes.morning, description: "Trees in front of green hills, under a pale morning sun" },
      { scene: scenes.evening, description: "Dark towers under an orange sky, with three birds" },
      { scene: scenes.night, description: "The same towers at night, with lit windows and a crescent moon" }
    ],
    likedBy: ["ada", "kenji", "lin", "marta", "omar"]
  },
  {
    by: "lena",
    language: "de",
    text:
      "Beschlossen: Die Mühlenstraße wird im Frühjahr autofrei. Platz für zwölf Bäume und vier Bänke! #stadtplanung",
    likedBy: ["ada", "omar", "sam"],
    replies: [{ by: "sam", language: "de", text: "@lena Und die Linie 4 kommt endlich pünktlich.", likedBy: ["lena"] }]
  },
  {
    by: "marta",
    text: "The rooks at the station keep dropping twigs on the platform. Should we clear them away? #birds",
    likedBy: ["sam"],
    replies: [
      {
        by: "ada",
        text: "@marta Leave them! They are repairing last year's nests, and steal from each other all day.",
        likedBy: ["kenji", "lena", "marta"],
        replies: [
          {
            by: "marta",
            text: "@ada So it is a building site with a crime problem.",
            likedBy: ["ada", "noor", "sam"],
            replies: [{ by: "ada", text: "@marta One of each pair stays at home to stand guard. It rarely helps." }]
          },
          { by: "lin", text: "@ada Our oldest map already calls that corner Rook Wood." }
        ]
      },
      { by: "sam", text: "@marta One rode on my roof for two stops. No ticket.", likedBy: ["marta"] }
    ]
  },
  {
    by: "lena",
    text: "We have money for twelve more trees. Where should they go?",
    poll: {
      "Along the tram line": ["sam"],
      "On the market square": ["marta", "noor", "omar"],
      "At the school": ["ada", "lin"]
    },
    likedBy: ["ada", "omar"]
  },
  {
    by: "kenji",
    language: "ja",
    text: "朝の霧と古い橋。カラスたちが川の上を渡っていった。 #birds #drawing",
    pictures: [{ scene: scenes.mist, description: "霧の中の石橋と丘。空に五羽の鳥が飛んでいる" }],
    likedBy: ["ada", "lena", "lin", "marta", "noor"]
  },
  {
    by: "ada",
    text:
      "This morning's count: 94 nests, six more than last year. The town is growing at both ends of the trees. #birds",
    likedBy: ["kenji", "lena", "marta", "sam"]
  }
]

/** These arrive one by one while the demo runs. */
export const laterPosts: ReadonlyArray<Post> = [
  { by: "marta", text: "@alex The rye is out of the oven. I have put one aside for you.", likedBy: ["ada"] },
  {
    by: "omar",
    text: "Somebody left a red bicycle bell in the workshop. It has been ringing for its owner all day.",
    likedBy: ["lena"]
  },
  {
    by: "kenji",
    language: "ja",
    text: "橋の上でスケッチしていたら、カラスに鉛筆を持っていかれた。 #birds",
    likedBy: ["ada", "noor"]
  },
  {
    by: "lena",
    language: "de",
    text: "Die erste Bank steht. Sie ist schon besetzt.",
    likedBy: ["sam"],
    repostedBy: ["ada"]
  },
  {
    by: "noor",
    text: "Off to work. Good night, everybody who gets one.",
    replies: [{ by: "marta", language: "es", text: "@noor Nos vemos a las cinco, como siempre.", likedBy: ["noor"] }]
  },
  {
    by: "ada",
    text: "Correction: 95 nests. One was hiding behind the station clock. #birds",
    likedBy: ["kenji", "marta"]
  }
]
