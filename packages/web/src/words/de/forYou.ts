/** Texts about the ranked timeline. */
export const forYou = {
  title: "Für dich",
  chronological: "Neueste Beiträge",
  hint: "Passe deine Empfehlungen an",
  adjust: "Diese Timeline anpassen",
  end: "Beiträge, die du hier gesehen hast, kommen nicht wieder.",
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
  languagesHint: "Ohne Auswahl siehst du alle Sprachen. Beiträge ohne Sprachangabe erscheinen immer.",
  addLanguage: "Sprache hinzufügen",
  removeLanguage: (name: string) => `${name} entfernen`,
  ownerSwitch: "„Für dich“ anbieten",
  ownerHint:
    "Eine sortierte Timeline neben der chronologischen. Sie nutzt Likes, geteilte Beiträge und Antworten der letzten zwei Tage."
}
