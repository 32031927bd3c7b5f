/** People and posts as on a real server: long words, several scripts, pictures, polls, and people without a picture. */

export interface SeedPost {
  readonly by: string
  readonly text: string
  readonly language?: string
  readonly warning?: string
  /** Index of the post that this one answers. */
  readonly replyTo?: number
  readonly pictures?: ReadonlyArray<{ readonly scene: number; readonly description: string }>
  readonly poll?: ReadonlyArray<string>
  readonly likedBy?: ReadonlyArray<string>
  readonly repostedBy?: ReadonlyArray<string>
}

export interface SeedPerson {
  readonly name: string
  readonly displayName: string
  readonly note?: string
  readonly follows?: ReadonlyArray<string>
}

export const people: ReadonlyArray<SeedPerson> = [
  {
    name: "ada",
    displayName: "Ada Birk",
    note: "Watches birds before breakfast. Writes about cities, trains and rooks.\nhttps://ada.example",
    follows: ["kenji", "lena", "omar", "marta", "sam", "noor"]
  },
  {
    name: "kenji",
    displayName: "森 健二",
    note: "京都の鳥と古い橋。写真は自分で撮っています。",
    follows: ["ada", "lena", "marta"]
  },
  {
    name: "lena",
    displayName: "Lena Müller-Hohenstein 🌿",
    note: "Stadtplanerin. Fahrrad, Bäume, Verkehrsberuhigung.",
    follows: ["ada", "omar", "sam"]
  },
  {
    name: "omar",
    displayName: "عمر الحداد",
    note: "مهندس من عمّان. أكتب عن المدن والقهوة.",
    follows: ["ada", "noor", "lena"]
  },
  { name: "marta", displayName: "Marta", follows: ["ada", "kenji", "sam"] },
  { name: "sam", displayName: "", note: "Trains.", follows: ["ada"] },
  { name: "noor", displayName: "Noor ✨ she/her", follows: ["ada", "omar", "marta"] }
]

export const posts: ReadonlyArray<SeedPost> = [
  {
    by: "marta",
    text: "Does anybody know what is nesting under the station roof? They are up at five and they have opinions.",
    likedBy: ["ada", "sam"]
  },
  {
    by: "ada",
    replyTo: 0,
    text: "Rooks! A rookery usually stays for decades. The ones at our station were there before the station.",
    likedBy: ["marta", "kenji", "lena"],
    repostedBy: ["kenji"]
  },
  { by: "marta", replyTo: 1, text: "So we are the new neighbours. Fair enough." },
  { by: "sam", replyTo: 0, text: "Early trains, early birds." },
  {
    by: "ada",
    replyTo: 1,
    text: "If you want to help them: leave the twigs on the platform edge where they are. They carry them off by noon."
  },
  { by: "kenji", replyTo: 4, text: "I did not know that. Thank you!" },
  {
    by: "lena",
    language: "de",
    text:
      "Die Verkehrsberuhigungsmaßnahmen in der Donaudampfschifffahrtsgesellschaftsstraße sind beschlossen. Endlich Platz für Bäume, Bänke und Menschen. #stadtplanung #birds",
    likedBy: ["ada", "omar"]
  },
  {
    by: "kenji",
    language: "ja",
    text: "朝の鴨川。霧の中で、カラスたちが橋の上から川を見ていた。 #birds",
    pictures: [{ scene: 0, description: "A river in the morning mist, with hills behind it" }],
    likedBy: ["ada", "marta", "lena", "noor"],
    repostedBy: ["ada"]
  },
  {
    by: "omar",
    language: "ar",
    text: "أفضل قهوة في المدينة تجدها دائماً في الشارع الذي لا يعرفه أحد. #قهوة",
    likedBy: ["noor", "ada"]
  },
  { by: "sam", text: "Yes." },
  {
    by: "noor",
    text: "Four evenings, one window.",
    pictures: [0, 1, 2, 3].map((scene) => ({ scene, description: `The view from my window, evening ${scene + 1}` })),
    likedBy: ["ada", "omar", "marta"]
  },
  {
    by: "lena",
    text: "Where should the new trees go?",
    poll: ["Along the tram line", "On the market square", "In front of the school", "Everywhere"],
    likedBy: ["ada"]
  },
  {
    by: "marta",
    warning: "The end of the film from last night",
    text: "It was the lighthouse keeper all along, and I cried into my popcorn.",
    likedBy: ["noor"]
  },
  {
    by: "ada",
    text:
      "I have kept a notebook of this colony for eleven years now. What I have learned: they remember faces, they hold grudges, they share food with birds that had a bad day, and they are never in a hurry unless it rains. The older I get, the more I think that this is a good way to run a neighbourhood. If you want to start a notebook of your own: write down the time, the weather and one thing that surprised you. After a month you will see patterns. After a year you will have friends. #birds",
    likedBy: ["kenji", "lena", "omar", "marta", "noor"],
    repostedBy: ["lena", "noor"]
  },
  {
    by: "omar",
    text: "Moved the workshop two streets further. Same coffee, better light.",
    pictures: [{ scene: 3, description: "Trees in front of green hills, early in the morning" }],
    likedBy: ["ada", "lena"]
  },
  {
    by: "kenji",
    text: "The rooks are back on the bridge. I counted thirty-one before the bus came.",
    likedBy: ["ada", "marta", "noor"],
    repostedBy: ["marta"]
  }
]
