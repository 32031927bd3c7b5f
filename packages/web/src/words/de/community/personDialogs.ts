/** Texts of the dialogs that mute, block or report a person, or keep a note about them. */
export const personDialogs = {
  muteHint: (name: string) => `Du siehst keine Beiträge von ${name} mehr. ${name} erfährt nichts davon.`,
  muteFor: "Für wie lange?",
  muteTimes: { 0: "Bis ich es ändere", 3600: "1 Stunde", 86400: "1 Tag", 604800: "1 Woche", 2592000: "30 Tage" },
  muteNotifications: "Auch Mitteilungen ausblenden",
  blockHint: (name: string) =>
    `${name} kann dir nicht mehr folgen, dir nicht mehr schreiben und angemeldet deine Beiträge nicht mehr lesen. Ihr seht einander nicht mehr.`,
  blockGroupHint: (name: string) =>
    `Du verlässt ${name}, falls du Mitglied bist. Du siehst die Beiträge der Gruppe nicht mehr, und sie kann dich nicht einladen.`,
  noteHint: "Nur du siehst sie.",

  reportWhy: "Was stimmt nicht?",
  reportReasons: { spam: "Es ist Spam", legal: "Es ist illegal", other: "Etwas anderes" },
  reportReasonHints: {
    spam: "Werbung, falsche Konten oder ständig gleiche Antworten",
    legal: "Du glaubst, dass es gegen das Gesetz verstößt",
    other: "Beleidigungen, Drohungen oder was die Moderation sonst sehen sollte"
  },
  reportPosts: "Welche Beiträge zeigen es?",
  reportPostsHint: "Wähle so viele aus, wie du willst, oder keinen.",
  reportComment: "Was sollte die Moderation wissen?",
  reportSend: "Meldung senden",
  reportNext: "Weiter",
  reportSent: "Danke. Die Moderation sieht es sich an.",
  reportAfter: (name: string) => `Bis dahin kannst du ${name} stummschalten oder blockieren.`
}
