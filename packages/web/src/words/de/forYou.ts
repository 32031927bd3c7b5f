/** Texts about the ranked timeline. */
export const forYou = {
  hint: "Passe deine Empfehlungen an",
  adjust: "Diese Timeline anpassen",
  end: "Es folgen die besten früheren Beiträge, die du gesehen oder verpasst hast.",
  lookAgain: "Nach mehr suchen",
  isOff: "Dieser Server hat „Für dich“ ausgeschaltet",
  reasons: {
    follow: (name: string) => `Du folgst ${name}`,
    hashtag: (tag: string) => `Du folgst #${tag}`,
    like: (name: string) => `${name} gefällt das`,
    repost: (name: string) => `${name} hat das geteilt`,
    reply: (name: string) => `${name} hat darauf geantwortet`,
    similar_likes: "Gefällt Leuten, die mögen, was du magst",
    community: "Im Trend in deiner Community",
    popular: "Beliebt auf diesem Server",
    small_account: "Neu von einem kleinen Konto",
    recent: "Neu auf diesem Server",
    related_posts: "Gefällt oft denen, die dasselbe mögen wie du",
    common_list: "Der Server ist ausgelastet: Alle bekommen diese Liste"
  },
  score: (score: string) => `Wert ${score}`,
  showLess: "Weniger davon zeigen",
  showingLess: "Du siehst weniger von dieser Person und diesen Hashtags",
  showLessHint: "Wähle das im Menü eines Beitrags, um weniger von dieser Person und seinen Hashtags zu sehen.",
  forget: (count: number) => `Für alle Beiträge zurücknehmen (${count})`,
  strangers: "Beiträge von Personen, denen du nicht folgst",
  shares: {
    none: "Keine",
    few: "Ein Viertel",
    half: "Die Hälfte",
    most: "Drei Viertel"
  },
  languages: "Sprachen",
  languagesHint:
    "Ohne Auswahl siehst du alle Sprachen. Leute, denen du folgst, und Beiträge ohne Sprachangabe erscheinen immer.",
  addLanguage: "Sprache hinzufügen",
  removeLanguage: (name: string) => `${name} entfernen`,
  tuning: {
    learning: "Lernen",
    weights: "Gewichte",
    weightsHint: "Wie stark jede Quelle in der Reihenfolge zählt.",
    learn: "Von diesem Server lernen",
    learnHint: "„Für dich“ passt Zeiträume und Gewichte an das an, was Mitgliedern gefällt. Sonst bleiben sie fest.",
    hint: "Wie gut es sortiert und was es gelernt hat",
    hitRate: "Trefferquote",
    popularity: "Nur beliebte Beiträge",
    about:
      "Wie oft ein Beitrag unter den ersten 20 einer Person war, kurz bevor sie ihn mit „Gefällt mir“ markiert, geteilt oder beantwortet hat.",
    trials: "Geprüfte Interaktionen",
    none:
      "Noch nichts gemessen. Der Server lernt stündlich, sobald etablierte Konten Beiträge mit „Gefällt mir“ markiert, geteilt oder beantwortet haben.",
    source: "Quelle",
    weight: "Gewicht",
    origin: "Festgelegt durch",
    origins: { default: "Standard", learned: "Lernen", setting: "Betreiber" },
    sources: {
      followed_account: "Von gefolgten Konten",
      followed_hashtag: "Mit gefolgten Hashtags",
      followees_engaged: "Gefällt gefolgten Konten"
    }
  },
  ownerSwitch: "„Für dich“ anbieten",
  ownerHint:
    "Eine sortierte Timeline neben der chronologischen. Sie nutzt „Gefällt mir“, geteilte Beiträge und Antworten der letzten Tage."
}
